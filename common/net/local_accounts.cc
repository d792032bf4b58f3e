#include "common/net/local_accounts.h"

#include <grp.h>
#include <pwd.h>

#include <algorithm>
#include <cerrno>
#include <condition_variable>
#include <map>
#include <mutex>
#include <optional>
#include <thread>

#include "common/base/clock.h"

namespace tusk::net {
namespace {

constexpr std::chrono::milliseconds kAccountPatience{250};
constexpr std::chrono::seconds kShortestAccountAge{2}, kLongestAccountAge{300};
constexpr int kAccountAgePerLookupTime = 100;
constexpr size_t kMaxKnownAccounts = 4096, kMaxAccountLookups = 8, kMaxAccountRecordBytes = 16 << 20;

// Calls getpwuid_r or getgrgid_r with a buffer that is large enough.
template <class Record, class Lookup>
int ReadAccountRecord(Lookup lookup, uint32_t id, Record* record, std::vector<char>& buffer, Record** found) {
  for (;; buffer.resize(buffer.size() * 2)) {
    const int error = lookup(id, record, buffer.data(), buffer.size(), found);
    if (error != ERANGE || buffer.size() >= kMaxAccountRecordBytes) return error == ENOENT ? 0 : error;
  }
}

Result<LocalAccount> ReadLocalAccount(uint32_t uid) {
  const auto failed = [uid](int error) {
    return Unavailable(FromErrno(error, "cannot look up the local account " + std::to_string(uid)).message());
  };
  std::vector<char> buffer(16 << 10);
  passwd user{}, *has_user = nullptr;
  if (const int error = ReadAccountRecord(::getpwuid_r, uid, &user, buffer, &has_user); error != 0) return failed(error);
  if (has_user == nullptr) return LocalAccount();
  LocalAccount account{user.pw_name};
  std::vector<gid_t> ids;
  int count = 64;
  do {
    ids.resize(std::max(static_cast<size_t>(count), 2 * ids.size()));
    count = static_cast<int>(ids.size());
  } while (::getgrouplist(account.name.c_str(), user.pw_gid, ids.data(), &count) < 0);
  ids.resize(static_cast<size_t>(count));
  for (const gid_t id : ids) {
    group entry{}, *has_entry = nullptr;
    if (const int error = ReadAccountRecord(::getgrgid_r, id, &entry, buffer, &has_entry); error != 0) return failed(error);
    if (has_entry != nullptr) account.groups.emplace_back(entry.gr_name);
  }
  return account;
}

class KnownAccounts {
 public:
  Result<LocalAccount> Find(uint32_t uid) {
    std::unique_lock lock(mutex_);
    if (entries_.size() >= kMaxKnownAccounts) std::erase_if(entries_, [](const auto& entry) { return !entry.second.is_pending; });
    if (Entry& entry = entries_[uid];
        !entry.is_pending && Clock::System().Now() >= entry.expiry && pending_ < kMaxAccountLookups) {
      entry.is_pending = true;
      entry.awaited_until = Clock::System().Now() + kAccountPatience;
      ++pending_;
      std::thread([this, uid] { LookUp(uid); }).detach();
    }
    looked_up_.wait_for(lock, entries_[uid].awaited_until - Clock::System().Now(), [&] { return !entries_[uid].is_pending; });
    const Entry& entry = entries_[uid];
    if (entry.account && Clock::System().Now() < entry.expiry + kLongestAccountAge) return *entry.account;
    return Unavailable("the system has not yet said who the local account " + std::to_string(uid) + " is");
  }

 private:
  struct Entry {
    std::optional<Result<LocalAccount>> account;
    TimePoint expiry = TimePoint::min();
    bool is_pending = false;
    TimePoint awaited_until = {};
  };

  void LookUp(uint32_t uid) {
    const TimePoint begin = Clock::System().Now();
    Result<LocalAccount> account = ReadLocalAccount(uid);
    const TimePoint end = Clock::System().Now();
    const Duration age = std::clamp<Duration>((end - begin) * kAccountAgePerLookupTime, kShortestAccountAge, kLongestAccountAge);
    const std::lock_guard lock(mutex_);
    entries_[uid] = {std::move(account), end + age, false};
    --pending_;
    looked_up_.notify_all();
  }

  std::mutex mutex_;
  std::condition_variable looked_up_;
  std::map<uint32_t, Entry> entries_;
  size_t pending_ = 0;
};

}  // namespace

Result<LocalAccount> FindLocalAccount(uint32_t uid) {
  // It is never destroyed, because a lookup may outlive static objects.
  static auto* const known = new KnownAccounts;
  return known->Find(uid);
}

}  // namespace tusk::net
