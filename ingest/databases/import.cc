#include "ingest/databases/import.h"

#include <algorithm>

#include "common/base/random.h"
#include "common/base/try.h"
#include "common/text/ascii.h"
#include "ingest/databases/parallel_copy.h"
#include "ingest/databases/source.h"

namespace tusk::databases {
namespace {

// As in Hive, the names of the target are in lower case.
std::string TargetName(const std::string& name) { return QuoteName(text::ToLower(name)); }

Result<std::string> TargetTable(const ImportOptions& options) {
  auto parts = options.hive_table.empty() ? std::vector{options.table} : SplitList(options.hive_table, '.');
  if (!options.hive_database.empty()) parts.insert(parts.begin(), options.hive_database);
  if (parts.size() == 1) return TargetName(parts[0]);
  if (parts.size() != 2) return InvalidArgument("--hive-table wants TABLE, or SCHEMA.TABLE without --hive-database");
  return (text::ToLower(parts[0]) == "default" ? "public" : TargetName(parts[0])) + "." + TargetName(parts[1]);
}

// A column of another type would round or misread the binary values.
Status CheckExistingTable(Connection& gateway, const std::string& table, const std::vector<Column>& columns) {
  const std::string oid = QuoteText(table) + "::regclass";
  TUSK_ASSIGN(const auto existing,
              gateway.Query("SELECT attname, format_type(atttypid, atttypmod) FROM pg_attribute WHERE attrelid = " + oid));
  for (const Column& column : columns) {
    if (std::ranges::count(existing, std::vector{text::ToLower(column.name), column.type}) > 0) continue;
    return FailedPrecondition("the table has no column " + TargetName(column.name) + " of type " + column.type +
                              "; alter or drop the table, or choose columns with --columns");
  }
  TUSK_ASSIGN(const std::string partitioned, gateway.Value("SELECT 1 FROM pg_partitioned_table WHERE partrelid = " + oid));
  if (partitioned.empty()) return OkStatus();
  return FailedPrecondition(
      "the table is partitioned, which can turn empty texts into NULL; import into another, and use INSERT ... SELECT");
}

Status PrepareTable(const ImportOptions& options, Connection& gateway, const std::string& table,
                    const std::vector<Column>& columns) {
  TUSK_ASSIGN(const std::string existing, gateway.Value("SELECT to_regclass(" + QuoteText(table) + ")"));
  if (existing.empty() || options.must_create) {
    std::string list;
    for (const Column& column : columns) list += (list.empty() ? "" : ", ") + TargetName(column.name) + " " + column.type;
    return gateway.Execute("CREATE TABLE " + table + " (" + list + ")");
  }
  // Changing a property makes this transaction conflict with any other import that commits from here on.
  if (options.overwrite || !options.incremental.empty())
    TUSK_TRY(gateway.Execute("ALTER TABLE " + table + " SET (sqoop_run = '" + std::to_string(SecureRandom64()) + "')"));
  TUSK_TRY(CheckExistingTable(gateway, table, columns));
  return options.overwrite ? gateway.Execute("TRUNCATE " + table) : OkStatus();
}

// Returns the condition for the rows that are new. It fails rather than skip a row that is below the table's position.
Result<std::string> NewRows(const ImportOptions& options, Source& source, Connection& gateway, const std::string& table) {
  TUSK_ASSIGN(const Column check, source.Find("--check-column", options.check_column));
  const std::string theirs = QuoteName(check.name), ours = TargetName(check.name);
  const auto above_start = [&](const std::string& column) {
    return options.last_value.empty() ? std::string("true") : column + " > " + QuoteText(options.last_value);
  };
  TUSK_ASSIGN(const uint64_t nulls, source.Count(theirs + " IS NULL"));
  if (nulls > 0)
    return FailedPrecondition("the check column " + theirs + " is NULL in " + std::to_string(nulls) +
                              " rows; fill it, or exclude them with --where");
  TUSK_ASSIGN(const auto held, gateway.Query("SELECT max(" + ours + "), count(*) FROM " + table + " WHERE " + above_start(ours)));
  const std::string& position = held[0][0];
  std::string condition = above_start(theirs);
  if (!position.empty()) {
    TUSK_ASSIGN(const uint64_t older, source.Count(condition + " AND " + theirs + " <= " + QuoteText(position)));
    if (older > std::stoull(held[0][1])) {
      return FailedPrecondition(
          "up to " + theirs + " = " + position + ", the source has " + std::to_string(older) + " rows and the table only " +
          held[0][1] + "; import all again with --hive-overwrite, or accept the gap with --last-value " + QuoteText(position));
    }
    condition = theirs + " > " + QuoteText(position);
  }
  return source.newest().empty() ? "false" : condition + " AND " + theirs + " <= " + QuoteText(source.newest());
}

Result<uint64_t> LoadRows(const ImportOptions& options, Connection& gateway, const std::string& table) {
  TUSK_ASSIGN(Source source, Source::Open(options));
  TUSK_TRY(gateway.Execute("BEGIN ISOLATION LEVEL READ COMMITTED"));
  TUSK_TRY(PrepareTable(options, gateway, table, source.columns()));
  std::string condition = "true", list;
  if (!options.incremental.empty()) {
    TUSK_ASSIGN(condition, NewRows(options, source, gateway, table));
  }
  TUSK_ASSIGN(auto splits, source.Split(condition));
  for (std::string& split : splits) split = condition + " AND (" + split + ")";
  for (const Column& column : source.columns()) list += (list.empty() ? "" : ", ") + TargetName(column.name);
  TUSK_TRY(gateway.BeginLoad(table + " (" + list + ")"));
  TUSK_ASSIGN(const uint64_t sent, CopyInParallel(source, splits, gateway));
  const auto stored = gateway.EndLoad();
  if (!stored.ok()) {
    const auto misfit = source.FindMisfit(condition);
    return misfit.ok() && !misfit->empty() ? stored.status().WithContext(*misfit) : stored.status();
  }
  if (*stored != sent) return Internal(std::to_string(sent) + " rows were read, but " + std::to_string(*stored) + " were stored");
  return sent;
}

}  // namespace

Result<std::string> ImportTable(const ImportOptions& options, Connection& gateway) {
  TUSK_ASSIGN(const std::string table, TargetTable(options));
  const auto rows = LoadRows(options, gateway, table);
  TUSK_TRY(rows.status().WithContext("nothing was imported into " + table));
  const bool can_repeat = options.overwrite || !options.incremental.empty();
  TUSK_TRY(gateway.Execute("COMMIT").WithContext(
      can_repeat ? "the commit was not confirmed; run the same command again"
                 : "the commit was not confirmed; count the table's rows before you run the command again"));
  return "rows imported into " + table + ": " + std::to_string(*rows);
}

}  // namespace tusk::databases
