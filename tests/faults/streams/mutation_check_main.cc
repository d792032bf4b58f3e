// Plants each bug of planted_bugs.txt into the runtime of streams and waits for the simulation to find it: a check of the simulation.
//
// usage: stream_mutation_check [--seeds N] [--only NAME]
//   --seeds N  runs before a bug counts as not found
// A finding counts when the same run without the bug has none. Exit code 0: all were found.
#include <sys/mman.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cinttypes>
#include <cstdio>

#include "common/cli/command_line.h"
#include "tests/faults/streams/planted_bugs.h"
#include "tests/faults/streams/simulation.h"

namespace tusk::stream {
namespace {

constexpr unsigned kPatienceSeconds = 60;

struct Notes {
  uint64_t seed;
  char found[120];
};

// In a process of its own, because a bug may end it. False: something was found, and is noted.
bool RunPlanted(int bug, uint64_t first_seed, uint64_t last_seed, Notes* notes) {
  std::fflush(stdout);
  const pid_t child = ::fork();
  if (child == 0) {
    planted_bug = bug;
    ::alarm(kPatienceSeconds);
    SimulationFigures figures;
    for (notes->seed = first_seed; notes->seed <= last_seed; ++notes->seed) {
      std::snprintf(notes->found, sizeof(notes->found), "ends itself");
      if (const auto broken = Simulate(notes->seed, &figures)) {
        std::snprintf(notes->found, sizeof(notes->found), "%s", broken->c_str());
        ::_exit(1);
      }
    }
    ::_exit(0);
  }
  int status = 0;
  return ::waitpid(child, &status, 0) == child && WIFEXITED(status) && WEXITSTATUS(status) == 0;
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
    std::string finding = "NOT FOUND";
    if (!RunPlanted(static_cast<int>(&bug - kPlantedBugs) + 1, 1, seeds, notes)) {
      const uint64_t seed = notes->seed;
      finding = "seed " + std::to_string(seed) + ": " + notes->found;
      if (RunPlanted(0, seed, seed, notes)) {
        ++found;
      } else {
        finding = "NOT FOUND: seed " + std::to_string(seed) + " fails without it, too";
      }
    }
    std::printf("%-42s %s\n", bug.name, finding.c_str());
  }
  std::printf("stream_mutation_check: %d of %d planted bugs found\n", found, planted);
  return found == planted ? cli::kExitOk : cli::kExitFindings;
}

}  // namespace
}  // namespace tusk::stream

int main(int argc, char** argv) { return tusk::stream::CheckMutations(argc, argv); }
