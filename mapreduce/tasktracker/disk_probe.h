// Asks a directory whether its disk works, and how much space it has.
//
// Thread: any; calls block, for ever if the disk hangs.
#pragma once

#include <sys/types.h>

#include <cstdint>
#include <optional>
#include <string>

namespace tusk::mr::tasktracker {

struct DiskProbe {
  // It is empty unless the disk is unusable. A full disk has not failed.
  std::string failure{};
  // These are empty if this process is short of memory or descriptors.
  std::optional<uint64_t> available{}, capacity{};
};

// `with_write` also creates and deletes a file, which finds a read-only or shut-down file system, and exhausted inodes.
DiskProbe ProbeDisk(const std::string& directory, bool with_write);
std::optional<dev_t> DeviceAbove(const std::string& directory);

}  // namespace tusk::mr::tasktracker
