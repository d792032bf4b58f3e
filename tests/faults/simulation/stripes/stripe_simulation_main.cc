// A cluster that encodes, repairs and dissolves stripes, once for each seed, with the bugs of stripe_bugs.txt compiled in. They
// are off unless one is chosen.
//
// usage: stripe_simulation [--seeds N] [--seconds N] [--first S] [--seed S] [--jobs N] [--mutations | --bug NAME] [--rare]
//                          [--twice] [--verbose]
//
// Exit code 0: no seed has broken a promise or, with --mutations, every planted bug has broken one. A bug whose name begins with
// "survives_" is the opposite case: the product has a check for it, so it must break no promise.
#include <algorithm>
#include <cstdio>
#include <iterator>
#include <string>
#include <string_view>

#include "common/cli/flags.h"
#include "tests/faults/simulation/rare_branches.h"
#include "tests/faults/simulation/seed_runs.h"
#include "tests/faults/simulation/stripes/stripe_bugs.h"
#include "tests/faults/simulation/stripes/stripe_history.h"

namespace tusk::sim {
namespace {

// A run of so many seeds fails if none of them reaches one of the rare branches.
constexpr uint64_t kSeedsOfLongStripeRun = 10'000;
constexpr uint64_t kSeedsOfSurvivedBug = 100;

// Bug 1 is the first of kPlantedBugs, and 0 is none.
Outcome RunStripeSeed(uint64_t seed, size_t bug, RareBranchCounts* rare = nullptr) {
  return RunForked(seed, [&](Outcome& outcome) {
    planted_bug = static_cast<int>(bug);
    auto* const history = new StripeHistory(seed);  // Its threads never end.
    outcome.Say(history->Run());
    outcome.count = history->audited_stripes();
    if (rare != nullptr) rare->AddThisRun();
  });
}

// Returns whether the bug has the effect that its name announces. A finding counts only if the same seed passes without the bug.
bool TryStripeBug(size_t bug, const SeedOptions& options) {
  const char* const name = kPlantedBugs[bug - 1].name;
  const bool is_survived = std::string_view(name).starts_with("survives_");
  const uint64_t first = options.first_seed();
  const uint64_t last = is_survived ? std::min(options.last_seed(), first + kSeedsOfSurvivedBug - 1) : options.last_seed();
  for (uint64_t seed = first; seed <= last; ++seed) {
    const Outcome outcome = RunStripeSeed(seed, bug);
    if (!outcome.failed || (options.seed == 0 && RunStripeSeed(seed, 0).failed)) continue;
    std::printf("%-42s %sseed %-5lu %.140s\n", name, is_survived ? "NOT SURVIVED " : "", seed, outcome.text);
    return !is_survived;
  }
  std::printf("%-42s %s in %lu seeds\n", name, is_survived ? "harmless" : "NOT FOUND", last - first + 1);
  return is_survived;
}

bool TryStripeBugs(const SeedOptions& options, const std::string& only) {
  int planted = 0, as_expected = 0;
  for (size_t bug = 1; bug <= std::size(kPlantedBugs); ++bug) {
    if (!only.empty() && only != kPlantedBugs[bug - 1].name) continue;
    ++planted;
    if (TryStripeBug(bug, options)) ++as_expected;
  }
  std::printf("stripe_simulation: %d of %d planted bugs were found, or survived where the product checks\n", as_expected,
              planted);
  return planted > 0 && as_expected == planted;
}

bool RunStripeSeeds(const SeedOptions& options, bool prints_rare) {
  RareBranchCounts rare(RareBranches::kOfStripes);
  SeedRuns runs(options, "stripe_simulation", [&rare](uint64_t seed) { return RunStripeSeed(seed, 0, &rare); });
  const int failures = runs.RunAll();
  const bool must_reach_all = runs.done() >= kSeedsOfLongStripeRun;
  if (prints_rare || must_reach_all) rare.Print();
  const int unreached = must_reach_all ? rare.CountUnreached() : 0;
  if (unreached > 0) std::printf("stripe_simulation: no seed has reached %d of the rare branches\n", unreached);
  std::printf("stripe_simulation: %lu seeds from %lu on, %lu stripes audited, %d with a broken promise, %.1f s\n", runs.done(),
              options.first_seed(), runs.counted(), failures, runs.seconds());
  return failures + unreached == 0;
}

}  // namespace
}  // namespace tusk::sim

int main(int argc, char** argv) {
  tusk::sim::SeedOptions options;
  bool mutations = false, rare = false;
  std::string only;
  tusk::cli::Flags line("simulates a cluster with erasure coding, once for each seed", "stripe_simulation");
  options.AddTo(line);
  line.Add("--mutations", mutations, "plants each bug in turn, and runs seeds until one finds it");
  line.Add("--bug", only, "plants only this bug");
  line.Add("--rare", rare, "print how many seeds reach each rare branch");
  if (const auto code = line.Parse(argc, argv)) return *code;
  tusk::sim::FixAddresses(argv);
  tusk::sim::SetLogging(options.verbose);
  std::setvbuf(stdout, nullptr, _IOLBF, 0);
  const bool passed =
      mutations || !only.empty() ? tusk::sim::TryStripeBugs(options, only) : tusk::sim::RunStripeSeeds(options, rare);
  return passed ? tusk::cli::kExitOk : tusk::cli::kExitFindings;
}
