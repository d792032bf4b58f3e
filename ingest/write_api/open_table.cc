#include "ingest/write_api/open_table.h"

#include <glog/logging.h>

#include <future>

#include "common/base/try.h"
#include "common/base/units.h"
#include "common/observe/logging.h"
#include "dfs/client/paced_writes.h"
#include "ingest/write_api/maintenance.h"
#include "sqlgateway/execution/warehouse/warehouse.h"

namespace tusk::sql::ingest {
namespace {

constexpr uint64_t kMaxGroupBytes = 16 * kMiB;
constexpr size_t kMaxGroupRequests = 10'000;
constexpr uint64_t kMoveBytes = 64 * kMiB;  // so much is flushed without waiting: a reader would have to
constexpr uint64_t kFlushStepBytes = 512 * kKiB;
constexpr std::chrono::seconds kRestAfter{30};

uint64_t BytesOf(const Request& request) {
  const auto* const append = std::get_if<Append>(&request);
  return append == nullptr ? 0 : append->rows.entries.size();
}

}  // namespace

OpenTable::OpenTable(LogWriter::Options options, const Dependencies& dependencies)
    : folder_(options.folder),
      files_(options.files),
      dependencies_(dependencies),
      format_(options.format),
      writer_((options.describe = std::bind_front(&OpenTable::Describe, this), std::move(options)), Clock::System()) {}

OpenTable::~OpenTable() {
  Stop();
  Wait();
  if (!facts_.problem.empty()) dependencies_.metrics.failing_tables.Decrement();
  dependencies_.metrics.backlog_bytes.Decrement(static_cast<double>(facts_.backlog_bytes));
}

void OpenTable::Stop() {
  const std::lock_guard lock(mutex_);
  stopping_ = true;
  changed_.notify_all();
}

void OpenTable::Wait() {
  if (thread_.joinable()) thread_.join();
}

void OpenTable::Submit(Request request, std::function<void(Answer)> done) {
  Lock lock(mutex_);
  if (stopping_) {
    lock.unlock();
    return done({.refusal = Refusal{Refusal::Kind::kUnavailable, "The server is stopping; connect again."}});
  }
  facts_.waiting_bytes += BytesOf(request);
  waiting_.emplace_back(std::move(request), std::move(done));
  if (!std::exchange(facts_.in_use, true)) {
    Wait();  // for the one that has just ended
    thread_ = std::thread(&OpenTable::Run, this);
  }
  lock.unlock();
  changed_.notify_one();
}

Answer OpenTable::Ask(Request request) {
  const auto answer = std::make_shared<std::promise<Answer>>();
  Submit(std::move(request), [answer](Answer given) { answer->set_value(std::move(given)); });
  return answer->get_future().get();
}

Result<SchemaPtr> OpenTable::ReadSchema() {
  Lock lock(mutex_);
  const tables::SnapshotPtr known = known_;
  lock.unlock();
  TUSK_ASSIGN(const tables::SnapshotPtr table, tables::Latest(*files_, folder_, format_, known));
  lock.lock();
  known_ = table;
  lock.unlock();
  return Describe(*table);
}

Result<SchemaPtr> OpenTable::Describe(const tables::Snapshot& table) {
  if (const SchemaPtr known = facts().schema; known && known->metadata == table.metadata) return known;
  TUSK_ASSIGN(const SchemaPtr schema, dependencies_.engines.Describe(table.metadata, files_));
  const std::lock_guard lock(mutex_);
  if (facts_.schema && facts_.schema->metadata == table.metadata) return facts_.schema;
  if (facts_.schema && facts_.schema->metadata.id == table.metadata.id && table.version < schema_version_) return schema;
  schema_version_ = table.version;
  return facts_.schema = schema;
}

OpenTable::Facts OpenTable::facts() const {
  const std::lock_guard lock(mutex_);
  return facts_;
}

void OpenTable::Run() {
  Lock lock(mutex_);
  TimePoint used = Clock::System().Now();
  for (bool rested = false;;) {
    const TimePoint now = Clock::System().Now(), move_at = unplanned_since_ + dependencies_.flush_interval;
    const bool may_move = !flushing_ && !rested && written_bytes_ > planned_bytes_;
    if (may_move && (now >= move_at || (written_bytes_ - planned_bytes_ >= kMoveBytes && facts_.problem.empty()))) {
      BeginFlush();
    } else if (!waiting_.empty()) {
      WriteGroup(lock);
      used = now;
      rested = false;
    } else if (flushing_) {
      changed_.wait(lock);
    } else if (rested) {
      break;
    } else if (stopping_ || now >= used + kRestAfter) {
      lock.unlock();
      writer_.SealLog();
      lock.lock();
      BeginFlush();
      rested = true;
    } else {
      changed_.wait_until(lock, may_move ? std::min(move_at, used + kRestAfter) : used + kRestAfter);
    }
  }
  // What could not be flushed is left to readers and the next writer.
  planned_bytes_ = flushed_bytes_ = written_bytes_;
  NoteBacklog();
  facts_.in_use = false;
}

void OpenTable::WriteGroup(Lock& lock) {
  std::vector<Request> group;
  std::vector<std::function<void(Answer)>> done;
  uint64_t bytes = 0;
  for (; !waiting_.empty() && bytes < kMaxGroupBytes && group.size() < kMaxGroupRequests; waiting_.pop_front()) {
    bytes += BytesOf(group.emplace_back(std::move(waiting_.front().first)));
    done.push_back(std::move(waiting_.front().second));
  }
  if (std::exchange(log_is_missing_, false)) writer_.InvalidateSegment();
  lock.unlock();
  std::vector<Answer> answers = writer_.Run(group);
  lock.lock();
  for (size_t i = 0; i < group.size(); ++i) {
    const auto* const append = std::get_if<Append>(&group[i]);
    if (append == nullptr || answers[i].refusal) continue;
    const int64_t rows = append->rows.count - append->rows.dead_letters;
    facts_.rows += rows;
    facts_.dead_letters += append->rows.dead_letters;
    dependencies_.metrics.rows.Increment(static_cast<double>(rows));
    dependencies_.metrics.dead_letters.Increment(static_cast<double>(append->rows.dead_letters));
    dependencies_.metrics.bytes.Increment(static_cast<double>(append->rows.entries.size()));
  }
  facts_.waiting_bytes -= bytes;
  facts_.streams = writer_.active_streams();
  if (written_bytes_ == planned_bytes_) unplanned_since_ = Clock::System().Now();
  written_bytes_ = writer_.written_bytes();
  NoteBacklog();
  lock.unlock();
  for (size_t i = 0; i < group.size(); ++i) done[i](std::move(answers[i]));
  group.clear();
  done.clear();
  lock.lock();
}

void OpenTable::NoteBacklog() {
  const uint64_t before = std::exchange(facts_.backlog_bytes, written_bytes_ - flushed_bytes_);
  dependencies_.metrics.backlog_bytes.Increment(static_cast<double>(facts_.backlog_bytes) - static_cast<double>(before));
}

void OpenTable::BeginFlush() {
  const TimePoint since = written_bytes_ > planned_bytes_ ? unplanned_since_ : Clock::System().Now();
  planned_bytes_ = written_bytes_ = writer_.written_bytes();
  const FlushPlan& plan = writer_.PlanFlush();
  flushing_ = !plan.table_id.empty() && dependencies_.flush_pool.Submit(
                                            [this, plan, bytes = planned_bytes_, since] { FlushToParquet(plan, bytes, since); });
}

void OpenTable::FlushToParquet(const FlushPlan& plan, uint64_t bytes, TimePoint since) {
  const auto is_outside_log = [this](const std::string& path) {
    return path.starts_with(folder_ + "/") && !path.starts_with(rowlog::LogFolder(folder_, ""));
  };
  // The flush gives way to appends on the disks, but only until the next flush is due, so that the backlog does not grow.
  const auto gives_way = [this] {
    const std::lock_guard lock(mutex_);
    const uint64_t appended_bytes = written_bytes_ - planned_bytes_;
    return appended_bytes > 0 && appended_bytes < kMoveBytes &&
           Clock::System().Now() < unplanned_since_ + dependencies_.flush_interval;
  };
  auto paced = std::make_unique<dfs::PacedWrites>(dfs::PacedWrites::Options{is_outside_log, kFlushStepBytes, gives_way});
  Status moved;
  if (const auto warehouse = dependencies_.engines.Borrow(files_);
      (moved = warehouse.ok() ? FlushAndTrim(**warehouse, plan) : warehouse.status()).ok()) {
    dependencies_.metrics.flush_seconds.Observe(std::chrono::duration<double>(Clock::System().Now() - since).count());
    // It gives way to whoever has changed the same files, and is tried again after the next flush.
    const Status joined = dependencies_.compacts_files ? (*warehouse)->Compact(folder_) : OkStatus();
    VLOG_IF(1, !joined.ok()) << observe::kDebug << "small files of " << folder_ << " are not joined: " << joined;
  }
  paced.reset();
  const std::lock_guard lock(mutex_);
  if (!facts_.problem.empty()) dependencies_.metrics.failing_tables.Decrement();
  facts_.problem = moved.ok() ? "" : RefusalOf(moved).message;
  if (!facts_.problem.empty()) dependencies_.metrics.failing_tables.Increment();
  if (moved.ok()) {
    flushed_bytes_ = bytes;
  } else {
    LOG(WARNING) << "rows stay in the row log of " << folder_ << ": " << facts_.problem;
    dependencies_.metrics.failed_flushes.Increment();
    log_is_missing_ = moved.code() == Code::kNotFound;
    planned_bytes_ = flushed_bytes_;
    unplanned_since_ = Clock::System().Now();
  }
  NoteBacklog();
  flushing_ = false;
  changed_.notify_all();
}

}  // namespace tusk::sql::ingest
