// DuckDB behind a door: no other folder includes its headers, which move between versions.
//
// An engine runs queries in DuckDB's dialect. Names that DuckDB does not know it asks a FindTable for; files it reads and writes are those of the DFS, with
// the rights of the user at hand; nothing else of the machine is in its reach.
//
// Errors: a Status with PostgreSQL's SQLSTATE (protocol/sql_error.h).
// Thread: one, but Interrupt and Progress are for any.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <variant>
#include <vector>

#include "common/base/result.h"
#include "dfs/client/file_system.h"
#include "sqlgateway/storage/tables/snapshot.h"
#include "sqlgateway/values/protocol/sql_error.h"
#include "sqlgateway/values/types/type.h"

namespace tusk::sql::engine {

struct Type {  // as PostgreSQL's clients know it
  uint32_t oid = 25;
  int16_t length = -1;
  int32_t modifier = -1;
  bool operator==(const Type&) const = default;
};
struct Column {
  std::string name;
  Type type;
  std::string engine_type;  // DuckDB's name
};

// What a name in a query stands for.
struct TableData {
  std::shared_ptr<const tables::Snapshot> snapshot;
  std::string folder;
  bool row_places = false;        // with the columns tusk_file and tusk_row, for statements that change rows
  std::string source = "dfs://";  // before the files' paths; see Engine::Lend
};
struct SubQuery {
  std::string sql;
  std::string alias{};  // empty: the name
};
using Found = std::variant<std::monostate, TableData, SubQuery>;
using FindTable = std::function<Result<Found>(const std::string& schema, const std::string& name)>;

// A parameter as it came from the client.
struct Parameter {
  std::optional<std::string> value;  // nothing: NULL
  uint32_t type = 0;                 // 0: not said
  bool binary = false;
};
// Returns the type of a parameter, which for an array has the dimensions of the value, or nothing if the oid is not built in.
std::optional<types::Type> ParameterType(const Parameter& parameter);

class Rows {
 public:
  virtual ~Rows() = default;
  virtual const std::vector<Column>& columns() const = 0;
  // The next rows: how many, 0 at the end. Ones before are gone.
  virtual Result<size_t> Next() = 0;
  // Whether the columns' values are sent as binary (1) or text (0); as many as columns.
  virtual void SetFormats(std::vector<int16_t> formats) = 0;
  // Sets PostgreSQL's type of each column, which chooses its codec. Until then the engine's types choose them.
  virtual void SetTypes(const std::vector<types::Type>& /*types*/) {}
  // Appends the row as the body of a DataRow, without the number of its columns: for each a length (-1: NULL) and the value.
  // After an error, `out` may end with a part of the row.
  virtual Status AppendRow(size_t row, std::string* out) = 0;
  // Appends a single value as text; false: it is NULL. If the value has no text, the next call of Next returns the error.
  virtual bool AppendText(size_t row, size_t column, std::string* out) = 0;
  std::optional<std::string> Text(size_t row, size_t column) {
    std::string text;
    return AppendText(row, column, &text) ? std::optional(std::move(text)) : std::nullopt;
  }
};

struct Description {
  std::vector<Column> columns;
  std::vector<Type> parameters;  // what each must be; oid 0: anything
};

struct Options {
  uint64_t memory_bytes = 1ull << 30;
  int threads = 1;
  std::string spill_folder{};  // local; empty: none
};

inline constexpr std::string_view kStream = "dfs://copy";  // the file that UseStream is about
// Before the path of a table's folder. What is written there makes no folders but those of partitions, so a dropped table stays away.
inline constexpr std::string_view kInTable = "dfs://in_table";

struct TypeFacts {
  std::string name;  // as DuckDB writes it
  Type client;
  std::string delta;  // empty: tables cannot have it
};

// A table function of the gateway's own: named columns with DuckDB's types; the rows' values as text.
using Cell = std::optional<std::string>;
struct VirtualScan;  // virtual_scan.h
struct VirtualTable {
  std::string name;
  std::vector<std::pair<std::string, std::string>> columns;
  std::function<std::vector<std::vector<Cell>>(const VirtualScan& scan)> rows;
  // The columns by whose values `rows` finds rows without reading all of them.
  std::vector<std::string> keys{};
};
// A function of the session; types are DuckDB's, values text.
struct VirtualFunction {
  std::string name;
  std::vector<std::string> arguments;
  std::string result;
  std::function<Cell(const std::vector<Cell>& arguments)> call;
  bool each_time = false;  // another answer at each call: it is called for each row
};

// Entries of a row log (rowlog/packed_row.h) for the table function tusk_packed_rows(), which leaves dead letters out. Its columns: v0, v1 ... of these
// types; d0, d1 ...: the value is to be the column's default; n: the number of the entry.
struct PackedRows {
  std::vector<std::string> types{};          // Delta's
  std::function<std::string_view()> next{};  // each call gives some, until the next one; none at the end
};

struct CopySource;   // copy_source.h
struct ForeignRows;  // copy_source.h
class RowIndex;      // row_index.h

class Engine {
 public:
  static Result<std::unique_ptr<Engine>> Open(const Options& options);
  virtual ~Engine() = default;

