#include "tests/faults/simulation/world.h"

#include <glog/logging.h>

#include <algorithm>

#include "dfs/client/file_system.h"
#include "dfs/datanode/datanode.h"
#include "dfs/namenode/namenode.h"
#include "dfs/protocol/settings.h"
#include "mapreduce/jobtracker/job_tracker.h"
#include "mapreduce/protocol/jobtracker_settings.h"
#include "mapreduce/protocol/settings.h"
#include "tests/faults/simulation/failover_drill.h"
#include "tests/faults/simulation/kernel/network.h"
#include "tests/faults/simulation/kernel/simulated_time.h"
#include "tests/faults/simulation/verifier.h"

namespace tusk::sim {
namespace {

constexpr uint64_t kPromises = 20;  // about as many as the clients of a run are given
constexpr Nanos kGroupTimerSlack = 55 * kMilli;
constexpr Nanos kLongestWork = 120 * kSecond;
// Clients that wait out a timeout amid frequent faults would make a few runs cost more than all others.
constexpr Nanos kLongestWorkOfGroup = 6 * kSecond;
constexpr Nanos kLongestHealing = 300 * kSecond;
constexpr Nanos kLongestVerifying = 1000 * kSecond;
constexpr uint16_t kSimulatedJobTrackerPort = 8021;

World* the_world = nullptr;

}  // namespace

void World::Died() {
  the_world->NodeDied();
  std::abort();
}

World::World(const WorldOptions& options)
    : options_(options),
      random_(options.seed * 0x9E3779B97F4A7C15 + 1),
      work_(options_.plan, random_),
      watch_(options.namenodes + options.plan.datanodes, [this](const std::string& broken) { Fail(broken); }),
      jobs_(MasterEndpoints(options_.namenodes, kSimulatedJobTrackerPort)) {
  the_world = this;
  const auto& limits = options_.plan.settings_in_heartbeats;
  if (const auto limit = limits.find("dfs.lease_hard_limit"); limit != limits.end())
    work_.lease_hard_limit = limit->second * heartbeat();
  if (options_.faults) DrawClockOffsets(options_.seed, kVerifier);
  google::InstallFailureFunction(&Died);
  const auto add = [&](int node, const std::string& name, Machine::Program program) {
    machines_.push_back(std::make_unique<Machine>(node, name, std::move(program)));
  };
  for (int i = 0; i < options_.namenodes; ++i) {
    add(kFirstNameNode + i, "namenode" + std::to_string(i + 1), [this, i] { RunNameNode(kFirstNameNode + i); });
  }
  for (int i = 0; i < options_.plan.datanodes; ++i) {
    add(kFirstDataNode + i, "datanode" + std::to_string(i + 1), [this, i] { RunDataNode(kFirstDataNode + i); });
  }
  for (int i = 0; i < options_.plan.clients; ++i) {
    add(kFirstClient + i, "client" + std::to_string(i + 1), [this, i] { RunClient(kFirstClient + i); });
  }
  if (const int node = kFirstClient + options_.plan.clients; has_jobtrackers())
    add(node, "job-client", [this, node] { RunJobClient(node); });
  if (options_.plan.has_operator) add(kOperator, "operator", [this] { RunOperator(); });
  add(kVerifier, "verifier", [this] { Verify(); });
  Nemesis::Cluster cluster;
  for (const auto& machine : machines_) {
    cluster.machines.push_back(machine.get());
    if (IsNameNode(machine->node())) cluster.namenodes.push_back(machine.get());
    if (IsDataNode(machine->node())) cluster.datanodes.push_back(machine.get());
    if (machine->node() > kVerifier && machine->node() != kOperator) cluster.clients.push_back(machine.get());
  }
  cluster.leader = [this] { return watch_.FindLeader(); };
  cluster.heartbeat = heartbeat();
  nemesis_ = std::make_unique<Nemesis>(std::move(cluster), options_.plan, random_);
}

config::Config World::ConfigOf(int node) const {
  const bool has_jobtracker = has_jobtrackers() && IsNameNode(node);
  config::Config config = has_jobtracker
                              ? config::Config::Defaults({dfs::kDfsSettings, mr::kMapReduceSettings, mr::kJobTrackerSettings})
                              : config::Config::Defaults({dfs::kDfsSettings});
  const auto set = [&](const std::string& name, const std::string& value) { SetChecked(config, name, value); };
  if (has_group() && options_.seed % 5 == 0) set("dfs.snapshot_interval_entries", "20");
  if (has_jobtracker) {
    set("mapreduce.jobtracker_address", rpc::AddressListText(MasterEndpoints(options_.namenodes, kSimulatedJobTrackerPort)));
    set("mapreduce.jobtracker_http_address", AddressOf(node) + ":50030");
    set("mapreduce.jobtracker_dir", "/sim/jobtracker");
    set("mapreduce.history_dir", "");  // The verifier could not close a file that a crash has left open.
    set("jobtracker.own_address", AddressOf(node) + ":" + std::to_string(kSimulatedJobTrackerPort));
    set("jobtracker.snapshot_bytes", "1k");
  }
  if (has_group() && node == kFirstClient) set("dfs.standby_reads", "true");
  // Blocks are small here: in half of the runs each has files of its own.
  if (options_.seed % 2 == 0) set("dfs.packed_block_bytes", "0");
  ConfigureNode(config, node, options_.namenodes, heartbeat(), options_.plan);
  return config;
}

dfs::ClientOptions World::ClientOptionsOf(int node, int namenode) const {
  auto options = dfs::ClientOptions::FromConfig(ConfigOf(node));
  CHECK(options.ok()) << options.status();
  if (namenode != 0) {
    options->namenode.host = AddressOf(namenode);
    options->namenodes.clear();
  }
  return *options;
}

std::shared_ptr<dfs::FileSystem> World::Connect(int node) const {
  auto fs = dfs::FileSystem::Connect(ClientOptionsOf(node));
  CHECK(fs.ok()) << fs.status();
  return *fs;
}

std::shared_ptr<dfs::Admin> World::ConnectAdmin(int node) const {
  auto admin = dfs::Admin::Connect(ClientOptionsOf(node));
  CHECK(admin.ok()) << admin.status();
  return *admin;
}

void World::Fail(const std::string& broken) {
  if (failure_.empty()) failure_ = broken;
}

Machine& World::MachineOf(int node) {
  for (const auto& machine : machines_) {
    if (machine->node() == node) return *machine;
  }
  LOG(FATAL) << "no machine " << node;
}

// A daemon that cannot start is started again, as its operator would.
void World::RunNameNode(int node) {
  if (has_jobtrackers()) Scheduler::Get().Spawn(node, "jobtracker", [this, node] { RunJobTracker(node); });
  for (;;) {
    auto namenode = dfs::NameNode::Start(ConfigOf(node));
    if (namenode.ok() && has_group()) watch_.WatchNameNode(node, **namenode);
    if (namenode.ok()) return static_cast<void>(namenode->release());  // ends with its machine
    LOG(WARNING) << namenode.status();
    Scheduler::Get().Sleep(kSecond);
  }
}

void World::RunJobTracker(int node) {
  for (;;) {
    auto jobtracker = mr::JobTracker::Start(ConfigOf(node));
    if (jobtracker.ok()) return static_cast<void>(jobtracker->release());
    LOG(WARNING) << jobtracker.status();
    Scheduler::Get().Sleep(kSecond);
  }
}

void World::RunDataNode(int node) {
  started_datanodes_.erase(node);
  for (;;) {
    auto datanode = dfs::DataNode::Start(ConfigOf(node));
    if (datanode.ok()) started_datanodes_[node] = (*datanode)->info().id;
    if (datanode.ok() && has_group()) watch_.WatchDataNode(node, **datanode);
    if (datanode.ok()) return static_cast<void>(datanode->release());
    LOG(WARNING) << datanode.status();
    Scheduler::Get().Sleep(kSecond);
  }
}

// The drill's client borrows the address of the verifier, which starts later.
void World::RunDrill() {
  FailoverDrill::Cluster cluster;
  for (const auto& machine : machines_) {
    if (IsNameNode(machine->node())) cluster.namenodes.push_back(machine.get());
    if (IsDataNode(machine->node())) cluster.datanodes.push_back(machine.get());
  }
  cluster.heartbeat = heartbeat();
  cluster.client = [this](int namenode) { return ClientOptionsOf(kVerifier, namenode); };
  Machine client(kVerifier, "drill", [this, cluster, seed = random_()] {
    FailoverDrill drill(cluster, watch_, seed);
    if (const Status kept = drill.Run((options_.seed - 1) + (options_.seed - 1) / 10); !kept.ok())
      Fail("in the drill: " + kept.ToString());
    drilled_ = true;
    Scheduler::Get().Wake(&drilled_);
    for (;;) Scheduler::Get().Sleep(3600 * kSecond);
  });
  client.Boot();
  const Nanos deadline = Scheduler::Get().now() + kLongestVerifying;
  while (!drilled_ && failure_.empty()) {
    if (Scheduler::Get().now() > deadline) Fail("the drill waits for ever");
    Scheduler::Get().Block(&drilled_, Scheduler::Get().now() + kSecond);
  }
  client.Kill();
}

void World::RunClient(int node) {
  const std::shared_ptr<dfs::FileSystem> fs = Connect(node);
  if (options_.work) {
    Fail(options_.work(fs, [this] { NotePromise(); }));
    return EndClient(node);
  }
  Workload workload(*fs, work_, "/client" + std::to_string(node), random_(), 2 * heartbeat(), [this] { NotePromise(); });
  for (int i = 0; i < options_.operations && failure_.empty(); ++i) {
    if (std::string broken = workload.Step(); !broken.empty()) failure_ = broken;
  }
  EndClient(node);
}

void World::RunOperator() {
  const std::shared_ptr<dfs::Admin> admin = ConnectAdmin(kOperator);
  operator_.Work(*admin, Random(random_()), heartbeat(), [this](dfs::DataNodeId id) {
    const auto started = std::ranges::find(started_datanodes_, id, [](const auto& entry) { return entry.second; });
    if (started == started_datanodes_.end()) return false;
    nemesis_->Reinstall(MachineOf(started->first));
    return true;
  });
}

void World::RunJobClient(int node) {
  Fail(jobs_.Run(random_(), 2 * heartbeat(), [this] { NotePromise(); }));
  EndClient(node);
}

void World::NotePromise() {
  if (++promises_ == last_promise_) Scheduler::Get().Wake(&promises_);
}

void World::EndClient(int node) {
  ++clients_done_;
  MachineOf(node).Died();
  for (;;) Scheduler::Get().Sleep(3600 * kSecond);
}

std::string World::AwaitHealing(const std::function<std::string()>& find) {
  const Nanos deadline = Scheduler::Get().now() + kLongestHealing;
  while (failure_.empty()) {
    const std::string trouble = find();
    if (trouble.empty()) break;
    if (Scheduler::Get().now() > deadline) return "although all is healed, " + trouble;
    Scheduler::Get().Sleep(heartbeat());
  }
  return {};
}

std::string World::VerifyFiles(dfs::FileSystem& fs) {
  std::string broken = VerifyAll(fs, work_.model, Scheduler::Get().now() + kLongestHealing, doing_);
  doing_ = "the snapshots";
  return broken.empty() ? work_.snapshots.Verify(fs, Scheduler::Get().now() + kLongestHealing) : broken;
}

std::string World::VerifyRepairs(dfs::FileSystem& fs) {
  const auto find_rot = [this] { return nemesis_->bit_rot().Remaining(); };
  doing_ = "repair of flipped bits";
  std::string broken = AwaitHealing(find_rot);
  if (!broken.empty() || !options_.plan.awaits_health) return broken;
  doing_ = "the return of all replicas";
  const std::shared_ptr<dfs::Admin> admin = ConnectAdmin(kVerifier);
  broken = AwaitHealing([&] { return FindLackOfHealth(*admin); });
  if (!broken.empty() || !options_.faults || !random_.OneIn(3)) return broken;
  // After a power cut, damage to the last packed record looks like a torn write.
  if (!std::ranges::all_of(machines_, [](const auto& machine) { return !IsDataNode(machine->node()) || machine->running(); }))
    return broken;
  nemesis_->bit_rot().StrikeAllFinalized(random_);
  if (random_.OneIn(3)) TruncateClosedFiles(fs, work_.model, random_);
  broken = VerifyFiles(fs);
  doing_ = "repair of a block without an intact replica";
  if (broken.empty()) broken = AwaitHealing(find_rot);
  return broken.empty() ? AwaitHealing([&] { return FindLackOfHealth(*admin); }) : broken;
}

void World::Verify() {
  const std::shared_ptr<dfs::FileSystem> fs = Connect(kVerifier);
  if (options_.plan.has_operator) {
    Scheduler::Get().Spawn(kVerifier, "recommission", [this] { operator_.KeepAllInService(*ConnectAdmin(kVerifier)); });
  }
  if (nemesis_->needs_force()) {
    Scheduler::Get().Spawn(kVerifier, "force", [this, fs] { ForceStuckRecoveries(*ConnectAdmin(kVerifier), *fs); });
  }
  std::string broken = VerifyFiles(*fs);
  doing_ = "a write";
  if (broken.empty()) broken = WriteUndisturbed(*fs, Scheduler::Get().now() + kLongestHealing);
  doing_ = "the check of the clients' own work";
  if (broken.empty() && options_.check) broken = options_.check(*fs);
  doing_ = "the jobs";
  if (broken.empty() && has_jobtrackers()) broken = jobs_.Verify(*fs, Scheduler::Get().now() + kLongestHealing);
  doing_ = "the return of all daemons";
  const auto has_all_datanodes = [this] { return std::ssize(started_datanodes_) == options_.plan.datanodes; };
  if (broken.empty()) broken = AwaitHealing([&] { return has_all_datanodes() ? "" : "a DataNode does not start"; });
  if (broken.empty() && has_group()) broken = AwaitHealing([this] { return watch_.FindTrouble(); });
  if (broken.empty()) broken = VerifyRepairs(*fs);
  Fail(broken);
  verified_ = true;
  Scheduler::Get().Wake(&verified_);
  for (;;) Scheduler::Get().Sleep(3600 * kSecond);
}

// LOG(FATAL) or CHECK in a daemon: its process ends. That is right when its disk failed, and a finding otherwise.
void World::NodeDied() {
  const int node = Scheduler::Get().node();
  if (node == 0) return;
  if (!nemesis_->MayDie(node) && failure_.empty()) failure_ = "node " + std::to_string(node) + " ended itself";
  MachineOf(node).Kill();
}

void World::Work() {
  for (const auto& machine : machines_) {
    if (machine->node() <= kVerifier) continue;
    if (machine->node() != kOperator) ++clients_begun_;
    machine->Boot();
  }
  const Nanos end = Scheduler::Get().now() + (has_group() ? kLongestWorkOfGroup : kLongestWork);
  const uint64_t calm =
      static_cast<uint64_t>(heartbeat() * 3 / 10) + random_.Below(static_cast<uint64_t>(5 * heartbeat()));  // between faults
  if (options_.faults && random_.OneIn(2)) last_promise_ = 1 + random_.Below(kPromises);
  const auto at_work = [this] { return clients_at_work() > 0 && promises_ < last_promise_ && failure_.empty(); };
  while (at_work() && Scheduler::Get().now() < end) {
    Scheduler::Get().Block(&promises_, Scheduler::Get().now() + static_cast<Nanos>(random_.Below(calm)));
    if (options_.faults && at_work()) nemesis_->Strike();
  }
  const Nanos left = std::min(nemesis_->busy_until(), end) - Scheduler::Get().now();
  if (promises_ < last_promise_ && left > 0) Scheduler::Get().Sleep(left);
}

// What is acknowledged must survive the loss of everything that was not synced, everywhere at once. In some runs a part of that
// stays on the DataNodes, or all of it.
void World::StopAll() {
  for (const auto& machine : machines_) {
    if (machine->node() > kVerifier) machine->Kill();
  }
  if (!options_.plan.restarts_all) return nemesis_->Heal();
  LOG(INFO) << "simulation: every machine stops";
  const uint64_t kept = options_.faults ? random_.Below(4) : 0;
  for (const auto& machine : machines_) {
    if (IsDataNode(machine->node()) && kept == 3) {
      machine->Kill();
    } else if (machine->node() < kVerifier) {
      machine->PowerCut(!IsDataNode(machine->node()) || kept < 2);
    }
  }
  started_datanodes_.clear();
  nemesis_->CancelBoots();
  Scheduler::Get().Sleep(10 * kSecond);
  nemesis_->Heal();
  if (!options_.faults || nemesis_->has_lost_disk()) return;
  if (random_.OneIn(2)) {
    for (uint64_t i = 1 + random_.Below(2); i > 0; --i) nemesis_->bit_rot().StrikeUnfinished(random_);
  } else if (random_.OneIn(4)) {
    nemesis_->bit_rot().StrikeAllUnfinished(random_);
  }
}

void World::BootAll() {
  const uint64_t late_one_in = random_.OneIn(has_group() ? 6 : 3) ? 1 : has_group() ? 8 : 4;
  for (const auto& machine : machines_) {
    if (machine->node() > kVerifier) continue;
    // The others must wait for a late DataNode, or be enough. It may be taken for dead meanwhile.
    const Nanos latest = (has_group() ? 14 : 30) * heartbeat();
    const bool late = options_.faults && IsDataNode(machine->node()) && random_.OneIn(late_one_in);
    const Nanos boot = late ? static_cast<Nanos>(random_.Below(static_cast<uint64_t>(latest))) : 0;
    Scheduler::Get().At(Scheduler::Get().now() + boot, [&machine] { machine->Boot(); });
  }
}

std::string World::Run() {
  // An idle group wakes up less often if its timers are late. Some runs have exact ones.
  if (has_group() && options_.seed % 7 != 0) Scheduler::Get().timer_slack = kGroupTimerSlack;
  Network::Get().link.delay = static_cast<Nanos>(20 * kMicro + random_.Below(kMilli));
  Network::Get().link.jitter = static_cast<Nanos>(random_.Below(4 * kMilli));
  if (random_.OneIn(2)) Network::Get().short_write_one_in = 4;
  for (const auto& machine : machines_) {
    if (machine->node() < kVerifier) machine->Boot();
  }
  if (has_group() && options_.faults && random_.OneIn(options_.drill_one_in)) {
    RunDrill();
  } else {
    Scheduler::Get().Sleep(3 * heartbeat());
  }
  if (!failure_.empty()) return failure_;
  Work();
  StopAll();
  BootAll();
  LOG(INFO) << "simulation: all is healed";
  if (options_.faults && random_.OneIn(4)) nemesis_->Rot();
  const Nanos last = Scheduler::Get().now() + kLongestVerifying;
  while (!verified_ && failure_.empty()) {
    if (Scheduler::Get().now() > last) failure_ = "the verifier waits for ever: " + doing_;
    Scheduler::Get().Block(&verified_, Scheduler::Get().now() + kSecond / 2);
  }
  return failure_;
}

}  // namespace tusk::sim
