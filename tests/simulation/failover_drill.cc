#include "tests/simulation/failover_drill.h"

#include <glog/logging.h>

#include <algorithm>
#include <array>

#include "common/base/try.h"
#include "tests/simulation/kernel/network.h"
#include "tests/simulation/verifier.h"

namespace tusk::sim {
namespace {

constexpr const char* kDrillFolder = "/drill";
constexpr const char* kDrillFile = "/drill/file";
constexpr FileState kDrillContent{.seed = 5, .least = 10'000, .most = 10'000};  // one block
// These follow from the world's settings: a heartbeat each second, and a DataNode is dead after ten seconds.
constexpr Nanos kEveryHeartbeatDue = 1200 * kMilli;
constexpr Nanos kShortestTakeover = 3 * kSecond;
constexpr Nanos kSilentButNotDead = 8 * kSecond;
constexpr Nanos kDrillPatience = 60 * kSecond;

bool Eventually(const std::function<bool()>& condition) {
  const Nanos deadline = Scheduler::Get().now() + kDrillPatience;
  while (!condition()) {
    if (Scheduler::Get().now() > deadline) return false;
    Scheduler::Get().Sleep(100 * kMilli);
  }
  return true;
}

void CutBothWays(int one, int other) {
  Network::Get().Block(one, other, true);
  Network::Get().Block(other, one, true);
}

}  // namespace

Status FailoverDrill::Run() {
  TUSK_TRY(AwaitHealth("after the start"));
  // A DataNode is ready when the leader knows it, and the standbys need to know it too.
  Scheduler::Get().Sleep(3 * kEveryHeartbeatDue);
  fs_ = cluster_.connect(0);
  TUSK_TRY(fs_->Mkdirs(kDrillFolder));
  for (Machine* namenode : cluster_.namenodes) {
    if (namenode->node() == watch_.leader()) {
      leader_ = namenode;
    } else {
      standbys_.push_back(namenode->node());
    }
  }
  const std::array drills{&FailoverDrill::DelayedOrders, &FailoverDrill::UnheardHolder, &FailoverDrill::LostAnswer,
                          &FailoverDrill::LaggingStandby, &FailoverDrill::Minority};
  const uint64_t drill = random_.Below(drills.size());
  LOG(INFO) << "simulation: drill " << drill << " against " << leader_->name();
  TUSK_TRY((this->*drills[drill])());
  Network::Get().HealAll();
  leader_->Boot();
  TUSK_TRY(AwaitHealth("after a failover"));
  // The faults that follow may destroy more than a file with one replica survives.
  return fs_->Delete(kDrillFolder, true).status();
}

Status FailoverDrill::DelayedOrders() {
  TUSK_ASSIGN(const dfs::BlockId block, WriteFile());
  const uint64_t old_epoch = watch_.epoch();
  TUSK_TRY(fs_->SetReplication(kDrillFile, 1));
  // With the right delay, the replies that are held back are those with the orders to delete the surplus.
  Scheduler::Get().Sleep(static_cast<Nanos>(random_.Below(kEveryHeartbeatDue)));
  for (const Machine* datanode : cluster_.datanodes) Network::Get().Block(leader_->node(), datanode->node(), true);
  Scheduler::Get().Sleep(kEveryHeartbeatDue);
  const Nanos cut = Scheduler::Get().now();
  CutLeaderFromPeers();
  TUSK_TRY(fs_->SetReplication(kDrillFile, 3));
  const bool new_leader_may_delete = Scheduler::Get().now() - cut >= kShortestTakeover;
  if (!Eventually([&] { return watch_.AllDataNodesObeyAbove(old_epoch); })) {
    return Internal("a DataNode has not learnt a higher epoch from the new leader");
  }
  Scheduler::Get().Sleep(100 * kMilli);  // A deletion that had begun in the old epoch may end.
  const std::set<int> before = watch_.Holders(block);
  Network::Get().HealAll();
  Scheduler::Get().Sleep(kSecond);
  if (new_leader_may_delete || std::ranges::includes(watch_.Holders(block), before)) return OkStatus();
  return Internal("a DataNode has deleted a replica on the order of a leader whose successor it knew");
}

Status FailoverDrill::UnheardHolder() {
  TUSK_ASSIGN(const dfs::BlockId block, WriteFile());
  Scheduler::Get().Sleep(kEveryHeartbeatDue);
  const std::set<int> holders = watch_.Holders(block);
  if (holders.empty()) return Internal("no DataNode has the block of a closed file");
  const int unheard = *std::next(holders.begin(), static_cast<long>(random_.Below(holders.size())));
  const Nanos end = Scheduler::Get().now() + kSilentButNotDead;
  for (const int standby : standbys_) CutBothWays(standby, unheard);
  leader_->Kill();
  TUSK_TRY(fs_->SetReplication(kDrillFile, 1));
  for (; Scheduler::Get().now() < end; Scheduler::Get().Sleep(100 * kMilli)) {
    if (watch_.Holders(block) != holders) return Internal("a new leader has deleted a replica before all holders had reported");
  }
  return OkStatus();
}

Status FailoverDrill::LostAnswer() {
  TUSK_TRY(WriteFile().status());
  Network::Get().Block(leader_->node(), Scheduler::Get().node(), true);
  // An event cannot kill a machine, because it may run on one of that machine's threads.
  Scheduler::Get().Spawn(0, "failover", [leader = leader_, delay = static_cast<Nanos>(random_.Below(300 * kMilli))] {
    Scheduler::Get().Sleep(delay);
    leader->Kill();
  });
  return fs_->Rename(kDrillFile, "/drill/renamed").WithContext("a rename that was repeated at a new leader");
}

Status FailoverDrill::LaggingStandby() {
  const int standby = standbys_[random_.Below(standbys_.size())];
  const int leader = leader_->node();
  const std::shared_ptr<dfs::FileSystem> reader = cluster_.connect(standby);
  Network::Get().Block(leader, standby, true);
  TUSK_TRY(WriteFile().status());
  Scheduler::Get().At(Scheduler::Get().now() + 200 * kMilli, [leader, standby] { Network::Get().Block(leader, standby, false); });
  if (reader->Stat(kDrillFile).status().code() == Code::kNotFound) return Internal("a standby denies a file that was closed");
  Scheduler::Get().Sleep(2 * kEveryHeartbeatDue);
  leader_->Kill();
  Verdict verdict;
  Eventually([&] {
    verdict = CheckFile(*fs_, kDrillFile, {kDrillContent});
    return verdict.kept || verdict.broken;
  });
  return verdict.kept ? OkStatus() : Internal("after a failover, " + verdict.text);
}

Status FailoverDrill::Minority() {
  const std::string made = "/drill/made";
  CutLeaderFromPeers();
  TUSK_TRY(fs_->Mkdirs(made));
  return fs_->Stat(made).status().WithContext("a folder that was made during a failover");
}

Result<dfs::BlockId> FailoverDrill::WriteFile() {
  TUSK_ASSIGN(auto out, fs_->Create(kDrillFile));
  TUSK_TRY(out->Write(Content(kDrillContent.seed, 0, kDrillContent.most)));
  TUSK_TRY(out->Close());
  TUSK_ASSIGN(const dfs::LocatedFile file, fs_->Locate(kDrillFile));
  if (file.blocks.size() != 1) return Internal("a file of one block has " + std::to_string(file.blocks.size()));
  return file.blocks[0].block.id;
}

Status FailoverDrill::AwaitHealth(const std::string& when) const {
  if (Eventually([this] { return watch_.Trouble().empty(); })) return OkStatus();
  return Internal(when + ", " + watch_.Trouble());
}

void FailoverDrill::CutLeaderFromPeers() const {
  for (const int standby : standbys_) CutBothWays(leader_->node(), standby);
}

}  // namespace tusk::sim
