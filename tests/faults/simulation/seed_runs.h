// Runs a range of seeds, in several processes side by side, and prints those that break a promise.
//
// Thread: main only. Owner: the program.
#pragma once

#include <atomic>
#include <cstdint>
#include <functional>
#include <string>

#include "common/cli/flags.h"
#include "tests/faults/simulation/forked_runs.h"

namespace tusk::sim {

struct SeedOptions {
  uint64_t seeds = 100;
  double seconds = 0;  // 0: as long as the seeds take
  uint64_t first = 1;
  uint64_t seed = 0;
  uint64_t jobs = 1;
  bool twice = false;
  bool verbose = false;

  void AddTo(cli::Flags& line);
  uint64_t first_seed() const { return seed != 0 ? seed : first; }
  uint64_t last_seed() const { return seed != 0 ? seed : first + seeds - 1; }
};

class SeedRuns {
 public:
  // `command`, followed by --seed, repeats a run.
  SeedRuns(const SeedOptions& options, std::string command, std::function<Outcome(uint64_t)> run);

  // These return how many seeds have failed.
  int RunOne(uint64_t seed) { return RunRange(seed, 1, seed); }
  int RunAll();

  // These are of all processes together. The second is the sum of Outcome::count.
  uint64_t done() const { return totals_->done; }
  uint64_t counted() const { return totals_->counted; }
  double seconds() const;

 private:
  struct Totals {
    std::atomic<uint64_t> done{0}, counted{0};
  };
  int RunRange(uint64_t first, uint64_t step, uint64_t last);

  const SeedOptions options_;
  const std::string command_;
  const std::function<Outcome(uint64_t)> run_;
  const double begin_seconds_;
  Totals* totals_ = nullptr;  // in memory that the processes share
};

}  // namespace tusk::sim
