// Every setting of MapReduce. Ports are Hadoop's.
#pragma once

#include "common/config/setting.h"

namespace tusk::mr {

using config::Bytes;
using config::Millis;
using config::Setting;
using config::SettingInfo;

inline constexpr Setting<std::string> kJobTrackerAddress{
    "mapreduce.jobtracker_address", "127.0.0.1:8021",
    "Where the JobTracker listens for requests; with standbys, the addresses of all JobTrackers, separated by commas."};
inline constexpr Setting<std::string> kJobTrackerHttpAddress{"mapreduce.jobtracker_http_address", "127.0.0.1:50030",
                                                             "Where the JobTracker serves its pages."};
inline constexpr Setting<std::string> kJobTrackerDir{"mapreduce.jobtracker_dir", "", "Folder of the JobTracker's journal."};
inline constexpr Setting<std::string> kTrackerHost{
    "mapreduce.tasktracker_host", "127.0.0.1",
    "Address that this TaskTracker listens on and tells others; auto: the one from which it reaches the JobTracker."};
inline constexpr Setting<int64_t> kTrackerPort{"mapreduce.tasktracker_port", 50050,
                                               "Request port of a TaskTracker; 0 takes a free one.", 0, 65535};
inline constexpr Setting<int64_t> kTrackerHttpPort{"mapreduce.tasktracker_http_port", 50060,
                                                   "Port of a TaskTracker's pages; 0 takes a free one.", 0, 65535};
inline constexpr Setting<int64_t> kShufflePort{"mapreduce.shuffle_port", 13562,
                                               "Port that serves map output; 0 takes a free one.", 0, 65535};
inline constexpr Setting<std::string> kTrackerDir{
    "mapreduce.tasktracker_dir", "", "Directories of this TaskTracker's job files, one on each disk, separated by commas."};
inline constexpr Setting<int64_t> kMapSlots{"mapreduce.map_slots", 1, "Map tasks one TaskTracker runs at a time.", 1, 1024};
inline constexpr Setting<int64_t> kReduceSlots{"mapreduce.reduce_slots", 1, "Reduce tasks one TaskTracker runs at a time.", 1,
                                               1024};
inline constexpr Setting<Bytes> kSortBytes{"mapreduce.sort_bytes", 256ull << 20,
                                           "Memory of a map task for records before it spills.", 1 << 20};
inline constexpr Setting<Bytes> kMergeBytes{"mapreduce.merge_bytes", 512ull << 20,
                                            "Memory of a reduce task for fetched segments before it uses the disk.", 1 << 20};
inline constexpr Setting<Bytes> kTaskMemory{
    "mapreduce.task_memory", 0, "Memory that a task, with all it starts, may use; it fails when it needs more. 0: no limit."};
inline constexpr Setting<Bytes> kTrackerMemory{"mapreduce.tasktracker_memory", 0,
                                               "Memory of a TaskTracker's machine for all tasks together; 0: all that it has."};
inline constexpr Setting<std::string> kCgroup{"mapreduce.cgroup", "",
                                              "Folder of control groups in which tasks get groups of their own for "
                                              "mapreduce.task_memory; empty: the limit holds for each process of a task."};
inline constexpr Setting<Bytes> kRecycledBytes{"mapreduce.recycled_bytes", 1ull << 30,
                                               "Bytes of old map output files that a TaskTracker keeps for reuse; 0: none."};
inline constexpr Setting<Millis> kHeartbeatInterval{"mapreduce.heartbeat_interval", Millis(500),
                                                    "Time between heartbeats of a TaskTracker.", 10};
inline constexpr Setting<Millis> kTrackerDeadAfter{"mapreduce.tasktracker_dead_after", Millis(5000),
                                                   "A TaskTracker silent for this long is dead.", 100};
inline constexpr Setting<Millis> kTaskTimeout{"mapreduce.task_timeout", Millis(600'000),
                                              "A task without progress for this long is killed.", 100};
inline constexpr Setting<int64_t> kMaxAttempts{"mapreduce.max_attempts", 4, "Attempts of a task before its job fails.", 1, 100};
inline constexpr Setting<bool> kSpeculation{"mapreduce.speculation", true,
                                            "Speculative execution: whether a slow task is also started on another TaskTracker."};
inline constexpr Setting<Millis> kLocalityWait{
    "mapreduce.locality_wait", Millis(200),
    "How long a map waits for a slot on a host with its input, then for one in its rack; 0: not at all."};
inline constexpr Setting<std::string> kQueues{"mapreduce.queues", "",
                                              "Queues that share the slots: prod:weight=3,min=4,max=20; adhoc:weight=1"};
inline constexpr Setting<Bytes> kSplitBytes{"mapreduce.split_bytes", 0, "Largest input split; 0: the block size."};
inline constexpr Setting<Bytes> kPackBytes{
    "mapreduce.pack_bytes", 64ull << 20,
    "Small input files are combined into one split of up to this size; 0: one map task for each file."};
inline constexpr Setting<Bytes> kSegmentBytes{
    "mapreduce.segment_bytes", 256ull << 10,
    "In a wide shuffle, a map task reads enough splits to have this much input for each reducer; 0: one split."};
inline constexpr Setting<Bytes> kHotPartitionBytes{
    "mapreduce.hot_partition_bytes", 64ull << 20,
    "Skew splitting: a partition much larger than the others is divided into parts of at least this size; 0: never."};
inline constexpr Setting<std::string> kMapOutputCodec{
    "mapreduce.map_output_codec", "none",
    "How map output is compressed on its way to the reducers: none, lz4 or zstd; for disks or networks slower than that."};
inline constexpr Setting<std::string> kStagingDir{"mapreduce.staging_dir", "/tmp/tusk",
                                                  "DFS folder of job binaries and of output that is not yet published."};
inline constexpr Setting<Millis> kJobHistory{"mapreduce.job_history", Millis(24 * 3'600'000),
                                             "How long finished jobs are remembered.", 1000};

inline constexpr Setting<std::string> kHistoryDir{"mapreduce.history_dir", "/tmp/tusk/history",
                                                  "DFS folder with a file about each ended job; empty: none are written."};
inline constexpr Setting<int64_t> kHistoryJobs{"mapreduce.history_jobs", 10'000,
                                               "The number of most recent jobs that keep their history file.", 1, 1'000'000};
inline constexpr Setting<Millis> kHistoryAge{"mapreduce.history_age", Millis(int64_t{30} * 24 * 3'600'000),
                                             "History files older than this are deleted.", 1000};

inline constexpr const SettingInfo* kMapReduceSettings[] = {&kJobTrackerAddress,
                                                            &kJobTrackerHttpAddress,
                                                            &kJobTrackerDir,
                                                            &kTrackerHost,
                                                            &kTrackerPort,
                                                            &kTrackerHttpPort,
                                                            &kShufflePort,
                                                            &kTrackerDir,
                                                            &kMapSlots,
                                                            &kReduceSlots,
                                                            &kSortBytes,
                                                            &kMergeBytes,
                                                            &kTaskMemory,
                                                            &kTrackerMemory,
                                                            &kCgroup,
                                                            &kRecycledBytes,
                                                            &kHeartbeatInterval,
                                                            &kTrackerDeadAfter,
                                                            &kTaskTimeout,
                                                            &kMaxAttempts,
                                                            &kSpeculation,
                                                            &kLocalityWait,
                                                            &kQueues,
                                                            &kSplitBytes,
                                                            &kPackBytes,
                                                            &kSegmentBytes,
                                                            &kHotPartitionBytes,
                                                            &kMapOutputCodec,
                                                            &kStagingDir,
                                                            &kJobHistory,
                                                            &kHistoryDir,
                                                            &kHistoryJobs,
                                                            &kHistoryAge};

}  // namespace tusk::mr
