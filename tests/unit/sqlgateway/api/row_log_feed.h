// Puts rows into a table's row log as `tusk ingest` does, and moves none of them. Thread: the test's.
#pragma once

#include "ingest/write_api/log_writer.h"
#include "ingest/write_api/rows/json_rows.h"
#include "tests/unit/sqlgateway/api/test_tables.h"

namespace tusk::sql {

class RowLogFeed {
 public:
  RowLogFeed(TestTables& tables, const std::string& table)
      : schema_(ingest::SchemaOf(tables.Newest(table)->metadata).value()),
        writer_({tables.FolderOf(table), tables.warehouse().user(), tables.catalog().shared_files(), tables.catalog().format()},
                clock_) {}

  // JSON objects; they are acknowledged when it returns.
  void Append(std::vector<std::string_view> objects) {
    ingest::JsonRows rows(*schema_, std::move(objects), false);
    const ingest::Request append =
        ingest::Append{rowlog::kDefaultStream, std::nullopt, ingest::PackRows(rows, {}).value(), schema_};
    EXPECT_FALSE(writer_.Run({&append, 1}).front().refusal.has_value());
  }

 private:
  const SimulatedClock clock_{};
  const ingest::SchemaPtr schema_;
  ingest::LogWriter writer_;
};

}  // namespace tusk::sql
