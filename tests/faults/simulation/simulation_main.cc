// The real NameNodes, DataNodes and clients in one simulated cluster, once for each seed.
//
// usage: simulation [--seeds N] [--seconds N] [--first S] [--seed S] [--jobs N] [--namenodes N] [--kept] [--rare] [--twice] [--verbose]
//
// A seed whose promises were broken is printed with what was broken; `simulation --seed S --verbose` repeats it with the log of
// the daemons. Exit code 0: every promise of every seed was kept.
//
// The seed draws which thread runs next, how long bytes travel and what breaks; --twice shows that it repeats a run exactly. In
// almost half of the runs the last power cut comes amid the work, at an acknowledgement.
#include <cstdio>
#include <string>

#include "common/cli/flags.h"
#include "tests/faults/simulation/forked_runs.h"
#include "tests/faults/simulation/kept_seeds.h"
#include "tests/faults/simulation/rare_branches.h"
#include "tests/faults/simulation/seed_runs.h"
#include "tests/faults/simulation/world.h"

namespace tusk::sim {
namespace {

// A run of so many seeds fails if none of them reaches one of the rare branches.
constexpr uint64_t kSeedsOfLongRun = 50'000;

struct Flags {
  SeedOptions runs;
  int namenodes = 1;
  int operations = 10;
  bool no_faults = false;
  bool kept = false;
  bool rare = false;
};

Outcome RunSeed(uint64_t seed, const Flags& flags, RareBranchCounts& rare) {
  return RunForked(seed, [&](Outcome& outcome) {
    WorldOptions options;
    options.seed = seed;
    options.namenodes = flags.namenodes;
    options.plan = DrawRunPlan(seed, flags.namenodes > 1);
    options.operations = flags.operations;
    options.faults = !flags.no_faults;
    auto* world = new World(options);  // its threads never end
    outcome.Say(world->Run());
    rare.AddThisRun();
  });
}

}  // namespace

int Main(int argc, char** argv) {
  Flags flags;
  tusk::cli::Flags line("simulates clusters, one for each seed", "simulation");
  flags.runs.AddTo(line);
  line.Add("--namenodes", flags.namenodes, "1, 3 or 5");
  line.Add("--operations", flags.operations, "operations of each client");
  line.Add("--no-faults", flags.no_faults, "nothing goes wrong");
  line.Add("--kept", flags.kept, "also the seeds that have found a fault");
  line.Add("--rare", flags.rare, "print how many seeds reach each rare branch");
  if (const auto code = line.Parse(argc, argv)) return *code;
  if (flags.namenodes != 1 && flags.namenodes != 3 && flags.namenodes != 5) {
    return cli::Fail("simulation", InvalidArgument("--namenodes must be 1, 3 or 5"));
  }
  FixAddresses(argv);
  SetLogging(flags.runs.verbose);
  RareBranchCounts rare(RareBranches::kOfReplicas);
  SeedRuns runs(flags.runs, "simulation --namenodes " + std::to_string(flags.namenodes),
                [&](uint64_t seed) { return RunSeed(seed, flags, rare); });
  int failures = 0;
  for (const KeptSeed& kept : kKeptSeeds) {
    if (flags.kept && kept.namenodes == flags.namenodes) failures += runs.RunOne(kept.seed);
  }
  failures += runs.RunAll();
  const bool must_reach_all = runs.done() >= kSeedsOfLongRun && flags.namenodes == 1 && !flags.no_faults;
  if (flags.rare || must_reach_all) rare.Print();
  const int unreached = must_reach_all ? rare.CountUnreached() : 0;
  if (unreached > 0) std::printf("simulation: no seed has reached %d of the rare branches\n", unreached);
  std::printf("simulation: %lu seeds from %lu on, %d with a broken promise, %.1f s\n", runs.done(), flags.runs.first_seed(),
              failures, runs.seconds());
  return failures + unreached == 0 ? cli::kExitOk : cli::kExitFindings;
}

}  // namespace tusk::sim

int main(int argc, char** argv) { return tusk::sim::Main(argc, argv); }
