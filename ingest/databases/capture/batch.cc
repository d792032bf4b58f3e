#include "ingest/databases/capture/batch.h"

#include <algorithm>
#include <utility>

#include "common/base/invariants.h"
#include "common/base/try.h"
#include "common/text/ascii.h"

namespace tusk::databases::capture {
namespace {

constexpr size_t kMaxPendingBytes = 64u << 20, kCopyPieceBytes = 32u << 20;
// The engine holds a vector of this many rows several times over, so a file of wide rows is smaller.
constexpr size_t kVectorRows = 2048, kWidePieceBytes = 8u << 20;
constexpr int64_t kMaxClockSkewMicros = 60'000'000;
// No source has this revision, so a table that returns is copied.
constexpr const char* kRevisionOfMissingTable = "missing";
constexpr const char* kMissingTable = "the source no longer has or publishes the table; its rows stay as they were";

// A source takes kNotFound for a lost position.
Status AsErrorOfBatch(const Status& status) { return status.code() == Code::kNotFound ? Aborted(status.message()) : status; }

bool OnlyAddsColumns(const SourceTable& before, const SourceTable& after) {
  const auto is_same = [](const SourceColumn& a, const SourceColumn& b) {
    return a.name == b.name && a.type == b.type && a.id == b.id;
  };
  return before.key == after.key && std::ranges::mismatch(before.columns, after.columns, is_same).in1 == before.columns.end();
}

// Without a stored identity, a name that has another id is the sign of another table.
bool IsAnotherTable(const TableState& state, const SourceSnapshot::Table& described) {
  if (!state.identity.empty()) return state.identity != described.provenance.identity;
  return std::ranges::any_of(described.table.columns, [&state](const SourceColumn& column) {
    const auto namesake = std::ranges::find(state.table.columns, column.name, &SourceColumn::name);
    return namesake != state.table.columns.end() && namesake->id != column.id;
  });
}

// As with PostgreSQL's own subscriber, an archive changes only through the log, whatever else happens to the source's table.
void UpdateArchiveState(const ListedTable& listed, TableState* state) {
  if (state->table.columns.empty()) return;
  if (state->archive_of.empty() && listed.provenance.omits_changes) state->archive_of = listed.provenance.identity;
  if (state->archive_of.empty() || state->archive_of != listed.provenance.identity) return;
  if (state->error.empty() && OnlyAddsColumns(state->table, listed.table)) state->revision = listed.revision;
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
  const auto before = committed_.tables.find(table);
  StateOf(table).table = before == committed_.tables.end() ? SourceTable{.name = table} : before->second.table;
  StateOf(table).identity = before == committed_.tables.end() ? "" : before->second.identity;
}

void Batch::Stop(const TableName& table, std::string reason) {
  RevertToLastCommit(table);
  StateOf(table).error = std::move(reason);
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
  to_copy_.erase(table);
  ignored_.erase(table);
  if (StateOf(table).error.empty()) Stop(table, std::move(reason));
}

void Batch::CopyAgain(const TableName& table) {
  to_copy_.insert(table);
  ignored_.insert(table);
}

void Batch::RenameColumns(const TableName& table, const std::vector<RenamedColumn>& renamed) {
  if (!next_.tables.contains(table)) return;
  const auto [names, is_new] = current_names_.try_emplace(table);
  if (is_new) {
    for (const SourceColumn& column : StateOf(table).table.columns) names->second.push_back(column.name);
  }
  for (std::string& name : names->second) {
    const auto is_from = [&name](const RenamedColumn& one) { return text::EqualsIgnoreCase(one.from, name); };
    if (const auto found = std::ranges::find_if(renamed, is_from); found != renamed.end()) {
      name = found->to;
    } else if (std::ranges::count(renamed, name, &RenamedColumn::to) > 0) {
      // This column has been dropped, and another one takes its name.
      name.clear();
    }
  }
}

// A history needs times that increase, but commits are not quite in their order, and MariaDB logs whole seconds. A time in the
// future would displace all later ones.
void Batch::Begin(int64_t commit_time_us) {
  if (const int64_t now_us = with_.now_us(); commit_time_us > now_us + kMaxClockSkewMicros) commit_time_us = now_us;
  next_.time_us = std::max(next_.time_us + 1, commit_time_us);
  if (!oldest_us_) oldest_us_ = commit_time_us;
}

template <class Function>
Status Batch::Change(const SourceTable& table, const Function& change) {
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
  if (const Status changed = change(pending->second); !changed.ok()) return StopOnError(table.name, changed);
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

Status Batch::Insert(const SourceTable& table, Row row) {
  return Change(table, [&](NetChanges& changes) { return changes.Insert(row, next_.time_us); });
}

Status Batch::Update(const SourceTable& table, Row old_row, Row row) {
  return Change(table,
                [&](NetChanges& changes) { return changes.Update(old_row, row, NetChanges::Old::kRequired, next_.time_us); });
}

Status Batch::Delete(const SourceTable& table, Row old_row) {
  return Change(table, [&](NetChanges& changes) { return changes.Delete(old_row, NetChanges::Old::kRequired, next_.time_us); });
}

Status Batch::Upsert(const SourceTable& table, Row row) {
  return Change(table, [&](NetChanges& changes) { return changes.Update({}, row, NetChanges::Old::kOptional, next_.time_us); });
}

Status Batch::DeleteIfExists(const SourceTable& table, Row old_row) {
  return Change(table, [&](NetChanges& changes) { return changes.Delete(old_row, NetChanges::Old::kOptional, next_.time_us); });
}

Status Batch::Truncate(const TableName& table) {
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

// Whatever cannot be done in place is left to a new copy.
Status Batch::FollowRevision(const ListedTable& listed) {
  TableState& state = StateOf(listed.name);
  if (state.table != listed.table) {
    TUSK_TRY(FlushTable(listed.name));
    if (!state.error.empty()) return OkStatus();
    const Status altered = ReplicaOf(listed.name).Alter(listed.table, listed.initial_values);
    if (IsErrorOfTable(altered)) {
      RetractChanges(listed.name);
      return OkStatus();
    }
    TUSK_TRY(AsErrorOfBatch(altered));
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
    TUSK_TRY(Revise(table).status());
    const auto known = next_.tables.find(table.name);
    if (known == next_.tables.end() || known->second.revision != table.revision || ignored_.contains(table.name))
      to_copy_.insert(table.name);
  }
  for (auto& [name, state] : next_.tables) {
    if (listed_revisions_.contains(name) || state.revision == kRevisionOfMissingTable) continue;
    Stop(name, kMissingTable);
    state.revision = kRevisionOfMissingTable;
  }
  std::erase_if(to_copy_, [this](const TableName& name) { return !listed_revisions_.contains(name); });
  return OkStatus();
}

void Batch::ObeyDefinition(int64_t refreshes) {
  const bool is_refreshed = std::exchange(next_.refreshes, refreshes) != refreshes;
  // An archive is remembered as long as it has rows, because its table may be published again.
  const auto is_forgotten = [this](const auto& entry) {
    if (entry.second.revision != kRevisionOfMissingTable) return false;
    return entry.second.archive_of.empty() || ReplicaOf(entry.first).CheckHasNoArchivedRows().ok();
  };
  if (is_refreshed) std::erase_if(next_.tables, is_forgotten);
  for (const auto& [name, state] : next_.tables) {
    const bool is_retried = is_refreshed && !state.error.empty();
    if (is_retried || state.text_columns != with_.options.TextColumnsOf(name)) to_copy_.insert(name);
  }
}

void Batch::CopyAllAgain() {
  for (const auto& [name, state] : next_.tables) to_copy_.insert(name);
}

Result<Replica> Batch::RedefineForCopy(const SourceSnapshot::Table& described) {
  const SourceTable& table = described.table;
  const TableState& state = StateOf(table.name);
  SourceTable before = state.table, after = table;
  if (IsAnotherTable(state, described)) {
    for (SourceColumn& column : after.columns) column.id = 0;
  }
  // The replica matches columns by their ids, so renamed ones get the number of their old place.
  if (const auto names = current_names_.extract(table.name)) {
    for (size_t i = 0; i < before.columns.size(); ++i) before.columns[i].id = static_cast<int64_t>(i) + 1;
    for (SourceColumn& column : after.columns)
      column.id = std::ranges::find(names.mapped(), column.name) - names.mapped().begin() + 1;
  }
  Replica replica(with_.workspace, with_.subscription_id, with_.options, std::move(before), state.text_columns);
  TUSK_TRY(replica.Redefine(after, false));
  return replica;
}

Status Batch::CopyRows(SourceSnapshot& snapshot, const SourceSnapshot::Table& described, int64_t time_us) {
  const SourceTable& table = described.table;
  TUSK_TRY(with_.progress(&table.name, 0));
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
  state.copied_rows = rows;
  return with_.progress(&table.name, rows);
}

Status Batch::Copy(SourceSnapshot& snapshot, const TableName& table, int64_t time_us) {
  if (!to_copy_.contains(table)) return OkStatus();
  if (with_.options.history || !StateOf(table).archive_of.empty()) TUSK_TRY(FlushTable(table));
  pending_.erase(table);
  to_copy_.erase(table);
  ignored_.erase(table);
  TableState& state = StateOf(table);
  state.text_columns = with_.options.TextColumnsOf(table);
  const Result<SourceSnapshot::Table> described = snapshot.Describe(table);
  const Code code = described.status().code();
  if (code == Code::kNotFound) {
    Stop(table, kMissingTable);
    state.revision = kRevisionOfMissingTable;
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
  state.archive_of = described->provenance.omits_changes ? described->provenance.identity : "";
  state.error.clear();
  next_.time_us = std::max(next_.time_us + (time_us == copied_at_us_ ? 0 : 1), time_us);
  copied_at_us_ = time_us;
  return StopOnError(table, CopyRows(snapshot, *described, next_.time_us));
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
