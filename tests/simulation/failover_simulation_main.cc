// The cluster of `simulation --namenodes 3`, with the bugs of failover_bugs.txt compiled into the NameNodes and DataNodes.
// They are off unless one is chosen. planted_runs.h describes the command line.
#include "tests/simulation/failover_bugs.h"
#include "tests/simulation/planted_runs.h"
#include "tests/simulation/world.h"

int main(int argc, char** argv) {
  tusk::sim::PlantedProgram program{"failover_simulation", "simulates a cluster with three NameNodes, once for each seed"};
  for (const tusk::PlantedBug& bug : tusk::kPlantedBugs) program.bugs.emplace_back(bug.name);
  program.simulate = [](uint64_t seed, int bug) {
    tusk::planted_bug = bug;
    tusk::sim::WorldOptions options;
    options.seed = seed;
    options.namenodes = 3;
    return (new tusk::sim::World(options))->Run();  // Its threads never end.
  };
  return tusk::sim::RunPlantedProgram(program, argc, argv);
}
