#include "tests/simulation/planted_runs.h"

#include <cstdio>

#include "common/cli/flags.h"
#include "tests/simulation/forked_runs.h"

namespace tusk::sim {
namespace {

Outcome RunWithBug(const PlantedProgram& program, uint64_t seed, size_t bug) {
  return RunForked(seed, [&](Outcome& outcome) { outcome.Say(program.simulate(seed, static_cast<int>(bug))); });
}

// A finding counts only if the same seed passes without the bug.
bool FindPlantedBug(const PlantedProgram& program, size_t bug, uint64_t first, uint64_t seeds) {
  const char* const name = program.bugs[bug - 1].c_str();
  for (uint64_t seed = first; seed < first + seeds; ++seed) {
    const Outcome outcome = RunWithBug(program, seed, bug);
    if (!outcome.failed || RunWithBug(program, seed, 0).failed) continue;
    std::printf("%-34s seed %-5lu %.120s\n", name, seed, outcome.text);
    return true;
  }
  std::printf("%-34s NOT FOUND\n", name);
  return false;
}

}  // namespace

int RunPlantedProgram(const PlantedProgram& program, int argc, char** argv) {
  uint64_t seeds = 100, first = 1;
  bool mutations = false, verbose = false;
  std::string only;
  cli::Flags line(program.about, program.name);
  line.Add("--seeds", seeds, "how many seeds; with planted bugs, at most so many for each");
  line.Add("--first", first, "the first seed");
  line.Add("--mutations", mutations, "plants each bug in turn, and runs seeds until one finds it");
  line.Add("--bug", only, "plants only this bug");
  line.Add("--verbose", verbose, "with the log of the daemons");
  if (const auto code = line.Parse(argc, argv)) return *code;
  FixAddresses(argv);
  SetLogging(verbose);
  const char* const name = program.name.c_str();
  int planted = 0, failures = 0;
  if (mutations || !only.empty()) {
    for (size_t bug = 1; bug <= program.bugs.size(); ++bug) {
      if (!only.empty() && only != program.bugs[bug - 1]) continue;
      ++planted;
      failures += FindPlantedBug(program, bug, first, seeds) ? 0 : 1;
    }
    std::printf("%s: %d of %d planted bugs found\n", name, planted - failures, planted);
    return failures == 0 && planted > 0 ? cli::kExitOk : cli::kExitFindings;
  }
  for (uint64_t seed = first; seed < first + seeds; ++seed) {
    const Outcome outcome = RunWithBug(program, seed, 0);
    if (!outcome.failed) continue;
    ++failures;
    std::printf("seed %lu: %s\n  again: %s --first %lu --seeds 1 --verbose\n", seed, outcome.text, name, seed);
  }
  std::printf("%s: %lu seeds from %lu on, %d with a broken promise\n", name, seeds, first, failures);
  return failures == 0 ? cli::kExitOk : cli::kExitFindings;
}

}  // namespace tusk::sim
