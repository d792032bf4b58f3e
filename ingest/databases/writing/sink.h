// What a driver adds for TableWriter: it describes a table, and stores rows whose values have been checked.
//
// Thread: one at a time.
#pragma once

#include "ingest/databases/drivers/connection.h"
#include "ingest/databases/writing/table_writer.h"

namespace tusk::databases {

struct WritePlan {
  // These are quoted. `list` has all columns, with commas.
  std::string table{}, list{};
  std::vector<TargetColumn> columns{};
  WriteMode mode = WriteMode::kInsert;
  // These are positions in `columns`. `others` are those that an update sets.
  std::vector<size_t> key{}, others{};
};

class Sink {
 public:
  virtual ~Sink() = default;
  virtual Connection& connection() = 0;
  // Fails if the table cannot roll back.
  virtual Result<std::vector<TargetColumn>> Describe(const TableName& table) = 0;
  // The transaction has begun when this returns.
  virtual Status Start(const WritePlan& plan) = 0;
  virtual Status Add(const WritePlan& plan, Row row) = 0;
  // `rows` is the number of calls of Add.
  virtual Result<WriteCounts> Finish(const WritePlan& plan, uint64_t rows) = 0;
};

Result<std::unique_ptr<Sink>> OpenPostgresSink(const Address& address);
Result<std::unique_ptr<Sink>> OpenMysqlSink(const Address& address);
Result<std::unique_ptr<Sink>> OpenOdbcSink(const Address& address);

// Returns `each` of the quoted names of some columns, joined by `separator`.
std::string JoinColumns(const Connection& connection, const WritePlan& plan, const std::vector<size_t>& positions,
                        std::string_view separator, const std::function<std::string(const std::string&)>& each);

// The error for two rows with one key. Which of them counted would depend on their order.
Status RepeatedKey(const WritePlan& plan, const std::vector<std::optional<std::string>>& values);

// The temporary table that holds the rows of an update or upsert.
inline constexpr char kStagedRows[] = "tusk_staged_rows";

// Applies kStagedRows to the table, in PostgreSQL or MySQL. `change` runs a statement, and returns its number of rows.
Result<WriteCounts> MergeStagedRows(Connection& connection, const WritePlan& plan, uint64_t rows,
                                    const std::function<Result<uint64_t>(const std::string&)>& change);

// Fails unless the database has stored as many rows as it was given.
Status CheckStoredRows(uint64_t given, uint64_t stored);

}  // namespace tusk::databases
