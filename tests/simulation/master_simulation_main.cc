// Three real members of a master's group, with their logs, transport and a client that follows the leader, once for each seed. The
// replicated state is a counter. coordination/{raft,group,master} are compiled with the bugs of master_bugs.txt, which are
// off unless one is chosen.
//
// usage: master_simulation [--seeds N] [--first S] [--mutations | --bug NAME] [--verbose]
//
// Exit code 0: no seed has broken a promise or, with --mutations, every planted bug has broken one.
#include <cstdio>

#include "common/cli/flags.h"
#include "tests/simulation/forked_runs.h"
#include "tests/simulation/master_bugs.h"
#include "tests/simulation/master_world.h"

namespace tusk::sim {
namespace {

Outcome RunMasters(uint64_t seed, int bug) {
  planted_bug = bug;
  return RunForked(seed, [&](Outcome& outcome) { outcome.Say(SimulateMasters(seed)); });
}

// A finding counts only if the same seed passes without the bug.
bool FindMasterBug(int bug, uint64_t first, uint64_t seeds) {
  const char* const name = kPlantedBugs[bug - 1].name;
  for (uint64_t seed = first; seed < first + seeds; ++seed) {
    const Outcome outcome = RunMasters(seed, bug);
    if (!outcome.failed || RunMasters(seed, 0).failed) continue;
    std::printf("%-34s seed %-5lu %.120s\n", name, seed, outcome.text);
    return true;
  }
  std::printf("%-34s NOT FOUND\n", name);
  return false;
}

}  // namespace
}  // namespace tusk::sim

int main(int argc, char** argv) {
  using namespace tusk;  // NOLINT(google-build-using-namespace)
  uint64_t seeds = 100, first = 1;
  bool mutations = false, verbose = false;
  std::string only;
  cli::Flags line("simulates a group of three masters, once for each seed", "master_simulation");
  line.Add("--seeds", seeds, "how many seeds; with planted bugs, at most so many for each");
  line.Add("--first", first, "the first seed");
  line.Add("--mutations", mutations, "plants each bug in turn, and runs seeds until one finds it");
  line.Add("--bug", only, "plants only this bug");
  line.Add("--verbose", verbose, "with the log of the masters");
  if (const auto code = line.Parse(argc, argv)) return *code;
  sim::FixAddresses(argv);
  sim::SetLogging(verbose);
  int planted = 0, failures = 0;
  if (mutations || !only.empty()) {
    for (int bug = 1; bug <= static_cast<int>(std::size(kPlantedBugs)); ++bug) {
      if (!only.empty() && only != kPlantedBugs[bug - 1].name) continue;
      ++planted;
      failures += sim::FindMasterBug(bug, first, seeds) ? 0 : 1;
    }
    std::printf("master_simulation: %d of %d planted bugs found\n", planted - failures, planted);
    return failures == 0 && planted > 0 ? cli::kExitOk : cli::kExitFindings;
  }
  for (uint64_t seed = first; seed < first + seeds; ++seed) {
    const sim::Outcome outcome = sim::RunMasters(seed, 0);
    if (!outcome.failed) continue;
    ++failures;
    std::printf("seed %lu: %s\n  again: master_simulation --first %lu --seeds 1 --verbose\n", seed, outcome.text, seed);
  }
  std::printf("master_simulation: %lu seeds from %lu on, %d with a broken promise\n", seeds, first, failures);
  return failures == 0 ? cli::kExitOk : cli::kExitFindings;
}
