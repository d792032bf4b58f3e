// A log for other programs, as a service keeps its journal in: one writes at a time, who holds a lock; everybody reads.
//
//   TUSK_ASSIGN(const auto lock, Lock::Take(*client, "/jobs/leader", {.who = "tracker 1"}));
//   TUSK_ASSIGN(const auto log, SharedLogWriter::Open(*client, "/jobs/journal", lock->fence()));
//   ... ReadSharedLog until its end: nobody else can add to it any more ...
//   TUSK_TRY(log->Append("job 17 has ended").status());
//
// The coordination service checks with each append that the lock is still held with the writer's epoch. So whoever gets the lock
// next has fenced off all before it, also one that was paused and does not know.
// Invariants: entries are numbered from 0 without a hole, in the order of the calls, and are there once each whatever breaks.
// Durability: an append that has been answered is on the disks of a majority, as every change of the service.
// Errors:     kStaleEpoch: another one has the lock, or nobody. kAborted: not appended, because an append before it failed; open
//             the log again. After kUnavailable, and kFailedPrecondition (the session has ended), the log tells what is in it.
// Owner:      it is a znode, whose children are the entries: all in the service's memory (about 200 bytes and the data each), so
//             drop what a snapshot of yours has. An append has at most 16 MiB.
#pragma once

#include <chrono>
#include <functional>
#include <memory>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "common/base/result.h"
#include "coordination/client/native_client.h"

namespace tusk::coordination {

struct SharedLogPart {
  int64_t begin = 0;                 // the number of entries[0]
  std::vector<std::string> entries;  // none: there is nothing behind `begin` yet
  int64_t end = 0;                   // the log's: the number of the next entry that will be appended
};
// From this entry on, as many as go into one answer; -1: from the first one that is left. If there is none yet, waits so long for
// it. kNotFound: no such log, or the entry has been dropped.
Result<SharedLogPart> ReadSharedLog(NativeClient& client, const std::string& path, int64_t begin,
                                    std::chrono::milliseconds wait = std::chrono::milliseconds(0));

// Thread: one at a time; done functions as of NativeClient::Change.
class SharedLogWriter {
 public:
  // Makes the log if there is none, but not what is above it. `fence`: of the lock that says who writes, always the same one for
  // a log.
  static Result<std::unique_ptr<SharedLogWriter>> Open(NativeClient& client, const std::string& path, const Operation& fence);

  // All of these entries or none; answers the first one's number. Any number of appends may be under way.
  using Done = std::function<void(Result<int64_t>)>;
  void Append(std::span<const std::string_view> entries, Done done);
  Result<int64_t> Append(std::string_view entry);  // waits

  // Drops what lies before this entry, which must be there: the last one always stays.
  Status DropBefore(int64_t entry);

 private:
  SharedLogWriter(NativeClient& client, std::string path, std::string lock, int64_t epoch)
      : client_(client), path_(std::move(path)), lock_(std::move(lock)), epoch_(epoch) {}

  NativeClient& client_;
  const std::string path_, lock_;
  const int64_t epoch_;
  int64_t first_ = 0, next_ = 0;
};

}  // namespace tusk::coordination
