// Kills the driver of a stream, its other task, a DataNode, the NameNode and the receiver of an output at each moment of a batch, and once more at the same moment
// of a later one: 10,000 numbers must arrive once.
//
// usage: stream_crash_matrix [--victim NAME] [--point NAME] [--slice] [--subnet 127.0.N]
//   --slice   each victim and each moment at least once, not in every pair; the receiver gets every tenth number
// Exit code 0: they did, each time.
#include <algorithm>
#include <cinttypes>
#include <cstdio>
#include <filesystem>
#include <fstream>
#include <thread>

#include "common/base/clock.h"
#include "common/base/try.h"
#include "common/cli/command_line.h"
#include "common/observe/logging.h"
#include "mapreduce/datastream/checkpoint/dfs_stream_files.h"
#include "mapreduce/datastream/connectors/generator.h"
#include "mapreduce/datastream/connectors/sinks.h"
#include "mapreduce/datastream/distributed/cluster_group.h"
#include "mapreduce/datastream/distributed/worker.h"
#include "mapreduce/datastream/status/stream_folder.h"
#include "mapreduce/datastream/stream.h"
#include "mapreduce/submit/client_config.h"
#include "tests/faults/streams/crash_points.h"
#include "tests/faults/streams/line_sets.h"
#include "tests/faults/streams/own_process.h"
#include "tests/faults/streams/receiver.h"
#include "tests/harness/eventually.h"
#include "tests/harness/process_cluster.h"

namespace tusk::stream {
namespace {

constexpr uint64_t kNumbers = 10'000, kBatch = 1000, kKeys = 17;
constexpr uint64_t kMiddle = 200;  // records of a task
constexpr std::array<std::string_view, 5> kVictims = {"driver", "task", "datanode", "namenode", "receiver"};

struct Words {
  std::string role, config, folder, host, point, reached;
  std::string victim, only_point, subnet;
  bool slice = false;
  uint64_t each() const { return slice ? 10 : 1; }  // of so many numbers one goes to the receiver
};

// The driver has come to its point when it makes the file `reached`, and goes on when somebody has taken that away.
bool IsEnough(const std::string& reached) { return std::filesystem::exists(reached + ".enough"); }
void WaitThere(const std::string& reached) {
  if (IsEnough(reached)) return;
  std::ofstream(reached) << "here";
  while (std::filesystem::exists(reached)) std::this_thread::sleep_for(std::chrono::milliseconds(2));
}

Define Program(const Words& words, CrashPoints* points) {
  return [words, points](Environment& environment) {
    const auto number_of = [points](uint64_t number) {
      if (points != nullptr) points->TakeRecord();
      return number + 1;
    };
    const auto numbers = environment.From(Generated<uint64_t>(number_of, {.count = kNumbers, .splits = 4}));
    numbers.To(TextFiles(words.folder + "-out/ids"));
    numbers.Filter([each = words.each()](uint64_t number) { return number % each == 0; }).To(HttpPost(ReceiverUrl(words.host)));
    numbers.KeyBy([](uint64_t number) { return number % kKeys; })
        .Window(Tumbling{std::chrono::hours(24 * 365 * 100)})
        .Aggregate(Count())
        .Map([](const auto& count) { return std::pair(count.key, count.value); })
        .To(TextFiles(words.folder + "-out/counts"));
  };
}

Status Drive(const Words& words, MemberOptions member, CrashPoints* points) {
  const auto file_system = member.file_system;
  StreamFiles* const files = member.files;
  TUSK_ASSIGN(const auto group, ClusterGroup::Make(std::move(member), [] { return false; }));
  DriverOptions options{.folder = words.folder, .snapshot_bytes = 2000, .make_receiver = MakeSinkFactory("matrix")};
  options.ready = [&](const RecoveredLog&) {
    return WriteDriverAddress(*file_system, words.folder, {group->endpoint(), group->endpoint()});
  };
  // Two snapshots must come before the numbers are over: they are written beside the batches, and take a part of the time that the driver's clock shows.
  const auto wants_snapshots = [&] { return (points->Is("snapshot") || points->Is("turned")) && !IsEnough(words.reached); };
  const Time begin = tusk::Clock::System().WallMillis();
  const auto clock = [&] { return wants_snapshots() ? begin : tusk::Clock::System().WallMillis(); };
  TUSK_ASSIGN(const auto driver, Driver::Begin(files, group.get(), options, begin));
  while (true) {
    points->BeginBatch();
    const uint64_t records = wants_snapshots() ? kBatch / 10 : kBatch;
    TUSK_ASSIGN(const DriverStep step, driver->Run(clock(), {.records = records / 2}));  // of each task
    if (step.ended) break;
    if (wants_snapshots()) std::this_thread::sleep_for(std::chrono::milliseconds(50));
  }
  TUSK_TRY(driver->Close());
  group->End();
  return OkStatus();
}

Status PlayRole(const Words& words) {
  const auto config = mr::LoadClientConfig("stream_crash_matrix", words.config, {});
  if (!config) return InvalidArgument("no configuration");
  TUSK_ASSIGN(const auto options, dfs::ClientOptions::FromConfig(*config));
  TUSK_ASSIGN(const std::shared_ptr<dfs::FileSystem> file_system, dfs::FileSystem::Connect(options));
  DfsStreamFiles files(file_system);
  CrashPoints points(
      words.point, [&] { WaitThere(words.reached); }, kMiddle);
  FilesWithCrashPoints stopping(&files, &points);
  const std::vector<std::pair<std::string, std::string>> none;
  const mr::Context arguments({}, none);
  if (words.role == "driver")
    return Drive(words, {Program(words, &points), {0, 2}, &arguments, file_system, &stopping, "127.0.0.1"}, &points);
  const auto find_driver = [&]() -> Result<net::Endpoint> {
    TUSK_ASSIGN(const DriverAddress driver, ReadDriverAddress(*file_system, words.folder));
    return driver.tasks;
  };
  return RunWorker({Program(words, nullptr), {1, 2}, &arguments, file_system, &files, "127.0.0.1"}, find_driver,
                   [] { return false; });
}

class Matrix {
 public:
  explicit Matrix(const Words& words) : words_(words) {}

