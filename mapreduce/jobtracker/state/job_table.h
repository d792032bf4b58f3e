// The JobTracker's durable state: a deterministic state machine over journal entries.
//
// Two decisions may be in the journal's queue at once (two attempts ask to commit, a job is killed while its last task reports):
// the first in the journal wins, because Apply checks each fact against the state that it meets and ignores what no longer fits.
//
// Invariants: at most one attempt of a task holds the grant; a task that writes output is done only through the attempt that
//             holds it; a finished job changes no more, but for how its last attempts ended, until it is forgotten; counters are
//             the sum over done tasks; when all maps are done, every done task has read the same records that they now hold.
// Attempts:   launches are not journaled. A task's attempts of a later term are numbered from 1000 times the number of terms
//             since the job was submitted, as Hadoop's are, so that an attempt still running somewhere keeps its name for itself.
// Recovery:   the same Apply replays the journal; entries of jobs whose beginning was dropped are ignored.
// Thread:     jobtracker loop.
#pragma once

#include <map>
#include <memory>
#include <set>
#include <string>
#include <string_view>

#include "coordination/log/log.h"
#include "mapreduce/jobtracker/state/by_name.h"
#include "mapreduce/jobtracker/state/entry.h"
#include "mapreduce/jobtracker/state/job.h"

namespace tusk::mr::jobtracker {

using coordination::LogIndex;
using coordination::Term;

class JobTable {
 public:
  static constexpr uint32_t kAttemptsPerTerm = 1000;

  JobTable() = default;
  JobTable(JobTable&&) = default;
  JobTable& operator=(JobTable&&) = default;

  // False: the fact no longer fitted and changed nothing.
  bool Apply(LogIndex index, Term term, const Entry& entry);
  // The same, but does not copy the splits of a submission.
  bool Apply(LogIndex index, Term term, Entry&& entry);
  // Returns the job that was forgotten last, once, so that the caller can free a large one on another thread. It may be null.
  std::shared_ptr<const Job> TakeForgotten() { return std::move(forgotten_); }

  const Job* Find(std::string_view id) const;
  const Job* FindByToken(std::string_view token) const;
  // Ordered by submission.
  const std::map<uint64_t, Job*>& by_age() const { return by_age_; }
  const std::map<uint64_t, Job*>& unfinished() const { return unfinished_; }
  const std::set<std::string>& trackers() const { return trackers_; }  // that were alive
  uint64_t identifier() const { return identifier_; }
  const Drains& drains() const { return drains_; }
  // Returns the queues that replace mapreduce.queues, if an operator has defined any.
  const std::optional<std::string>& queues() const { return queues_; }
  // Returns the fact that stands for all that the table knows besides jobs.
  Started CarryOver(uint64_t identifier) const { return {identifier, {trackers_.begin(), trackers_.end()}, drains_, queues_}; }

 private:
  bool On(const Entry& entry, const Started& fact);
  bool On(const Entry& entry, Submitted fact);
  bool On(const Entry& entry, const TaskSucceeded& fact);
  bool On(const Entry& entry, const AttemptEnded& fact);
  bool On(const Entry& entry, const CommitGranted& fact);
  bool On(const Entry& entry, const OutputLost& fact);
  bool On(const Entry& entry, const JobKilled& fact);
  bool On(const Entry& entry, const JobCommitted& fact);
  bool On(const Entry& entry, const JobForgotten& fact);
  bool On(const Entry& entry, const TrackerJoined& fact);
  bool On(const Entry& entry, const TrackerLost& fact);
  bool On(const Entry& entry, const PriorityChanged& fact);
  bool On(const Entry& entry, const DrainChanged& fact);
  bool On(const Entry& entry, const QueuesChanged& fact);

  Job* Get(std::string_view id);
  static TaskState* GetTask(Job* job, const TaskId& id);
  void CountFailure(const Entry& entry, Job& job, TaskState& task, const AttemptId& id, const std::string& tracker,
                    const std::string& message);
  void Finish(const Entry& entry, Job& job, JobPhase phase, std::string failure);
  static void CommitWhenAllDone(Job& job);
  static void DivideHotPartitions(Job& job, std::optional<uint32_t> reduce_slots);

  ByName<Job> jobs_;
  std::map<std::string, std::string, std::less<>> tokens_;  // token to id
  std::map<uint64_t, Job*> by_age_;                         // by the index of its first entry
  std::map<uint64_t, Job*> unfinished_;
  std::set<std::string> trackers_;
  Drains drains_;
  std::optional<std::string> queues_;
  std::shared_ptr<const Job> forgotten_;
  uint64_t identifier_ = 0;
  LogIndex index_ = 0;  // being applied
  Term term_ = 0;
};

}  // namespace tusk::mr::jobtracker
