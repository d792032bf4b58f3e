// The TaskTracker's disks: gives each attempt one, watches their health and their free space, and goes on without one that fails.
//
// Each disk has its own directory, Runner and threads, so a task host knows only one directory, and a disk that hangs holds up no
// other. The attempts of a failed disk are killed, which does not count against them, and its map output is reported as lost.
// The disk is used again, empty, when it works again.
//
// Thread: tasktracker loop, but for Open, Stop, PlaceOf and WorkingLogs.
// Owner:  TaskTracker.
#pragma once

#include <algorithm>
#include <atomic>
#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <vector>

#include "mapreduce/tasktracker/resource_policy.h"
#include "mapreduce/tasktracker/runner.h"

namespace tusk::mr::tasktracker {

class TaskDisks {
 public:
  struct Options {
    std::vector<std::string> directories;
    uint64_t recycled_bytes = 0, log_bytes = 0;
    // These are tasktracker.task_disk_bytes and tasktracker.reserved_bytes.
    uint64_t task_bytes = 0, reserved_bytes = 0;
  };
  struct Context {
    TaskGroup& tasks;
    AttemptTable& table;
    const Clock& clock;
    std::function<void()> news;
    std::function<std::unique_ptr<Runner>(WorkerPool& pool, JobFiles& files)> make_runner;
  };

  // It fails if no directory can be used, or with kAlreadyExists if another TaskTracker has one of them.
  static Result<std::unique_ptr<TaskDisks>> Open(Options options);
  void Start(Context context);
  // Ends the threads, when no task host is left.
  void Stop();

  void Launch(const AttemptId& id);
  // These two end an attempt in the table, and its process.
  void Kill(const AttemptId& id, const std::string& reason);
  void Abort(const AttemptId& id, const std::string& message);
  void KillProcess(const AttemptId& id);
  // An attempt has failed by itself. That does not count if its disk has failed, or is full through no fault of its own.
  Task<void> Fail(AttemptId id, std::string message);
  void SetPacked(const AttemptId& id, uint32_t pack, uint64_t begin);
  // Returns when no process of the job is left, and its files are deleted.
  Task<Status> Forget(std::string job);
  // Begins the checks that are due.
  void Check();
  // Calls `work` on the threads of each disk that works. It returns false if one of them is too busy.
  bool Submit(const std::function<void(const JobFiles&)>& work);

  std::string UserOf(const std::string& job) const;
  DiskHealth health() const;
  std::vector<Runner*> runners() const;
  std::vector<std::string> WorkingDirectories() const;
  std::vector<const TaskLogs*> WorkingLogs() const;
  Result<OutputPlace> PlaceOf(const AttemptId& id) const;

 private:
  struct Disk {
    Disk(const std::string& root, const Options& options) : files(root, options.recycled_bytes, options.log_bytes) {}
    uint64_t room() const { return has_failed ? 0 : available - std::min(available, reserve); }

    JobFiles files;
    WorkerPool pool{{"tasktracker", 2, 4096}};
    // The pool may be busy with downloads.
    WorkerPool checker{{"tasktracker-disk", 1, 4096}};
    std::unique_ptr<Runner> runner;
    std::atomic<bool> has_failed = false;
    std::string failure;
    // That of the directory above, which tells whether the disk is still mounted. It is empty if that was never seen.
    std::optional<dev_t> device;
    uint64_t available = 0, reserve = 0;
    GrowthMeter growth;
    bool is_checking = false;
    std::optional<TimePoint> probing_since;
    TimePoint next_check{}, next_write{}, next_measurement{};
  };

  explicit TaskDisks(Options options) : options_(std::move(options)) {}
  Disk* DiskOf(const AttemptId& id) const;
  std::vector<AttemptId> RunningOn(const Disk& disk) const;
  // Whether an attempt with so much on a full disk is killed without counting as a failure.
  bool IsExcused(const Disk& disk, uint64_t bytes) const;
  Task<void> Probe(Disk* disk, bool with_write);
  Task<std::map<AttemptId, uint64_t>> Measure(Disk* disk, std::vector<AttemptId> attempts);
  Task<void> CheckDisk(Disk* disk);
  Task<void> EnforceLimits(Disk* disk);
  void GiveUp(Disk& disk, const std::string& why);
  Task<void> Recover(Disk* disk);

  const Options options_;
  std::vector<std::unique_ptr<Disk>> disks_;
  std::optional<Context> context_;
  DiskRotation rotation_;
  // Only the loop writes it, under the mutex.
  mutable std::mutex mutex_;
  std::map<AttemptId, Disk*> placed_;
};

}  // namespace tusk::mr::tasktracker
