// The part of Batch that copies tables from a snapshot, or leaves them to a later batch.
#include <algorithm>
#include <utility>

#include "common/base/try.h"
#include "ingest/databases/capture/batch.h"
#include "ingest/databases/capture/history_rules.h"

namespace tusk::databases::capture {
namespace {

constexpr size_t kCopyPieceBytes = 32u << 20;

// Without a stored identity, a name that has another id is the sign of another table.
bool IsAnotherTable(const TableState& state, const SourceSnapshot::Table& described) {
  if (!state.identity.empty()) return state.identity != described.provenance.identity;
  return std::ranges::any_of(described.table.columns, [&state](const SourceColumn& column) {
    const auto namesake = std::ranges::find(state.table.columns, column.name, &SourceColumn::name);
    return namesake != state.table.columns.end() && namesake->id != column.id;
  });
}

}  // namespace

bool Batch::Postpone(const TableName& table) {
  if (!StateOf(table).archive_of.empty()) return false;
  Stop(table, "the table waits for a new copy");
  StateOf(table).revision = kRevisionOfPostponedCopy;
  to_copy_.erase(table);
  ignored_.erase(table);
  return true;
}

void Batch::UseSpool(ChangeSpool& spool, int64_t copied_at_us) {
  spool_ = &spool;
  next_.time_us = std::max(next_.time_us, copied_at_us);
}

void Batch::CopyAllAgain() {
  for (auto& [name, state] : next_.tables) {
    to_copy_.insert(name);
    state.has_lost_log = true;
  }
}

int64_t Batch::CompleteUntilMicros(const TableName& table) const {
  const auto state = committed_.tables.find(table);
  if (state == committed_.tables.end()) return 0;
  return state->second.error.empty() ? committed_.time_us : state->second.complete_until_us;
}

Result<Replica> Batch::RedefineForCopy(const SourceSnapshot::Table& described) {
  const SourceTable& table = described.table;
  const TableState& state = StateOf(table.name);
  SourceTable before = state.table, after = table;
  if (IsAnotherTable(state, described)) {
    for (SourceColumn& column : after.columns) column.id = 0;
  }
  // The replica matches columns by their ids, so renamed ones get the number of their old place.
  if (!state.source_names.empty()) {
    before = WithPlacesAsIds(std::move(before));
    for (SourceColumn& column : after.columns) {
      const auto known = std::ranges::find(state.source_names, column.name);
      // The user may have given a new name to a column of the history.
      const bool is_new =
          known == state.source_names.end() && std::ranges::count(before.columns, column.name, &SourceColumn::name) == 0;
      column.id = is_new ? 0 : known - state.source_names.begin() + 1;
    }
  }
  Replica replica(with_.workspace, with_.subscription_id, with_.options, std::move(before), state.text_columns);
  TUSK_TRY(replica.Redefine(after, false));
  return replica;
}

Status Batch::CopyRows(SourceSnapshot& snapshot, const SourceSnapshot::Table& described, int64_t time_us) {
  const SourceTable& table = described.table;
  TUSK_TRY(with_.progress(&table.name, 0));
  // The snapshot was taken after `time_us`, and may have waited for transactions.
  TUSK_ASSIGN(const bool has_gap,
              ReplicaOf(table.name).RecordGap(CompleteUntilMicros(table.name), std::max(time_us, with_.now_us())));
  TUSK_ASSIGN(Replica replica, RedefineForCopy(described));
  std::string lines;
  int64_t rows = 0;
  size_t piece_rows = 0;
  Status stored;
  const Status copied = snapshot.Copy(table, [&](Row row) {
    AppendCopyFields(row, &lines);
    lines += '\n';
    ++rows;
    ++piece_rows;
    if (lines.size() < (piece_rows < kVectorRows ? kWidePieceBytes : kCopyPieceBytes)) return OkStatus();
    piece_rows = 0;
    stored = replica.Append(lines);
    lines.clear();
    if (stored.ok()) stored = with_.progress(&table.name, rows);
    return stored;
  });
  TUSK_TRY(stored);
  if (copied.code() == Code::kFailedPrecondition || copied.code() == Code::kPermissionDenied)
    return sql::Refuse(sql::sqlstate::kInvalidParameter, sql::ToPlainStatus(copied).message());
  TUSK_TRY(copied);
  TUSK_TRY(replica.Append(lines));
  TUSK_TRY(replica.AlignHistoryAt(time_us));
  TableState& state = StateOf(table.name);
  state.table = table;
  state.identity = described.provenance.identity;
  state.source_names.clear();
  state.has_lost_log = false;
  state.acknowledged_error.clear();
  state.has_history_gaps = has_gap;
  state.copied_rows = rows;
  return with_.progress(&table.name, rows);
}

Status Batch::Copy(SourceSnapshot& snapshot, const TableName& table, int64_t time_us) {
  const bool is_postponed = next_.tables.contains(table) && StateOf(table).is_postponed();
  if (!to_copy_.contains(table) && !is_postponed) return OkStatus();
  if (with_.options.history || !StateOf(table).archive_of.empty()) TUSK_TRY(FlushTable(table));
  pending_.erase(table);
  to_copy_.erase(table);
  ignored_.erase(table);
  TableState& state = StateOf(table);
  state.text_columns = with_.options.TextColumnsOf(table);
  const Result<SourceSnapshot::Table> described = snapshot.Describe(table);
  const Code code = described.status().code();
  if (code == Code::kNotFound) {
    StopAsMissing(table);
    // The table has come and gone between two commits.
    if (state.table.columns.empty()) next_.tables.erase(table);
    return OkStatus();
  }
  if (code == Code::kFailedPrecondition || code == Code::kPermissionDenied) {
    Stop(table, sql::ToPlainStatus(described.status()).message());
    if (listed_revisions_.contains(table)) state.revision = listed_revisions_.at(table);
    return OkStatus();
  }
  if (!described.ok()) return described.status();
  state.revision = described->revision;
  if (!state.archive_of.empty() || described->provenance.omits_changes) {
    if (const Status checked = ReplicaOf(table).CheckHasNoArchivedRows(); !checked.ok()) return StopOnError(table, checked);
  }
  if (std::optional<std::string> reason = WhyHistoryStopsCopy(with_.options, state, described->table)) {
    Stop(table, std::move(*reason));
    return OkStatus();
  }
  state.archive_of = described->provenance.omits_changes ? described->provenance.identity : "";
  state.error.clear();
  next_.time_us = std::max(next_.time_us + (time_us == copied_at_us_ ? 0 : 1), time_us);
  copied_at_us_ = time_us;
  return StopOnError(table, CopyRows(snapshot, *described, next_.time_us));
}

}  // namespace tusk::databases::capture
