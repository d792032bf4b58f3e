// A member of a coordination group on a simulated machine, with the folder and the parts of a real one. Its leader is the test,
// which has the whole log, and notes what the member promises.
//
// Thread: of the machine that works. Owner: a trial's work; the promises outlive the machine's power.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "common/runtime/loop_thread.h"
#include "common/runtime/worker_pool.h"
#include "coordination/group/group.h"
#include "coordination/group/snapshot_receiver.h"
#include "coordination/server/membership.h"
#include "coordination/server/tree_machine.h"

namespace tusk::crash {

// What the group counts on, whatever becomes of the member's power.
struct Promises {
  coordination::LogIndex saved = 0;  // entries up to here are on its disk, or a snapshot of them
  coordination::HardState voted;     // nobody else gets its vote in this term
};

// The group's log: its members, then changes of the tree. Made by two leaders, one after the other.
inline constexpr coordination::LogIndex kGroupEntries = 80;
const std::vector<coordination::raft::Entry>& GroupLog();  // without a gap from entry 1 on

// As another member would have written it: the state after the entry `index`.
Result<std::string> MakeSnapshot(LoopThread& loop, WorkerPool& pool, coordination::LogIndex index);
// Whether a state is that of the log's entries up to the last one applied. Empty: it is.
std::string CompareState(WorkerPool& pool, const coordination::TreeMachine& machine);
bool IsSameState(const coordination::Tree& one, const coordination::Tree& other);

class LedMember final : private coordination::Transport {
 public:
  // Opens what there is, as the coordinator does. `repairs`: what is damaged is set aside.
  static Result<std::unique_ptr<LedMember>> Open(Promises& promises, bool repairs);
  ~LedMember() override;  // an orderly end

  // Each waits for the member's answer; kDeadlineExceeded after five (simulated) seconds without one.
  Status Vote();                                      // for the leader of a new term, who then leads
  Status Append(coordination::LogIndex last);         // entries up to here, and that they are committed
  Status TakeSnapshot(coordination::LogIndex index);  // in pieces; what is refused is sent again
  Status Save(coordination::LogIndex meanwhile);      // a snapshot of its own, while it applies entries up to here
  // The folder has everything again, and says so.
  Status EndRepair();

  coordination::LogIndex last();
  // That it lacks what was promised is no lie if the member says so.
  bool recovering();
  coordination::HardState hard_state() const { return log_->hard_state(); }
  std::string CompareState();

  static coordination::Log::Options LogOptions();
  static constexpr const char* kFolder = "/sim/member";

 private:
  explicit LedMember(Promises& promises);
  Status OpenFolder();
  void Send(const std::string& address, coordination::raft::Message message) override;
  Task<Status> SendSnapshot(std::string, coordination::raft::NodeId, coordination::Snapshot) override;
  template <class F>
  auto On(F function) {
    return loop_.CallBlocking([&] { return function(*group_); });
  }
  Status Await(const std::string& what, const std::function<bool()>& reached);
  void Deliver(coordination::LogIndex last);
  Status FollowAnother();  // elected without this member; its first entry

  Promises& promises_;
  storage::Disk& disk_;
  LoopThread loop_;
  WorkerPool pool_;
  std::unique_ptr<coordination::TreeMachine> machine_;
  std::unique_ptr<coordination::Log> log_;
  std::unique_ptr<coordination::SnapshotReceiver> receiver_;
  std::unique_ptr<coordination::Group> group_;
  coordination::raft::NodeId leader_ = 1;  // 1 or 3; the member is 2
  coordination::Term term_ = 2;
  coordination::LogIndex answered_ = 0;  // on the loop: of this leader's entries
};

}  // namespace tusk::crash
