// The processor time and memory of the JobTracker's engine with simulated TaskTrackers and a simulated clock: one large job, a
// failover, a lost rack, a restart of everything, and many jobs of many users.
// Entries are encoded and decoded as in the daemon; the network and the disk are
// left out. It prints a table in Markdown for docs/performance.md.
//
// usage: jobtracker_scale [--nodes 1000] [--tasks-per-node 1000] [--steady-only] [--jobs-only] [--seed S]
#include <glog/logging.h>
#include <malloc.h>

#include <algorithm>
#include <array>
#include <cstdio>
#include <ctime>
#include <deque>
#include <memory>
#include <memory_resource>
#include <unordered_map>

#include "common/base/random.h"
#include "common/cli/flags.h"
#include "mapreduce/jobtracker/engine.h"
#include "mapreduce/protocol/split_table.h"

namespace tusk::mr::jobtracker {
namespace {

constexpr std::chrono::milliseconds kScaleHeartbeat{500};
constexpr uint32_t kScaleSlots = 4, kScaleRacks = 10, kScaleNodesPerReducer = 10, kScaleBlocksPerFile = 8,
                   kScaleSmallCluster = 10, kScaleUsers = 100;
constexpr uint64_t kScaleBlockBytes = 128 << 20;
constexpr size_t kScaleMaxEntryBytes = 31 << 20;

double ProcessorSeconds() { return static_cast<double>(std::clock()) / CLOCKS_PER_SEC; }

double AllocatedBytes() {
  const auto heap = ::mallinfo2();
  return static_cast<double>(heap.uordblks + heap.hblkhd);
}

class SimulatedTrackers {
 public:
  SimulatedTrackers(uint32_t nodes, uint64_t seed) : random_(seed), nodes_(nodes) {
    for (uint32_t i = 0; i < nodes; ++i) {
      const std::string name = "node" + std::to_string(i);
      nodes_[i].info = {name, name, "/rack" + std::to_string(i % kScaleRacks), 1, 2, 3, kScaleSlots, 1, 1, 0};
      by_name_[name] = &nodes_[i];
    }
    for (const char* name : {"MAP_INPUT_RECORDS", "MAP_INPUT_BYTES", "MAP_OUTPUT_RECORDS", "MAP_OUTPUT_BYTES", "SPILLED_RECORDS",
                             "MAP_OUTPUT_MATERIALIZED_BYTES", "COMBINE_INPUT_RECORDS", "MAP_MILLIS", "MAP_MERGE_MILLIS"}) {
      counters_[name] = 1'000'000;
    }
    counters_["TASKS"] = 1;
  }

