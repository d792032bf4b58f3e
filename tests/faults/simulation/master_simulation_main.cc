// A group of three masters, once for each seed, with the bugs of master_bugs.txt compiled in. They are off unless one is chosen.
//
// usage: master_simulation [--seeds N] [--first S] [--counter] [--mutations | --bug NAME] [--verbose]
//
// The cluster is that of `simulation --namenodes 3`, with a drill in every run.
// With --counter, the group replicates a counter instead (master_world.h), whose
// checks see every entry. A planted bug is tried there if no seed of the cluster finds it.
//
// Exit code 0: no seed has broken a promise or, with --mutations, every planted bug has broken one.
#include <cstdio>
#include <iterator>

#include "common/cli/flags.h"
#include "tests/faults/simulation/forked_runs.h"
#include "tests/faults/simulation/master_bugs.h"
#include "tests/faults/simulation/master_world.h"
#include "tests/faults/simulation/world.h"

namespace tusk::sim {
namespace {

struct MasterRuns {
  uint64_t seeds = 100;
  uint64_t first = 1;
  bool counter = false;
};

// Bug 1 is the first of kPlantedBugs, and 0 is none.
Outcome RunWithBug(uint64_t seed, size_t bug, bool counter) {
  return RunForked(seed, [&](Outcome& outcome) {
    planted_bug = static_cast<int>(bug);
    if (counter) return outcome.Say(SimulateMasters(seed));
    auto* const world = new World({.seed = seed, .namenodes = 3, .drill_one_in = 1});  // Its threads never end.
    outcome.Say(world->Run());
  });
}

// A finding counts only if the same seed passes without the bug.
bool FindPlantedBug(size_t bug, const MasterRuns& runs, bool counter) {
  for (uint64_t seed = runs.first; seed < runs.first + runs.seeds; ++seed) {
    const Outcome outcome = RunWithBug(seed, bug, counter);
    if (!outcome.failed || RunWithBug(seed, 0, counter).failed) continue;
    std::printf("%-34s %-9s seed %-5lu %.120s\n", kPlantedBugs[bug - 1].name, counter ? "counter" : "cluster", seed,
                outcome.text);
    return true;
  }
  return false;
}

bool FindPlantedBugs(const MasterRuns& runs, const std::string& only) {
  int planted = 0, in_cluster = 0, in_counter = 0;
  for (size_t bug = 1; bug <= std::size(kPlantedBugs); ++bug) {
    if (!only.empty() && only != kPlantedBugs[bug - 1].name) continue;
    ++planted;
    if (!runs.counter && FindPlantedBug(bug, runs, false)) {
      ++in_cluster;
    } else if (FindPlantedBug(bug, runs, true)) {
      ++in_counter;
    } else {
      std::printf("%-34s NOT FOUND\n", kPlantedBugs[bug - 1].name);
    }
  }
  std::printf("master_simulation: %d of %d planted bugs found, %d of them in the cluster\n", in_cluster + in_counter, planted,
              in_cluster);
  return planted > 0 && in_cluster + in_counter == planted;
}

bool RunWithoutBugs(const MasterRuns& runs) {
  int failures = 0;
  for (uint64_t seed = runs.first; seed < runs.first + runs.seeds; ++seed) {
    const Outcome outcome = RunWithBug(seed, 0, runs.counter);
    if (!outcome.failed) continue;
    ++failures;
    std::printf("seed %lu: %s\n  again: master_simulation%s --first %lu --seeds 1 --verbose\n", seed, outcome.text,
                runs.counter ? " --counter" : "", seed);
  }
  std::printf("master_simulation: %lu seeds from %lu on, %d with a broken promise\n", runs.seeds, runs.first, failures);
  return failures == 0;
}

}  // namespace
}  // namespace tusk::sim

int main(int argc, char** argv) {
  tusk::sim::MasterRuns runs;
  bool mutations = false, verbose = false;
  std::string only;
  tusk::cli::Flags line("simulates a group of three masters, once for each seed", "master_simulation");
  line.Add("--seeds", runs.seeds, "how many seeds; with planted bugs, at most so many for each");
  line.Add("--first", runs.first, "the first seed");
  line.Add("--counter", runs.counter, "replicates a counter in place of the masters' states");
  line.Add("--mutations", mutations, "plants each bug in turn, and runs seeds until one finds it");
  line.Add("--bug", only, "plants only this bug");
  line.Add("--verbose", verbose, "with the log of the daemons");
  if (const auto code = line.Parse(argc, argv)) return *code;
  tusk::sim::FixAddresses(argv);
  tusk::sim::SetLogging(verbose);
  std::setvbuf(stdout, nullptr, _IOLBF, 0);
  const bool passed = mutations || !only.empty() ? tusk::sim::FindPlantedBugs(runs, only) : tusk::sim::RunWithoutBugs(runs);
  return passed ? tusk::cli::kExitOk : tusk::cli::kExitFindings;
}
