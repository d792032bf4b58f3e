#include "tests/faults/simulation/seed_runs.h"

#include <glog/logging.h>
#include <sys/mman.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <cstdio>
#include <ctime>
#include <vector>

namespace tusk::sim {
namespace {

double SecondsNow() {
  timespec now{};
  clock_gettime(CLOCK_MONOTONIC, &now);
  return static_cast<double>(now.tv_sec) + static_cast<double>(now.tv_nsec) / 1e9;
}

}  // namespace

void SeedOptions::AddTo(cli::Flags& line) {
  line.Add("--seeds", seeds, "how many seeds, at most");
  line.Add("--seconds", seconds, "no seed is begun after these");
  line.Add("--first", first, "the first seed");
  line.Add("--seed", seed, "only this seed");
  line.Add("--jobs", jobs, "processes side by side");
  line.Add("--twice", twice, "each seed twice, to see that both runs are equal");
  line.Add("--verbose", verbose, "with the log of the daemons");
}

SeedRuns::SeedRuns(const SeedOptions& options, std::string command, std::function<Outcome(uint64_t)> run)
    : options_(options), command_(std::move(command)), run_(std::move(run)), begin_seconds_(SecondsNow()) {
  void* const shared = mmap(nullptr, sizeof(Totals), PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
  CHECK(shared != MAP_FAILED) << "no page for the number of seeds";
  totals_ = new (shared) Totals;
}

double SeedRuns::seconds() const { return SecondsNow() - begin_seconds_; }

int SeedRuns::RunRange(uint64_t first, uint64_t step, uint64_t last) {
  int failures = 0;
  const double end = options_.seconds == 0 ? 0 : SecondsNow() + options_.seconds;
  for (uint64_t seed = first; seed <= last && (end == 0 || SecondsNow() < end); seed += step, ++totals_->done) {
    const Outcome outcome = run_(seed);
    totals_->counted += outcome.count;
    if (options_.verbose) {
      std::printf("seed %lu: %lu turns of %lu threads, %.1f s simulated\n", seed, outcome.turns, outcome.threads,
                  static_cast<double>(outcome.simulated_nanos) / 1e9);
    }
    if (outcome.failed) {
      ++failures;
      std::printf("seed %lu: %s\n  again, with the log of the daemons: %s --seed %lu --verbose\n", seed, outcome.text,
                  command_.c_str(), seed);
      std::fflush(stdout);
    }
    if (!options_.twice) continue;
    const Outcome again = run_(seed);
    if (again.digest == outcome.digest && again.turns == outcome.turns) continue;
    ++failures;
    std::printf("seed %lu: two runs differ (%lu and %lu turns)\n", seed, outcome.turns, again.turns);
  }
  std::fflush(stdout);
  return failures;
}

int SeedRuns::RunAll() {
  const uint64_t first = options_.first_seed(), last = options_.last_seed();
  if (options_.jobs <= 1) return RunRange(first, 1, last);
  std::vector<pid_t> parts;
  for (uint64_t job = 0; job < options_.jobs; ++job) {
    const pid_t part = fork();
    if (part == 0) _exit(std::min(RunRange(first + job, options_.jobs, last), 100));
    parts.push_back(part);
  }
  int failures = 0;
  for (const pid_t part : parts) {
    int status = 0;
    waitpid(part, &status, 0);
    failures += WIFEXITED(status) ? WEXITSTATUS(status) : 1;
  }
  return failures;
}

}  // namespace tusk::sim
