#include "ingest/databases/capture/postgres/logged_tables.h"

#include <algorithm>

#include "common/base/try.h"

namespace tusk::databases::capture {
namespace {

using pgoutput::Message;

ListedTable ListingOf(const PublishedTable& table) {
  const auto continues = [revision = table.revision](const std::string& earlier) { return revision.Continues(earlier); };
  return {table.table.name, table.revision.Text(), table.warning, table.provenance, table.table, continues, table.initial_values};
}

// Returns the columns whose values are none of their labels.
std::vector<size_t> UnknownLabels(const SourceTable& table, Row row) {
  std::vector<size_t> unknown;
  for (size_t i = 0; i < std::min(row.size(), table.columns.size()); ++i) {
    const SourceColumn& column = table.columns[i];
    if (!column.enum_type.name.empty() && row[i].kind == Value::Kind::kText &&
        std::ranges::count(column.labels, row[i].text) == 0)
      unknown.push_back(i);
  }
  return unknown;
}

// Adds the columns that are newer than the row.
void CompleteRow(const PublishedTable& table, std::vector<Value>* row) {
  while (!row->empty() && row->size() < table.table.columns.size()) {
    const auto initial = table.initial_values.find(table.table.columns[row->size()].name);
    const bool is_null = initial == table.initial_values.end() || table.provenance.omits_changes;
    row->push_back(is_null ? Value{} : Value{Value::Kind::kText, initial->second});
  }
}

Status DeliverRow(const SourceTable& table, const Message& message, ChangeSink& sink) {
  if (message.kind == Message::Kind::kInsert) {
    // An update that brings a row into the row filter comes as an insertion, but without its unchanged TOASTed values.
    if (std::ranges::count(message.row, Value::Kind::kUnchanged, &Value::kind) > 0) return sink.CopyAgain(table.name), OkStatus();
    return sink.Insert(table, message.row);
  }
  if (table.key.empty() && !message.is_old_row_whole) {
    sink.Fail(table.name,
              "the table has no key, and PostgreSQL has not sent the whole old row of a change; give it and its "
              "partitions REPLICA IDENTITY FULL, and run ALTER SUBSCRIPTION ... REFRESH PUBLICATION");
    return OkStatus();
  }
  return message.kind == Message::Kind::kUpdate ? sink.Update(table, message.old_row, message.row)
                                                : sink.Delete(table, message.old_row);
}

}  // namespace

// While no transaction has ended, the catalog is the same. A standby's snapshot does not show all that have.
Status LoggedTables::ReadCatalog() {
  TUSK_ASSIGN(const auto now, session_.Query("SELECT concat(pg_current_snapshot(), pg_last_wal_replay_lsn())"));
  if (now.at(0).at(0) == transactions_) return OkStatus();
  TUSK_ASSIGN(newest_, ReadPublishedTables(session_, publications_));
  transactions_ = now[0][0];
  return OkStatus();
}

Result<std::vector<ListedTable>> LoggedTables::List() {
  TUSK_TRY(ReadCatalog());
  tables_ = newest_;
  std::vector<ListedTable> listed;
  for (const auto& [oid, table] : tables_) listed.push_back(ListingOf(table));
  for (auto& [oid, relation] : relations_) relation = {std::move(relation.columns)};
  return listed;
}

void LoggedTables::TakeRelation(const Message& message) {
  relations_[message.relation] = {message.columns};
  described_ = {described_.second, message.relation};
}

Result<bool> LoggedTables::Fits(const Message& message, uint32_t partition, ChangeSink& sink) {
  PublishedTable& table = tables_.at(message.relation);
  const Relation& relation = relations_[message.relation];
  const auto is_known = [&] { return table.parts.contains(partition) && UnknownLabels(table.table, message.row).empty(); };
  if ((relation.is_checked || relation.columns == table.logged_columns) && is_known()) return true;
  if (relation.is_unfit) return false;
  TUSK_TRY(ReadCatalog());
  const auto newest = newest_.find(message.relation);
  if (newest == newest_.end() || newest->second.table.name != table.table.name) return false;
  table = newest->second;
  // An archive cannot be copied again, so it also takes rows of dropped partitions, and labels that have been renamed since.
  if (table.provenance.omits_changes) {
    for (const size_t i : UnknownLabels(table.table, message.row))
      table.table.columns[i].labels.emplace_back(message.row[i].text);
    return std::ranges::mismatch(relation.columns, table.logged_columns).in1 == relation.columns.end();
  }
  TUSK_ASSIGN(const bool is_followed, sink.Revise(ListingOf(table)));
  if (!is_followed) return relation.columns == table.logged_columns && is_known();
  // No column has been dropped since the copy, so each still has its place.
  const auto is_alike = [](const auto& a, const auto& b) { return a.type == b.type && a.is_identity == b.is_identity; };
  return !relation.columns.empty() &&
         std::ranges::mismatch(relation.columns, table.logged_columns, is_alike).in1 == relation.columns.end() && is_known();
}

// A table that is missing from `tables_` is new or gone, and the next listing tells which.
Status LoggedTables::Deliver(const Message& message, ChangeSink& sink) {
  if (message.kind == Message::Kind::kRelation) TakeRelation(message);
  if (message.kind == Message::Kind::kOther || message.kind == Message::Kind::kRelation) return OkStatus();
  const auto [root, partition] = std::exchange(described_, {});
  for (const uint32_t oid : message.truncated) {
    if (tables_.contains(oid)) TUSK_TRY(sink.Truncate(tables_.at(oid).table.name));
  }
  const auto found = tables_.find(message.relation);
  if (message.kind == Message::Kind::kTruncate || found == tables_.end()) return OkStatus();
  const PublishedTable& table = found->second;
  Relation& relation = relations_[message.relation];
  const uint32_t part = table.is_partitioned && root == message.relation ? partition : message.relation;
  TUSK_ASSIGN(relation.is_checked, Fits(message, part, sink));
  relation.is_unfit |= !relation.is_checked;
  if (const auto copy = !relation.is_placed || relation.places ? sink.Followed(table.table.name) : std::nullopt) {
    if (!relation.is_placed && !table.provenance.omits_changes && table.revision.HasFilesOf(copy->revision))
      relation.places = PlaceColumnsOfCopy(copy->table, table, relation.columns);
    relation.is_placed = true;
    if (relation.places && table.parts.contains(part)) {
      Message placed = message;
      placed.row = RowAtPlaces(message.row, *relation.places);
      placed.old_row = RowAtPlaces(message.old_row, *relation.places);
      // The sink may change its own description of the table while it takes the row.
      const SourceTable columns = copy->table;
      if (UnknownLabels(columns, placed.row).empty()) return DeliverRow(columns, placed, sink);
    }
  }
  if (!relation.is_checked) {
    sink.CopyAgain(table.table.name);
    return OkStatus();
  }
  if (relation.columns.size() == table.table.columns.size()) return DeliverRow(table.table, message, sink);
  Message completed = message;
  CompleteRow(table, &completed.row);
  CompleteRow(table, &completed.old_row);
  return DeliverRow(table.table, completed, sink);
}

}  // namespace tusk::databases::capture
