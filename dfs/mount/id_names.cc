#include "dfs/mount/id_names.h"

#include <grp.h>
#include <pwd.h>

#include <charconv>
#include <vector>

namespace tusk::dfs::mount {
namespace {

constexpr size_t kRecordBytes = 64 << 10;

std::optional<uint32_t> ParseId(const std::string& name) {
  uint32_t id = 0;
  const auto [end, error] = std::from_chars(name.data(), name.data() + name.size(), id);
  if (error != std::errc() || end != name.data() + name.size()) return std::nullopt;
  return id;
}

// `find` is getpwuid_r or one of its kin.
template <class Out, class Record, class Key, class Field>
std::optional<Out> Look(int (*find)(Key, Record*, char*, size_t, Record**), Key key, Field Record::*field) {
  std::vector<char> memory(kRecordBytes);
  Record record{};
  Record* found = nullptr;
  if (find(key, &record, memory.data(), memory.size(), &found) != 0 || found == nullptr) return std::nullopt;
  return found->*field;
}

}  // namespace

IdNames IdNames::UsersOfThisMachine() {
  return IdNames(
      Clock::System(), [](uint32_t id) { return Look<std::string>(&::getpwuid_r, id, &passwd::pw_name); },
      [](const std::string& name) { return Look<uint32_t>(&::getpwnam_r, name.c_str(), &passwd::pw_uid); });
}

IdNames IdNames::GroupsOfThisMachine() {
  return IdNames(
      Clock::System(), [](uint32_t id) { return Look<std::string>(&::getgrgid_r, id, &group::gr_name); },
      [](const std::string& name) { return Look<uint32_t>(&::getgrnam_r, name.c_str(), &group::gr_gid); });
}

std::string IdNames::Name(uint32_t id) {
  {
    std::lock_guard lock(mutex_);
    ForgetOld();
    if (const auto found = names_.find(id); found != names_.end()) return found->second;
  }
  std::string name = name_of_(id).value_or(std::to_string(id));
  std::lock_guard lock(mutex_);
  return names_.insert_or_assign(id, std::move(name)).first->second;
}

uint32_t IdNames::Id(const std::string& name) {
  {
    std::lock_guard lock(mutex_);
    ForgetOld();
    if (const auto found = ids_.find(name); found != ids_.end()) return found->second;
  }
  auto id = id_of_(name);
  if (!id) id = ParseId(name);
  std::lock_guard lock(mutex_);
  return ids_.insert_or_assign(name, id.value_or(kNobody)).first->second;
}

void IdNames::ForgetOld() {
  if (clock_.Now() - since_ < kFreshFor && names_.size() + ids_.size() < kMaxKept) return;
  since_ = clock_.Now();
  names_.clear();
  ids_.clear();
}

}  // namespace tusk::dfs::mount
