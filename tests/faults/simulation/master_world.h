// Three simulated masters, a writer and a reader of each master, under faults that the seed draws.
//
// The promises: all masters apply the same entry at each index; a term has one active master; a master is no longer active when it
// applies another leader's entry; an acknowledged change survives; a read that a master confirms has every change that was
// acknowledged before; and once the faults end, every master catches up.
// Thread: the first thread of the simulation.
#pragma once

#include <cstdint>
#include <string>

namespace tusk::sim {

// Returns the promise that was broken, or an empty string.
std::string SimulateMasters(uint64_t seed);

}  // namespace tusk::sim
