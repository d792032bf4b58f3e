// Locks and elections: one at a time has it, in the order of asking. An election is a lock whose holder says who it is.
//
//   TUSK_ASSIGN(const auto lock, Lock::Take(*client, "/locks/report", {.who = "reporter 7"}));
//   const Operation both[] = {lock->fence(), ToSet("/report", "done")};
//   TUSK_TRY(client->Change(both).status());
//
// A lock can be lost without its holder's noticing in time: the process was paused, its session expired, another one has the
// lock. What the coordination service keeps is therefore guarded by the fence, which the service checks itself; others can be
// told the epoch, which only grows, and refuse a lower one than they have seen. For what can do neither there is the delay: if
// the holder's session expires, nobody gets the lock for that time. Errors: of Take: kDeadlineExceeded: others had it all the
// time; else as native_client.h. Thread: one at a time. The client outlives it.
#pragma once

#include <chrono>
#include <memory>
#include <string>

#include "common/base/result.h"
#include "coordination/client/native_client.h"

namespace tusk::coordination {

class Lock {
 public:
  struct Options {
    std::string who = {};                // for people, and for those who ask who was elected
    std::chrono::milliseconds delay{0};  // at most an hour
    std::chrono::milliseconds patience = std::chrono::hours(24 * 365);
  };
  // Makes the path, if it must, of containers: they go when nobody uses them.
  static Result<std::unique_ptr<Lock>> Take(NativeClient& client, const std::string& path, const Options& options);
  ~Lock();  // Release()
  Lock(const Lock&) = delete;

  const std::string& path() const { return path_; }
  int64_t epoch() const { return epoch_; }
  Operation fence() const { return IfHeld(path_, epoch_); }
  // Not ok: it is lost, or may be. Alive costs nothing; Held asks the service, too, whether somebody has deleted it.
  Status Alive() const { return client_.Alive(); }
  Status Held();
  Status Release();

 private:
  Lock(NativeClient& client, std::string path) : client_(client), path_(std::move(path)) {}
  Status Join(const Options& options);
  Status FindLostAnswer(const std::string& name, const Status& lost);
  Status MakeQueue();
  Status AwaitTurn(std::chrono::steady_clock::time_point until);

  NativeClient& client_;
  const std::string path_;
  std::string node_;  // in the queue; empty: released
  int64_t epoch_ = 0;
};

}  // namespace tusk::coordination
