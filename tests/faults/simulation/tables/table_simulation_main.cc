// Table commits, row logs, vacuum and backups on a simulated DFS, once for each seed.
//
// usage: table_simulation [--seeds N] [--first S] [--kept] [--verbose]
//
// The cluster and its faults are those of `simulation`. Each of three clients is an SQL gateway and an ingest server, which may be
// paused, and whose clock may jump. No committed row may be lost or doubled, no transaction torn, and no live file or file of a user deleted.
// In most seeds two more clients take, expire and restore backups. Each one that is kept must restore to a state of that history.
// Last, files are lost between backups (loss_drill.h).
//
// Exit code 0: every promise of every seed was kept.
#include <glog/logging.h>

#include <array>
#include <cstdio>

#include "common/cli/flags.h"
#include "tests/faults/simulation/forked_runs.h"
#include "tests/faults/simulation/kernel/simulated_time.h"
#include "tests/faults/simulation/tables/backup_operator.h"
#include "tests/faults/simulation/tables/final_check.h"
#include "tests/faults/simulation/tables/ingest_client.h"
#include "tests/faults/simulation/tables/sql_client.h"
#include "tests/faults/simulation/world.h"

namespace tusk::sim {
namespace {

constexpr int kTableClients = 3, kStepsOfTableClient = 16;
constexpr int kBackupClients = 2, kStepsOfBackupClient = 6;
constexpr Nanos kBackupPeriod = 2 * kSecond;
constexpr auto kKeptTableSeeds = std::to_array<uint64_t>({
    22, 56,    // A vacuum that trusts its own clock deletes a live file.
    104, 142,  // Two backups take the same id.
    55,        // Two restores that share a directory double the bytes of a file.
});

// As SIGSTOP does, at some point of the next step.
void PauseSoon(Random& random) {
  Scheduler& scheduler = Scheduler::Get();
  const Nanos begin = scheduler.now() + static_cast<Nanos>(random.Below(200 * kMilli));
  scheduler.At(begin, [node = scheduler.node()] { Scheduler::Get().Pause(node); });
  scheduler.At(begin + static_cast<Nanos>(random.Below(8 * kSecond)),
               [node = scheduler.node()] { Scheduler::Get().Resume(node); });
}

void TakeSteps(TableRun& run, int steps, const std::function<Status()>& take_step) {
  for (int step = 0; step < steps && run.history.broken().empty(); ++step) {
    if (run.random.OneIn(16)) SetClockOffset(Scheduler::Get().node(), DrawClockOffset(run.random, true));
    if (run.random.OneIn(6)) PauseSoon(run.random);
    const Status done = take_step();
    LOG_IF(INFO, !done.ok()) << "simulation: a step fails: " << done;
    if (done.code() == Code::kCorruption || done.code() == Code::kInternal) run.history.Break(done.ToString());
  }
}

std::string WorkOnTables(const std::shared_ptr<dfs::FileSystem>& fs, TableRun& run, const std::function<void()>& promised) {
  StoredTables tables(*fs, run);
  while (!tables.CreateMissing().ok()) Scheduler::Get().Sleep(kSecond);
  if (Scheduler::Get().node() < World::kFirstClient + kTableClients) {
    SqlClient sessions(tables, promised);
    IngestClient ingest(fs, tables, promised);
    TakeSteps(run, kStepsOfTableClient, [&] { return run.random.OneIn(3) ? ingest.Step() : sessions.Step(); });
  } else {
    BackupOperator backups(fs, tables);
    TakeSteps(run, kStepsOfBackupClient, [&] {
      // As under cron, the commands of two machines tend to begin together.
      Scheduler::Get().Sleep(kBackupPeriod - Scheduler::Get().now() % kBackupPeriod);
      if (run.random.OneIn(4)) PauseSoon(run.random);
      return backups.Step(promised);
    });
  }
  return run.history.broken();
}

Outcome RunTableSeed(uint64_t seed) {
  return RunForked(seed, [seed](Outcome& outcome) {
    TableRun run(seed);
    WorldOptions options;
    options.seed = seed;
    // Backups hold the writers up, so some seeds have none.
    options.plan.clients = kTableClients + (seed % 7 > 1 ? kBackupClients : 0);
    options.work = [&run](const auto& fs, const auto& promised) { return WorkOnTables(fs, run, promised); };
    options.check = [&](dfs::FileSystem& fs) { return CheckTablesAtEnd(fs, options.plan, run); };
    auto* world = new World(options);  // Its threads never end.
    outcome.Say(world->Run());
  });
}

int SimulateTables(int argc, char** argv) {
  uint64_t count = 100, first = 1;
  bool kept = false, verbose = false;
  cli::Flags line("simulates tables on a cluster, once for each seed", "table_simulation");
  line.Add("--seeds", count, "how many seeds");
  line.Add("--first", first, "the first seed");
  line.Add("--kept", kept, "also the seeds that have found a fault");
  line.Add("--verbose", verbose, "with the log of the daemons and clients");
  if (const auto code = line.Parse(argc, argv)) return *code;
  FixAddresses(argv);
  SetLogging(verbose);
  const uint64_t total = count + (kept ? kKeptTableSeeds.size() : 0);
  int failures = 0;
  for (uint64_t i = 0; i < total; ++i) {
    const uint64_t seed = i < count ? first + i : kKeptTableSeeds.at(i - count);
    const Outcome outcome = RunTableSeed(seed);
    if (!outcome.failed) continue;
    ++failures;
    std::printf("seed %lu: %s\n  again, with the log: table_simulation --first %lu --seeds 1 --verbose\n", seed, outcome.text,
                seed);
  }
  std::printf("table_simulation: %lu seeds, %d with a broken promise\n", total, failures);
  return failures == 0 ? cli::kExitOk : cli::kExitFindings;
}

}  // namespace
}  // namespace tusk::sim

int main(int argc, char** argv) { return tusk::sim::SimulateTables(argc, argv); }
