// The processor time of the JobTracker's engine with simulated TaskTrackers and a simulated clock: one large job, a lost rack, a
// failover, and a restart of everything. Entries are encoded and decoded as in the daemon; the network and the disk are left out.
//
// usage: jobtracker_scale [--nodes 1000] [--tasks-per-node 1000] [--seed S]
#include <glog/logging.h>
#include <sys/resource.h>

#include <algorithm>
#include <cstdio>
#include <ctime>
#include <memory>

#include "common/base/random.h"
#include "common/cli/flags.h"
#include "mapreduce/jobtracker/engine.h"

namespace tusk::mr::jobtracker {
namespace {

constexpr std::chrono::milliseconds kScaleHeartbeat{500};
constexpr uint32_t kScaleSlots = 4, kScaleRacks = 10;

double ProcessorSeconds() { return static_cast<double>(std::clock()) / CLOCKS_PER_SEC; }

class SimulatedTrackers {
 public:
  SimulatedTrackers(uint32_t nodes, uint64_t seed) : random_(seed), nodes_(nodes) {
    for (uint32_t i = 0; i < nodes; ++i) {
      const std::string name = "node" + std::to_string(i);
      nodes_[i].info = {name, name, "/rack" + std::to_string(i % kScaleRacks), 1, 2, 3, kScaleSlots, 1, 1, 0};
      by_name_[name] = &nodes_[i];
    }
  }

  void Lead() {
    engine_ = std::make_unique<Engine>(Engine::Options{++epoch_, kScaleHeartbeat, std::chrono::seconds(5), 86'400'000, "/staging",
                                                       true, std::chrono::milliseconds(200)},
                                       table_);
    engine_->Propose(Started{epoch_, {table_.trackers().begin(), table_.trackers().end()}});
    engine_->Begin(clock_.Now());
    Pump();
  }
  void RegisterAll() {
    for (const Node& node : nodes_) {
      if (!node.is_up) continue;
      std::vector<AttemptId> running;
      for (const auto& [id, end] : node.running) running.push_back(id);
      engine_->Register(node.info, running, node.finished, clock_.Now(), clock_.WallMillis());
      Pump();
    }
  }
  void Submit(uint32_t maps) {
    JobSpec spec;
    spec.reducers = 1;
    const auto host = [this] { return nodes_[random_.Below(nodes_.size())].info.host; };
    for (uint32_t i = 0; i < maps; ++i) spec.splits.push_back({"/in", i, 1, {host(), host(), host()}, maps});
    id_ = engine_->NewJobId();
    engine_->Propose(Submitted{id_, id_, std::move(spec)});
    Pump();
  }
  // Returns the simulated seconds that it took.
  double RunUntil(uint32_t maps_done) {
    const TimePoint begin = clock_.Now();
    while (job().maps_done < maps_done) {
      for (Node& node : nodes_) {
        clock_.Advance(Duration(kScaleHeartbeat) / static_cast<int64_t>(nodes_.size()));
        if (node.is_up) Beat(node);
      }
      engine_->Tick(clock_.Now(), clock_.WallMillis());
      Pump();
      CHECK(clock_.Now() - begin < std::chrono::hours(24)) << "the job makes no progress";
    }
    return std::chrono::duration<double>(clock_.Now() - begin).count();
  }
  void LoseRack() {
    for (Node& node : nodes_) node.is_up = node.info.rack != "/rack0";
  }
  void RestartEverything() {
    engine_.reset();
    table_ = {};
    LogIndex index = 0;
    for (const auto& [term, payload] : log_) table_.Apply(++index, term, *Decode(payload));
    for (Node& node : nodes_) node = Node{node.info};
    Lead();
    RegisterAll();
  }
  const Job& job() const { return *table_.Find(id_); }

 private:
  struct Node {
    TrackerInfo info{};
    bool is_up = true;
    std::map<AttemptId, TimePoint> running{};  // until when
    std::vector<AttemptId> finished{};
  };

