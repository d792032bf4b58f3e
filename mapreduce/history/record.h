// What is kept of a job after its end: the job, its tasks, their attempts. Written by the JobTracker into the DFS, read by
// `tusk job` and the job pages; the document: docs/developing/formats/job-history.md.
//
// The same values describe a job that still runs: attempts without an end, and their progress.
// Thread: values.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "mapreduce/protocol/ids.h"

namespace tusk::mr::history {

enum class Outcome : uint8_t { kRunning, kSucceeded, kFailed, kKilled };
std::string_view OutcomeName(Outcome outcome);  // "RUNNING" ...

// Where a map ran, seen from the replicas of its input.
enum class Locality : uint8_t { kUnknown, kNode, kRack, kRemote };
std::string_view LocalityName(Locality locality);  // "", "node", "rack", "remote"

// Names as Hadoop's where they exist.
using Counters = std::map<std::string, int64_t>;

struct AttemptRecord {
  uint32_t number = 0;
  Outcome outcome = Outcome::kRunning;
  std::string tracker = {}, host = {};  // host empty: not known any more
  uint16_t http_port = 0;               // of the TaskTracker, which keeps the logs; 0: not known any more
  int64_t started_ms = 0, finished_ms = 0;
  float progress = 0;  // of one that runs
  Locality locality = Locality::kUnknown;
  std::string message = {};  // why it failed or was killed
  uint64_t digest = 0;       // of a map that went to the end: over the records it emitted, whatever their order; 0: not known
  bool operator==(const AttemptRecord&) const = default;

  int64_t millis() const { return finished_ms > started_ms ? finished_ms - started_ms : 0; }
};

struct TaskRecord {
  TaskKind kind = TaskKind::kMap;
  uint32_t index = 0;
  // Of a map: its share of the input. Rows of generated input have no path.
  std::string path;
  uint64_t offset = 0;
  uint64_t length = 0;  // of a reducer: the bytes of map output for it, known when all maps are done
  // Of the attempt whose output counts; none while there is none.
  Counters counters;
  std::vector<AttemptRecord> attempts;  // as they ended; then those that run
  bool operator==(const TaskRecord&) const = default;

  // The attempt whose output counts; nullptr: none.
  const AttemptRecord* winner() const;
  int64_t Count(std::string_view counter) const;  // 0: not counted
};

struct JobSummary {
  std::string id, name, user, queue, priority, output, failure;
  Outcome outcome = Outcome::kRunning;
  int64_t submitted_ms = 0, finished_ms = 0;
  uint32_t maps = 0, maps_done = 0, reduces = 0, reduces_done = 0;
  uint32_t failed_attempts = 0, killed_attempts = 0;
  // Of the TaskTrackers alive at the end.
  uint32_t trackers = 0, map_slots = 0, reduce_slots = 0;
  std::vector<std::pair<std::string, std::string>> arguments;
  Counters counters;         // of all attempts that count
  std::string waiting = {};  // of a job that runs: why it waits for slots, if it does
  bool operator==(const JobSummary&) const = default;

  int64_t millis() const { return finished_ms > submitted_ms ? finished_ms - submitted_ms : 0; }
};

struct JobRecord {
  JobSummary job;
  std::vector<TaskRecord> tasks;  // maps, then reduces, by index
  bool operator==(const JobRecord&) const = default;
};

std::string AttemptName(const JobSummary& job, const TaskRecord& task, const AttemptRecord& attempt);
// "http://HOST:PORT/logs/ATTEMPT/": stdout and stderr lie below it; empty: nobody knows where.
std::string LogFolder(const JobSummary& job, const TaskRecord& task, const AttemptRecord& attempt);

}  // namespace tusk::mr::history
