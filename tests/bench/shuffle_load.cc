// Many reducers' clients, each with a TCP connection of its own, fetch the output of a job's first map from one TaskTracker.
//
// usage: TUSK_CONF=... shuffle_load HOST PID JOB [--reducers N] [--rounds N]      tests/bench/reducers runs it
#include <algorithm>
#include <atomic>
#include <chrono>
#include <cstdio>
#include <deque>
#include <filesystem>
#include <thread>
#include <vector>

#include "common/base/try.h"
#include "common/cli/flags.h"
#include "common/security/use_security.h"
#include "mapreduce/protocol/settings.h"
#include "mapreduce/shuffle/segment_reader.h"
#include "mapreduce/shuffle/shuffle_client.h"

namespace tusk::bench {
namespace {

constexpr size_t kConcurrentFetches = 100;

struct ShuffleLoad {
  std::string host, pid, job;
  int reducers = 10'000, rounds = 3;
};

class CheckingReceiver final : public mr::SegmentReceiver {
 public:
  Status Receive(const mr::MapAttempt&, const mr::SegmentInfo& info, const ReadBytes& read) override {
    auto segment = std::make_unique_for_overwrite<char[]>(info.bytes);
    TUSK_TRY(read(std::span(segment.get(), info.bytes)));
    mr::SegmentReader reader(std::move(segment), info, mr::SegmentReader::Digest::kCheck);
    while (reader.Next()) bytes += reader.key().size() + reader.value().size();
    return reader.status();
  }
  Status ReceiveFile(const mr::MapAttempt&, const mr::SegmentInfo&, std::unique_ptr<storage::File>) override {
    return Internal("a file came over TCP");
  }
  void Refused(const mr::MapAttempt&, const Status& why) override { refusal = why; }

  uint64_t bytes = 0;
  Status refusal;
};

Status RunShuffleLoad(const ShuffleLoad& load) {
  const char* file = std::getenv("TUSK_CONF");
  TUSK_ASSIGN(const auto config, security::LoadAndUse({mr::kMapReduceSettings},
                                                      {.file = file != nullptr ? file : "", .allow_unknown_sections = true}));
  const auto port = static_cast<uint16_t>(config.Get(mr::kShufflePort));
  mr::ShuffleClient::Options options;
  options.job = load.job;
  options.local = false;
  std::deque<mr::ShuffleClient> clients;
  for (int i = 0; i < load.reducers; ++i) clients.emplace_back(options);
  std::atomic<uint64_t> failed{0}, bytes{0};
  const auto fetch_share = [&](size_t first) {
    for (size_t i = first; i < clients.size(); i += kConcurrentFetches) {
      CheckingReceiver receiver;
      Status status = clients[i].Fetch(load.host, port, {}, std::vector<mr::MapAttempt>(1), receiver);
      if (status.ok()) status = receiver.refusal;
      bytes += receiver.bytes;
      if (status.ok()) continue;
      ++failed;
      std::fprintf(stderr, "%s\n", status.message().c_str());
    }
  };
  const auto start = std::chrono::steady_clock::now();
  for (int round = 0; round < load.rounds; ++round) {
    std::vector<std::jthread> threads;
    for (size_t first = 0; first < kConcurrentFetches; ++first) threads.emplace_back(fetch_share, first);
  }
  const std::chrono::duration<double> took = std::chrono::steady_clock::now() - start;
  const auto count = [&load](const char* what) {
    return std::ranges::distance(std::filesystem::directory_iterator("/proc/" + load.pid + "/" + what));
  };
  std::printf("%d reducers, %td threads, %td descriptors, %lu of %d fetches failed, %lu MB in %.1f s\n", load.reducers,
              count("task"), count("fd"), failed.load(), load.reducers * load.rounds, bytes.load() / 1'000'000, took.count());
  return failed == 0 ? OkStatus() : Unavailable("fetches have failed");
}

}  // namespace
}  // namespace tusk::bench

int main(int argc, char** argv) {
  tusk::bench::ShuffleLoad load;
  tusk::cli::Flags line("Fetches map output as many reducers.", "shuffle_load");
  line.Require("HOST", load.host, "The TaskTracker's address, on this machine");
  line.Require("PID", load.pid, "Its process");
  line.Require("JOB", load.job, "A running job whose first map has finished there");
  line.Add("--reducers", load.reducers, "How many connections");
  line.Add("--rounds", load.rounds, "How often each fetches");
  if (const auto code = line.Parse(argc, argv)) return *code;
  const tusk::Status status = tusk::bench::RunShuffleLoad(load);
  return status.ok() ? 0 : tusk::cli::Fail("shuffle_load", status);
}
