// Settings that only the TaskTracker reads. They are not in the section "mapreduce", because job binaries of earlier releases
// refuse keys of that section that they do not know.
#pragma once

#include "common/config/setting.h"

namespace tusk::mr {

inline constexpr config::Setting<config::Bytes> kTaskLogBytes{
    "tasktracker.log_bytes", 64ull << 20,
    "How much of a task's standard output, and of its standard error, is kept. Older output is dropped.", 64 << 10};
inline constexpr config::Setting<config::Bytes> kTaskDiskBytes{
    "tasktracker.task_disk_bytes", 0,
    "Local disk space that a task may use; it fails when it needs more. 0: all but the reserve."};
inline constexpr config::Setting<config::Bytes> kReservedDiskBytes{
    "tasktracker.reserved_bytes", 0, "Space on each disk that tasks must leave free; 0: 1 % of the disk, and at most 1 GiB."};

inline constexpr const config::SettingInfo* kTaskTrackerSettings[] = {&kTaskLogBytes, &kTaskDiskBytes, &kReservedDiskBytes};

}  // namespace tusk::mr
