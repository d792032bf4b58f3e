// Streams on a local cluster whose processes are killed: each record must arrive once, and outputs must be those of an undisturbed run.
//
// usage: stream_chaos [--kills N] [--seconds T] [--seed S] [--records N] [--subnet 127.0.N]
//   --seconds T   ends after so long, with the round that is under way
// Killed are the stream's driver, its other task, DataNodes, the NameNode, and a receiver that has an HTTP output's records. Each round is one stream, with one
// split, whose output has an order, or with four. Prints the seed of each round; `stream_chaos --kills 1 --seed S` repeats that round's plan. Exit code 0: all that
// is above held.
#include <signal.h>

#include <algorithm>
#include <array>
#include <atomic>
#include <cinttypes>
#include <cstdio>
#include <cstdlib>
#include <map>
#include <optional>
#include <thread>

#include "common/base/random.h"
#include "common/base/try.h"
#include "common/cli/command_line.h"
#include "common/observe/logging.h"
#include "tests/faults/chaos/jobs/job_processes.h"
#include "tests/faults/streams/line_sets.h"
#include "tests/faults/streams/own_process.h"
#include "tests/faults/streams/receiver.h"
#include "tests/harness/eventually.h"
#include "tests/harness/process_cluster.h"

namespace tusk::stream {
namespace {

using Clock = std::chrono::steady_clock;
using std::chrono::milliseconds;

constexpr int kRate = 600;  // records a second
constexpr uint64_t kLargestFile = 64 << 20;
// An undisturbed round takes 20 s. On a busy machine kills may come faster than the stream can begin again: so they end, and it must.
constexpr std::chrono::seconds kStrikesLast{40};
constexpr std::chrono::minutes kPatience{3};

enum Victim : size_t { kDriver, kTask, kDataNode, kNameNode, kReceiver, kVictims };
constexpr std::array<const char*, kVictims> kNames = {"driver", "other task", "DataNode", "NameNode", "receiver"};
constexpr std::array<uint64_t, kVictims> kOften = {35, 30, 12, 8, 15};  // of a hundred

Status Compare(const std::string& what, const std::string& got, const std::string& wanted) {
  if (got == wanted) return OkStatus();
  const auto count = [](const std::string& text) { return std::to_string(std::count(text.begin(), text.end(), '\n')); };
  const std::string twice = LinesTwiceIn(got);
  return Corruption(what + " has " + count(got) + " lines and should have " + count(wanted) +
                    (twice.empty() ? "" : "; twice there are" + twice));
}

struct Flags {
  uint64_t kills = 1000, seconds = 0, seed = 0, records = 12'000;
  std::string subnet{};
};

class Run {
 public:
  explicit Run(const Flags& flags) : flags_(flags), first_seed_(flags.seed != 0 ? flags.seed : SecureRandom64() >> 1) {}

  int All() {
    if (const Status ready = Prepare(); !ready.ok()) return Fail("the undisturbed runs", ready, first_seed_);
    Random seeds(first_seed_);
    for (uint64_t seed = first_seed_; struck() < flags_.kills && !Late(); seed = seeds() >> 1) {
      ++rounds_;
      const Status done = Round(seed);
      std::printf("round %d, seed %" PRIu64 ": %" PRIu64 " kills so far\n", rounds_, seed, struck());
      std::fflush(stdout);
      if (!done.ok()) return Fail("round " + std::to_string(rounds_), done, seed);
    }
    std::string figures;
    for (size_t i = 0; i < kVictims; ++i)
      figures += (i == 0 ? "" : ", ") + std::string(kNames[i]) + " " + std::to_string(struck_[i]);
    std::printf("stream_chaos: seed %" PRIu64 ", %d rounds of %" PRIu64 " records, %" PRIu64
                " kills: %s; lost 0, doubled 0, outputs that differed 0\n",
                first_seed_, rounds_, flags_.records, struck(), figures.c_str());
    return 0;
  }

 private:
  uint64_t struck() const {
    uint64_t sum = 0;
    for (const uint64_t count : struck_) sum += count;
    return sum;
  }
  std::string host() const { return cluster_->subnet() + ".250"; }  // of the receiver
  std::string received() const { return cluster_->directory() + "/received"; }
  bool Late() const { return flags_.seconds > 0 && Clock::now() >= begin_ + std::chrono::seconds(flags_.seconds); }
  int Fail(const std::string& what, const Status& status, uint64_t seed) const {
    std::printf("FAILED: %s: %s\nrepeat it with: stream_chaos --kills 1 --records %" PRIu64 " --seed %" PRIu64 "\n", what.c_str(),
                status.ToString().c_str(), flags_.records, seed);
    ::setenv("TUSK_KEEP_TEST_DIRS", "1", 1);  // what the daemons wrote is worth more than the space
    return 1;
  }

  Status Prepare() {
    testing::ProcessCluster::Options options;
    options.subnet = flags_.subnet;
    options.settings = {{"dfs.replication", "2"},   {"dfs.heartbeat_interval", "200ms"},       {"dfs.datanode_dead_after", "2s"},
                        {"dfs.data_timeout", "3s"}, {"mapreduce.heartbeat_interval", "100ms"}, {"mapreduce.map_slots", "2"}};
    TUSK_ASSIGN(cluster_, testing::ProcessCluster::Start(options));
    TUSK_ASSIGN(files_, cluster_->Connect());
    receiver_.emplace(std::vector<std::string>{"--receiver", received(), "--host", host()});
    for (const char* splits : {"1", "4"}) {
      const auto run = cluster_->Run("stream_numbers", {std::to_string(flags_.records), "/out", "--name",
                                                        std::string("calm") + splits, "--splits", splits, "--wait"});
      if (run.exit_code != 0) return Internal("the stream failed: " + run.output);
      TUSK_ASSIGN(ids_, Output("/out/ids"));
      TUSK_ASSIGN(counts_, Output("/out/counts"));
      if (splits[0] == '1') ordered_ = ids_;
      TUSK_TRY(files_->Delete("/out", true, dfs::Trash::kSkip).status());
    }
    return Compare("an undisturbed run with four splits", SortedLines(ids_), SortedLines(ordered_));
  }

