#include "tablets/store/write_group.h"

#include <algorithm>

#include "common/base/try.h"
#include "tablets/model/timestamps.h"
#include "tablets/store/cache_only.h"
#include "tablets/store/replay.h"

namespace tusk::tablets {
namespace {

std::vector<std::string> RowsOf(const wire::ChangeRequest& request) {
  std::vector<std::string> rows;
  for (const wire::RowChange& change : request.changes()) rows.push_back(change.row_key());
  return rows;
}

// The server gives all puts of a group one timestamp, so two such changes of a row would replace each other's versions.
bool AddsVersion(const Table& table, const wire::RowChange& change) {
  const auto adds_version = [&](const bt::Mutation& mutation) {
    if (mutation.set_cell().timestamp_micros() != kServerTime) return false;
    const Result<const Family*> family = table.GetFamily(mutation.set_cell().family_name());
    return family.ok() && !(*family)->IsGarbage(/*newer_versions=*/1, 0, 0);
  };
  return std::ranges::any_of(change.mutations(), adds_version) || std::ranges::any_of(change.false_mutations(), adds_version);
}

}  // namespace

Status WriteGroup::CommitAlone(const RowWrite& write) {
  if (write.request.changes().empty()) return OkStatus();
  std::vector<std::string> rows = RowsOf(write.request);
  if (write.request.changes(0).has_sequence()) rows.emplace_back(Tablet::kNoRow);
  TUSK_TRY(rows_.emplace(tablet_.locks_, std::move(rows)).status());
  TUSK_TRY(Add(write));
  std::vector<WriteAheadLog::Entry> entries;
  TUSK_TRY(Seal(&entries));
  return Apply(tablet_.log_.Append(entries));
}

bool WriteGroup::TryLock(const wire::ChangeRequest& request) {
  const auto would_replace = [this](const wire::RowChange& change) {
    return rows_with_new_versions_.contains(change.row_key()) && AddsVersion(table_, change);
  };
  if (!rows_) rows_.emplace(tablet_.locks_);
  if (std::ranges::any_of(request.changes(), would_replace) || !rows_->TryAdd(RowsOf(request))) return false;
  for (const wire::RowChange& change : request.changes()) {
    if (AddsVersion(table_, change)) rows_with_new_versions_.insert(change.row_key());
  }
  return true;
}

Status WriteGroup::Add(const RowWrite& write) {
  const auto& changes = write.request.changes();
  const auto [first, last] =
      std::minmax_element(changes.begin(), changes.end(), [](const auto& a, const auto& b) { return a.row_key() < b.row_key(); });
  TUSK_TRY(tablet_.CheckServed({first->row_key(), last->row_key() + '\0'}));
  if (!effects_) {
    stream_ = tablet_.CurrentChangeStream();
    // This is read before the clock, so that a concurrent write does not make the clock seem to be behind.
    const int64_t last_server_time_us = tablet_.store_->server_time_us();
    effects_.emplace(tablet_.store_->database(), table_, tablet_.clock_.WallMillis() * 1000, last_server_time_us,
                     stream_.has_value());
  }
  if (stream_ && !tablet_.changes_.is_loaded() && CacheOnly::IsActive()) return CacheOnly::Refusal();
  write.results->Clear();
  TUSK_TRY(effects_->AddAll(write.request, write.test, write.results));
  tablet_.CountRequest(changes[0].row_key());
  tablet_.rows_changed_ += static_cast<uint64_t>(changes.size());
  return OkStatus();
}

Status WriteGroup::Seal(std::vector<WriteAheadLog::Entry>* entries) {
  if (!effects_) return OkStatus();
  rocksdb::WriteBatch* const batch = effects_->batch();
  std::vector<wire::ChangeRecord> records = effects_->TakeRecords();
  if (batch->Count() == 0 && records.empty()) return OkStatus();
  if (effects_->server_time_us() > 0) {
    tablet_.store_->RaiseServerTime(effects_->server_time_us());
    TUSK_TRY(NoteServerTime(effects_->server_time_us(), batch));
  }
  TUSK_TRY(tablet_.PrepareToLog());
  if (stream_ && !records.empty()) {
    TUSK_ASSIGN(pending_records_, tablet_.changes_.Begin(*stream_, std::move(records), batch));
  }
  entries->push_back({tablet_.id_, batch->Data()});
  has_entry_ = true;
  return OkStatus();
}

Status WriteGroup::Apply(const Status& logged) {
  if (!has_entry_) return OkStatus();
  Status applied = logged.ok() ? tablet_.ApplyLogged(effects_->batch()) : logged;
  if (pending_records_) tablet_.changes_.End(*pending_records_, applied.ok());
  return applied;
}

}  // namespace tusk::tablets
