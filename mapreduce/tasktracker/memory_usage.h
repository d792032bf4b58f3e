// Reads from the kernel how much memory is left for this process and its tasks, and how much each task has.
//
// Errors: what cannot be read is left out, so that no task is ended on a guess.
// Thread: any; calls block for a moment.
#pragma once

#include <sys/types.h>

#include <cstdint>
#include <map>
#include <optional>

namespace tusk::mr::tasktracker {

struct MemoryRoom {
  uint64_t available = 0, total = 0;
};

// Returns the tightest of the machine and the control groups around this process. Caches and free swap count as available.
std::optional<MemoryRoom> ReadMemoryRoom();
// Counts the processes that the kernel has killed for lack of memory, in this control group if it says so, or else on the machine.
uint64_t CountOutOfMemoryKills();
// Returns the bytes that each descendant of `host` has together with its own descendants, by its id in its own namespace.
std::map<pid_t, uint64_t> ReadMemoryOfProcessTrees(pid_t host);
// Makes the kernel kill this process and its later children before any daemon.
void PreferForOutOfMemoryKill(pid_t pid);

}  // namespace tusk::mr::tasktracker
