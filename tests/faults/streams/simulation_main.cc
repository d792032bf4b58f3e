// Simulates streams under faults for many seeds.
//
// usage: stream_simulation [--seeds N] [--first-seed S]
// Prints figures; a broken run prints its seed, which repeats it exactly. Exit code 0: nothing was broken.
#include <chrono>
#include <cinttypes>
#include <cstdio>

#include "common/cli/command_line.h"
#include "tests/faults/streams/simulation.h"

int main(int argc, char** argv) {
  using namespace tusk;  // NOLINT(google-build-using-namespace)
  uint64_t seeds = 100'000, first_seed = 1;
  CLI::App app("Simulates streams under faults.", "stream_simulation");
  app.add_option("--seeds", seeds, "Runs")->capture_default_str();
  app.add_option("--first-seed", first_seed, "The next runs count up")->capture_default_str();
  if (const auto code = cli::Parse(app, std::vector<std::string>(argv + 1, argv + argc))) return *code;
  const auto begin = std::chrono::steady_clock::now();
  stream::SimulationFigures all;
  for (uint64_t seed = first_seed; seed < first_seed + seeds; ++seed) {
    const auto broken = stream::Simulate(seed, &all);
    if (!broken) continue;
    std::printf("BROKEN: seed %" PRIu64 ": %s\nrepeat it with: stream_simulation --seeds 1 --first-seed %" PRIu64 "\n", seed,
                broken->c_str(), seed);
    return cli::kExitFindings;
  }
  const double seconds = std::chrono::duration<double>(std::chrono::steady_clock::now() - begin).count();
  std::printf("stream_simulation: %" PRIu64 " seeds from %" PRIu64 " in %.1f s: %" PRIu64 " drivers, %" PRIu64
              " batches; lost or doubled 0\n  faults: %" PRIu64 " crashes, %" PRIu64 " pauses, %" PRIu64 " lost tasks, %" PRIu64
              " lost answers\n",
              seeds, first_seed, seconds, all.drivers, all.batches, all.crashes, all.pauses, all.lost_tasks, all.lost_answers);
  return cli::kExitOk;
}
