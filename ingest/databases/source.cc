#include "ingest/databases/source.h"

#include <algorithm>
#include <chrono>
#include <iostream>
#include <thread>

#include "common/base/try.h"
#include "common/text/ascii.h"
#include "ingest/databases/splits.h"

namespace tusk::databases {
namespace {

constexpr std::chrono::seconds kWriterPatience(60);
constexpr char kBeginSnapshot[] = "BEGIN ISOLATION LEVEL REPEATABLE READ READ ONLY";

Result<Connection> ConnectToSource(const ImportOptions& options) {
  TUSK_ASSIGN(Connection connection, Connection::Open("PostgreSQL", options.source));
  // The session that holds the snapshot is idle while the others read. Floats that become text must keep all digits.
  TUSK_TRY(
      connection.Execute("SET idle_in_transaction_session_timeout = 0; SET lock_timeout = '60s'; SET extra_float_digits = 3; SET "
                         "IntervalStyle = postgres"));
  return connection;
}

bool IsIntegerType(const std::string& type) { return type == "smallint" || type == "integer" || type == "bigint"; }

}  // namespace

Source::Source(const ImportOptions& options, Connection connection) : options_(options), connection_(std::move(connection)) {
  if (options.query.empty()) {
    from_ = table_ = (options.schema.empty() ? "" : QuoteName(options.schema) + ".") + QuoteName(options.table);
    return;
  }
  // Splits filter the query's result, which is correct wherever the query has this mark.
  constexpr std::string_view kMark = "$CONDITIONS";
  std::string query = options.query;
  for (size_t at = query.find(kMark); at != query.npos; at = query.find(kMark, at)) query.replace(at, kMark.size(), "(true)");
  from_ = "(" + query + "\n) AS query";
}

Result<Source> Source::Open(const ImportOptions& options) {
  TUSK_ASSIGN(Connection connection, ConnectToSource(options));
  Source source(options, std::move(connection));
  TUSK_TRY(source.MapColumns());
  if (!options.incremental.empty()) TUSK_TRY(source.AwaitWriters());
  TUSK_TRY(source.connection_.Execute(kBeginSnapshot));
  // This statement locks the tables. After a TRUNCATE or a rewrite, the snapshot would see no rows.
  TUSK_TRY(source.connection_.Execute(source.Select("1", "false")));
  // A snapshot from before the locks were granted is too old for the same reason, so the one to use is taken now.
  TUSK_ASSIGN(Connection later, ConnectToSource(options));
  TUSK_TRY(later.Execute(kBeginSnapshot));
  TUSK_TRY(later.Execute(source.Select("1", "false")));
  source.connection_ = std::move(later);
  TUSK_ASSIGN(source.snapshot_, source.connection_.Value("SELECT pg_export_snapshot()"));
  // Values are cast to the mapped types, which would round them if a column had been altered meanwhile.
  const std::vector<Column> before = source.columns_;
  TUSK_TRY(source.MapColumns());
  if (!std::ranges::equal(before, source.columns_, {}, &Column::type, &Column::type))
    return Aborted("the source's columns have just been altered; run the import again");
  return source;
}

std::string Source::Select(const std::string& list, const std::string& condition) const {
  return "SELECT " + list + " FROM " + from_ + " WHERE (" + (options_.where.empty() ? "true" : options_.where) + "\n) AND (" +
         condition + ")";
}

Status Source::MapColumns() {
  TUSK_ASSIGN(columns_, connection_.Describe(Select("*", "true")));
  std::vector<Column> chosen;
  for (const std::string& name : SplitList(options_.columns)) {
    TUSK_ASSIGN(chosen.emplace_back(), Find("--columns", name));
  }
  if (!chosen.empty()) columns_ = std::move(chosen);
  for (const std::string& name : options_.text_columns) TUSK_TRY(Find("--map-column-hive", name));
  for (Column& column : columns_)
    column.type = std::ranges::count(options_.text_columns, text::ToLower(column.name)) > 0 ? "text" : MappedType(column.type);
  return columns_.empty() ? InvalidArgument("the source has no columns") : OkStatus();
}

Result<Column> Source::Find(const std::string& flag, const std::string& name) const {
  const std::string unqualified = name.substr(name.rfind('.') + 1);
  auto found = std::ranges::find(columns_, name, &Column::name);
  if (found == columns_.end())
    found =
        std::ranges::find_if(columns_, [&](const Column& column) { return text::EqualsIgnoreCase(column.name, unqualified); });
  if (found == columns_.end()) return InvalidArgument(flag + " names " + QuoteName(name) + ", which is not an imported column");
  return *found;
}

Status Source::AwaitWriters() {
  TUSK_ASSIGN(const Column check, Find("--check-column", options_.check_column));
  if (!IsIntegerType(check.type) && check.type != "date" && !check.type.ends_with(" time zone"))
    return InvalidArgument("--check-column wants an integer, a date or a timestamp, but " + check.name + " is " + check.type);
  TUSK_TRY(connection_.Execute("BEGIN READ ONLY"));
  TUSK_ASSIGN(newest_, connection_.Value(Select("max(" + QuoteName(check.name) + ")", "true")));
  // An INSERT locks its table before it draws a number. This session's own locks tell which tables it has just read.
  TUSK_ASSIGN(
      const std::string writers,
      connection_.Value(
          "SELECT array_agg(virtualtransaction) FROM pg_locks WHERE mode = 'RowExclusiveLock' AND (database, relation) IN "
          "(SELECT database, relation FROM pg_locks WHERE pid = pg_backend_pid())"));
  TUSK_TRY(connection_.Execute("COMMIT"));
  const auto deadline = std::chrono::steady_clock::now() + kWriterPatience;
  for (bool is_first = true; !writers.empty(); is_first = false) {
    TUSK_ASSIGN(
        const std::string writer,
        connection_.Value("SELECT coalesce(pid, 0) FROM pg_locks WHERE virtualtransaction = ANY (" + QuoteText(writers) + ")"));
    if (writer.empty()) break;
    if (is_first) std::cerr << "waiting for open transactions that write to the source\n";
    if (std::chrono::steady_clock::now() > deadline)
      return Aborted("the transaction of PostgreSQL's process " + writer +
                     " may still add older rows; run the import when it has ended");
    std::this_thread::sleep_for(std::chrono::milliseconds(50));
  }
  return OkStatus();
}

Result<uint64_t> Source::Count(const std::string& condition) {
  TUSK_ASSIGN(const std::string count, connection_.Value(Select("count(*)", condition)));
  return uint64_t{std::stoull(count)};
}

Result<std::vector<std::string>> Source::Split(const std::string& condition) {
  std::vector<std::string> bounds;
  if (options_.connections == 1) return SplitConditions("", bounds);
  if (options_.split_by.empty()) {
    // Views and partitioned tables have no pages. Before version 14, each range of pages would read the whole table.
    TUSK_ASSIGN(const std::string pages,
                connection_.Value("SELECT CASE WHEN current_setting('server_version_num')::int >= 140000 THEN pg_relation_size(" +
                                  QuoteText(table_) + ") / current_setting('block_size')::int ELSE 0 END"));
    for (const int64_t page : SplitPoints(0, std::stoll(pages) - 1, options_.connections))
      bounds.push_back("'(" + std::to_string(page) + ",0)'::tid");
    return SplitConditions("ctid", bounds);
  }
  TUSK_ASSIGN(const Column column, Find("--split-by", options_.split_by));
  if (!IsIntegerType(column.type))
    return InvalidArgument("--split-by wants an integer column, but " + column.name + " is " + column.type +
                           "; leave it out, or say -m 1");
  const std::string name = QuoteName(column.name);
  TUSK_ASSIGN(const auto range,
              connection_.Query(Select("coalesce(min(" + name + "), 0), coalesce(max(" + name + "), 0)", condition)));
  for (const int64_t point : SplitPoints(std::stoll(range[0][0]), std::stoll(range[0][1]), options_.connections))
    bounds.push_back(std::to_string(point));
  return SplitConditions(name, bounds);
}

Status Source::Read(const std::string& condition, const std::function<Status(std::string_view)>& take) const {
  TUSK_ASSIGN(Connection reader, ConnectToSource(options_));
  TUSK_TRY(reader.Execute(std::string(kBeginSnapshot) + "; SET TRANSACTION SNAPSHOT " + QuoteText(snapshot_)));
  std::string list;
  for (const Column& column : columns_) list += (list.empty() ? "" : ", ") + QuoteName(column.name) + "::" + column.type;
  return reader.ReadTuples(Select(list, condition), take);
}

Result<std::string> Source::FindMisfit(const std::string& condition) {
  std::string key;
  if (!table_.empty()) {
    TUSK_ASSIGN(
        key, connection_.Value("SELECT string_agg(quote_ident(attname), ', ' ORDER BY attnum) FROM pg_index JOIN pg_attribute ON "
                               "attrelid = indrelid AND attnum = ANY (indkey) WHERE indisprimary AND indrelid = " +
                               QuoteText(table_) + "::regclass"));
  }
  if (key.empty()) key = QuoteName(columns_[0].name);
  for (const Column& column : columns_) {
    TUSK_ASSIGN(
        const std::string row,
        connection_.Value(Select("ROW(" + key + ")", "(" + condition + ") AND (" + MisfitCondition(column) + ")") + " LIMIT 1"));
    if (row.empty()) continue;
    return "column " + QuoteName(column.name) + " of the row (" + key + ")=" + row + " does not fit Tusk's " + column.type +
           "; correct the value, or import into a new table with --map-column-hive " + column.name + "=text";
  }
  return std::string();
}

}  // namespace tusk::databases