  // Begins a term, in which all TaskTrackers register.
  void Lead() {
    engine_.reset();
    engine_ = std::make_unique<Engine>(Engine::Options{++epoch_, kScaleHeartbeat, std::chrono::seconds(5), 86'400'000, "/staging",
                                                       true, std::chrono::milliseconds(200)},
                                       table_);
    Step([this] {
      engine_->Propose(table_.CarryOver(epoch_));
      engine_->Begin(clock_.Now());
    });
    for (const Node& node : nodes_) {
      if (!node.is_up) continue;
      std::vector<AttemptId> running;
      for (const auto& [id, end] : node.running) running.push_back(id);
      Step([&] { engine_->Register(node.info, running, node.finished, clock_.Now(), clock_.WallMillis()); });
    }
  }
  // Returns the specification as the service proposes it, with the splits only in their table.
  JobSpec Plan(uint32_t maps) {
    const auto host = [this] { return nodes_[random_.Below(nodes_.size())].info.host; };
    std::vector<Split> splits;
    for (uint32_t i = 0; i < maps; ++i) {
      splits.push_back({"/warehouse/events/2026/part-" + std::to_string(i / kScaleBlocksPerFile) + ".csv",
                        i % kScaleBlocksPerFile * kScaleBlockBytes,
                        kScaleBlockBytes,
                        {host(), host(), host()},
                        kScaleBlocksPerFile * kScaleBlockBytes});
    }
    JobSpec spec;
    spec.reducers = static_cast<uint32_t>(nodes_.size()) / kScaleNodesPerReducer;
    spec.hot_partition_bytes = 64 << 20;
    spec.split_table = EncodeSplitTable(splits);
    return spec;
  }
  void Submit(JobSpec spec) {
    id_ = engine_->NewJobId();
    Step([&] { engine_->Propose(Submitted{id_, id_, std::move(spec)}); });
  }
  // Submits so many jobs with these tasks in all, and returns the processor time until all have ended.
  double RunJobs(uint32_t jobs, uint32_t maps, uint32_t reducers) {
    std::vector<JobSpec> specs;
    for (uint32_t i = 0; i < jobs; ++i) {
      JobSpec& spec = specs.emplace_back(Plan(maps / jobs));
      spec.user = "user" + std::to_string(i % kScaleUsers);
      spec.reducers = reducers / jobs;
      // One job would otherwise pay for the sizes of many more partitions.
      spec.hot_partition_bytes = 0;
    }
    const double begin = ProcessorSeconds();
    for (JobSpec& spec : specs) Submit(std::move(spec));
    RunUntil([this](const Job&) { return table_.unfinished().empty(); });
    return ProcessorSeconds() - begin;
  }
  // Returns the simulated seconds that it took.
  template <class Condition>
  double RunUntil(const Condition& is_reached) {
    const TimePoint begin = clock_.Now();
    while (!is_reached(job())) {
      for (Node& node : nodes_) {
        clock_.Advance(Duration(kScaleHeartbeat) / static_cast<int64_t>(nodes_.size()));
        if (node.is_up) Beat(node);
      }
      Step([this] { engine_->Tick(clock_.Now(), clock_.WallMillis()); });
      CHECK(clock_.Now() - begin < std::chrono::hours(24)) << "the job makes no progress";
    }
    return std::chrono::duration<double>(clock_.Now() - begin).count();
  }
  double RunMaps(size_t done) {
    return RunUntil([done](const Job& job) { return job.maps_done >= done; });
  }
  void LoseRack() {
    for (Node& node : nodes_) node.is_up = node.info.rack != "/rack0";
    RunUntil([this](const Job&) {
      return table_.trackers().size() == static_cast<size_t>(std::ranges::count(nodes_, true, &Node::is_up));
    });
  }
  // Returns the bytes that the JobTracker had.
  double StopEverything() {
    for (Node& node : nodes_) node = Node{node.info};
    const double before = AllocatedBytes();
    engine_.reset();
    table_ = {};
    return before - AllocatedBytes();
  }
  void ReplayLog() {
    LogIndex index = 0;
    for (const auto& [term, payload] : log_) table_.Apply(++index, term, Decode(payload).value());
  }

  const Job& job() const { return *table_.Find(id_); }
  double log_bytes() const { return log_bytes_; }
  double TakeLongestStepSeconds() { return std::chrono::duration<double>(std::exchange(longest_step_, {})).count(); }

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
      if (end <= clock_.Now()) Finish(update);
    }
    for (const AttemptUpdate& update : updates) {
      if (update.state == AttemptUpdate::State::kRunning) continue;
      node.running.erase(update.attempt);
      if (update.attempt.task.kind == TaskKind::kMap) node.finished.push_back(update.attempt);
    }
    Step([&] { CHECK(engine_->Heartbeat(node.info.name, node.info.instance, updates, clock_.Now())); });
  }
  // A reducer ends when all maps have.
  void Finish(AttemptUpdate& update) {
    const Job& its = *table_.Find(update.attempt.task.job);
    if (update.attempt.task.kind == TaskKind::kMap) {
      if (its.spec.hot_partition_bytes != 0) update.output.partition_bytes = std::vector<uint64_t>(its.spec.reducers, 1000);
    } else if (its.maps_done < its.maps.size()) {
      return;
    } else {
      Step([&] { engine_->CanCommit(update.attempt); });
    }
    const bool counts = update.attempt.task.kind == TaskKind::kMap || engine_->IsGranted(update.attempt);
    update.state = counts ? AttemptUpdate::State::kSucceeded : AttemptUpdate::State::kKilled;
    update.counters = counters_;
  }
  std::span<const std::byte> Append(const std::vector<std::byte>& payload) {
    const std::span stored(static_cast<std::byte*>(log_memory_.allocate(payload.size())), payload.size());
    std::ranges::copy(payload, stored.begin());
    return log_.emplace_back(epoch_, stored).second;
  }
  // One event, and all that follows from it. The daemon answers nothing else meanwhile, except while entries are synced.
  template <class Event>
  void Step(const Event& event) {
    const auto begin = std::chrono::steady_clock::now();
    event();
    for (bool has_facts = true; has_facts;) {
      engine_->AssignSlots(clock_.Now(), clock_.WallMillis());
      for (const JobWork& work : engine_->TakeWork()) {
        if (work.kind == JobWork::Kind::kPublish) engine_->Published(work.job, OkStatus());
      }
      std::vector<Fact> facts = engine_->TakeFacts();
      has_facts = !facts.empty();
      for (Fact& fact : facts) {
        const auto payload = Append(Encode(Entry{clock_.WallMillis(), std::move(fact)}));
        CHECK_LE(payload.size(), kScaleMaxEntryBytes);
        log_bytes_ += static_cast<double>(payload.size());
        engine_->Applied(log_.size(), epoch_, Decode(payload).value());
      }
      // An attempt that is killed ends by itself a moment later.
      for (const Command& command : engine_->TakeCommands()) {
        if (command.kind != Command::Kind::kLaunch) continue;
        by_name_.at(command.tracker)->running[command.attempt] =
            clock_.Now() + std::chrono::milliseconds(2000 + random_.Below(2000));
      }
      engine_->TakeChanged();
    }
    longest_step_ = std::max<Duration>(longest_step_, std::chrono::steady_clock::now() - begin);
  }

