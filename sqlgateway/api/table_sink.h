// A table as the sink of a stream, exactly once.
//
//   visits.To(TableOf<Visit>(env, "shop.visits"));                           // appends
//   totals.To(TableOf<Total>(env, "shop.totals", {.upsert_key = {"url"}}));  // keeps the last row of each key
//
// With a key, a field named _change_type may say that the row deletes its key: "delete" or "update_preimage". The other values of
// Delta Lake's change data feed, "upsert" and NULL write the row.
// Durability: each commit to the table records the number of the last batch in it, so a batch that comes again is skipped.
// Errors: kInvalidArgument: the table refuses a row, which stops the stream. Others are retried.
// Thread: as mapreduce/datastream/output.h.
#pragma once

#include <string>
#include <type_traits>
#include <utility>
#include <vector>

#include "mapreduce/datastream/stream_connector.h"
#include "sqlgateway/api/row_codec.h"

namespace tusk::sql {

struct TableSinkOptions {
  // The columns by which a row replaces earlier ones. Without any, rows are appended.
  std::vector<std::string> upsert_key{};
};

// A sink for lines in PostgreSQL's CSV format with these columns. It refuses the program if the table does not fit.
stream::OutputSpec TableSinkSpec(stream::Environment& env, std::string table, std::vector<std::string> columns,
                                 TableSinkOptions options = {});
// The same, which also checks the types of the fields.
stream::OutputSpec TypedTableSinkSpec(stream::Environment& env, std::string table, const std::vector<RowField>& fields,
                                      TableSinkOptions options);

template <TableRow Row>
struct AsTableRow {
  template <class T>
  void operator()(const T& row, std::string* out) const {
    static_assert(std::is_same_v<T, Row>, "The records of a stream that goes to TableOf<Row> must have the type Row.");
    const size_t begin = out->size();
    out->resize(begin + mr::TextForm<Row>::MaxBytes(row));
    out->resize(static_cast<size_t>(mr::TextForm<Row>::Put(row, out->data() + begin) - out->data()));
    out->push_back('\n');
  }
};

template <TableRow Row>
struct TableSinkOutput : stream::OutputSpec {
  template <class Append>
  static AsTableRow<Row> FormOf(Append /*unused*/) {
    static_assert(std::is_same_v<Append, stream::AsText>, "TableOf takes no format, because it writes the fields to columns.");
    return {};
  }
};

// Columns that the row does not name get their defaults.
template <TableRow Row>
TableSinkOutput<Row> TableOf(stream::Environment& env, std::string table, TableSinkOptions options = {}) {
  return {TypedTableSinkSpec(env, std::move(table), FieldsOf<Row>(), std::move(options))};
}

}  // namespace tusk::sql
