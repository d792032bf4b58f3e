#include "sqlgateway/views/view_job.h"

#include <glog/logging.h>
#include <pthread.h>

#include <algorithm>
#include <exception>
#include <filesystem>
#include <utility>

#include "common/base/clock.h"
#include "common/base/try.h"
#include "sqlgateway/execution/warehouse/names/table_lookup.h"
#include "sqlgateway/execution/warehouse/rows/row_log.h"
#include "sqlgateway/storage/catalog/stored_privileges.h"
#include "sqlgateway/storage/tables/log_names.h"

namespace tusk::sql::views {
namespace {

using JobClock = std::chrono::steady_clock;

constexpr std::chrono::milliseconds kFirstRetryPause{100}, kPausedInterval{500};
constexpr int kPausePerIdleStep = 4;
constexpr std::chrono::seconds kMaxIdlePause{5};
constexpr int kMaxRetryDoublings = 6;
// A conflict, or an input that has been renamed, is over at the next attempt and is not worth reporting.
constexpr int kQuietConflicts = 3;
// A recomputation gets past a vacuumed version, or a row that fails the query and has been deleted since.
constexpr int kFailuresBeforeRecomputing = 2;
constexpr std::chrono::seconds kTimeToProveHealth{3}, kCheckWritersEvery{1};
constexpr int64_t kBatchesPerCompaction = 8;
constexpr std::chrono::minutes kDeleteUnusedEvery{1}, kDeleteUnusedWhenIdleEvery{60};

// The query runs with the owner's privileges, so nobody else may be able to put another one into the log.
Status CheckOnlyOwnerWrites(dfs::FileSystem& files, const FoundView& view) {
  constexpr uint8_t kWriteBit = 2;
  for (const std::string& path : {view.folder, tables::LogFolder(view.folder)}) {
    TUSK_ASSIGN(const catalog::AccessList list, catalog::ReadAccessList(files, path, catalog::ObjectType::kTable));
    for (const auto& [user, access] : list.access) {
      if (user == list.owner || (access & kWriteBit) == 0) continue;
      return Refuse(sqlstate::kNoPermission, user + " may write the files of the view, and could replace its query",
                    "Take away the write access to " + path + " with tusk dfs -setfacl.");
    }
    if (list.owner != view.owner) return Refuse(sqlstate::kNoPermission, path + " does not belong to " + view.owner);
  }
  return OkStatus();
}

}  // namespace

ViewJob::ViewJob(Options options) : options_(std::move(options)), thread_([this] { Run(); }) {}

ViewJob::~ViewJob() {
  Stop();
  thread_.join();
  warehouse_.reset();
  flusher_.reset();
  std::error_code error;
  std::filesystem::remove_all(options_.spill_folder, error);
}

void ViewJob::Stop() {
  const std::lock_guard lock(mutex_);
  is_stopped_ = true;
  if (warehouse_) warehouse_->engine().Interrupt();
  signal_.notify_all();
}

ViewStatus ViewJob::status() const {
  const std::lock_guard lock(mutex_);
  return status_;
}

std::chrono::nanoseconds ViewJob::ProcessorTime() {
  clockid_t clock{};
  timespec time{};
  if (::pthread_getcpuclockid(thread_.native_handle(), &clock) == 0) ::clock_gettime(clock, &time);
  return std::chrono::seconds(time.tv_sec) + std::chrono::nanoseconds(time.tv_nsec);
}

bool ViewJob::SleepUntil(JobClock::time_point time) {
  std::unique_lock lock(mutex_);
  return !signal_.wait_until(lock, time, [this] { return is_stopped_; });
}

bool ViewJob::AwaitChange(const dfs::ChangeWatch& watch, const Maintainer& maintainer) {
  const JobClock::time_point next_look = maintainer.reads_clock()
                                             ? JobClock::now() + std::chrono::milliseconds(Maintainer::kTickMillis)
                                             : step_began_ + dfs::ChangeWatch::kMaxAge;
  std::unique_lock lock(mutex_);
  // An error is cleared only by later steps.
  if (!status_.error.empty()) return true;
  signal_.wait_until(lock, std::min(delete_unused_at_, next_look), [&] { return is_stopped_ || !watch.IsCurrent(); });
  return !is_stopped_;
}

void ViewJob::Run() {
  options_.cluster.is_stopped = [this] { return !SleepUntil({}); };
  for (JobClock::time_point next = JobClock::now(); SleepUntil(next);) {
    step_began_ = JobClock::now();
    Status failure;
    try {
      failure = Maintain();
    } catch (const std::exception& error) {
      failure = Internal(error.what());
    }
    if (failure.ok()) break;
    const JobClock::time_point now = JobClock::now();
    // A view that keeps failing takes at most half of a processor.
    next = now + (now - step_began_) + kFirstRetryPause * (1 << std::min(failures_, kMaxRetryDoublings));
    if (++failures_ <= kQuietConflicts && failure.code() == Code::kAborted) continue;
    // The view has been dropped or renamed, and the job is about to be stopped.
    if (warehouse_ && warehouse_->catalog().files().Stat(options_.view.folder).status().code() == Code::kNotFound) continue;
    const std::string error = ToPlainStatus(failure).message();
    const std::lock_guard lock(mutex_);
    if (error != status_.error && !is_stopped_)
      LOG(WARNING) << "the continuous view " << options_.view.folder << " fails: " << error;
    status_.state = "failing";
    status_.error = error;
  }
  has_ended_ = true;
}

Status ViewJob::OpenWarehouse() {
  if (warehouse_ && !warehouse_->engine().IsInvalidated()) return OkStatus();
  TUSK_ASSIGN(const auto files, options_.files_of(options_.view.owner));
  std::error_code error;
  std::filesystem::create_directories(options_.spill_folder, error);
  TUSK_ASSIGN(auto opened, warehouse::Warehouse::Open(files, options_.warehouse, options_.spill_folder + "/view"));
  catalog::Catalog& catalog = opened->catalog();
  catalog.UseRowLogs([this, &catalog](const std::string& folder, tables::SnapshotPtr table) {
    return warehouse::CatchUp(catalog, folder, std::move(table), std::bind_front(&ViewJob::FlushInput, this));
  });
  const std::lock_guard lock(mutex_);
  warehouse_ = std::move(opened);
  return OkStatus();
}

// As for a query, ingested rows are flushed as their table's owner, and without the settings of the reader.
Status ViewJob::FlushInput(const std::string& table, rowlog::Position end) {
  TUSK_ASSIGN(const auto owner,
              warehouse::FindTableOwner(warehouse_->catalog().files(), options_.view.owner, options_.files_of, table));
  if (!flusher_ || flusher_->engine().IsInvalidated()) {
    TUSK_ASSIGN(flusher_, warehouse::Warehouse::Open(owner.files, options_.warehouse, options_.spill_folder + "/flush"));
  }
  flusher_->UseFiles(owner.files);
  return flusher_->FlushRowLog(table, end).status();
}

Status ViewJob::Maintain() {
  TUSK_TRY(OpenWarehouse());
  const auto files_of_lender = [this](const std::string& user) {
    borrows_password_ = true;
    return options_.files_of(user);
  };
  TUSK_ASSIGN(const std::unique_ptr<Maintainer> maintainer,
              Maintainer::Open(*warehouse_, options_.view.name, {}, Clock::System(), files_of_lender));
  maintainer->UseJobs(std::bind_front(&ClusterQueries::RunnerFor, &options_.cluster));
  const auto interval = maintainer->is_paused() ? kPausedInterval : std::chrono::milliseconds(maintainer->options().interval_ms);
  const JobClock::time_point opened = JobClock::now();
  JobClock::time_point next_step, next_check;
  dfs::ChangeWatch watch([this] {
    const std::lock_guard lock(mutex_);
    signal_.notify_all();
  });
  do {
    step_began_ = JobClock::now();
    if (step_began_ >= next_check) {
      TUSK_TRY(CheckOnlyOwnerWrites(warehouse_->catalog().files(), options_.view));
      next_check = step_began_ + kCheckWritersEvery;
    }
    const Result<bool> committed =
        watch.Record([&] { return maintainer->Step(failed_computations_ >= kFailuresBeforeRecomputing); });
    if (!committed.ok()) {
      if (maintainer->has_failed_computing() && committed.status().code() != Code::kAborted) ++failed_computations_;
      return committed.status();
    }
    // A topic has no records at first after it is opened again, and that does not show that the error is over.
    if (*committed || JobClock::now() - opened > kTimeToProveHealth || status().error.empty()) {
      failures_ = failed_computations_ = 0;
      Report(*maintainer, *committed);
    }
    next_step = step_began_ + interval;
    // Looking for changes takes long in a large directory, and must not keep the NameNode busy.
    if (!*committed)
      next_step = std::max(next_step, step_began_ + std::min<JobClock::duration>(
                                                        kPausePerIdleStep * (JobClock::now() - step_began_), kMaxIdlePause));
    Tidy(*maintainer, *committed);
  } while (SleepUntil(next_step) && AwaitChange(watch, *maintainer));
  return OkStatus();
}

void ViewJob::Report(const Maintainer& maintainer, bool has_committed) {
  const ViewPosition& position = maintainer.position();
  const std::lock_guard lock(mutex_);
  status_.state = maintainer.is_paused() ? "paused" : "running";
  status_.error.clear();
  status_.batches = position.batches;
  status_.recomputations = position.recomputations;
  status_.late_rows = position.late_rows;
  status_.watermark_us = position.watermark_us;
  if (has_committed) status_.committed_ms = Clock::System().WallMillis();
}

void ViewJob::Tidy(Maintainer& maintainer, bool has_committed) {
  const JobClock::time_point now = JobClock::now();
  if (has_committed) {
    changed_at_ = now;
    delete_unused_at_ = std::min(delete_unused_at_, now + kDeleteUnusedEvery);
  }
  Status tidied = has_committed && maintainer.position().batches % kBatchesPerCompaction == 0 ? maintainer.Compact() : OkStatus();
  if (tidied.ok() && now >= delete_unused_at_) {
    // The longer a view has been idle, the less is left to expire.
    delete_unused_at_ =
        JobClock::now() + std::clamp<JobClock::duration>(now - changed_at_, kDeleteUnusedEvery, kDeleteUnusedWhenIdleEvery);
    tidied = maintainer.DeleteUnused();
  }
  if (!tidied.ok())
    LOG(WARNING) << "cannot compact or vacuum " << options_.view.folder << ": " << ToPlainStatus(tidied).message();
}

}  // namespace tusk::sql::views
