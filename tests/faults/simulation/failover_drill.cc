#include "tests/faults/simulation/failover_drill.h"

#include <glog/logging.h>

#include <algorithm>
#include <array>
#include <optional>

#include "common/base/try.h"
#include "common/runtime/loop_thread.h"
#include "coordination/master/master_admin.h"
#include "dfs/client/admin.h"
#include "tests/faults/simulation/kernel/machine_disk.h"
#include "tests/faults/simulation/kernel/network.h"
#include "tests/faults/simulation/verifier.h"

namespace tusk::sim {
namespace {

constexpr const char* kDrillFolder = "/drill";
constexpr const char* kDrillFile = "/drill/file";
constexpr const char* kMadeFolder = "/drill/made";
constexpr FileState kDrillContent{.seed = 5, .least = 10'000, .most = 10'000};  // one block
constexpr Nanos kDrillPatience = 30 * kSecond;
constexpr Nanos kDrillPoll = 100 * kMilli;

bool Eventually(const std::function<bool()>& condition) {
  const Nanos deadline = Scheduler::Get().now() + kDrillPatience;
  while (!condition()) {
    if (Scheduler::Get().now() > deadline) return false;
    Scheduler::Get().Sleep(kDrillPoll);
  }
  return true;
}

void CutBothWays(int one, int other) {
  Network::Get().Block(one, other, true);
  Network::Get().Block(other, one, true);
}

}  // namespace

Status FailoverDrill::Run(uint64_t number) {
  TUSK_TRY(AwaitHealth("after the start"));
  // A DataNode is ready when the leader knows it, and the standbys need to know it too.
  Scheduler::Get().Sleep(cluster_.heartbeat);
  TUSK_ASSIGN(fs_, dfs::FileSystem::Connect(cluster_.client(0)));
  TUSK_TRY(fs_->Mkdirs(kDrillFolder));
  const int leader = watch_.FindLeader();
  for (Machine* namenode : cluster_.namenodes) {
    if (namenode->node() == leader) {
      leader_ = namenode;
    } else {
      standbys_.push_back(namenode);
    }
  }
  const std::array drills{&FailoverDrill::DelayedOrders,  &FailoverDrill::UnheardHolder, &FailoverDrill::LostAnswer,
                          &FailoverDrill::LaggingStandby, &FailoverDrill::Minority,      &FailoverDrill::PowerCut,
                          &FailoverDrill::StaleCandidate, &FailoverDrill::DroppedLog,    &FailoverDrill::Handover,
                          &FailoverDrill::FrozenLeader};
  const uint64_t drill = number % drills.size();
  LOG(INFO) << "simulation: drill " << drill << " against " << leader_->name();
  TUSK_TRY((this->*drills[drill])());
  LOG(INFO) << "simulation: the drill is over";
  Network::Get().HealAll();
  leader_->Boot();
  TUSK_TRY(AwaitHealth("after a failover"));
  TUSK_TRY(CompareNameNodes());
  // The faults that follow may destroy more than a file with one replica survives.
  return fs_->Delete(kDrillFolder, true).status();
}

Status FailoverDrill::DelayedOrders() {
  TUSK_ASSIGN(const dfs::BlockId block, WriteFile());
  // A leader plans nothing in its first three heartbeats.
  Scheduler::Get().Sleep(2 * cluster_.heartbeat + Below(cluster_.heartbeat));
  const uint64_t old_epoch = watch_.epoch();
  TUSK_TRY(fs_->SetReplication(kDrillFile, 1));
  // If a DataNode's next heartbeat follows the leader's next plan, the reply that is held back orders a deletion.
  for (const Machine* datanode : cluster_.datanodes) Network::Get().Block(leader_->node(), datanode->node(), true);
  Scheduler::Get().Sleep(cluster_.heartbeat + kDrillPoll);
  CutLeaderFromPeers();
  TUSK_ASSIGN(const Machine* const successor, AwaitSuccessor());
  TUSK_ASSIGN(const auto at_successor, Connect(*successor, kDrillPatience));
  TUSK_TRY(at_successor->SetReplication(kDrillFile, 3));
  if (!Eventually([&] { return watch_.AllDataNodesObeyAbove(old_epoch); })) {
    return Internal("a DataNode has not learned a higher epoch from the new leader");
  }
  Scheduler::Get().Sleep(kDrillPoll);  // A deletion that had begun in the old epoch may end.
  const std::set<int> before = watch_.Holders(block);
  Network::Get().HealAll();
  Scheduler::Get().Sleep(kDrillPoll);
  if (std::ranges::includes(watch_.Holders(block), before)) return OkStatus();
  return Internal("a DataNode has deleted a replica on the order of a leader whose successor it knew");
}

Status FailoverDrill::UnheardHolder() {
  TUSK_ASSIGN(const dfs::BlockId block, WriteFile());
  Scheduler::Get().Sleep(cluster_.heartbeat);
  const std::set<int> holders = watch_.Holders(block);
  if (holders.empty()) return Internal("no DataNode has the block of a closed file");
  const int unheard = *std::next(holders.begin(), static_cast<long>(random_.Below(holders.size())));
  const Nanos silent_but_not_dead_until = Scheduler::Get().now() + 8 * cluster_.heartbeat;
  for (const Machine* standby : standbys_) CutBothWays(standby->node(), unheard);
  leader_->Kill();
  TUSK_TRY(fs_->SetReplication(kDrillFile, 1));
  for (; Scheduler::Get().now() < silent_but_not_dead_until; Scheduler::Get().Sleep(kDrillPoll)) {
    if (watch_.Holders(block) != holders) return Internal("a new leader has deleted a replica before all holders had reported");
  }
  return OkStatus();
}

Status FailoverDrill::LostAnswer() {
  TUSK_TRY(WriteFile().status());
  Network::Get().Block(leader_->node(), Scheduler::Get().node(), true);
  // An event cannot kill a machine, because it may run on one of that machine's threads.
  Scheduler::Get().Spawn(0, "failover", [leader = leader_, delay = Below(300 * kMilli)] {
    Scheduler::Get().Sleep(delay);
    leader->Kill();
  });
  return fs_->Rename(kDrillFile, "/drill/renamed").WithContext("a rename that was repeated at a new leader");
}

Status FailoverDrill::LaggingStandby() {
  const Machine& standby = AnyStandby();
  const int from = leader_->node(), to = standby.node();
  TUSK_ASSIGN(const auto reader, Connect(standby, kDrillPatience));
  Network::Get().Block(from, to, true);
  TUSK_TRY(WriteFile().status());
  Scheduler::Get().At(Scheduler::Get().now() + 200 * kMilli, [from, to] { Network::Get().Block(from, to, false); });
  if (reader->Stat(kDrillFile).status().code() == Code::kNotFound) return Internal("a standby denies a file that was closed");
  Scheduler::Get().Sleep(2 * cluster_.heartbeat);
  TUSK_ASSIGN(const dfs::LocatedFile located, reader->Locate(kDrillFile));
  if (located.blocks.empty() || located.blocks[0].locations.empty())
    return Internal("a standby knows no replica of a closed file");
  leader_->Kill();
  Verdict verdict;
  Eventually([&] {
    verdict = CheckFile(*fs_, kDrillFile, {kDrillContent});
    return verdict.kept || verdict.broken;
  });
  return verdict.kept ? OkStatus() : Internal("after a failover, " + verdict.text);
}

Status FailoverDrill::Minority() {
  TUSK_ASSIGN(const auto impatient, Connect(*leader_, 200 * kMilli));
  CutLeaderFromPeers();
  // The old leader is left with an entry that nobody else has, and that nobody repeats.
  if (impatient->Mkdirs("/drill/doomed").ok()) return Internal("a leader without a majority has acknowledged a change");
  TUSK_TRY(fs_->Mkdirs(kMadeFolder));
  TUSK_TRY(CheckMade());
  return ReadAtDeposedLeader();
}

Status FailoverDrill::FrozenLeader() {
  Scheduler::Get().Pause(leader_->node());
  CutLeaderFromPeers();
  TUSK_TRY(fs_->Mkdirs(kMadeFolder));
  Scheduler::Get().Resume(leader_->node());
  return ReadAtDeposedLeader();
}

Status FailoverDrill::PowerCut() {
  constexpr Nanos kSlowSync = 40 * kMilli;
  const Nanos usual_sync = MachineDisk::Of(leader_->node()).sync_time;
  for (const Machine* standby : standbys_) MachineDisk::Of(standby->node()).sync_time = kSlowSync;
  // The second change reaches the standbys while they sync the first.
  Scheduler::Get().Spawn(Scheduler::Get().node(), "earlier", [fs = fs_] { static_cast<void>(fs->Mkdirs("/earlier")); });
  Scheduler::Get().Sleep(kSlowSync / 2);
  TUSK_TRY(fs_->Mkdirs(kMadeFolder));
  for (Machine* namenode : cluster_.namenodes) namenode->PowerCut(true);
  for (Machine* standby : standbys_) {
    MachineDisk::Of(standby->node()).sync_time = usual_sync;
    standby->Boot();
  }
  return CheckMade();
}

Status FailoverDrill::StaleCandidate() {
  Machine& stale = AnyStandby();
  stale.Kill();
  TUSK_TRY(fs_->Mkdirs(kMadeFolder));
  // The other standbys restart a little later, so that the stale one is the first to ask for votes.
  for (Machine* namenode : cluster_.namenodes) namenode->Kill();
  stale.Boot();
  Scheduler::Get().Sleep(400 * kMilli);
  for (Machine* standby : standbys_) standby->Boot();
  return CheckMade();
}

Status FailoverDrill::DroppedLog() {
  Machine& behind = AnyStandby();
  behind.Kill();
  // A leader keeps its log for a standby that has answered within an election timeout.
  Scheduler::Get().Sleep(600 * kMilli);
  TUSK_ASSIGN(const auto admin, dfs::Admin::Connect(cluster_.client(leader_->node())));
  // These fill more than a segment, and the log is dropped up to the older of two images.
  const dfs::Xattr filler{"user.filler", std::string(15'000, 'x')};
  for (int i = 0; i < 6; ++i) TUSK_TRY(fs_->SetXattr(kDrillFolder, filler, dfs::XattrWrite::kAny));
  for (const char* const folder : {kMadeFolder, "/drill/second"}) {
    TUSK_TRY(fs_->Mkdirs(folder));
    if (!Eventually([&] { return admin->SaveNamespace().ok(); })) return Internal("the leader writes no image");
  }
  behind.Boot();
  TUSK_TRY(AwaitHealth("after a standby has missed dropped entries"));
  TUSK_TRY(CompareNameNodes());
  TUSK_TRY(fs_->Mkdirs("/drill/third"));
  behind.PowerCut(true);
  behind.Boot();
  leader_->Kill();
  return CheckMade();
}

Status FailoverDrill::Handover() {
  const auto handed = std::make_shared<std::optional<Status>>();
  const std::string to = cluster_.client(AnyStandby().node()).namenode.ToString();
  Scheduler::Get().Spawn(Scheduler::Get().node(), "operator", [handed, to, masters = cluster_.client(0).NameNodes()] {
    LoopThread loop("operator");
    rpc::Client client(loop, {});
    *handed = coordination::HandOverMaster(client, masters, to).status();
    client.Stop();
  });
  for (int i = 0; !handed->has_value(); ++i) {
    // Without parents, a directory that exists is an error, which shows a change that was executed twice.
    TUSK_TRY(fs_->Mkdirs("/drill/d" + std::to_string(i), false).WithContext("a change during a handover"));
    Scheduler::Get().Sleep(Below(10 * kMilli));
  }
  return handed->value_or(OkStatus());
}

Result<std::shared_ptr<dfs::FileSystem>> FailoverDrill::Connect(const Machine& namenode, Nanos patience) const {
  dfs::ClientOptions options = cluster_.client(namenode.node());
  options.timeout = std::chrono::milliseconds(patience / kMilli);
  return dfs::FileSystem::Connect(std::move(options));
}

Result<dfs::BlockId> FailoverDrill::WriteFile() {
  TUSK_ASSIGN(auto out, fs_->Create(kDrillFile));
  TUSK_TRY(out->Write(Content(kDrillContent.seed, 0, kDrillContent.most)));
  TUSK_TRY(out->Close());
  TUSK_ASSIGN(const dfs::LocatedFile file, fs_->Locate(kDrillFile));
  if (file.blocks.size() != 1) return Internal("a file of one block has " + std::to_string(file.blocks.size()));
  return file.blocks[0].block.id;
}

Status FailoverDrill::CheckMade() const {
  return fs_->Stat(kMadeFolder).status().WithContext("a directory that was acknowledged around a failover");
}

Status FailoverDrill::ReadAtDeposedLeader() const {
  TUSK_ASSIGN(const auto reader, Connect(*leader_, kDrillPatience));
  Scheduler::Get().At(Scheduler::Get().now() + kDrillPoll, [] { Network::Get().HealAll(); });
  return reader->Stat(kMadeFolder).status().WithContext("a read at a deposed leader");
}

Status FailoverDrill::CompareNameNodes() const {
  std::set<std::string> listings;
  for (const Machine* namenode : cluster_.namenodes) {
    TUSK_ASSIGN(const auto reader, Connect(*namenode, kDrillPatience));
    TUSK_ASSIGN(const std::vector<dfs::FileStatus> entries, reader->List(kDrillFolder));
    std::string listing;
    for (const dfs::FileStatus& entry : entries) listing += " " + entry.path + "#" + std::to_string(entry.inode.value());
    listings.insert(listing);
  }
  if (listings.size() == 1) return OkStatus();
  return Internal("one NameNode lists" + *listings.begin() + ", and another" + *listings.rbegin());
}

Status FailoverDrill::AwaitHealth(const std::string& when) const {
  if (Eventually([this] { return watch_.FindTrouble().empty(); })) return OkStatus();
  return Internal(when + ", " + watch_.FindTrouble());
}

Result<Machine*> FailoverDrill::AwaitSuccessor() const {
  int leader = 0;
  if (!Eventually([&] { return (leader = watch_.FindLeader()) != leader_->node(); })) return Internal("no standby takes over");
  return *std::ranges::find(standbys_, leader, &Machine::node);
}

void FailoverDrill::CutLeaderFromPeers() const {
  for (const Machine* standby : standbys_) CutBothWays(leader_->node(), standby->node());
}

}  // namespace tusk::sim
