// Seeds of `simulation` that have found a fault. A change of the product or the simulation may lead a seed elsewhere.
//
// Thread: constants.
#pragma once

#include <cstdint>

namespace tusk::sim {

struct KeptSeed {
  uint64_t seed = 0;
  int namenodes = 1;
};

inline constexpr KeptSeed kKeptSeeds[] = {
    {78},      // A snapshot took the unsynced bytes of a left-over replica for synced.
    {81},      // The NameNode forgot a damaged replica whose deletion it had called off.
    {184},     // Safe mode waited for a block that had only damaged replicas, and kept it from being repaired.
    {334},     // A file whose last block had no node left could not be closed, even by force.
    {388},     // A node counted as decommissioned while a writer was setting up its pipeline there.
    {401},     // A late copy for a pipeline became a short replica of the current generation, and synced bytes were lost.
    {475},     // A node that started with a new and an unreadable folder took a second identity.
    {940},     // A failed read of the list of folders made an unmounted disk pass for a new one.
    {1244},    // A snapshot took a replica that could not be read for one that was never written.
    {1759},    // A pipeline reached a reinstalled node under its former identity.
    {2029},    // A stale replica that a failed recovery had reopened was never deleted, and kept copies off its node.
    {1957},    // A reader got bytes that a pending truncation had cut off.
    {3027},    // A left-over replica was damaged after it had been verified, and recoveries chose it for ever.
    {4316},    // A writer that set up its pipeline after a recovery had dropped the block was promised its syncs.
    {21821},   // An append's pipeline was left with a decommissioned node only.
    {27568},   // A reader took an open block for empty, because its only replica was on a dead node.
    {30994},   // A registration removed the mark of a new disk that the node had not noticed yet.
    {40747},   // A node counted as decommissioned, although the only replica of a block was on its failed disk.
    {201608},  // An open replica counted as damaged for ever after a few failed reads, and its file could not be closed.
    {216062},  // A disk was pulled while it was being taken back, and its empty mount point took its place.
    {311255},  // A report replaced the news of a repair, and the only intact replica was deleted as a damaged one.
    {311738},  // A left-over replica on a disk that had just been pulled passed for one that was never written.
    {323821},  // A start cut off the last packed record for one bad chunk, although it had the only good copy of another.
    {519727},  // After the NameNode's restart, a reader took a block for empty whose only replica was on a node that was down.
    {800327},  // A copy whose lease has expired is discarded, and its writer finds it gone.
};

}  // namespace tusk::sim
