#include "tests/faults/simulation/stripes/stripe_cluster.h"

#include <glog/logging.h>

#include <algorithm>
#include <cstdlib>

#include "dfs/datanode/datanode.h"
#include "dfs/namenode/namenode.h"
#include "dfs/protocol/settings.h"
#include "tests/faults/simulation/kernel/machine_disk.h"
#include "tests/faults/simulation/kernel/network.h"

namespace tusk::sim {
namespace {

StripeCluster* the_cluster = nullptr;

}  // namespace

StripeCluster::StripeCluster(const StripePlan& plan, Random& random, std::function<void(const std::string&)> fail)
    : plan_(plan), random_(random), fail_(std::move(fail)), watch_(plan.namenodes, fail_) {
  the_cluster = this;
  google::InstallFailureFunction(&DaemonDied);
  Nemesis::Cluster cluster;
  const auto add = [&](int node, const std::string& name, Machine::Program program) {
    machines_[node] = std::make_unique<Machine>(node, name, std::move(program));
    return cluster.machines.emplace_back(machines_[node].get());
  };
  for (int i = 0; i < plan.namenodes; ++i) {
    const int node = kFirstNameNodeMachine + i;
    namenodes_.push_back(add(node, "namenode" + std::to_string(i + 1), [this, node] { RunNameNode(node); }));
  }
  for (int i = 0; i < plan.run.datanodes; ++i) {
    const int node = kFirstDataNodeMachine + i;
    datanodes_.push_back(add(node, "datanode" + std::to_string(i + 1), [this, node] { RunDataNode(node); }));
  }
  // The history starts the threads of these two.
  cluster.clients = {add(kWorker, "worker", [] {})};
  add(kOperator, "operator", [] {});
  cluster.namenodes = namenodes_;
  cluster.datanodes = datanodes_;
  cluster.leader = [this] { return watch_.FindLeader(); };
  cluster.heartbeat = plan_.heartbeat;
  nemesis_ = std::make_unique<Nemesis>(std::move(cluster), plan.run, random);
}

config::Config StripeCluster::ConfigOf(int node) const {
  config::Config config = config::Config::Defaults({dfs::kDfsSettings});
  ConfigureNode(config, node, plan_.namenodes, plan_.heartbeat, plan_.run);
  if (node >= kFirstDataNodeMachine && node < kFirstDataNodeMachine + plan_.archive_nodes)
    SetChecked(config, "dfs.datanode_dir", DataFolderOf(0) + ",[ARCHIVE]" + DataFolderOf(1));
  return config;
}

dfs::ClientOptions StripeCluster::OptionsOfCaller() const {
  auto options = dfs::ClientOptions::FromConfig(ConfigOf(Scheduler::Get().node()));
  CHECK(options.ok()) << options.status();
  return *options;
}

std::shared_ptr<dfs::FileSystem> StripeCluster::Connect() const {
  auto fs = dfs::FileSystem::Connect(OptionsOfCaller());
  CHECK(fs.ok()) << fs.status();
  return *fs;
}

std::shared_ptr<dfs::Admin> StripeCluster::ConnectAdmin() const {
  auto admin = dfs::Admin::Connect(OptionsOfCaller());
  CHECK(admin.ok()) << admin.status();
  return *admin;
}

void StripeCluster::RunNameNode(int node) {
  for (;; Scheduler::Get().Sleep(plan_.heartbeat)) {
    auto namenode = dfs::NameNode::Start(ConfigOf(node));
    if (namenode.ok()) watch_.WatchNameNode(node, **namenode);
    LOG(WARNING) << namenode.status();
  }
}

void StripeCluster::RunDataNode(int node) {
  while (away_.contains(node)) Scheduler::Get().Block(&away_);
  for (;; Scheduler::Get().Sleep(plan_.heartbeat)) {
    auto datanode = dfs::DataNode::Start(ConfigOf(node));
    if (datanode.ok()) {
      identities_[node] = datanode->release()->info().id;  // It ends with its machine.
      started_lives_[node] = Machine::Life(node);
      return;
    }
    LOG(WARNING) << datanode.status();
  }
}

// A daemon may end itself only if its disk has failed.
void StripeCluster::DaemonDied() {
  const int node = Scheduler::Get().node();
  if (node == 0 || node == kAuditor) std::abort();
  if (!the_cluster->nemesis_->MayDie(node)) the_cluster->fail_("node " + std::to_string(node) + " ended itself");
  the_cluster->MachineOf(node).Kill();
  std::abort();
}

Machine& StripeCluster::Leader() {
  const int leader = namenodes_.size() > 1 ? watch_.FindLeader() : 0;
  return leader == 0 ? *namenodes_.front() : MachineOf(leader);
}

Machine* StripeCluster::AwaitDiskChange(Nanos patience) {
  const bool watches_namenodes = random_.OneIn(3);
  const std::vector<Machine*>& watched = watches_namenodes ? namenodes_ : datanodes_;
  Machine* changed = nullptr;
  for (Machine* machine : watched) {
    MachineDisk::Of(machine->node()).CutAfter(random_.Below(watches_namenodes ? 12 : 60), [&changed, machine] {
      changed = machine;
      Scheduler::Get().Wake(&changed);
    });
  }
  if (changed == nullptr) Scheduler::Get().Block(&changed, Scheduler::Get().now() + patience);
  for (Machine* machine : watched) MachineDisk::Of(machine->node()).CutAfter(0, nullptr);
  return changed;
}

void StripeCluster::EndFaults() {
  nemesis_->Heal();
  Network::Get().Stall(0);
  for (const auto& [node, machine] : machines_) {
    Scheduler::Get().Resume(node);
    if (node < kAuditor) machine->Boot();
  }
}

void StripeCluster::SendAway(int node) {
  const NoPreemption at_once;
  LOG(INFO) << "simulation: " << MachineOf(node).name() << " goes away";
  away_.insert(node);
  identities_.erase(node);
  if (random_.OneIn(2)) return MachineOf(node).Kill();
  MachineOf(node).PowerCut(random_.OneIn(2));
}

void StripeCluster::BringBack(int node) {
  LOG(INFO) << "simulation: " << MachineOf(node).name() << " comes back";
  away_.erase(node);
  Scheduler::Get().Wake(&away_);
  MachineOf(node).Boot();
}

std::vector<int> StripeCluster::Present() const {
  std::vector<int> nodes;
  for (const Machine* machine : datanodes_) {
    if (!away_.contains(machine->node())) nodes.push_back(machine->node());
  }
  return nodes;
}

bool StripeCluster::IsUp(int node) const {
  return machines_.at(node)->running() && identities_.contains(node) && started_lives_.at(node) == Machine::Life(node);
}

bool StripeCluster::CanHold(const std::vector<int>& nodes, dfs::ErasureCode code) const {
  std::map<int, size_t> in_rack;
  const auto takes_member = [&](int node) { return plan_.run.racks == 1 || ++in_rack[RackOf(node, plan_.run)] <= code.parity; };
  return static_cast<size_t>(std::ranges::count_if(nodes, takes_member)) >= code.members();
}

void StripeCluster::Wipe(int node) {
  nemesis_->Reinstall(MachineOf(node));
  identities_.erase(node);
}

}  // namespace tusk::sim
