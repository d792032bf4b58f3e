// The command line of a simulation whose code is compiled with a table of bugs (tests/raft/plant_bugs.py).
//
// usage: PROGRAM [--seeds N] [--first S] [--mutations | --bug NAME] [--verbose]
//
// Exit code 0: no seed has broken a promise or, with --mutations, every planted bug has broken one.
// Thread: main only.
#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <vector>

namespace tusk::sim {

struct PlantedProgram {
  std::string name{};
  std::string about{};
  std::vector<std::string> bugs{};
  // Runs in a process of its own. Bug 1 is the first of `bugs`, and 0 is none. Returns the broken promise, or an empty string.
  std::function<std::string(uint64_t seed, int bug)> simulate{};
};

int RunPlantedProgram(const PlantedProgram& program, int argc, char** argv);

}  // namespace tusk::sim