  Status Run() {
    testing::ProcessCluster::Options options;
    options.subnet = words_.subnet;
    options.settings = {{"dfs.replication", "2"},
                        {"dfs.heartbeat_interval", "200ms"},
                        {"dfs.datanode_dead_after", "2s"},
                        {"dfs.data_timeout", "3s"}};
    TUSK_ASSIGN(cluster_, testing::ProcessCluster::Start(options));
    TUSK_ASSIGN(files_, cluster_->Connect());
    int cells = 0;
    for (size_t i = 0; i < kVictims.size() * kCrashPoints.size(); ++i) {
      const std::string_view victim = kVictims[i / kCrashPoints.size()], point = kCrashPoints[i % kCrashPoints.size()];
      if ((!words_.victim.empty() && words_.victim != victim) || (!words_.only_point.empty() && words_.only_point != point) ||
          (words_.slice && i % kCrashPoints.size() % kVictims.size() != i / kCrashPoints.size()))
        continue;
      const auto begin = std::chrono::steady_clock::now();
      TUSK_TRY(Cell(std::string(victim), std::string(point))
                   .WithContext("the " + std::string(victim) + " killed at \"" + std::string(point) + "\""));
      ++cells;
      std::printf("%-9s killed twice at %-10s %" PRIu64 " numbers arrived once, %.1f s\n", victim.data(), point.data(), kNumbers,
                  std::chrono::duration<double>(std::chrono::steady_clock::now() - begin).count());
      std::fflush(stdout);
    }
    if (cells == 0) return InvalidArgument("no cell matches --victim and --point");
    std::printf("stream_crash_matrix: %d cells, %d kills; lost or doubled 0\n", cells, 2 * cells);
    return OkStatus();
  }

 private:
  Status Cell(const std::string& victim, const std::string& point) {
    const std::string folder = "/" + victim + "-" + point, reached = cluster_->directory() + folder,
                      received = reached + ".received";
    const std::string host = cluster_->subnet() + ".250";
    const auto role = [&](const char* name) {
      std::vector<std::string> words = {"--role",   name,   "--config",  cluster_->config_file(),
                                        "--folder", folder, "--host",    host,
                                        "--at",     point,  "--reached", reached};
      if (words_.slice) words.emplace_back("--slice");
      return words;
    };
    OwnProcess receiver({"--role", "receiver", "--host", host, "--reached", received});
    OwnProcess driver(role("driver")), task(role("task"));
    // One that has failed, for example because all copies of its log were away, is started again, as the JobTracker does it.
    const auto drives = [&driver] {
      if (!driver.Runs() && !driver.succeeded()) driver.Start();
      return driver.Runs();
    };
    for (int time = 0; time < 2; ++time) {
      const bool there =
          testing::Eventually([&] { return std::filesystem::exists(reached) || !drives(); }, std::chrono::seconds(60));
      if (!there || !driver.Runs())
        return Internal("the driver has not come there the " + std::string(time == 0 ? "first" : "second") + " time");
      TUSK_TRY(Look(folder + "-out/ids"));
      if (victim == "driver" || victim == "task" || victim == "receiver") {
        OwnProcess& process = victim == "driver" ? driver : victim == "task" ? task : receiver;
        process.Kill();
        if (time == 1) std::ofstream(reached + ".enough") << time;
        std::filesystem::remove(reached);
        process.Start();
      } else {
        const std::string daemon = victim == "datanode" ? "node" + std::to_string(1 + time) + "/datanode" : victim;
        TUSK_TRY(cluster_->Kill(daemon));
        if (time == 1) std::ofstream(reached + ".enough") << time;
        // The driver meets what is not there.
        std::filesystem::remove(reached);
        TUSK_TRY(cluster_->Restart(daemon));
      }
    }
    if (!testing::Eventually([&] { return !drives(); }, std::chrono::seconds(60))) return Internal("the stream does not end");
    return Check(folder + "-out", received);
  }