  virtual void UseFiles(std::shared_ptr<dfs::FileSystem> files) = 0;  // with the rights of the user at hand
  virtual void UseTables(FindTable find) = 0;
  // For a FindTable: what stands before paths below `folder` that the query at hand reads with the rights of these files' user. Empty: no query is at hand.
  virtual std::string Lend(std::shared_ptr<dfs::FileSystem> files, std::string folder) = 0;
  // The same for reading and writing a table's directory, like kInTable. The loan ends with the last copy of the result.
  virtual std::shared_ptr<const std::string> LendTable(std::shared_ptr<dfs::FileSystem> files, std::string folder) = 0;
  virtual void Add(VirtualTable table) = 0;
  virtual void Add(VirtualFunction function) = 0;
  // Bytes that a query reads from the file `kStream`: each call gives some, "" at the end. Null, once the query is over.
  virtual void UseStream(std::function<std::string()> next) = 0;
  // Sets the data that a query reads with the table function tusk_copy_rows(). Null, once the query is over.
  virtual void UseCopySource(std::shared_ptr<const CopySource> source) = 0;
  virtual void UseRows(PackedRows rows) = 0;  // nothing, once the query is over
  // For a FindTable: returns a table function like tusk_packed_rows(), which the query at hand may scan any number of times.
  // Each scan calls `open`, from any thread. Returns an empty text if no query is at hand.
  virtual std::string LendRows(std::function<PackedRows()> open) = 0;
  // The same for the rows of another database.
  virtual std::string LendForeignRows(std::shared_ptr<const ForeignRows> rows) = 0;
  // The planner and the scans of files note what they have assumed. Of notices with the same hint, the first is kept until it is
  // taken, or until UseFiles is called.
  virtual void AddNotice(SqlError notice) = 0;
  virtual std::vector<SqlError> TakeNotices() = 0;
  // Whether a fatal or internal error has made DuckDB refuse all further statements. Only a new engine can run them.
  virtual bool IsInvalidated() = 0;

  // What a query will return, without running it.
  virtual Result<Description> Describe(const std::string& sql) = 0;
  // The same on a connection of its own, so that it may be called while another query is bound or runs. It does not see
  // temporary tables. With `may_keep`, the answer depends on nothing but the text.
  virtual Result<std::vector<Column>> DescribeApart(const std::string& sql, bool may_keep) = 0;
  // Begins a query: rows come as they are asked for, until the next one begins. Parameters that the text does not name are left out.
  virtual Result<std::unique_ptr<Rows>> Run(const std::string& sql, std::span<const Parameter> parameters = {}) = 0;
  // The same with all rows made before it answers: no error comes later, and other queries may run.
  virtual Result<std::unique_ptr<Rows>> RunToEnd(const std::string& sql, std::span<const Parameter> parameters) = 0;
  // The same for rows that must outlive other queries: cursors. It does not see temporary tables.
  virtual Result<std::unique_ptr<Rows>> RunOnOwnConnection(const std::string& sql, std::span<const Parameter> parameters) = 0;
  virtual Status SetTimeZone(const std::string& zone) = 0;
  // Runs to the end and forgets the rows.
  virtual Status Execute(const std::string& sql) = 0;
  // CREATE statements; an error in a view or macro comes up when a query uses it.
  virtual Status Define(const std::string& sql) = 0;
  // Whether the text is one statement that returns rows and changes nothing.
  virtual bool IsQuery(const std::string& text) = 0;
  // Whether it is one expression, without a query in it.
  virtual bool IsPlainExpression(const std::string& text) = 0;
  // The expression with another name for a column; nothing: it does not name the column.
  virtual std::optional<std::string> RenameColumn(const std::string& expression, const std::string& column,
                                                  const std::string& new_name) = 0;
  virtual Result<TypeFacts> Facts(const std::string& engine_type) = 0;
  virtual std::optional<double> Progress() = 0;  // 0 to 1 of what runs now
  virtual void Interrupt() = 0;
  // Keeps the rows of a query that is ordered by its first column, a UBIGINT hash. Its second is the row's BIGINT number.
  virtual Result<std::unique_ptr<RowIndex>> IndexRows(const std::string& sql) = 0;
};

std::string EngineType(const std::string& delta_type);  // DuckDB's

}  // namespace tusk::sql::engine
