#include "ingest/databases/capture/follower.h"

#include <glog/logging.h>

#include <algorithm>
#include <utility>

#include "common/base/clock.h"
#include "common/base/try.h"
#include "dfs/client/expiry_time.h"
#include "ingest/databases/capture/history_rules.h"
#include "sqlgateway/storage/tables/checkpoint.h"

namespace tusk::databases::capture {
namespace {

using sql::subscriptions::SubscriptionStatus;
using sql::subscriptions::TableStatus;
using SteadyClock = std::chrono::steady_clock;

constexpr std::chrono::milliseconds kHoldPollInterval{50};
constexpr std::chrono::seconds kNoWait{0}, kReadSlice{1}, kMeasurementInterval{5};
constexpr std::chrono::minutes kVacuumInterval{10};

TableStatus& StatusOfTable(const SubscriptionOptions& options, const TableName& table, SubscriptionStatus& status) {
  const auto is_same = [&table](const TableStatus& shown) { return table == TableName{shown.source_schema, shown.source_name}; };
  if (const auto shown = std::ranges::find_if(status.tables, is_same); shown != status.tables.end()) return *shown;
  return status.tables.emplace_back(TableStatus{table.schema, table.name, options.TargetOf(table).schema, table.name});
}

void WarnOfMaintenance(const std::string& directory, const Status& status) {
  if (!status.ok()) LOG(WARNING) << "cannot compact or vacuum for " << directory << ": " << sql::ToPlainStatus(status).message();
}

// Returns how long all of the tables keep their old versions, up to an hour.
std::chrono::milliseconds ShortestRetention(sql::catalog::Catalog& catalog, const std::set<std::string>& folders) {
  int64_t shortest_ms = 3'600'000;
  for (const std::string& folder : folders) {
    const auto table = catalog.Snapshot(folder);
    if (table.ok())
      shortest_ms = std::min(shortest_ms,
                             sql::tables::IntervalSetting((*table)->metadata, "delta.deletedFileRetentionDuration", shortest_ms));
  }
  return std::chrono::milliseconds(shortest_ms);
}

}  // namespace

Status Follower::Run() {
  dfs::FileSystem& files = with_.warehouse.catalog().files();
  TUSK_ASSIGN(state_, LoadState(files, with_.directory));
  ShowState();
  if (state_.batches > 0 && !with_.control.expects_commit()) with_.control.ExpectCommit(SteadyClock::now());
  TUSK_ASSIGN(source_, with_.open_source());
  next_vacuum_ = SteadyClock::now() + kVacuumInterval / 10;
  Status failure = Follow();
  background_.reset();
  if (!is_lost_) return failure;
  // The source has forgotten this position also if another job has gone on from it.
  TUSK_ASSIGN(const SubscriptionState stored, LoadState(files, with_.directory));
  if (stored != state_) return Aborted("another job has committed to the subscription");
  if (state_.refreshes == with_.refreshes)
    return FailedPrecondition(failure.message() + "; copy all tables again with ALTER SUBSCRIPTION ... REFRESH PUBLICATION");
  source_.reset();
  TUSK_ASSIGN(source_, with_.open_source());
  TUSK_TRY(source_->Drop());
  TUSK_TRY(source_->Prepare());
  is_started_ = false;
  is_reset_ = true;
  state_.position.clear();
  return Follow();
}

Status Follower::NoteLoss(const Status& status) {
  is_lost_ = status.code() == Code::kNotFound;
  return status;
}

Status Follower::Follow() {
  if (state_.position.empty()) TUSK_TRY(Step("").status());
  TUSK_TRY(NoteLoss(source_->Start(state_.position)));
  TUSK_TRY(source_->Confirm(state_.position));
  is_started_ = true;
  is_listing_current_ = false;
  next_commit_ = SteadyClock::now() + std::min<SteadyClock::duration>(with_.options.commit_interval, kReadSlice);
  while (true) {
    TUSK_TRY(with_.control.Continue());
    TUSK_TRY(MeasureLog());
    TUSK_ASSIGN(const auto hold, CurrentHold());
    if (!hold) hold_token_ = hold_state_ = "";
    TUSK_TRY(hold ? ObeyHold(*hold) : Step("").status());
    if (background_ && background_->HasEnded()) TUSK_TRY(FinishBackgroundCopy());
    // A copy that keeps failing is no progress.
    if (!background_) stepped_at_ = SteadyClock::now();
    with_.control.Update([this](SubscriptionStatus& status) {
      status.state = postponed_since_ ? "copying" : "running";
      status.error.clear();
      status.hold_token = hold_token_;
      status.hold_state = hold_state_;
    });
  }
}

Result<std::optional<sql::subscriptions::Hold>> Follower::CurrentHold() {
  // A hold is for a position of all tables.
  if (postponed_since_) return std::optional<sql::subscriptions::Hold>();
  TUSK_ASSIGN(auto hold,
              hold_.Get([this] { return sql::subscriptions::ReadHold(with_.warehouse.catalog().files(), with_.directory); }));
  if (hold && hold->expires_ms < Clock::System().WallMillis()) hold.reset();
  return hold;
}

Status Follower::ObeyHold(const sql::subscriptions::Hold& hold) {
  // A position of a hold that this follower has not seen begin may lie behind.
  if (std::exchange(hold_token_, hold.token) != hold.token) hold_state_ = hold.position.empty() ? "held" : "passed";
  if (hold_state_ != "held" || hold.position.empty()) return with_.control.Continue(kHoldPollInterval);
  TUSK_ASSIGN(const bool has_copied, Step(hold.position));
  hold_state_ = has_copied ? "passed" : "reached";
  return OkStatus();
}

Result<bool> Follower::Step(const std::string& position) {
  Workspace workspace(with_.warehouse, known_types_, indexes_);
  const auto progress = [this](const TableName* copied, int64_t rows) {
    return copied == nullptr ? with_.control.Continue() : ShowCopy(*copied, rows);
  };
  Batch batch({workspace, with_.subscription_id, with_.options, progress, [] { return Clock::System().WallMillis() * 1000; }},
              state_);
  if (background_) background_->CollectChangesOf(batch);
  // A refresh stays pending until the source has been read, so that it also repairs a slot that a first copy has lacked.
  batch.ObeyDefinition(is_started_ || is_reset_ ? with_.refreshes : state_.refreshes);
  if (!is_started_) batch.CopyAllAgain();
  if (is_started_ && !is_listing_current_) TUSK_TRY(CompareTables(batch));
  if (is_started_) TUSK_TRY(position.empty() ? ReadForInterval(batch) : ReadUntil(batch, position));
  const Time read_at = SteadyClock::now();
  // The catalog is read after the changes, so it shows all that has happened to the tables before them.
  TUSK_TRY(CompareTables(batch));
  TUSK_ASSIGN(const bool has_copied, CopyOrPostponeTables(batch, is_started_ && position.empty()));
  TUSK_TRY(batch.CheckInvariants());
  TUSK_TRY(batch.Flush());
  if (batch.state() != state_) TUSK_TRY(Commit(workspace, batch.state(), batch.oldest_us()));
  if (!batch.oldest_us()) with_.control.Update([](SubscriptionStatus& status) { status.lag_ms = 0; });
  ShowState();
  with_.control.ExpectCommit(std::min(source_->BehindSince().value_or(read_at), postponed_since_.value_or(read_at)) +
                             with_.options.commit_interval);
  // However long commits take, a part of the time is left for reading.
  const Time now = SteadyClock::now();
  next_commit_ = std::max(read_at + with_.options.commit_interval,
                          now + std::min<SteadyClock::duration>((now - read_at) / 2, 2 * kReadSlice));
  return has_copied;
}

Status Follower::ReadUntil(Batch& batch, const std::string& position) {
  while (true) {
    TUSK_TRY(with_.control.Continue());
    const Result<bool> is_reached = source_->Read(batch, {SteadyClock::now() + kReadSlice, position});
    TUSK_TRY(NoteLoss(is_reached.status()));
    if (*is_reached) return OkStatus();
  }
}

Status Follower::ReadForInterval(Batch& batch) {
  while (true) {
    TUSK_TRY(NoteLoss(source_->Read(batch, {.deadline = std::min(next_commit_, SteadyClock::now() + kReadSlice)}).status()));
    TUSK_TRY(with_.control.Continue());
    if (SteadyClock::now() >= next_commit_) return OkStatus();
    TUSK_ASSIGN(const auto hold, CurrentHold());
    if (hold) return OkStatus();
    TUSK_TRY(MeasureLog());
  }
}

Status Follower::CompareTables(Batch& batch) {
  TUSK_ASSIGN(std::optional<std::vector<ListedTable>> listed, source_->ListTables());
  is_listing_current_ = true;
  if (!listed) return OkStatus();
  listed_ = std::move(*listed);
  return batch.Compare(listed_);
}

Status Follower::Commit(Workspace& workspace, SubscriptionState next, std::optional<int64_t> oldest_us) {
  dfs::FileSystem& files = with_.warehouse.catalog().files();
  ++next.batches;
  TUSK_TRY(with_.control.Continue());
  TUSK_ASSIGN(const std::vector<dfs::RenameStep> moves, StageState(files, with_.directory, next, workspace.context().id));
  TUSK_ASSIGN(const std::vector<std::string> changed, workspace.Commit(moves));
  for (const auto& [name, table] : next.tables) {
    if (!table.error.empty() && !table.is_postponed() &&
        (!state_.tables.contains(name) || state_.tables.at(name).error != table.error))
      LOG(WARNING) << "the subscription in " << with_.directory << " no longer follows " << name.Text() << ": " << table.error;
  }
  state_ = std::move(next);
  with_.control.Update([oldest_us](SubscriptionStatus& status) {
    status.committed_ms = Clock::System().WallMillis();
    if (oldest_us) status.lag_ms = std::max<int64_t>(0, *status.committed_ms - *oldest_us / 1000);
  });
  if (is_started_) TUSK_TRY(source_->Confirm(state_.position));
  changed_since_vacuum_.insert(changed.begin(), changed.end());
  WarnOfMaintenance(with_.directory, CompactSmallFiles(with_.warehouse, changed, too_wide_));
  VacuumIfDue();
  return OkStatus();
}

void Follower::VacuumIfDue() {
  if (SteadyClock::now() < next_vacuum_ || (vacuum_.valid() && vacuum_.wait_for(kNoWait) != std::future_status::ready)) return;
  sql::catalog::Catalog& catalog = with_.warehouse.catalog();
  const std::chrono::milliseconds retention = ShortestRetention(catalog, changed_since_vacuum_);
  next_vacuum_ = SteadyClock::now() + std::clamp<std::chrono::milliseconds>(retention, kVacuumInterval / 10, kVacuumInterval);
  const Result<int64_t> now_ms = dfs::ExpiryTime(catalog.files(), with_.directory, Clock::System().WallMillis());
  WarnOfMaintenance(with_.directory, now_ms.ok()
                                         ? DeleteUnusedStates(catalog.files(), with_.directory, *now_ms - retention.count())
                                         : now_ms.status());
  if (changed_since_vacuum_.empty()) return;
  vacuum_ = std::async(std::launch::async, [files = catalog.shared_files(), path = catalog.warehouse(),
                                            directory = with_.directory, folders = std::exchange(changed_since_vacuum_, {})] {
    WarnOfMaintenance(directory, VacuumTables(files, path, folders));
  });
}

void Follower::ShowState() {
  const bool has_postponed = std::ranges::any_of(state_.tables, [](const auto& entry) { return entry.second.is_postponed(); });
  postponed_since_ = has_postponed ? std::optional(postponed_since_.value_or(SteadyClock::now())) : std::nullopt;
  std::map<TableName, std::string> warnings;
  for (const ListedTable& table : listed_) warnings[table.name] = table.warning;
  std::vector<TableStatus> shown;
  for (const auto& [name, table] : state_.tables) {
    std::string warning = warnings[name];
    if (!table.archive_of.empty()) {
      warning += warning.empty() ? "" : "; ";
      warning += "the publication leaves out or has left out some changes, so the copy is an archive and may differ";
    }
    if (table.has_history_gaps) {
      warning += warning.empty() ? "" : "; ";
      warning += "the history can miss versions in the periods that " + HistoryGapsNameOf(with_.options.TargetOf(name)).Text() +
                 " lists";
    }
    for (const std::string& column : table.text_columns) {
      if (table.table.columns.empty() || std::ranges::count(table.table.columns, column, &SourceColumn::name) > 0) continue;
      warning.append(warning.empty() ? "" : "; ").append("text_columns names \"" + column + "\", which is not a column");
    }
    shown.push_back({name.schema, name.name, with_.options.TargetOf(name).schema, name.name,
                     table.error.empty() ? "ready" : "stopped", table.error, std::move(warning), table.copied_rows});
    if (!table.is_postponed()) continue;
    shown.back().state = "copying";
    shown.back().error.clear();
    shown.back().copied_rows = background_ ? background_->CopiedRows(name) : 0;
  }
  with_.control.Update([&](SubscriptionStatus& status) {
    status.position = state_.position.substr(0, state_.position.find(kPositionDetails));
    if (has_postponed && status.error.empty()) status.state = "copying";
    status.batches = state_.batches;
    status.changes = state_.changes;
    status.tables = std::move(shown);
    status.hold_token = status.hold_state = "";
  });
}

Status Follower::ShowCopy(const TableName& table, int64_t rows) {
  with_.control.Update([&](SubscriptionStatus& status) {
    // A job that fails while it copies keeps showing why.
    if (status.error.empty() || rows > 0) status.state = "copying", status.error = "";
    TableStatus& shown = StatusOfTable(with_.options, table, status);
    shown.state = "copying";
    shown.error.clear();
    shown.copied_rows = rows;
  });
  return with_.control.Continue();
}

Status Follower::MeasureLog() {
  if (SteadyClock::now() < next_measurement_) return OkStatus();
  next_measurement_ = SteadyClock::now() + kMeasurementInterval;
  TUSK_ASSIGN(const std::optional<int64_t> bytes, source_->RetainedLogBytes());
  with_.control.Update([&bytes](SubscriptionStatus& status) { status.retained_log_bytes = bytes; });
  return OkStatus();
}

}  // namespace tusk::databases::capture
