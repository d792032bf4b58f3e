#include "common/base/try.h"
#include "tablets/hbase/calls.h"
#include "tablets/hbase/milliseconds.h"
#include "tablets/hbase/results.h"
#include "tablets/hbase/row_batch.h"

namespace tusk::tablets::hbase {
namespace {

// Makes the changes that `fill` adds to a batch.
Result<ThriftValue> ChangeRows(Session& session, const ThriftValue& arguments, const std::function<Status(RowBatch&)>& fill) {
  TUSK_ASSIGN(const auto table, session.FindEnabledTable(arguments["tableName"].bytes));
  const int64_t timestamp_ms = arguments["timestamp"].NumberOr(kLatestMillis);
  TUSK_TRY(CheckNotNegative(timestamp_ms));
  RowBatch batch(*table, timestamp_ms);
  TUSK_TRY(fill(batch));
  TUSK_TRY(session.ReadRows(*table, batch.RowsToRead(), RowBatch::FilterToRead(), [&](const RowView& row) {
    batch.AddStoredColumns(row);
    return OkStatus();
  }));
  TUSK_ASSIGN(std::vector<wire::RowChange> changes, batch.Finish());
  const std::vector<wire::ChangeResult> results = session.router.Change(*table, std::move(changes), session.is_cancelled);
  for (const wire::ChangeResult& result : results) {
    const Status changed = ToStatus(result.failure());
    if (!changed.ok()) return results.size() == 1 ? changed : changed.WithContext("the batch may have changed some of its rows");
  }
  return ThriftValue();
}

// Takes a BatchMutation, or the arguments of a call for one row.
Status AddMutations(const ThriftValue& row, RowBatch& batch) {
  batch.BeginRow(row["row"].bytes);
  for (const ThriftValue& mutation : row["mutations"].parts) {
    const std::string& column = mutation["column"].bytes;
    TUSK_TRY(mutation["isDelete"].number != 0 ? batch.Delete(column) : batch.Put(column, mutation["value"].bytes));
  }
  return OkStatus();
}

// In a rule, HBase takes a family's name for its column with the empty qualifier.
Result<bt::ReadModifyWriteRule*> AddRule(const Table& table, const std::string& column, wire::RowChange* change) {
  TUSK_ASSIGN(const ColumnName name, ColumnName::Parse(column, table));
  bt::ReadModifyWriteRule* const rule = change->add_rules();
  rule->set_family_name(name.family);
  rule->set_column_qualifier(name.qualifier.value_or(""));
  return rule;
}

}  // namespace

Result<ThriftValue> MutateRows(Session& session, const ThriftValue& arguments) {
  return ChangeRows(session, arguments, [&](RowBatch& batch) {
    for (const ThriftValue& row : arguments["rowBatches"].parts) TUSK_TRY(AddMutations(row, batch));
    return arguments["row"].exists() ? AddMutations(arguments, batch) : OkStatus();
  });
}

Result<ThriftValue> DeleteAll(Session& session, const ThriftValue& arguments) {
  return ChangeRows(session, arguments, [&](RowBatch& batch) {
    batch.BeginRow(arguments["row"].bytes);
    if (arguments["column"].exists()) return batch.Delete(arguments["column"].bytes);
    batch.DeleteRow();
    return OkStatus();
  });
}

Result<ThriftValue> CheckAndPut(Session& session, const ThriftValue& arguments) {
  TUSK_ASSIGN(const auto table, session.FindEnabledTable(arguments["tableName"].bytes));
  TUSK_ASSIGN(const ColumnName column, ColumnName::Parse(arguments["column"].bytes, *table));
  const ThriftValue& put = arguments["mutation"];
  if (!column.qualifier) return InvalidArgument("cannot check the family " + column.family + "; write family:qualifier");
  if (put["isDelete"].number != 0) return InvalidArgument("checkAndPut cannot delete; leave out isDelete");
  RowBatch batch(*table, kLatestMillis);
  batch.BeginRow(arguments["row"].bytes);
  TUSK_TRY(batch.Put(put["column"].bytes, put["value"].bytes));
  TUSK_ASSIGN(std::vector<wire::RowChange> changes, batch.Finish());
  wire::RowChange& change = changes[0];
  change.set_is_conditional(true);
  bt::RowFilter::Chain& predicate = *change.mutable_predicate()->mutable_chain();
  column.CopyTo(predicate.add_filters()->mutable_column_range_filter());
  predicate.add_filters()->set_cells_per_column_limit_filter(1);
  bt::ValueRange& values = *predicate.add_filters()->mutable_value_range_filter();
  // No value stands for a column that is missing or empty, which is the opposite of one with a longer value.
  const std::string& expected = arguments["value"].bytes;
  if (expected.empty()) {
    values.set_start_value_open("");
    change.mutable_mutations()->Swap(change.mutable_false_mutations());
  } else {
    values.set_start_value_closed(expected);
    values.set_end_value_closed(expected);
  }
  TUSK_ASSIGN(const wire::ChangeResult result, session.router.Change(*table, std::move(change), session.is_cancelled));
  return ThriftValue::Number(ThriftType::kBool, result.predicate_matched() != expected.empty() ? 1 : 0);
}

Result<ThriftValue> AtomicIncrement(Session& session, const ThriftValue& arguments) {
  TUSK_ASSIGN(const auto table, session.FindEnabledTable(arguments["tableName"].bytes));
  wire::RowChange change;
  change.set_row_key(arguments["row"].bytes);
  TUSK_ASSIGN(bt::ReadModifyWriteRule* const rule, AddRule(*table, arguments["column"].bytes, &change));
  rule->set_increment_amount(arguments["amount"].number);
  TUSK_ASSIGN(const wire::ChangeResult result, session.router.Change(*table, std::move(change), session.is_cancelled));
  return ThriftValue::Number(ThriftType::kI64,
                             static_cast<int64_t>(BigEndian(result.row().families(0).columns(0).cells(0).value())));
}

Result<ThriftValue> Increment(Session& session, const ThriftValue& arguments) {
  TUSK_TRY(AtomicIncrement(session, arguments["increment"]));
  return ThriftValue();
}

Result<ThriftValue> IncrementRows(Session& session, const ThriftValue& arguments) {
  size_t made = 0;
  for (const ThriftValue& increment : arguments["increments"].parts) {
    const Status done = session.is_cancelled() ? Cancelled("the server stops") : AtomicIncrement(session, increment).status();
    TUSK_TRY(done.WithContext("the first " + std::to_string(made++) + " increments were made, and the next one failed"));
  }
  return ThriftValue();
}

Result<ThriftValue> Append(Session& session, const ThriftValue& arguments) {
  const ThriftValue& append = arguments["append"];
  const std::vector<ThriftValue>&columns = append["columns"].parts, &values = append["values"].parts;
  if (columns.size() != values.size()) return InvalidArgument("the numbers of columns and values differ; give a value for each");
  TUSK_ASSIGN(const auto table, session.FindEnabledTable(append["tableName"].bytes));
  wire::RowChange change;
  change.set_row_key(append["row"].bytes);
  for (size_t i = 0; i < columns.size(); ++i) {
    TUSK_ASSIGN(bt::ReadModifyWriteRule* const rule, AddRule(*table, columns[i].bytes, &change));
    rule->set_append_value(values[i].bytes);
  }
  TUSK_ASSIGN(const wire::ChangeResult result, session.router.Change(*table, std::move(change), session.is_cancelled));
  ThriftValue cells = ThriftValue::List(ThriftType::kStruct);
  for (const bt::Family& family : result.row().families()) {
    for (const bt::Column& column : family.columns()) {
      cells.parts.push_back(ToCellResult(column.cells(0).value(), column.cells(0).timestamp_micros()));
    }
  }
  return cells;
}

}  // namespace tusk::tablets::hbase
