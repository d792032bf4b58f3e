// The file load of tests/faults/chaos/masters/run: writers whose acknowledged files are verified, and clients whose history of the
// namespace must be linearizable. It works on the cluster of TUSK_CONF until its standard input ends.
//
// It answers each line of input with "progress" once further changes have been acknowledged. Its last line is a summary, or
// begins with "FAILED".
#include <chrono>
#include <cstdio>
#include <cstdlib>
#include <deque>
#include <iostream>
#include <thread>

#include "common/base/try.h"
#include "common/cli/flags.h"
#include "common/observe/logging.h"
#include "common/security/use_security.h"
#include "dfs/protocol/settings.h"
#include "tests/faults/chaos/judge.h"
#include "tests/faults/chaos/masters/namespace_clients.h"
#include "tests/faults/chaos/workload.h"

namespace tusk::chaos {
namespace {

constexpr int kNamespaceClients = 4;
constexpr uint64_t kChangesOfProgress = 3;
constexpr std::chrono::seconds kFileRound{10};
// Files are verified after each of these rounds and then deleted, so that a long run needs no more disk than a short one.
constexpr size_t kFileRoundsKept = 3;

config::Config::Sources SourcesOfLoad() {
  const char* const file = std::getenv("TUSK_CONF");
  return {.file = file != nullptr ? file : "", .allow_unknown_sections = true};
}

Result<std::shared_ptr<dfs::FileSystem>> ConnectLoadClient(bool standby_reads) {
  TUSK_ASSIGN(auto config, config::Config::Load({dfs::kDfsSettings}, SourcesOfLoad()));
  TUSK_TRY(config.Set("dfs.standby_reads", standby_reads ? "true" : "false"));
  TUSK_ASSIGN(const auto options, dfs::ClientOptions::FromConfig(config));
  return dfs::FileSystem::Connect(options);
}

class FileRounds {
 public:
  Status Run(uint64_t seed, const std::atomic<bool>& stop) {
    TUSK_ASSIGN(const auto fs, ConnectLoadClient(false));
    Random seeds(seed);
    for (size_t round = 0; !stop; ++round) {
      TUSK_TRY(Write(fs, Directory(round), seeds(), stop));
      // Nothing that the writers' client remembers may help the verification.
      TUSK_ASSIGN(const auto reader, ConnectLoadClient(round % 2 == 0));
      for (const Ledger& ledger : ledgers_) TUSK_TRY(VerifyLedger(*reader, ledger));
      verified_ += ledgers_.back().acknowledged();
      if (ledgers_.size() < kFileRoundsKept) continue;
      ledgers_.pop_front();
      TUSK_TRY(fs->Delete(Directory(round + 1 - kFileRoundsKept), true, dfs::Trash::kSkip).status());
    }
    return OkStatus();
  }
  uint64_t verified() const { return verified_; }

 private:
  static std::string Directory(size_t round) { return "/files/" + std::to_string(round); }

  Status Write(const std::shared_ptr<dfs::FileSystem>& fs, const std::string& directory, uint64_t seed,
               const std::atomic<bool>& stop) {
    Workload workload(fs, ledgers_.emplace_back(), directory, std::chrono::milliseconds(250));
    std::atomic<bool> round_over{false};
    std::thread clients([&] { workload.Run(seed, 2, 1, round_over); });
    const auto end = std::chrono::steady_clock::now() + kFileRound;
    while (!stop && std::chrono::steady_clock::now() < end) std::this_thread::sleep_for(std::chrono::milliseconds(50));
    round_over = true;
    clients.join();
    TUSK_TRY(workload.wrong_read());
    const Status failure = workload.first_failure();
    return failure.ok() ? failure : failure.WithContext("a client of files saw an error instead of a pause");
  }

  std::deque<Ledger> ledgers_;
  uint64_t verified_ = 0;
};

Status RunFileLoad(uint64_t seed) {
  TUSK_TRY(security::LoadAndUse({dfs::kDfsSettings}, SourcesOfLoad()).status());
  std::vector<std::shared_ptr<dfs::FileSystem>> connections;
  for (int client = 0; client < kNamespaceClients; ++client) {
    TUSK_ASSIGN(auto fs, ConnectLoadClient(client % 2 == 0));
    connections.push_back(std::move(fs));
  }
  std::atomic<bool> stop{false};
  NamespaceClients names;
  FileRounds files;
  Status verified;
  {
    std::vector<std::jthread> threads;
    Random seeds(seed);
    for (const auto& fs : connections) threads.emplace_back([&, own = seeds()] { names.Run(*fs, own, stop); });
    threads.emplace_back([&, own = seeds()] {
      verified = files.Run(own, stop);
      stop = true;
    });
    for (std::string line; std::getline(std::cin, line);) {
      const uint64_t wanted = names.answered() + kChangesOfProgress;
      while (!stop && names.answered() < wanted) std::this_thread::sleep_for(std::chrono::milliseconds(2));
      if (stop) break;
      std::cout << "progress" << std::endl;
    }
    stop = true;
  }
  TUSK_TRY(names.Check(*connections.back()));
  TUSK_TRY(verified);
  std::cout << names.operations() << " namespace operations are linearizable, and " << files.verified()
            << " paths hold what was acknowledged" << std::endl;
  return OkStatus();
}

}  // namespace
}  // namespace tusk::chaos

int main(int argc, char** argv) {
  uint64_t seed = 1;
  tusk::cli::Flags line("Writes, reads and verifies files until standard input ends.", "master_chaos_load");
  line.Add("--seed", seed, "Decides the operations");
  if (const auto code = line.Parse(argc, argv)) return *code;
  tusk::observe::InitLogging({.component = "master_chaos_load"});
  const tusk::Status status = tusk::chaos::RunFileLoad(seed);
  if (!status.ok()) std::cout << "FAILED: " << status.ToString() << std::endl;
  return status.ok() ? 0 : 1;
}
