// Turns the table maps, rows and statements of committed transactions into changes of one database's tables.
//
// A table is copied again whenever the log does not show exactly how its rows changed: after some DDL and cascades, a
// write that was logged as a statement or with partial rows, and a rollback of rows that were logged.
// Errors: kCorruption, and those of the catalog and the sink.
// Thread: one.
#pragma once

#include <mutex>

#include "ingest/databases/binlog/cascades.h"
#include "ingest/databases/binlog/event.h"
#include "ingest/databases/binlog/row_decoder.h"

namespace tusk::databases::binlog {

class TableChanges {
 public:
  TableChanges(Flavor flavor, Catalog& catalog) : flavor_(flavor), catalog_(catalog) {}

  // The sink's transaction begins only with the first change, so that other databases' transactions cost it little.
  void Begin(capture::ChangeSink& sink, const GtidEvent& begin);
  void Commit(std::string position);

  // These are for the time between Begin and Commit.
  Status TakeTableMap(std::string_view body);
  Status TakeRows(const Event& event);
  Status TakeStatement(const Statement& statement, bool uses_temporary_table);
  // The cause is shown as a warning of each table.
  Status CopyAll(const std::string& cause);

  // Returns the schema as it was last read, or reads it if the log has shown a change since. It is valid until the next call.
  Result<const Schema*> CurrentSchema();
  void InvalidateSchema();
  Result<std::vector<capture::ListedTable>> ListTables();
  // Begins the count of dates that became NULL anew, with those of a copy. Any thread may call this.
  void SetZeroDates(const capture::TableName& table, uint64_t count);

 private:
  // What is known of a table. It is kept while the table's maps and its copy's columns stay the same.
  struct MappedLayout {
    capture::TableName name;
    std::string mapped_bytes;
    std::optional<capture::SourceTable> copy;
    // This is empty if the table map cannot be read.
    std::vector<LoggedColumn> columns;
    std::unique_ptr<RowDecoder> decoder;
    // Without a decoder, this is why the table stops. If it is empty too, the table is copied again.
    std::string failure;
  };

  void InvalidateSchemaIfBehind();
  capture::ChangeSink& OpenSink();
  std::string TransactionName() const;
  void CopyWithDescendants(const capture::TableName& table);
  void CopyNamedTables(const std::vector<capture::TableName>& names);
  Status ReadLayout(MappedLayout& layout);
  Status DeliverRows(const RowsEvent& rows, MappedLayout& layout);
  // Returns false if the row has stopped its table.
  Result<bool> DeliverRow(RowsEvent::Kind kind, RowDecoder& decoder, bool needs_old_row);
  // Returns the cascades that the current row sets off.
  std::vector<const Schema::Cascade*> CascadesOfRow(const RowsEvent& rows, const MappedLayout& layout) const;
  Cascades OpenCascades();
  // Returns false if the table has to be copied.
  Result<bool> EditColumns(const capture::TableName& table, const std::vector<ColumnEdit>& edits);

  Flavor flavor_;
  Catalog& catalog_;
  Transcoders transcoders_;
  std::optional<Schema> schema_;
  // The last transaction in the log that may have changed the schema.
  std::optional<Gtid> last_definition_;
  TextByTable revisions_;
  std::map<capture::TableName, std::shared_ptr<MappedLayout>> layouts_;
  std::map<std::string, std::string> warnings_;
  std::mutex zero_dates_mutex_;
  std::map<std::string, uint64_t> zero_dates_;
  // These are the tables that the subscription knows.
  std::vector<std::string> listed_;

  // The rest belongs to the current transaction.
  capture::ChangeSink* sink_ = nullptr;
  GtidEvent begin_;
  bool sink_has_begun_ = false;
  // The layout is null for a table that is of no interest.
  std::map<uint64_t, std::shared_ptr<MappedLayout>> mapped_;
  std::set<capture::TableName> written_, copied_;
  RowImage old_image_, new_image_;
  DecodedRow old_row_, new_row_;
};

}  // namespace tusk::databases::binlog
