// The log is a lock and a row of znodes. An append checks the entry before it, because behind an append that fails none may
// happen.
#include "coordination/client/shared_log.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <cstdio>
#include <future>
#include <utility>

#include "common/base/try.h"

namespace tusk::coordination {
namespace {

constexpr int64_t kMaxAtOnce = 1000;  // entries that are asked for, or dropped
constexpr std::chrono::milliseconds kMaxLogWait{20'000};

std::string EntryPath(const std::string& log, int64_t entry) {
  std::array<char, 24> name{};
  std::snprintf(name.data(), name.size(), "/%016lld", static_cast<long long>(entry));
  return log + name.data();
}

// The log's own data: the number of its first entry, a space, the path of the lock. Its end follows from how many there are.
struct LogHead {
  int64_t first = 0, end = 0;
  std::string lock;
};
std::string HeadText(int64_t first, const std::string& lock) { return std::to_string(first) + " " + lock; }

Result<LogHead> ReadHead(const std::string& path, const Znode& node) {
  LogHead head;
  const char* const end = node.data.data() + node.data.size();
  const auto [stop, error] = std::from_chars(node.data.data(), end, head.first);
  if (error != std::errc() || head.first < 0 || stop == end || *stop != ' ')
    return InvalidArgument(path + " is no log: its data is not the number of its first entry and the path of its lock");
  head.end = head.first + node.stat.children;
  head.lock.assign(stop + 1, end);
  return head;
}

// What a change says that was refused because the entry before it is missing, or its own is there.
Status OutOfOrder(const std::string& path, const Status& why) {
  if (why.code() != Code::kNotFound && why.code() != Code::kAlreadyExists) return why;
  return Aborted("nothing was appended to " + path + " because an append before failed, or another writer has the same lock (" +
                 why.message() + "); open the log again");
}

Status Dropped(const std::string& path, int64_t entry) {
  return NotFound("entry " + std::to_string(entry) + " of " + path + " has been dropped; begin with the first one that is left");
}

Result<SharedLogPart> ReadEntries(NativeClient& client, const std::string& path, int64_t begin, int64_t end) {
  std::vector<std::string> paths;
  for (int64_t entry = begin; entry < std::min(end, begin + kMaxAtOnce); ++entry) paths.push_back(EntryPath(path, entry));
  TUSK_ASSIGN(Moment moment, client.Get(paths));
  SharedLogPart part{begin, {}, end};
  for (Result<Znode>& node : moment.nodes) {
    if (node.status().code() == Code::kNotFound) return Dropped(path, begin);  // since the caller looked
    TUSK_TRY(node.status());
    part.entries.push_back(std::move(node->data));
  }
  return part;
}

}  // namespace

Result<SharedLogPart> ReadSharedLog(NativeClient& client, const std::string& path, int64_t begin,
                                    std::chrono::milliseconds wait) {
  const auto until = std::chrono::steady_clock::now() + wait;
  for (;;) {
    TUSK_ASSIGN(const Moment moment, client.Get(std::span(&path, 1)));
    TUSK_TRY(moment.nodes[0].status());
    TUSK_ASSIGN(const LogHead head, ReadHead(path, *moment.nodes[0]));
    if (begin < 0) begin = head.first;
    if (begin < head.first) return Dropped(path, begin);
    if (begin < head.end) return ReadEntries(client, path, begin, head.end);
    const auto left = std::chrono::ceil<std::chrono::milliseconds>(until - std::chrono::steady_clock::now());
    if (left.count() <= 0) return SharedLogPart{begin, {}, head.end};
    TUSK_TRY(client.Await({path}, moment.zxid, std::min(left, kMaxLogWait)));
  }
}

Result<std::unique_ptr<SharedLogWriter>> SharedLogWriter::Open(NativeClient& client, const std::string& path,
                                                               const Operation& fence) {
  if (fence.kind != OperationKind::kFence)
    return InvalidArgument("a log is written under a lock; open " + path + " with the fence of one");
  std::unique_ptr<SharedLogWriter> writer(new SharedLogWriter(client, path, std::string(fence.path), fence.epoch));
  const std::string empty = HeadText(0, writer->lock_);
  const Operation make[] = {fence, ToCreate(path, empty)};
  const Status made = client.Change(make).status();
  if (!made.ok() && made.code() != Code::kAlreadyExists) return made;
  TUSK_ASSIGN(const Znode node, client.Get(path));
  TUSK_ASSIGN(const LogHead head, ReadHead(path, node));
  if (head.lock != writer->lock_)
    return FailedPrecondition("who writes " + path + " is said by the lock " + head.lock + " and not by " + writer->lock_);
  writer->first_ = head.first;
  writer->next_ = head.end;
  return writer;
}

void SharedLogWriter::Append(std::span<const std::string_view> entries, Done done) {
  const int64_t begin = next_;
  std::vector<std::string> paths;
  for (size_t i = 0; i < entries.size(); ++i) paths.push_back(EntryPath(path_, next_++));
  std::vector<Operation> operations = {IfHeld(lock_, epoch_)};
  // Else those under way behind one that fails would leave a hole.
  const std::string before = EntryPath(path_, begin - 1);
  if (begin > first_) operations.push_back(IfVersion(before));
  for (size_t i = 0; i < entries.size(); ++i) operations.push_back(ToCreate(paths[i], entries[i]));
  client_.Change(operations, [begin, path = path_, done = std::move(done)](const Result<Changed>& changed) {
    if (changed.ok()) return done(begin);
    done(OutOfOrder(path, changed.status()));
  });
}

Result<int64_t> SharedLogWriter::Append(std::string_view entry) {
  std::promise<Result<int64_t>> answer;
  Append(std::span(&entry, 1), [&answer](Result<int64_t> number) { answer.set_value(std::move(number)); });
  return answer.get_future().get();
}

Status SharedLogWriter::DropBefore(int64_t entry) {
  const std::string kept = EntryPath(path_, entry);
  while (first_ < entry) {
    const int64_t first = std::min(entry, first_ + kMaxAtOnce);
    const std::string head = HeadText(first, lock_);
    std::vector<std::string> paths;
    for (int64_t i = first_; i < first; ++i) paths.push_back(EntryPath(path_, i));
    std::vector<Operation> operations = {IfHeld(lock_, epoch_), IfVersion(kept), ToSet(path_, head)};
    for (const std::string& path : paths) operations.push_back(ToDelete(path));
    TUSK_TRY(client_.Change(operations).status());
    first_ = first;
  }
  return OkStatus();
}

}  // namespace tusk::coordination