  // The files of an output behind each other.
  Result<std::string> Output(const std::string& folder) const {
    TUSK_ASSIGN(const auto files, files_->List(folder));
    std::string all;
    for (const auto& file : files) {
      TUSK_ASSIGN(const std::string bytes, dfs::ReadWholeFile(*files_, file.path, kLargestFile));
      all += bytes;
    }
    return all;
  }

  Status Round(uint64_t seed) {
    Random random(seed);
    const bool ordered = random.OneIn(2);
    const std::string name = "round" + std::to_string(rounds_);
    const auto begin = Clock::now();
    std::atomic<bool> ended{false};
    testing::ProcessCluster::RunResult result;
    std::thread client([&] {
      result = cluster_->Run("stream_numbers",
                             {std::to_string(flags_.records), "/out", "--name", name, "--rate", std::to_string(kRate), "--splits",
                              ordered ? "1" : "4", "--parallelism", "2", "--post", ReceiverUrl(host()), "--wait"});
      ended = true;
    });
    Status killed;
    while (!ended && killed.ok()) {
      std::this_thread::sleep_for(milliseconds(50 + random.Below(700)));
      if (ended) break;
      if (Clock::now() < begin + kStrikesLast) killed = Strike(&random);
      if (Clock::now() > begin + kPatience) killed = GiveUp(name);
    }
    client.join();
    TUSK_TRY(killed);
    if (result.exit_code != 0) return Internal("the stream failed: " + result.output);
    TUSK_ASSIGN(const std::string ids, Output("/out/ids"));
    TUSK_ASSIGN(const std::string counts, Output("/out/counts"));
    TUSK_TRY(ordered ? Compare("the output", ids, ordered_) : Compare("the output", SortedLines(ids), SortedLines(ordered_)));
    TUSK_TRY(Compare("the receiver", SortedLines(TakeReceived(received())), SortedLines(ordered_)));
    TUSK_TRY(Compare("the count of each key", SortedLines(counts), SortedLines(counts_)));
    receiver_->Kill();
    receiver_->Start();
    return files_->Delete("/out", true, dfs::Trash::kSkip).status();
  }

  Status GiveUp(const std::string& stream) const {
    const std::string why = cluster_->Run("tusk", {"stream", "why-stuck", stream}).output;
    cluster_->Run("tusk", {"stream", "cancel", stream});
    return Internal("the stream has not ended after " + std::to_string(kPatience.count()) + " minutes; " + why);
  }

  Status Strike(Random* random) {
    uint64_t dice = random->Below(100);
    size_t victim = 0;
    while (dice >= kOften[victim]) dice -= kOften[victim++];
    const milliseconds downtime(random->Below(400));
    const std::string node = "node" + std::to_string(1 + random->Below(3)) + "/datanode";
    if (victim == kDriver || victim == kTask) {
      for (const auto& process : chaos::FindJobProcesses(cluster_->directory(), "map")) {
        if (process.name == (victim == kDriver ? "map 0" : "map 1") && ::kill(process.pid, SIGKILL) == 0) {
          ++struck_[victim];
          break;
        }
      }
      return OkStatus();
    }
    ++struck_[victim];
    if (victim == kReceiver) {
      receiver_->Kill();
      std::this_thread::sleep_for(downtime);
      receiver_->Start();
      return OkStatus();
    }
    const std::string daemon = victim == kNameNode ? "namenode" : node;
    TUSK_TRY(cluster_->Kill(daemon));
    std::this_thread::sleep_for(downtime);
    return cluster_->Restart(daemon);
  }

  const Flags flags_;
  const uint64_t first_seed_;
  const Clock::time_point begin_ = Clock::now();
  int rounds_ = 0;
  std::unique_ptr<testing::ProcessCluster> cluster_;
  std::shared_ptr<dfs::FileSystem> files_;
  std::optional<OwnProcess> receiver_;
  std::string ordered_, ids_, counts_;  // of undisturbed runs
  std::array<uint64_t, kVictims> struck_{};
};

}  // namespace
}  // namespace tusk::stream

int main(int argc, char** argv) {
  tusk::stream::Flags flags;
  std::string receiver, host;
  CLI::App app("Kills processes of streams and of their cluster, and compares every output.", "stream_chaos");
  app.add_option("--kills", flags.kills, "Go on until so many processes were killed")->capture_default_str();
  app.add_option("--seconds", flags.seconds, "Or until so long has passed; 0: no limit");
  app.add_option("--seed", flags.seed, "Of the first round; 0: random, printed");
  app.add_option("--records", flags.records, "Of a round")->capture_default_str();
  app.add_option("--subnet", flags.subnet, "Loopback subnet of the cluster; one of its own unless given");
  app.add_option("--receiver", receiver)->group("");
  app.add_option("--host", host)->group("");
  if (const auto code = tusk::cli::Parse(app, std::vector<std::string>(argv + 1, argv + argc))) return *code;
  tusk::observe::InitLogging({.component = "stream_chaos"});
  return receiver.empty() ? tusk::stream::Run(flags).All() : tusk::stream::Receive(host, receiver);
}