  Random random_;
  SimulatedClock clock_;
  std::vector<Node> nodes_;
  std::unordered_map<std::string, Node*> by_name_;
  Counters counters_;
  // The daemon's log is on disk, so this one is kept out of the heap in which the engine allocates.
  std::pmr::monotonic_buffer_resource log_memory_{size_t{64} << 20};
  std::deque<std::pair<Term, std::span<const std::byte>>> log_;
  double log_bytes_ = 0;
  Duration longest_step_{};
  JobTable table_;
  std::unique_ptr<Engine> engine_;
  Term epoch_ = 0;
  std::string id_;
};

// Returns the processor time for each node and simulated second, over several runs, because one is too short to measure.
double MeasureSmallCluster(uint32_t tasks_per_node, uint32_t runs, uint64_t seed) {
  double processor = 0, simulated = 0;
  for (uint32_t run = 0; run < runs; ++run) {
    SimulatedTrackers cluster(kScaleSmallCluster, seed + run);
    cluster.Lead();
    cluster.Submit(cluster.Plan(kScaleSmallCluster * tasks_per_node));
    const double begin = ProcessorSeconds();
    simulated += cluster.RunMaps(cluster.job().maps.size() / 2);
    processor += ProcessorSeconds() - begin;
  }
  return processor / simulated / kScaleSmallCluster;
}

void MeasureManyJobs(uint32_t nodes, uint32_t tasks_per_node, uint64_t seed) {
  std::array<double, 2> seconds{};
  for (size_t i = 0; i < seconds.size(); ++i) {
    SimulatedTrackers cluster(nodes, seed);
    cluster.Lead();
    seconds[i] = cluster.RunJobs(i == 0 ? 1 : nodes, nodes * tasks_per_node, nodes);
  }
  std::printf("| The same maps and %u reducers as one job, and as %u jobs of %u users | %.2f s and %.2f s (%.2f times) |\n",
              nodes, nodes, std::min(nodes, kScaleUsers), seconds[0], seconds[1], seconds[1] / seconds[0]);
}

