// The facts of the JobTracker's journal, as values, and their bytes (journal.capnp).
//
// Everything that must outlive the process is one of these. Not journaled: launches and progress. A running attempt is known to
// its TaskTracker, which lists it when it registers again; attempts of a later term get numbers of their own (job_table.h), so an
// unlisted one can never be mistaken for a new one.
// Thread: values; pure functions.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <variant>
#include <vector>

#include "common/base/result.h"
#include "mapreduce/jobtracker/state/job_spec.h"
#include "mapreduce/protocol/ids.h"

namespace tusk::mr::jobtracker {

// An order to give a TaskTracker no more tasks, and to kill those that are left at the deadline.
struct Drain {
  int64_t deadline_ms = 0;
  // The drain ends when the DataNode of the same machine is back in service.
  bool follows_datanode = false;
  bool operator==(const Drain&) const = default;
};
using Drains = std::map<std::string, Drain, std::less<>>;

struct Started {
  uint64_t identifier = 0;
  std::vector<std::string> trackers;
  Drains drains{};
  std::optional<std::string> queues{};
};
struct Submitted {
  std::string id, token;
  JobSpec spec;
};
struct TaskSucceeded {
  AttemptId attempt;
  std::string tracker, host;
  uint16_t shuffle_port = 0;
  int64_t started_ms = 0;
  TaskOutput output;
  Counters counters;
  // The length of the job's list of map events when the attempt was launched, or less. Entries of earlier releases lack it, and
  // are applied as those releases did: without comparing a map's output with the one that was lost.
  std::optional<uint32_t> events_at_launch{};
  // How many reducers the job could run at this time. Only the entries that may cut partitions need it (hot_partitions.h).
  std::optional<uint32_t> reduce_slots{};
};
struct AttemptEnded {
  AttemptId attempt;
  std::string tracker;
  bool failed = false;  // false: killed
  std::string message;
  int64_t started_ms = 0;
};
struct CommitGranted {
  AttemptId attempt;
  std::string tracker;
};
struct OutputLost {
  AttemptId attempt;
  bool failed = false;  // true: counts as a failure of the attempt
  std::string reason;
};
struct JobKilled {
  std::string job, reason;
};
struct JobCommitted {
  std::string job, failure;  // failure empty: published
};
struct JobForgotten {
  std::string job;
};
struct TrackerJoined {
  std::string name;
};
struct TrackerLost {
  std::string name;
};
struct PriorityChanged {
  std::string job, priority;
};
struct DrainChanged {
  std::string tracker;
  std::optional<Drain> drain;  // none: it is back in service
};
struct QueuesChanged {
  std::optional<std::string> queues;  // as in mapreduce.queues; none: that setting applies again
};

using Fact = std::variant<Started, Submitted, TaskSucceeded, AttemptEnded, CommitGranted, OutputLost, JobKilled, JobCommitted,
                          JobForgotten, TrackerJoined, TrackerLost, PriorityChanged, DrainChanged, QueuesChanged>;

struct Entry {
  int64_t time_ms = 0;
  Fact fact;
};

// Returns the id of the job that a fact is about, or nothing for the facts about trackers, queues and terms.
std::string_view JobOf(const Fact& fact);

std::vector<std::byte> Encode(const Entry& entry);
// kCorruption: not an entry, or one of a newer version of this program.
Result<Entry> Decode(std::span<const std::byte> payload);

}  // namespace tusk::mr::jobtracker
