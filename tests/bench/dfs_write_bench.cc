// How fast one client writes a large file with three replicas to a running cluster.
//
// usage: TUSK_CONF=... dfs_write_bench [--megabytes N] [--runs N] [--relaxed] [--replication N] [--sync-bytes N]
// Prints the seconds of each run, the median as MB/s last. Beside it: pipeline_limit, in the same run.
#include <algorithm>
#include <chrono>
#include <cstdio>
#include <vector>

#include "common/base/random.h"
#include "common/base/try.h"
#include "common/cli/flags.h"
#include "common/observe/logging.h"
#include "common/security/use_security.h"
#include "dfs/client/file_system.h"
#include "dfs/protocol/settings.h"

namespace tusk::bench {
namespace {

struct Plan {
  uint64_t megabytes = 1024;
  int runs = 5;
  bool relaxed = false;
  uint16_t replication = 3;
  uint64_t sync_bytes = 0;
};

Status Run(const Plan& plan) {
  const char* file = std::getenv("TUSK_CONF");
  TUSK_ASSIGN(const auto config,
              security::LoadAndUse({dfs::kDfsSettings}, {.file = file != nullptr ? file : "", .allow_unknown_sections = true}));
  TUSK_ASSIGN(const auto options, dfs::ClientOptions::FromConfig(config));
  TUSK_ASSIGN(const auto fs, dfs::FileSystem::Connect(options));
  const std::string root = "/bench-write-" + std::to_string(SecureRandom64());
  TUSK_TRY(fs->Mkdirs(root));
  const std::vector<std::byte> source(plan.sync_bytes > 0 ? plan.sync_bytes : 4 << 20, std::byte{0x5A});
  std::vector<double> seconds;
  for (int run = 0; run < plan.runs; ++run) {
    const std::string path = root + "/file";
    const auto begin = std::chrono::steady_clock::now();
    dfs::CreateOptions create;
    create.replication = plan.replication;
    create.overwrite = true;
    create.durable = !plan.relaxed;
    TUSK_ASSIGN(const auto out, fs->Create(path, create));
    for (uint64_t left = plan.megabytes << 20; left > 0;) {
      const size_t n = std::min<uint64_t>(left, source.size());
      TUSK_TRY(out->Write(std::span(source).first(n)));
      if (plan.sync_bytes > 0) TUSK_TRY(out->Sync());
      left -= n;
    }
    TUSK_TRY(out->Close());
    seconds.push_back(std::chrono::duration<double>(std::chrono::steady_clock::now() - begin).count());
    std::printf("%.3f s\n", seconds.back());
    std::fflush(stdout);
  }
  std::sort(seconds.begin(), seconds.end());
  std::printf("DFS write, %u replicas, %s close: %.0f MB/s\n", plan.replication, plan.relaxed ? "relaxed" : "durable",
              static_cast<double>(plan.megabytes << 20) / 1e6 / seconds[seconds.size() / 2]);
  return fs->Delete(root, true).status();
}

}  // namespace
}  // namespace tusk::bench

int main(int argc, char** argv) {
  tusk::bench::Plan plan;
  tusk::cli::Flags line("Write throughput of one client.", "dfs_write_bench");
  line.Add("--megabytes", plan.megabytes, "Size of the file in MiB");
  line.Add("--runs", plan.runs, "How many");
  line.Add("--replication", plan.replication, "Replicas");
  line.Add("--sync-bytes", plan.sync_bytes, "Sync after every so many bytes, as a log does");
  line.Add("--relaxed", plan.relaxed, "Close does not wait for the disks");
  if (const auto code = line.Parse(argc, argv)) return *code;
  tusk::observe::InitLogging({.component = "dfs_write_bench"});
  const tusk::Status status = tusk::bench::Run(plan);
  return status.ok() ? 0 : tusk::cli::Fail("dfs_write_bench", status);
}
