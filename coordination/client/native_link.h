// A session at whichever coordinator answers: sends changes in batches, keeps the session alive, and moves it when its
// coordinator fails.
//
// Invariants: changes have numbers without a hole; each is kept until its answer is here, and after a move all that are
// left are sent again under their numbers, so that the service makes none twice.
// Thread:     Submit, Home, Alive, Suspect, session: any. All else: its own loop.
#pragma once

#include <algorithm>
#include <atomic>
#include <deque>
#include <functional>
#include <memory>
#include <mutex>
#include <string>
#include <vector>

#include "common/rpc/client.h"
#include "common/runtime/task_group.h"
#include "coordination/client/native_client.h"
#include "coordination/protocol/native_methods.h"

namespace tusk::coordination {

class NativeLink {
 public:
  struct Pending {
    std::string change;  // as in the log: a number of operations, then each
    NativeClient::Done done;
    std::shared_ptr<const std::string> whole = {};  // of the last part: all of them
  };
  NativeLink(std::vector<net::Endpoint> members, NativeClient::Options options);
  ~NativeLink();

  Status Open();  // blocks until there is a session
  void Submit(Pending pending);
  void Suspect();  // the coordinator did not answer: is there another one?
  Status Alive() const;

  net::Endpoint Home() const { return members_[at_]; }
  SessionId session() const { return session_; }
  // Says in a request whose it is.
  template <class Request>
  void Sign(Request& request) const {
    request.setSession(session_);
    request.setPassword(DataOf(password_));
  }
  rpc::Client& calls() { return calls_; }
  const NativeClient::Options& options() const { return options_; }

 private:
  static kj::ArrayPtr<const kj::byte> DataOf(const std::string& text) {
    return kj::arrayPtr(reinterpret_cast<const kj::byte*>(text.data()), text.size());
  }
  static std::vector<Pending> Split(Pending pending, size_t max_bytes);
  void TakeInbox();
  void Pump();
  Task<void> SendBatch(uint64_t number, size_t count);
  Status TakeOutcomes(uint64_t number, size_t count, wire::ChangeReply::Reader reply);
  Task<void> KeepAliveForever();
  Task<void> SignOfLife();
  // Long enough for a slow disk, short enough to find another coordinator within the session's timeout.
  std::chrono::milliseconds CallPatience() const { return std::chrono::milliseconds(std::max<int64_t>(200, timeout_ms_ / 3)); }
  Task<Status> OpenSomewhere();
  Task<void> Recover();
  void OnAnswer(const Status& status, TimePoint sent);
  void End(const Status& why);  // of the session, and of all that has no answer

  const std::vector<net::Endpoint> members_;
  const NativeClient::Options options_;
  std::atomic<size_t> at_ = 0;
  std::atomic<SessionId> session_ = 0;
  std::atomic<int64_t> timeout_ms_ = 0;
  std::atomic<TimePoint> confirmed_{};  // when a request had left that was answered
  std::atomic<size_t> max_change_bytes_ = SIZE_MAX;

  mutable std::mutex mutex_;
  std::vector<Pending> inbox_;  // guarded by mutex_
  bool posted_ = false;         // guarded by mutex_: the loop will look into it
  Status ended_;                // guarded by mutex_

  std::string password_;
  std::deque<Pending> pending_;  // without an answer, in order
  uint64_t first_ = 1;           // the number of the first of them
  size_t sent_ = 0, sent_bytes_ = 0;
  size_t in_flight_ = 0;  // calls that use the session
  bool open_ = false;     // else it is being moved
  bool asking_ = false;   // for a sign of life

  LoopThread loop_;
  rpc::Client calls_;
  TaskGroup tasks_;
};

}  // namespace tusk::coordination
