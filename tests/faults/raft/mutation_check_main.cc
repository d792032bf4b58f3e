// Plants each bug of planted_bugs.txt into the Raft core and waits for a unit test or the simulation to find it: a check of both.
//
// usage: raft_mutation_check [--seeds N] [--both] [--only NAME] [--table]
//   --seeds N  simulated runs, of ten minutes each, before a bug counts as not found
//   --both     simulates also the bugs that a unit test has found
// A finding counts when the same run without the bug has none. Exit code 0: all were found.
#include <fcntl.h>
#include <gtest/gtest.h>
#include <sys/mman.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cstdio>
#include <cstring>
#include <functional>
#include <set>

#include "common/cli/flags.h"
#include "tests/faults/raft/planted_bugs.h"
#include "tests/faults/raft/simulation.h"

namespace tusk::coordination::raft {
namespace {

constexpr unsigned kPatienceSeconds = 120;  // a run takes less than a second, unless the bug makes it endless

// What a planted run was doing and what it found, for whoever outlives it.
struct Notes {
  char doing[200];
  uint64_t seed;
};
Notes* notes = nullptr;

void Note(const std::string& doing) { std::snprintf(notes->doing, sizeof(notes->doing), "%s", doing.c_str()); }

// In a process of its own, because a bug may end it. True: it found nothing.
bool RunPlanted(int bug, const std::function<bool()>& check) {
  std::fflush(stdout);
  const pid_t child = fork();
  if (child == 0) {
    planted_bug = bug;
    alarm(kPatienceSeconds);
    const int nowhere = open("/dev/null", O_WRONLY);
    dup2(nowhere, STDOUT_FILENO);
    dup2(nowhere, STDERR_FILENO);
    _exit(check() ? 0 : 1);
  }
  int status = 0;
  return waitpid(child, &status, 0) == child && WIFEXITED(status) && WEXITSTATUS(status) == 0;
}

// The first failure ends the process, so that the test it was in stays noted.
class NoteTests : public ::testing::EmptyTestEventListener {
  void OnTestStart(const ::testing::TestInfo& test) override { Note(std::string(test.test_suite_name()) + "." + test.name()); }
  void OnTestPartResult(const ::testing::TestPartResult& result) override {
    if (result.failed()) _exit(1);
  }
};

std::optional<std::string> ByUnitTests(int bug) {
  const bool sound = RunPlanted(bug, [] {
    ::testing::UnitTest::GetInstance()->listeners().Append(new NoteTests);
    return RUN_ALL_TESTS() == 0;
  });
  return sound ? std::nullopt : std::make_optional<std::string>(notes->doing);
}

bool Simulate(uint64_t first_seed, uint64_t last_seed) {
  for (notes->seed = first_seed; notes->seed <= last_seed; ++notes->seed) {
    Note("ends itself");
    SimulationOptions options;
    options.seed = notes->seed;
    options.minutes = 10;
    if (notes->seed % 2 == 0) options.voters = 5;
    if (const auto broken = Simulation(options).Run()) {
      Note(*broken);
      return false;
    }
  }
  return true;
}

std::optional<std::string> BySimulation(int bug, uint64_t seeds) {
  static std::set<uint64_t> sound;  // without a bug
  if (RunPlanted(bug, [&] { return Simulate(1, seeds); })) return std::nullopt;
  const uint64_t seed = notes->seed;
  const std::string found = "seed " + std::to_string(seed) + ": " + notes->doing;
  if (!sound.contains(seed) && !RunPlanted(0, [&] { return Simulate(seed, seed); })) return std::nullopt;
  sound.insert(seed);
  return found;
}

}  // namespace

int CheckMutations(int argc, char** argv) {
  uint64_t seeds = 20;
  std::string only;
  bool both = false, table = false;
  tusk::cli::Flags line("Plants bugs into the Raft core and waits for them to be found.", "raft_mutation_check");
  line.Add("--seeds", seeds, "Simulated runs before a bug counts as not found");
  line.Add("--only", only, "One bug");
  line.Add("--both", both, "Simulate also what a unit test has found");
  line.Add("--table", table, "As a table in Markdown");
  if (const auto code = line.Parse(argc, argv)) return *code;
  notes = static_cast<Notes*>(mmap(nullptr, sizeof(Notes), PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0));
  if (const auto failed = ByUnitTests(0)) {
    std::printf("without any bug %s fails\n", failed->c_str());
    return cli::kExitFindings;
  }
  int planted = 0, found = 0, by_simulation = 0;
  for (const PlantedBug& bug : kPlantedBugs) {
    const int number = static_cast<int>(&bug - kPlantedBugs) + 1;
    if (!only.empty() && only != bug.name) continue;
    ++planted;
    const auto test = ByUnitTests(number);
    const auto simulated = !test || both ? BySimulation(number, seeds) : std::nullopt;
    found += test || simulated ? 1 : 0;
    by_simulation += simulated ? 1 : 0;
    const std::string by_test = test.value_or(simulated ? "" : "NOT FOUND");
    std::printf(table ? "| %s | %s | %s |\n" : "%-45s %-70s %s\n", table ? bug.about : bug.name, by_test.c_str(),
                simulated.value_or("").c_str());
  }
  std::printf("raft_mutation_check: %d of %d planted bugs found, %d by the simulation\n", found, planted, by_simulation);
  return planted > 0 && found == planted ? cli::kExitOk : cli::kExitFindings;
}

}  // namespace tusk::coordination::raft

int main(int argc, char** argv) {
  ::testing::InitGoogleTest(&argc, argv);
  return tusk::coordination::raft::CheckMutations(argc, argv);
}
