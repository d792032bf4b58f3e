#include "mapreduce/tasktracker/task_disks.h"

#include <glog/logging.h>
#include <unistd.h>

#include "common/base/try.h"
#include "common/base/units.h"
#include "common/observe/logging.h"
#include "mapreduce/tasktracker/disk_probe.h"

namespace tusk::mr::tasktracker {
namespace {

constexpr std::chrono::seconds kIdleDiskCheckInterval{5}, kDiskWriteCheckInterval{5}, kDiskMeasurementInterval{1};
// A busy disk can take many seconds to create a file.
constexpr std::chrono::seconds kHungDiskTime{120};
// A task with very many files is measured less often, so that this takes a tenth of the time at most.
constexpr int kMeasurementPauseFactor = 10;
constexpr uint64_t kLeastDiskGrowth = kMiB;

}  // namespace

Result<std::unique_ptr<TaskDisks>> TaskDisks::Open(Options options) {
  std::unique_ptr<TaskDisks> all(new TaskDisks(std::move(options)));
  Status failure;
  for (const std::string& directory : all->options_.directories) {
    Disk& disk = *all->disks_.emplace_back(std::make_unique<Disk>(directory, all->options_));
    const Status opened = disk.files.Reset();
    if (opened.code() == Code::kAlreadyExists) return opened;
    if (!opened.ok()) {
      LOG(ERROR) << directory << " is not used: " << opened;
      disk.has_failed = true;
      disk.failure = opened.message();
      failure = opened;
      continue;
    }
    const DiskProbe probe = ProbeDisk(directory, false);
    disk.device = DeviceAbove(directory);
    disk.available = probe.available.value_or(0);
    disk.reserve = DiskReserve(all->options_.reserved_bytes, probe.capacity.value_or(0));
  }
  if (all->WorkingDirectories().empty()) return failure;
  return all;
}

void TaskDisks::Start(Context context) {
  context_.emplace(std::move(context));
  for (const auto& disk : disks_) disk->runner = context_->make_runner(disk->pool, disk->files);
}

void TaskDisks::Stop() {
  for (const auto& disk : disks_) {
    disk->pool.Stop();
    disk->checker.Stop();
  }
}

TaskDisks::Disk* TaskDisks::DiskOf(const AttemptId& id) const {
  const std::lock_guard lock(mutex_);
  const auto found = placed_.find(id);
  return found == placed_.end() ? nullptr : found->second;
}

std::vector<AttemptId> TaskDisks::RunningOn(const Disk& disk) const {
  std::vector<AttemptId> ids = context_->table.Unacknowledged();
  std::erase_if(ids, [&](const AttemptId& id) { return HasEnded(context_->table.Find(id)->state) || DiskOf(id) != &disk; });
  return ids;
}

void TaskDisks::Launch(const AttemptId& id) {
  std::vector<uint64_t> room;
  room.reserve(disks_.size());
  for (const auto& disk : disks_) room.push_back(disk->room());
  const std::optional<size_t> next = rotation_.Next(room);
  if (!next) return Kill(id, "its TaskTracker has no disk for it: " + health().problem);
  Disk& disk = *disks_[*next];
  {
    const std::lock_guard lock(mutex_);
    placed_[id] = &disk;
  }
  disk.next_check = {};
  disk.runner->Launch(id);
}

void TaskDisks::Kill(const AttemptId& id, const std::string& reason) {
  if (!context_->table.Kill(id, reason)) return;
  KillProcess(id);
  context_->news();
}

void TaskDisks::Abort(const AttemptId& id, const std::string& message) {
  if (!context_->table.Fail(id, message)) return;
  const observe::LogFields fields({{"job", id.task.job}, {"attempt", id.ToString()}});
  LOG(WARNING) << id.ToString() << ": " << message;
  KillProcess(id);
  context_->news();
}

void TaskDisks::KillProcess(const AttemptId& id) {
  if (Disk* disk = DiskOf(id)) disk->runner->KillProcess(id);
}

// The disk would be full without it too, or another has clearly more room. With less, a task that is too large for all disks would
// go from one to another for ever.
bool TaskDisks::IsExcused(const Disk& disk, uint64_t bytes) const {
  const auto has_room = [&](const auto& other) { return other.get() != &disk && other->room() > 2 * bytes; };
  return disk.available + bytes <= disk.reserve || std::ranges::any_of(disks_, has_room);
}

Task<std::map<AttemptId, uint64_t>> TaskDisks::Measure(Disk* disk, std::vector<AttemptId> attempts) {
  std::vector<TaskProcess> tasks;
  disk->runner->ListProcesses(tasks);
  std::map<AttemptId, uint64_t> used;
  const auto measure = [disk, &attempts, &tasks, &used] {
    auto processes = ListProcessesOfTasks(tasks);
    for (const AttemptId& id : attempts)
      used[id] = disk->files.MeasureAttempt(id) + MeasureUnlinkedFiles(processes[id], disk->files.root());
    return OkStatus();
  };
  const Status measured = co_await disk->checker.Run(measure);
  LOG_IF(WARNING, !measured.ok()) << "cannot measure the files of tasks in " << disk->files.root()
                                  << ", so their limits wait for the next round: " << measured;
  co_return used;
}

Task<void> TaskDisks::Fail(AttemptId id, std::string message) {
  Disk* const disk = DiskOf(id);
  bool is_excused = false;
  if (disk != nullptr && !disk->has_failed) {
    // The probe comes second, so that files which are deleted in between do not make the attempt seem innocent.
    const std::vector<AttemptId> own{id};
    std::map<AttemptId, uint64_t> used = co_await Measure(disk, own);
    co_await Probe(disk, true);
    is_excused = disk->room() == 0 && IsExcused(*disk, used[id]);
  }
  if (is_excused) {
    Kill(id, "it runs again, because " + disk->files.root() + " is full: " + message);
  } else if (context_->table.Fail(id, std::move(message))) {
    context_->news();
  }
}

void TaskDisks::SetPacked(const AttemptId& id, uint32_t pack, uint64_t begin) {
  if (Disk* disk = DiskOf(id)) disk->files.SetPacked(id, pack, begin);
}

Result<OutputPlace> TaskDisks::PlaceOf(const AttemptId& id) const {
  const Disk* disk = DiskOf(id);
  if (disk == nullptr) return NotFound("this TaskTracker has no output of " + id.ToString());
  return disk->files.PlaceOf(id);
}

Task<Status> TaskDisks::Forget(std::string job) {
  context_->table.ForgetJob(job);
  {
    const std::lock_guard lock(mutex_);
    auto at = placed_.lower_bound({{job}});
    while (at != placed_.end() && at->first.task.job == job) at = placed_.erase(at);
  }
  Status status;
  for (const auto& disk : disks_) {
    if (disk->has_failed || !disk->runner->HasJob(job)) continue;
    const Status forgotten = co_await disk->runner->Forget(job);
    if (status.ok()) status = forgotten;
    disk->next_check = {};
  }
  co_return status;
}

void TaskDisks::Check() {
  const TimePoint now = context_->clock.Now();
  for (const auto& disk : disks_) {
    if (disk->probing_since && now - *disk->probing_since > kHungDiskTime) {
      GiveUp(*disk, "it has not answered for " + FormatDuration(kHungDiskTime));
    }
    if (disk->is_checking || now < disk->next_check) continue;
    disk->is_checking = true;
    context_->tasks.Spawn(CheckDisk(disk.get()));
  }
}

Task<void> TaskDisks::CheckDisk(Disk* disk) {
  const TimePoint now = context_->clock.Now();
  const bool is_busy = !RunningOn(*disk).empty();
  disk->next_check = is_busy || (disk->room() == 0 && !disk->has_failed) ? now : now + kIdleDiskCheckInterval;
  if (disk->has_failed) {
    co_await Recover(disk);
  } else {
    const bool with_write = now >= disk->next_write || disk->available == 0;
    if (with_write) disk->next_write = now + kDiskWriteCheckInterval;
    disk->probing_since = now;
    co_await Probe(disk, with_write);
    disk->probing_since.reset();
  }
  if (is_busy && !disk->has_failed) co_await EnforceLimits(disk);
  disk->is_checking = false;
}

Task<void> TaskDisks::Probe(Disk* disk, bool with_write) {
  const auto probe_disk = [disk, with_write, reserve = disk->reserve]() -> Result<DiskProbe> {
    DiskProbe probe = ProbeDisk(disk->files.root(), with_write);
    if (probe.available.value_or(reserve + 1) > reserve) return probe;
    disk->files.DropSpares();
    return ProbeDisk(disk->files.root(), with_write);
  };
  const Result<DiskProbe> probe = co_await disk->checker.Run(probe_disk);
  if (probe.ok() && !probe->failure.empty()) GiveUp(*disk, probe->failure);
  if (!probe.ok() || !probe->available || !probe->capacity || disk->has_failed) co_return;
  const bool had_room = disk->room() > 0;
  disk->available = *probe->available;
  disk->reserve = DiskReserve(options_.reserved_bytes, *probe->capacity);
  if (had_room == (disk->room() > 0)) co_return;
  LOG(WARNING) << disk->files.root() << (had_room ? " is full, and gets no more tasks" : " has room again");
  context_->news();
}

Task<void> TaskDisks::EnforceLimits(Disk* disk) {
  const TimePoint begin = context_->clock.Now();
  if (disk->room() > 0 && begin < disk->next_measurement) co_return;
  const std::vector<AttemptId> running = RunningOn(*disk);
  const std::map<AttemptId, uint64_t> used = co_await Measure(disk, running);
  const TimePoint now = context_->clock.Now();
  const Duration interval = options_.task_bytes != 0 ? Duration() : kDiskMeasurementInterval;
  disk->next_measurement = now + std::max(interval, kMeasurementPauseFactor * (now - begin));
  disk->growth.Sample(now, used);
  for (const auto& [id, bytes] : used) {
    if (options_.task_bytes == 0 || bytes <= options_.task_bytes) continue;
    Abort(id, "used " + FormatBytes(bytes) + " of local disk, more than the " + FormatBytes(options_.task_bytes) +
                  " of tasktracker.task_disk_bytes, and was killed; use more tasks, or raise that limit");
  }
  const std::optional<GrowthMeter::Grower> grower = disk->growth.FindGrower(kLeastDiskGrowth);
  if (disk->room() > 0 || !grower) co_return;
  const std::string what = "used " + FormatBytes(grower->bytes) + " of local disk and was killed, because " + disk->files.root() +
                           " had only " + FormatBytes(disk->available) + " left";
  if (IsExcused(*disk, grower->bytes)) {
    Kill(grower->attempt, what + "; it runs again");
  } else {
    Abort(grower->attempt, what + "; use more tasks, compress the map output, or add disks");
  }
  // Its files are deleted when it has ended, and no other task should go for the same shortage.
  disk->next_check = now + kDiskMeasurementInterval;
}

void TaskDisks::GiveUp(Disk& disk, const std::string& why) {
  if (disk.has_failed.exchange(true)) return;
  LOG(ERROR) << disk.files.root() << " has failed, and is not used any more: " << why;
  disk.failure = why;
  for (const AttemptId& id : RunningOn(disk)) Kill(id, "its disk " + disk.files.root() + " has failed: " + why);
  disk.runner->AbandonHosts("its disk has failed");
  const std::lock_guard lock(mutex_);
  for (auto at = placed_.begin(); at != placed_.end();) {
    if (at->second == &disk) context_->table.LoseOutput(at->first);
    at = at->second == &disk ? placed_.erase(at) : std::next(at);
  }
  disk.next_check = {};
  context_->news();
}

Task<void> TaskDisks::Recover(Disk* disk) {
  // The files of a failed disk may be out of reach, and Reset tries again.
  for (std::vector<std::string> jobs = disk->runner->Jobs(); !jobs.empty(); jobs.pop_back()) {
    const Status forgotten = co_await disk->runner->Forget(jobs.back());
    if (forgotten.code() == Code::kCancelled) co_return;
  }
  // If the disk was unmounted, a new directory would be on the disk of its mount point.
  const auto check_mount = [disk]() -> Status {
    const std::string& root = disk->files.root();
    const bool is_there = ::access(root.c_str(), F_OK) == 0 || (disk->device && DeviceAbove(root) == disk->device);
    return is_there ? OkStatus() : NotFound(root);
  };
  const Status is_mounted = co_await disk->checker.Run(check_mount);
  if (!is_mounted.ok()) co_return;
  const Status reset = co_await disk->runner->Reset();
  if (!reset.ok()) co_return;
  LOG(WARNING) << disk->files.root() << " works again";
  disk->available = 0;
  disk->has_failed = false;
  co_await Probe(disk, true);
}

bool TaskDisks::Submit(const std::function<void(const JobFiles&)>& work) {
  bool is_accepted = true;
  for (const auto& disk : disks_) {
    if (!disk->has_failed) is_accepted &= disk->pool.TrySubmit([work, files = &disk->files] { work(*files); });
  }
  return is_accepted;
}

std::string TaskDisks::UserOf(const std::string& job) const {
  for (const Runner* runner : runners()) {
    if (std::string user = runner->UserOf(job); !user.empty()) return user;
  }
  return {};
}

DiskHealth TaskDisks::health() const {
  DiskHealth health{"", true};
  for (const auto& disk : disks_) {
    health.has_no_disk = health.has_no_disk && disk->room() == 0;
    if (disk->room() > 0) continue;
    health.problem += (health.problem.empty() ? "" : "; ") + disk->files.root();
    health.problem += disk->has_failed ? " has failed: " + disk->failure
                                       : " is full: it has " + FormatBytes(disk->available) + " free, and must keep " +
                                             FormatBytes(disk->reserve) + " (tasktracker.reserved_bytes)";
  }
  return health;
}

std::vector<Runner*> TaskDisks::runners() const {
  std::vector<Runner*> runners;
  for (const auto& disk : disks_) {
    if (disk->runner != nullptr) runners.push_back(disk->runner.get());
  }
  return runners;
}

std::vector<std::string> TaskDisks::WorkingDirectories() const {
  std::vector<std::string> directories;
  for (const auto& disk : disks_) {
    if (!disk->has_failed) directories.push_back(disk->files.root());
  }
  return directories;
}

std::vector<const TaskLogs*> TaskDisks::WorkingLogs() const {
  std::vector<const TaskLogs*> logs;
  for (const auto& disk : disks_) {
    if (!disk->has_failed) logs.push_back(&disk->files.logs());
  }
  return logs;
}

}  // namespace tusk::mr::tasktracker