  void Beat(Node& node) {
    std::vector<AttemptUpdate> updates;
    for (const auto& [id, end] : node.running) {
      AttemptUpdate& update = updates.emplace_back();
      update.attempt = id;
      update.progress = static_cast<float>(random_.Below(100)) / 100;
      if (id.task.kind == TaskKind::kMap && end <= clock_.Now()) update.state = AttemptUpdate::State::kSucceeded;
    }
    for (const AttemptUpdate& update : updates) {
      if (update.state != AttemptUpdate::State::kSucceeded) continue;
      node.running.erase(update.attempt);
      node.finished.push_back(update.attempt);
    }
    CHECK(engine_->Heartbeat(node.info.name, node.info.instance, updates, clock_.Now()));
    Pump();
  }
  void Pump() {
    for (bool has_facts = true; has_facts;) {
      engine_->AssignSlots(clock_.Now(), clock_.WallMillis());
      std::vector<Fact> facts = engine_->TakeFacts();
      has_facts = !facts.empty();
      for (Fact& fact : facts) {
        log_.emplace_back(epoch_, Encode(Entry{clock_.WallMillis(), std::move(fact)}));
        engine_->Applied(log_.size(), epoch_, *Decode(log_.back().second));
      }
      // An attempt that is killed ends by itself a moment later.
      for (const Command& command : engine_->TakeCommands()) {
        if (command.kind != Command::Kind::kLaunch) continue;
        by_name_.at(command.tracker)->running[command.attempt] =
            clock_.Now() + std::chrono::milliseconds(2000 + random_.Below(2000));
      }
      engine_->TakeChanged();
    }
  }

  Random random_;
  SimulatedClock clock_;
  std::vector<Node> nodes_;
  std::map<std::string, Node*> by_name_;
  std::vector<std::pair<Term, std::vector<std::byte>>> log_;
  JobTable table_;
  std::unique_ptr<Engine> engine_;
  Term epoch_ = 0;
  std::string id_;
};

void MeasureScale(uint32_t nodes, uint32_t tasks, uint64_t seed) {
  std::printf("%u TaskTrackers, %u maps, seed %llu\n", nodes, tasks, static_cast<unsigned long long>(seed));
  const auto timed = [](const char* what, const auto& work) {
    const double begin = ProcessorSeconds();
    work();
    const double seconds = ProcessorSeconds() - begin;
    std::printf("  %-44s %9.3f s\n", what, seconds);
    std::fflush(stdout);
    return seconds;
  };
  SimulatedTrackers cluster(nodes, seed);
  cluster.Lead();
  cluster.RegisterAll();
  timed("submission", [&] { cluster.Submit(tasks); });
  double simulated = 0;
  const double steady = timed("the first half of the maps", [&] { simulated = cluster.RunUntil(tasks / 2); });
  std::printf("  %-44s %9.1f us\n", "that is, for each node and second", 1e6 * steady / nodes / simulated);
  timed("failover: the new leader begins", [&] { cluster.Lead(); });
  timed("failover: all TaskTrackers register", [&] { cluster.RegisterAll(); });
  CHECK_GE(cluster.job().maps_done, tasks / 2) << "the failover has lost finished maps";
  cluster.LoseRack();
  timed("the other maps, and those of a lost rack", [&] { cluster.RunUntil(tasks); });
  timed("restart of everything, losing all map output", [&] { cluster.RestartEverything(); });
  rusage usage{};
  ::getrusage(RUSAGE_SELF, &usage);
  std::printf("  %-44s %9ld MiB\n", "peak memory, with the log and the trackers", usage.ru_maxrss / 1024);
}

}  // namespace
}  // namespace tusk::mr::jobtracker

int main(int argc, char** argv) {
  uint64_t nodes = 1000, tasks_per_node = 1000, seed = 1;
  tusk::cli::Flags line("Measures the JobTracker's engine with 10 and with many simulated TaskTrackers.", "jobtracker_scale");
  line.Add("--nodes", nodes, "TaskTrackers of the large cluster, at least 10");
  line.Add("--tasks-per-node", tasks_per_node, "Maps of the job for each TaskTracker, at least 2");
  line.Add("--seed", seed, "Of the input's places and the tasks' durations");
  if (const auto code = line.Parse(argc, argv)) return *code;
  if (nodes < 10 || tasks_per_node < 2) {
    std::fputs("jobtracker_scale: --nodes must be at least 10, and --tasks-per-node at least 2\n", stderr);
    return 2;
  }
  for (const uint64_t count : {uint64_t{10}, nodes}) {
    tusk::mr::jobtracker::MeasureScale(static_cast<uint32_t>(count), static_cast<uint32_t>(count * tasks_per_node), seed);
  }
  return 0;
}
