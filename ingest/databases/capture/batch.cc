#include "ingest/databases/capture/batch.h"

#include <algorithm>
#include <utility>

#include "common/base/invariants.h"
#include "common/base/try.h"
#include "common/text/ascii.h"

namespace tusk::databases::capture {
namespace {

constexpr size_t kMaxPendingBytes = 64u << 20;
constexpr int64_t kMaxClockSkewMicros = 60'000'000;
// Each search is a query. A batch without a history that is far behind leaves the rest to a copy early.
constexpr int kMaxSearches = 2000, kMaxSearchesWhenBehind = 20;
constexpr int64_t kFarBehindMicros = 60'000'000;

// A source takes kNotFound for a lost position.
Status AsErrorOfBatch(const Status& status) { return status.code() == Code::kNotFound ? Aborted(status.message()) : status; }

bool OnlyAddsColumns(const SourceTable& before, const SourceTable& after) {
  const auto is_same = [](const SourceColumn& a, const SourceColumn& b) {
    return a.name == b.name && a.type == b.type && a.id == b.id;
  };
  return before.key == after.key && std::ranges::mismatch(before.columns, after.columns, is_same).in1 == before.columns.end();
}

// As with PostgreSQL's own subscriber, an archive changes only through the log, whatever else happens to the source's table.
void UpdateArchiveState(const ListedTable& listed, TableState* state) {
  if (state->table.columns.empty()) return;
  if (state->archive_of.empty() && listed.provenance.omits_changes) state->archive_of = listed.provenance.identity;
  if (state->archive_of.empty() || state->archive_of != listed.provenance.identity) return;
  if (state->error.empty() && OnlyAddsColumns(state->table, listed.table)) state->revision = listed.revision;
}

void NoteSourceNames(const std::vector<RenamedColumn>& renamed, TableState* state) {
  if (state->source_names.empty()) {
    for (const SourceColumn& column : state->table.columns) state->source_names.push_back(column.name);
  }
  for (std::string& name : state->source_names) {
    const auto is_from = [&name](const RenamedColumn& one) { return text::EqualsIgnoreCase(one.from, name); };
    if (const auto found = std::ranges::find_if(renamed, is_from); found != renamed.end()) {
      name = found->to;
    } else if (std::ranges::count(renamed, name, &RenamedColumn::to) > 0) {
      // This column has been dropped, and another one takes its name.
      name.clear();
    }
  }
}

Status AddNetChange(ChangeKind kind, Row old_row, Row row, int64_t time_us, NetChanges& changes) {
  using enum ChangeKind;
  if (kind == kInsert) return changes.Insert(row, time_us);
  const auto old = kind == kUpdate || kind == kDelete ? NetChanges::Old::kRequired : NetChanges::Old::kOptional;
  return kind == kUpdate || kind == kUpsert ? changes.Update(old_row, row, old, time_us) : changes.Delete(old_row, old, time_us);
}

}  // namespace

TableState& Batch::StateOf(const TableName& table) {
  const auto [entry, is_new] = next_.tables.try_emplace(table);
  if (is_new) entry->second = {.table = {.name = table}, .text_columns = with_.options.TextColumnsOf(table)};
  return entry->second;
}

Replica Batch::ReplicaOf(const TableName& table) {
  const TableState& state = StateOf(table);
  return {with_.workspace, with_.subscription_id, with_.options, state.table, state.text_columns};
}

void Batch::RevertToLastCommit(const TableName& table) {
  ReplicaOf(table).Discard();
  pending_.erase(table);
  const TableState before =
      committed_.tables.contains(table) ? committed_.tables.at(table) : TableState{.table = {.name = table}};
  TableState& state = StateOf(table);
  state.table = before.table;
  state.identity = before.identity;
  state.source_names = before.source_names;
  state.has_lost_log |= before.has_lost_log;
  state.has_history_gaps = before.has_history_gaps;
  for (const std::vector<RenamedColumn>& renamed : renames_[table]) NoteSourceNames(renamed, &state);
}

void Batch::StopAsMissing(const TableName& table) {
  if (IsSpooled(table)) spool_->Abandon(table);
  Stop(table, "the source no longer has or publishes the table; its rows stay as they were");
  StateOf(table).revision = kRevisionOfMissingTable;
}

void Batch::Stop(const TableName& table, std::string reason) {
  RevertToLastCommit(table);
  StateOf(table).error = std::move(reason);
  StateOf(table).complete_until_us = CompleteUntilMicros(table);
}

void Batch::RetractChanges(const TableName& table) {
  if (!next_.tables.contains(table)) return;
  RevertToLastCommit(table);
  CopyAgain(table);
}

Status Batch::StopOnError(const TableName& table, const Status& status) {
  if (!IsErrorOfTable(status)) return AsErrorOfBatch(status);
  Stop(table, sql::ToPlainStatus(status).message());
  return OkStatus();
}

void Batch::Fail(const TableName& table, std::string reason) {
  if (IsSpooled(table)) spool_->Abandon(table);
  to_copy_.erase(table);
  ignored_.erase(table);
  if (StateOf(table).error.empty()) Stop(table, std::move(reason));
}

void Batch::CopyAgain(const TableName& table) {
  if (IsSpooled(table)) spool_->Abandon(table);
  if (next_.tables.contains(table) && StateOf(table).is_postponed()) return;
  to_copy_.insert(table);
  ignored_.insert(table);
}

void Batch::RenameColumns(const TableName& table, const std::vector<RenamedColumn>& renamed) {
  if (!next_.tables.contains(table)) return;
  renames_[table].push_back(renamed);
  NoteSourceNames(renamed, &StateOf(table));
}

// A history needs times that increase, but commits are not quite in their order, and MariaDB logs whole seconds. A time in the
// future would displace all later ones.
void Batch::Begin(int64_t commit_time_us) {
  if (const int64_t now_us = with_.now_us(); commit_time_us > now_us + kMaxClockSkewMicros) commit_time_us = now_us;
  next_.time_us = std::max(next_.time_us + 1, commit_time_us);
  if (!oldest_us_) oldest_us_ = commit_time_us;
}

Status Batch::Change(ChangeKind kind, const SourceTable& table, Row old_row, Row row) {
  if (IsSpooled(table.name)) return spool_->Add(kind, next_.time_us, table, old_row, row);
  if (ignored_.contains(table.name)) return OkStatus();
  auto pending = pending_.find(table.name);
  if (pending == pending_.end() || pending->second.table() != table) {
    const TableState& state = StateOf(table.name);
    if (!state.archive_of.empty() && OnlyAddsColumns(state.table, table)) TUSK_TRY(Define(table));
    if (!state.error.empty()) return OkStatus();
    if (state.table != table) return CopyAgain(table.name), OkStatus();
    pending = pending_.try_emplace(table.name, table, with_.options.history).first;
  }
  const size_t bytes_before = pending->second.bytes();
  if (const Status changed = AddNetChange(kind, old_row, row, next_.time_us, pending->second); !changed.ok())
    return StopOnError(table.name, changed);
  ++next_.changes;
  pending_bytes_ += pending->second.bytes() - bytes_before;
  // A vector of wide rows must fit into the engine's memory.
  const NetChanges& changes = pending->second;
  const bool is_wide = changes.entries().size() < kVectorRows && changes.bytes() >= 2 * kWidePieceBytes;
  if (pending_bytes_ < kMaxPendingBytes && !is_wide) return OkStatus();
  with_.workspace.ExpectMoreChanges(true);
  Status flushed = Flush();
  with_.workspace.ExpectMoreChanges(false);
  return flushed;
}

Status Batch::Insert(const SourceTable& table, Row row) { return Change(ChangeKind::kInsert, table, {}, row); }
Status Batch::Update(const SourceTable& table, Row old_row, Row row) { return Change(ChangeKind::kUpdate, table, old_row, row); }
Status Batch::Delete(const SourceTable& table, Row old_row) { return Change(ChangeKind::kDelete, table, old_row, {}); }
Status Batch::Upsert(const SourceTable& table, Row row) { return Change(ChangeKind::kUpsert, table, {}, row); }
Status Batch::DeleteIfExists(const SourceTable& table, Row old_row) {
  return Change(ChangeKind::kDeleteIfExists, table, old_row, {});
}

Status Batch::Truncate(const TableName& table) {
  if (IsSpooled(table)) return spool_->Add(ChangeKind::kTruncate, next_.time_us, {.name = table}, {}, {});
  if (!next_.tables.contains(table) || ignored_.contains(table)) return OkStatus();
  if (with_.options.history) TUSK_TRY(FlushTable(table));
  pending_.erase(table);
  if (!StateOf(table).error.empty()) return OkStatus();
  ++next_.changes;
  return StopOnError(table, ReplicaOf(table).Truncate(next_.time_us));
}

Status Batch::Define(const SourceTable& table) {
  if (StateOf(table.name).table == table || ignored_.contains(table.name)) return OkStatus();
  TUSK_TRY(FlushTable(table.name));
  TableState& state = StateOf(table.name);
  if (!state.error.empty()) return OkStatus();
  Replica replica = ReplicaOf(table.name);
  state.table = table;
  return StopOnError(table.name, replica.Redefine(table, true));
}

Status Batch::FlushTable(const TableName& table) {
  const auto pending = pending_.extract(table);
  return pending ? StopOnError(pending.key(), ReplicaOf(pending.key()).Apply(pending.mapped())) : OkStatus();
}

Status Batch::Flush() {
  while (!pending_.empty()) {
    TUSK_TRY(with_.progress(nullptr, 0));
    TUSK_TRY(FlushTable(pending_.begin()->first));
  }
  pending_bytes_ = 0;
  return OkStatus();
}

std::optional<FollowedTable> Batch::Followed(const TableName& table) const {
  const auto known = next_.tables.find(table);
  if (known == next_.tables.end() || !known->second.error.empty() || ignored_.contains(table)) return std::nullopt;
  return FollowedTable{known->second.table, known->second.revision};
}

Result<bool> Batch::HasOnly(const TableName& table, size_t column, Row values) {
  TUSK_TRY(FlushTable(table));
  if (!Followed(table)) return false;
  Result<bool> answer = ReplicaOf(table).HasOnly(column, values);
  TUSK_TRY(StopOnError(table, answer.status()));
  return answer.ok() && *answer;
}

Result<std::optional<Tuples>> Batch::FindKeys(const TableName& table, const std::vector<size_t>& columns, const Tuples& wanted) {
  const bool is_behind = !with_.options.history && with_.now_us() - next_.time_us > kFarBehindMicros;
  ++searches_;
  if (searches_ > (is_behind ? kMaxSearchesWhenBehind : kMaxSearches)) return std::optional<Tuples>();
  if (pending_.contains(table) && pending_.at(table).LacksValues(columns)) TUSK_TRY(FlushTable(table));
  if (!Followed(table)) return std::optional<Tuples>();
  auto keys = ReplicaOf(table).FindKeys(columns, wanted);
  TUSK_TRY(StopOnError(table, keys.status()));
  if (!keys.ok()) return std::optional<Tuples>();
  if (*keys && pending_.contains(table)) pending_.at(table).CorrectFoundKeys(columns, wanted, &**keys);
  return keys;
}

Result<bool> Batch::AlterReplica(SourceTable before, const SourceTable& after, const InitialValues& initial) {
  TUSK_TRY(FlushTable(after.name));
  const TableState& state = StateOf(after.name);
  if (!state.error.empty()) return false;
  Replica replica(with_.workspace, with_.subscription_id, with_.options, std::move(before), state.text_columns);
  const Status altered = replica.Alter(after, initial);
  if (!IsErrorOfTable(altered)) TUSK_TRY(AsErrorOfBatch(altered));
  if (!altered.ok()) RetractChanges(after.name);
  return altered.ok();
}

Result<bool> Batch::Alter(const SourceTable& table, const InitialValues& initial) {
  TableState& state = StateOf(table.name);
  const SourceTable before = WithPlacesAsIds(state.table);
  // The source may write a column in another way if it is stored as text.
  for (const SourceColumn& column : table.columns) {
    const auto old = std::ranges::find(before.columns, column.id, &SourceColumn::id);
    const bool was_text = old != before.columns.end() && state.text_columns.contains(old->name);
    if (was_text != state.text_columns.contains(column.name)) return false;
  }
  TUSK_ASSIGN(const bool is_altered, AlterReplica(before, table, initial));
  if (!is_altered) return false;
  state.table = table;
  for (SourceColumn& column : state.table.columns) column.id = 0;
  state.source_names.clear();
  return true;
}

Status Batch::FollowRevision(const ListedTable& listed) {
  TableState& state = StateOf(listed.name);
  if (state.table != listed.table) {
    TUSK_ASSIGN(const bool is_altered, AlterReplica(state.table, listed.table, listed.initial_values));
    if (!is_altered) return OkStatus();
    state.table = listed.table;
  }
  state.revision = listed.revision;
  state.identity = listed.provenance.identity;
  return OkStatus();
}

Result<bool> Batch::Revise(const ListedTable& listed) {
  if (!next_.tables.contains(listed.name)) return false;
  TableState& state = StateOf(listed.name);
  UpdateArchiveState(listed, &state);
  if (!state.error.empty() || !state.archive_of.empty() || to_copy_.contains(listed.name)) return false;
  if (state.revision != listed.revision && listed.continues && listed.continues(state.revision)) TUSK_TRY(FollowRevision(listed));
  return state.revision == listed.revision;
}

Status Batch::Compare(const std::vector<ListedTable>& listed) {
  listed_revisions_.clear();
  for (const ListedTable& table : listed) {
    listed_revisions_[table.name] = table.revision;
    if (IsSpooled(table.name)) continue;
    TUSK_TRY(Revise(table).status());
    const auto known = next_.tables.find(table.name);
    if (known == next_.tables.end() || known->second.revision != table.revision || ignored_.contains(table.name))
      to_copy_.insert(table.name);
  }
  for (auto& [name, state] : next_.tables) {
    if (listed_revisions_.contains(name) || state.revision == kRevisionOfMissingTable) continue;
    StopAsMissing(name);
  }
  std::erase_if(to_copy_, [this](const TableName& name) { return !listed_revisions_.contains(name); });
  return OkStatus();
}

void Batch::ObeyDefinition(int64_t refreshes) {
  const bool is_refreshed = std::exchange(next_.refreshes, refreshes) != refreshes;
  // An archive is remembered as long as it has rows, and so is a history, because the table may be published again.
  const auto is_forgotten = [this](const auto& entry) {
    if (entry.second.revision != kRevisionOfMissingTable || ReplicaOf(entry.first).MayHaveHistory()) return false;
    return entry.second.archive_of.empty() || ReplicaOf(entry.first).CheckHasNoArchivedRows().ok();
  };
  if (is_refreshed) std::erase_if(next_.tables, is_forgotten);
  for (auto& [name, state] : next_.tables) {
    if (IsSpooled(name)) continue;
    const bool is_retried = is_refreshed && !state.error.empty();
    if (is_retried && !state.is_postponed()) state.acknowledged_error = state.error;
    if (is_retried || state.text_columns != with_.options.TextColumnsOf(name)) to_copy_.insert(name);
  }
}

Status Batch::CheckInvariants() const {
  Invariants check("the subscription " + with_.subscription_id);
  check.Require(next_.batches == committed_.batches, "a batch continues the last commit");
  check.Require(next_.time_us >= committed_.time_us, "the time of the history never goes back");
  for (const auto& [name, changes] : pending_) {
    const auto state = next_.tables.find(name);
    const bool is_followed = state != next_.tables.end() && state->second.error.empty();
    check.Require(is_followed, "a stopped table gets no changes");
    check.Require(!is_followed || state->second.table == changes.table(), "changes have the columns of their table's copy");
  }
  for (const auto& [name, state] : next_.tables) {
    if (!ignored_.contains(name) || state.table.columns.empty()) continue;
    check.Require(to_copy_.contains(name) || !state.error.empty(), "a table that misses changes is stopped or copied again");
  }
  return check.status();
}

}  // namespace tusk::databases::capture
