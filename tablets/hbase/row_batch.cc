#include "tablets/hbase/row_batch.h"

#include "common/base/try.h"
#include "tablets/hbase/milliseconds.h"
#include "tablets/model/key_range.h"
#include "tablets/model/row_change.h"
#include "tablets/model/timestamps.h"

namespace tusk::tablets::hbase {

bool RowBatch::is_bounded() const { return EndAfter(timestamp_ms_) != 0; }

Status RowBatch::Put(std::string_view column, const std::string& value) {
  TUSK_ASSIGN(const ColumnName name, ColumnName::Parse(column, table_));
  if (!name.qualifier) return InvalidArgument("cannot put a value into the family " + name.family + "; write family:qualifier");
  TUSK_TRY(CheckPutTimestamp(timestamp_ms_));
  bt::Mutation::SetCell& cell = *rows_.back().mutations.emplace_back().mutable_set_cell();
  cell.set_family_name(name.family);
  cell.set_column_qualifier(*name.qualifier);
  cell.set_timestamp_micros(timestamp_ms_ == kLatestMillis ? kServerTime : timestamp_ms_ * 1000);
  cell.set_value(value);
  return OkStatus();
}

Status RowBatch::Delete(std::string_view column) {
  TUSK_ASSIGN(const ColumnName name, ColumnName::Parse(column, table_));
  bt::Mutation& mutation = rows_.back().mutations.emplace_back();
  if (name.qualifier) {
    DeleteVersions(name.family, *name.qualifier, &mutation);
    return OkStatus();
  }
  mutation.mutable_delete_from_family()->set_family_name(name.family);
  if (is_bounded()) columns_.try_emplace(rows_.back().key);
  return OkStatus();
}

void RowBatch::DeleteRow() {
  std::vector<bt::Mutation>& mutations = rows_.back().mutations;
  if (!is_bounded()) {
    mutations.emplace_back().mutable_delete_from_row();
    return;
  }
  columns_.try_emplace(rows_.back().key);
  for (const auto& [name, family] : table_.record().families())
    mutations.emplace_back().mutable_delete_from_family()->set_family_name(name);
}

void RowBatch::DeleteVersions(const std::string& family, const std::string& qualifier, bt::Mutation* mutation) const {
  bt::Mutation::DeleteFromColumn& deletion = *mutation->mutable_delete_from_column();
  deletion.set_family_name(family);
  deletion.set_column_qualifier(qualifier);
  deletion.mutable_time_range()->set_end_timestamp_micros(EndAfter(timestamp_ms_));
}

std::set<std::string_view> RowBatch::RowsToRead() const {
  std::set<std::string_view> keys;
  for (const auto& [key, columns] : columns_) keys.insert(key);
  return keys;
}

bt::RowFilter RowBatch::FilterToRead() {
  bt::RowFilter filter;
  bt::RowFilter::Chain& chain = *filter.mutable_chain();
  chain.add_filters()->set_cells_per_column_limit_filter(1);
  chain.add_filters()->set_strip_value_transformer(true);
  return filter;
}

void RowBatch::AddStoredColumns(const RowView& row) {
  Columns& columns = columns_.at(row.key);
  for (const Cell& cell : row.cells) columns[std::string(cell.family)].emplace(cell.qualifier);
}

Result<std::vector<wire::RowChange>> RowBatch::Finish() {
  std::vector<wire::RowChange> changes;
  for (Row& row : rows_) {
    const auto columns = columns_.find(row.key);
    wire::RowChange change;
    change.set_is_from_hbase(true);
    change.set_row_key(std::string(row.key));
    for (bt::Mutation& mutation : row.mutations) {
      if (columns != columns_.end() && mutation.has_delete_from_family()) {
        const std::string& family = mutation.delete_from_family().family_name();
        for (const std::string& qualifier : columns->second[family]) DeleteVersions(family, qualifier, change.add_mutations());
        // They have no version left that another deletion of this batch could remove.
        columns->second.erase(family);
        continue;
      }
      if (columns != columns_.end() && mutation.has_set_cell()) {
        columns->second[mutation.set_cell().family_name()].insert(mutation.set_cell().column_qualifier());
      }
      *change.add_mutations() = std::move(mutation);
    }
    if (change.mutations().empty()) continue;
    TUSK_TRY(CheckRowChange(change, table_).WithContext("row " + QuoteKey(row.key)));
    changes.push_back(std::move(change));
  }
  return changes;
}

}  // namespace tusk::tablets::hbase
