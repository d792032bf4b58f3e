// Three real members of a master's group, with their logs, transport and a client that follows the leader, once for each seed. The
// replicated state is a counter. coordination/{raft,group,master} are compiled with the bugs of master_bugs.txt, which are
// off unless one is chosen. planted_runs.h describes the command line.
#include "tests/simulation/master_bugs.h"
#include "tests/simulation/master_world.h"
#include "tests/simulation/planted_runs.h"

int main(int argc, char** argv) {
  tusk::sim::PlantedProgram program{"master_simulation", "simulates a group of three masters, once for each seed"};
  for (const tusk::PlantedBug& bug : tusk::kPlantedBugs) program.bugs.emplace_back(bug.name);
  program.simulate = [](uint64_t seed, int bug) {
    tusk::planted_bug = bug;
    return tusk::sim::SimulateMasters(seed);
  };
  return tusk::sim::RunPlantedProgram(program, argc, argv);
}
