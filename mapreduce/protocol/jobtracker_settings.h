// Settings that only the JobTracker reads. They are not in the section "mapreduce", because job binaries of earlier releases
// refuse keys of that section that they do not know.
#pragma once

#include "common/config/setting.h"

namespace tusk::mr {

inline constexpr config::Setting<std::string> kJobTrackerOwnAddress{
    "jobtracker.own_address", "",
    "Which address of mapreduce.jobtracker_address is this JobTracker's; empty: the only one, or the one of this machine."};
inline constexpr config::Setting<config::Bytes> kJobSnapshotBytes{
    "jobtracker.snapshot_bytes", 16ull << 20,
    "The JobTracker writes a snapshot when its log has grown by this much, and by at least the size of the last snapshot.",
    1 << 10};
inline constexpr config::Setting<config::Millis> kDrainTimeout{
    "jobtracker.drain_timeout", config::Millis(3'600'000),
    "How long a draining TaskTracker waits for its tasks, and for the jobs that need its map output."};

inline constexpr const config::SettingInfo* kJobTrackerSettings[] = {&kJobTrackerOwnAddress, &kJobSnapshotBytes, &kDrainTimeout};

}  // namespace tusk::mr