  Status Check(const std::string& out, const std::string& received) const {
    std::string ids, counts, taken;
    for (uint64_t number = 1; number <= kNumbers; ++number) {
      ids += std::to_string(number) + "\n";
      if (number % words_.each() == 0) taken += std::to_string(number) + "\n";
    }
    for (uint64_t key = 0; key < kKeys; ++key)
      counts +=
          std::to_string(key) + "\t" + std::to_string(kNumbers / kKeys + (key > 0 && key <= kNumbers % kKeys ? 1 : 0)) + "\n";
    TUSK_ASSIGN(const std::string got_ids, Output(out + "/ids"));
    TUSK_ASSIGN(const std::string got_counts, Output(out + "/counts"));
    if (SortedLines(got_ids) != SortedLines(ids))
      return Corruption("the files have " + std::to_string(std::count(got_ids.begin(), got_ids.end(), '\n')) +
                        " numbers, not each once");
    if (SortedLines(got_counts) != SortedLines(counts)) return Corruption("the counts are " + got_counts);
    if (SortedLines(TakeReceived(received)) != SortedLines(taken)) return Corruption("the receiver has not each number once");
    return OkStatus();
  }

  // Whoever reads meanwhile sees no number twice either. What cannot be read now is read at the end.
  Status Look(const std::string& folder) const {
    const auto ids = Output(folder);
    const std::string twice = ids.ok() ? LinesTwiceIn(*ids) : "";
    return twice.empty() ? OkStatus() : Corruption("while the stream runs its files have twice:" + twice);
  }

  // Readers see the parts, and nothing else.
  Result<std::string> Output(const std::string& folder) const {
    TUSK_ASSIGN(const auto files, files_->List(folder));
    std::string all;
    for (const auto& file : files) {
      if (file.path.find("/part-") == file.path.npos) return Corruption(file.path + " is no part of the output");
      TUSK_ASSIGN(const std::string bytes, dfs::ReadWholeFile(*files_, file.path, UINT64_MAX));
      all += bytes;
    }
    return all;
  }

  const Words words_;
  std::unique_ptr<testing::ProcessCluster> cluster_;
  std::shared_ptr<dfs::FileSystem> files_;
};

}  // namespace
}  // namespace tusk::stream

int main(int argc, char** argv) {
  using namespace tusk;  // NOLINT(google-build-using-namespace)
  stream::Words words;
  CLI::App app("Kills what a stream needs at each moment of a batch.", "stream_crash_matrix");
  app.add_option("--victim", words.victim, "driver, task, datanode, namenode or receiver; all unless given");
  app.add_option("--point", words.only_point, "See tests/faults/streams/crash_points.h; all unless given");
  app.add_flag("--slice", words.slice, "Each victim and each moment at least once");
  app.add_option("--subnet", words.subnet, "Loopback subnet of the cluster; one of its own unless given");
  app.add_option("--role", words.role)->group("");
  app.add_option("--config", words.config)->group("");
  app.add_option("--folder", words.folder)->group("");
  app.add_option("--host", words.host)->group("");
  app.add_option("--at", words.point)->group("");
  app.add_option("--reached", words.reached)->group("");
  if (const auto code = cli::Parse(app, std::vector<std::string>(argv + 1, argv + argc))) return *code;
  observe::InitLogging({.component = "stream_crash_matrix"});
  if (words.role == "receiver") return stream::Receive(words.host, words.reached);
  const Status status = words.role.empty() ? stream::Matrix(words).Run() : stream::PlayRole(words);
  if (!status.ok()) std::printf("FAILED: %s\n", status.ToString().c_str());
  return status.ok() ? cli::kExitOk : cli::kExitFindings;
}
