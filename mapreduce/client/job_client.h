// Jobs for programs: submit, watch, kill, ask. Used by job binaries and by `tusk job`.
//
// Errors:     kUnavailable when the JobTracker or the DFS cannot be reached; kAlreadyExists when the output directory is there;
//             the rest as mapreduce/protocol/jobtracker.capnp says.
// Durability: Submit returns when the job is in the JobTracker's journal: it then runs to its end whatever happens to the client.
// Thread:     any; calls block.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "common/base/result.h"
#include "common/config/config.h"
#include "dfs/client/file_system.h"
#include "mapreduce/protocol/file_pin.h"
#include "mapreduce/records/record_end.h"

namespace tusk::storage {
class Disk;
}

namespace tusk::mr {

struct InputSplit {
  std::string path;
  uint64_t offset = 0;
  uint64_t length = 0;
  std::vector<std::string> hosts;
  uint64_t file_length = 0;
  uint16_t input = 0;    // which of the job's inputs it belongs to
  std::string packed{};  // instead of all above but hosts and length: several files (io/file_pack.h) or splits (io/split_group.h)
  uint16_t stage = 0;  // above 0: no file, but partition `offset` of what the stage before emitted (mapreduce/protocol/stages.h)
  RecordEnd record_end{};                     // of lines; in a task its own, as the job's arguments have it
  storage::Disk* disk = nullptr;              // of a task's own: the path lies there, and not in the DFS
  const dfs::LocatedFile* located = nullptr;  // of a task's own: what the NameNode has just told about the path
  FilePin pin{};
};

struct JobDescription {
  std::string name;
  std::string user;    // with whose rights it reads and writes the DFS: the submitter, filled in by Submit
  std::string binary;  // local path of the executable; uploaded once per content
  std::vector<std::pair<std::string, std::string>> arguments;
  std::vector<InputSplit> splits;
  std::string output;
  uint32_t reducers = 1;
  std::vector<std::string> boundaries;  // encoded keys
  uint32_t max_attempts = 0;            // 0: the cluster's
  uint64_t sort_bytes = 0;
  uint16_t output_replication = 0;
  bool combine = true;
  std::string queue, priority;             // empty: default, NORMAL
  uint64_t task_memory = 0;                // bytes that each task may use; 0: the cluster's
  uint16_t task_cpus = 1;                  // slots that each task takes
  std::vector<uint32_t> inner_reducers{};  // of each stage of maps but the last
  // A reducer's partition much larger than the others is cut into parts of this size or more, each with a reducer; 0: never.
  uint64_t hot_partition_bytes = 0;
  uint8_t map_output_codec = 0;  // how blocks of map output are compressed (mapreduce/shuffle/block_codec.h); 0: not
};

enum class JobState { kRunning, kCommitting, kSucceeded, kFailed, kKilled };
std::string_view JobStateName(JobState state);  // "RUNNING" ...

// An attempt that takes much longer than the others of its kind.
struct SlowAttempt {
  std::string id, tracker;
  int64_t running_ms = 0, usual_ms = 0;
};

struct JobStatus {
  std::string id, name, user, queue, priority, output, failure;
  JobState state = JobState::kRunning;
  uint32_t maps = 0, maps_done = 0, reduces = 0, reduces_done = 0;
  uint32_t failed_attempts = 0, killed_attempts = 0, running_attempts = 0;
  double map_progress = 0, reduce_progress = 0;  // 0 ... 1
  int64_t submitted_ms = 0, finished_ms = 0;
  uint64_t input_bytes = 0;
  std::map<std::string, int64_t> counters;  // filled by GetStatus and Watch
  std::optional<SlowAttempt> slowest;       // filled by Watch now and then, if one lags
  std::string waiting{};                    // filled by GetStatus and Watch: why it waits for slots, if it does
  bool finished() const { return state != JobState::kRunning && state != JobState::kCommitting; }
};

struct AttemptInfo {
  std::string id, state, tracker, log_url, message;
  double progress = 0;
  int64_t started_ms = 0, finished_ms = 0;
};

// A TaskTracker that is being taken out of service.
struct TrackerDrain {
  bool is_drained = false;
  int64_t deadline_ms = 0;
  // The streams that have a task there, and the jobs that need map output which is there.
  std::vector<std::string> streams{}, jobs{};
};

struct TrackerStatus {
  std::string name, host;
  bool alive = true;
  bool set_aside = false;  // alive, and given nothing: too many tasks of several jobs failed there, or see below
  uint32_t map_slots = 0, reduce_slots = 0, running = 0, failures = 0;
  std::optional<TrackerDrain> drain{};
  // It names the disks that have failed or are full.
  std::string disk_problem{};
  bool has_no_disk = false;
};

class JobClient {
 public:
  virtual ~JobClient() = default;
  static Result<std::unique_ptr<JobClient>> Connect(const config::Config& config, std::shared_ptr<dfs::FileSystem> fs);
  virtual Result<std::string> Submit(const JobDescription& job) = 0;  // the job's id
  virtual Result<JobStatus> GetStatus(const std::string& id) = 0;
  // Returns when the job has ended; `changed` is called with each new state (held request: no polling), and every 2 s without
  // one.
  virtual Result<JobStatus> Watch(const std::string& id, const std::function<void(const JobStatus&)>& changed) = 0;
  virtual Result<std::vector<JobStatus>> List(bool all) = 0;
  virtual Status Kill(const std::string& id) = 0;  // a job, or one running attempt: its task runs again
  virtual Status SetPriority(const std::string& id, const std::string& priority) = 0;
  virtual Result<std::vector<AttemptInfo>> Attempts(const std::string& id) = 0;
  // What the job's history says, or will say (docs/developing/formats/job-history.md); also of one that runs.
  virtual Result<std::string> Record(const std::string& id) = 0;
  virtual Result<std::vector<TrackerStatus>> Trackers() = 0;  // by name
};

}  // namespace tusk::mr
