// Plants each bug of planted_bugs.txt into the runtime of streams and waits for the simulation to find it: a check of the simulation.
//
// usage: stream_mutation_check [--seeds N] [--only NAME]
//   --seeds N  runs before a bug counts as not found
// A finding counts when the same run without the bug has none. A time-out counts only if the bug is declared to hang.
// Exit code 0: all were found.
#include <sys/mman.h>
#include <sys/time.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cinttypes>
#include <csignal>
#include <cstdio>
#include <string>
#include <string_view>

#include "common/cli/command_line.h"
#include "tests/faults/streams/planted_bugs.h"
#include "tests/faults/streams/simulation.h"

namespace tusk::stream {
namespace {

// Both limits are for one seed, which takes milliseconds. The first ends a loop, and the second a deadlock.
constexpr itimerval kProcessorTimeLimit = {.it_interval = {}, .it_value = {.tv_sec = 10, .tv_usec = 0}};
constexpr unsigned kElapsedLimitSeconds = 120;

enum class Ending { kPassed, kFailed, kTimedOut, kDisturbed };

struct Notes {
  uint64_t seed;
  char found[120];
};

// In a process of its own, because a bug may end it. `notes` receives the last seed and its finding.
Ending RunPlanted(int bug, uint64_t first_seed, uint64_t last_seed, Notes* notes) {
  std::fflush(stdout);
  const pid_t child = ::fork();
  if (child == 0) {
    planted_bug = bug;
    SimulationFigures figures;
    for (notes->seed = first_seed; notes->seed <= last_seed; ++notes->seed) {
      ::setitimer(ITIMER_PROF, &kProcessorTimeLimit, nullptr);
      ::alarm(kElapsedLimitSeconds);
      std::snprintf(notes->found, sizeof(notes->found), "ends itself");
      if (const auto broken = Simulate(notes->seed, &figures)) {
        std::snprintf(notes->found, sizeof(notes->found), "%s", broken->c_str());
        ::_exit(1);
      }
    }
    ::_exit(0);
  }
  int status = 0;
  if (child < 0 || ::waitpid(child, &status, 0) != child) return Ending::kDisturbed;
  if (WIFEXITED(status)) return WEXITSTATUS(status) == 0 ? Ending::kPassed : Ending::kFailed;
  if (WTERMSIG(status) == SIGPROF || WTERMSIG(status) == SIGALRM) return Ending::kTimedOut;
  return WTERMSIG(status) == SIGKILL ? Ending::kDisturbed : Ending::kFailed;
}

struct BugSearch {
  bool found;
  std::string explanation;
};

BugSearch SearchForBug(const PlantedBug& bug, uint64_t seeds, Notes* notes) {
  const Ending ending = RunPlanted(static_cast<int>(&bug - kPlantedBugs) + 1, 1, seeds, notes);
  if (ending == Ending::kPassed) return {false, "all seeds pass"};
  if (ending == Ending::kDisturbed) return {false, "the simulation could not start or was killed"};
  const uint64_t seed = notes->seed;
  const bool timed_out = ending == Ending::kTimedOut;
  const std::string finding = "seed " + std::to_string(seed) + ": " + (timed_out ? "timed out" : notes->found);
  if (timed_out && !std::string_view(bug.about).ends_with("(hangs)")) return {false, finding};
  if (RunPlanted(0, seed, seed, notes) != Ending::kPassed) return {false, finding + "; it fails without the bug, too"};
  return {true, finding};
}

int CheckMutations(int argc, char** argv) {
  uint64_t seeds = 20'000;
  std::string only;
  CLI::App app("Plants bugs into the runtime of streams and waits for them to be found.", "stream_mutation_check");
  app.add_option("--seeds", seeds, "Runs before a bug counts as not found")->capture_default_str();
  app.add_option("--only", only, "One bug");
  if (const auto code = cli::Parse(app, std::vector<std::string>(argv + 1, argv + argc))) return *code;
  auto* const notes =
      static_cast<Notes*>(::mmap(nullptr, sizeof(Notes), PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0));
  int planted = 0, found = 0;
  for (const PlantedBug& bug : kPlantedBugs) {
    if (!only.empty() && only != bug.name) continue;
    ++planted;
    const BugSearch search = SearchForBug(bug, seeds, notes);
    if (search.found) ++found;
    std::printf("%-42s %s%s\n", bug.name, search.found ? "" : "NOT FOUND: ", search.explanation.c_str());
  }
  std::printf("stream_mutation_check: %d of %d planted bugs found\n", found, planted);
  return planted > 0 && found == planted ? cli::kExitOk : cli::kExitFindings;
}

}  // namespace
}  // namespace tusk::stream

int main(int argc, char** argv) { return tusk::stream::CheckMutations(argc, argv); }