void MeasureScale(uint32_t nodes, uint32_t tasks_per_node, bool steady_only, uint64_t seed) {
  const uint32_t maps = nodes * tasks_per_node;
  std::printf("%u TaskTrackers, a job of %u maps and %u reducers, seed %llu\n\n| What | Result |\n|---|---|\n", nodes, maps,
              nodes / kScaleNodesPerReducer, static_cast<unsigned long long>(seed));
  const double small = MeasureSmallCluster(tasks_per_node, (nodes + 49) / 50, seed);
  SimulatedTrackers cluster(nodes, seed);
  const auto timed = [&cluster](const char* what, const auto& work) {
    cluster.TakeLongestStepSeconds();
    const double begin = ProcessorSeconds();
    work();
    const double seconds = ProcessorSeconds() - begin, longest = cluster.TakeLongestStepSeconds();
    std::printf("| %s | %.2f s", what, seconds);
    if (longest > 0) std::printf(", longest step %.0f ms", 1000 * longest);
    std::printf(" |\n");
    std::fflush(stdout);
    return seconds;
  };
  cluster.Lead();
  JobSpec spec = cluster.Plan(maps);
  std::printf("| Submission: its log entry, and what each TaskTracker fetches | %.1f MB and %.1f MB |\n",
              static_cast<double>(spec.split_table.size()) / 1e6,
              static_cast<double>(SplitTableWithoutHosts(spec.split_table).size()) / 1e6);
  timed("Submission", [&] { cluster.Submit(std::move(spec)); });
  double simulated = 0;
  const double large = timed("The first half of the maps", [&] { simulated = cluster.RunMaps(maps / 2); }) / simulated / nodes;
  std::printf("| Processor time for each TaskTracker and second, with %u and with %u | %.1f µs and %.1f µs (%+.0f%%) |\n",
              kScaleSmallCluster, nodes, 1e6 * small, 1e6 * large, 100 * (large / small - 1));
  if (steady_only) return;
  const uint32_t done = cluster.job().maps_done;
  timed("Failover, until all TaskTrackers have registered", [&] { cluster.Lead(); });
  CHECK_EQ(cluster.job().maps_done, done) << "the failover has lost finished maps";
  timed("Loss of a rack with a tenth of the TaskTrackers, until their maps wait again", [&] { cluster.LoseRack(); });
  cluster.StopEverything();
  timed("Restart of everything: replaying the log", [&] { cluster.ReplayLog(); });
  timed("Restart of everything: all TaskTrackers register without their map output", [&] { cluster.Lead(); });
  CHECK_EQ(cluster.job().maps_done, 0U);
  const double logged = cluster.log_bytes();
  timed("The whole job again", [&] { cluster.RunUntil([](const Job& job) { return job.phase != JobPhase::kRunning; }); });
  CHECK(cluster.job().phase == JobPhase::kSucceeded) << cluster.job().failure;
  CHECK_EQ(cluster.job().counters.at("TASKS"), maps + nodes / kScaleNodesPerReducer) << "a task counts twice, or not at all";
  std::printf("| Log for each task | %.0f bytes |\n", (cluster.log_bytes() - logged) / maps);
  std::printf("| Memory for each task | %.0f bytes |\n", cluster.StopEverything() / maps);
}

}  // namespace
}  // namespace tusk::mr::jobtracker

int main(int argc, char** argv) {
  uint64_t nodes = 1000, tasks_per_node = 1000, seed = 1;
  bool steady_only = false, jobs_only = false;
  tusk::cli::Flags line("Measures the JobTracker's engine with 10 and with many simulated TaskTrackers.", "jobtracker_scale");
  line.Add("--nodes", nodes, "TaskTrackers of the large cluster, at least 10");
  line.Add("--tasks-per-node", tasks_per_node, "Maps of the job for each TaskTracker, at least 2");
  line.Add("--steady-only", steady_only, "Stop after the first half of the maps, before any failure");
  line.Add("--jobs-only", jobs_only, "Only compare one job with many");
  line.Add("--seed", seed, "Of the input's places and the tasks' durations");
  if (const auto code = line.Parse(argc, argv)) return *code;
  if (nodes < 10 || tasks_per_node < 2 || tasks_per_node > tusk::mr::kMaxSplits / nodes) {
    std::fputs("jobtracker_scale: --nodes must be at least 10, --tasks-per-node at least 2, and their product at most 1000000\n",
               stderr);
    return 2;
  }
  const auto trackers = static_cast<uint32_t>(nodes), tasks = static_cast<uint32_t>(tasks_per_node);
  if (!jobs_only) tusk::mr::jobtracker::MeasureScale(trackers, tasks, steady_only, seed);
  if (!steady_only) tusk::mr::jobtracker::MeasureManyJobs(trackers, tasks, seed);
  return 0;
}
