#include "ingest/databases/verify/verify_tool.h"

#include <algorithm>
#include <charconv>
#include <iostream>

#include "common/base/try.h"
#include "common/text/ascii.h"
#include "common/text/sql_template.h"
#include "ingest/databases/drivers/snapshot.h"
#include "ingest/databases/sqoop/hive_table_name.h"
#include "ingest/databases/verify/aligned_snapshots.h"
#include "ingest/databases/verify/table_check.h"
#include "sqlgateway/storage/remote/subscription.h"
#include "sqlgateway/storage/subscriptions/status.h"
#include "sqlgateway/values/protocol/settings.h"

namespace tusk::databases {
namespace {

constexpr Flag kVerifyFlags[] = {
    {"subscription", "NAME", "Compares its tables at one position of the source's log, with its own connection"},
    {"table", "NAME", "The source's table; with --subscription, only this one"},
    {"hive-table", "[SCHEMA.]NAME", "The copy; default: the table's name in lower case"},
    {"hive-database", "SCHEMA", "The copy's schema"},
    {"columns", "A,B", "Compares only these columns"},
    {"where", "CONDITION", "The source's rows that the copy should have"},
    {"key", "A,B", "The columns that identify a row; default: the primary key"},
    {"max-differences", "N", "Lists so many of each table; default: 20"},
};

struct Verification {
  VerifiedSnapshot source;
  std::vector<TableCheck> checks;
  bool has_stopped_tables = false;
};

Result<VerifiedSnapshot> TakePlainSnapshots(const Address& address, const std::vector<TableName>& tables, Connection& gateway,
                                            const TableName& any_copy) {
  TUSK_TRY(BeginTuskSnapshot(gateway, any_copy));
  TUSK_ASSIGN(Snapshot snapshot, OpenSnapshot(address, {.tables = tables}));
  for (const std::string& note : snapshot.notes) std::cerr << note << '\n';
  return VerifiedSnapshot{std::move(snapshot.readers[0])};
}

Result<Verification> PrepareImportedTable(const Flags& flags, const config::Config& config, Connection& gateway) {
  if (!flags.Has("table")) return InvalidArgument("name what to compare: --subscription, or --connect and --table");
  TUSK_ASSIGN(const HiveTableName copy,
              ParseHiveTableName("--hive", flags.Get("hive-database"), flags.Get("hive-table"), flags.Get("table")));
  TableCheck check{.source = {flags.Get("schema"), flags.Get("table")},
                   .copy = {copy.schema, copy.table},
                   .columns = SplitList(flags.Get("columns")),
                   .key = SplitList(flags.Get("key")),
                   .where = flags.Get("where")};
  if (check.copy.schema == "default") check.copy.schema = "public";
  TUSK_ASSIGN(const Address address, DatabaseAddress(flags, config));
  TUSK_ASSIGN(auto source, TakePlainSnapshots(address, {check.source}, gateway, check.copy));
  return Verification{std::move(source), {check}};
}

// A publication can leave out rows and columns, and never has generated columns or the rows of inheriting tables.
Status LimitToPublished(Connection& source, const std::vector<std::string>& publications, TableCheck& check) {
  const std::string oid = FormatSql("{}::regclass", SqlString(source.Table(check.source)));
  std::string names;
  for (const std::string& name : publications) names += (names.empty() ? "" : ", ") + text::QuoteSqlString(name);
  // PostgreSQL 14 and earlier lack the columns rowfilter and attnames.
  const std::string published = FormatSql(
      "(SELECT to_jsonb(t) AS p FROM pg_publication_tables t WHERE pubname IN ({}) AND schemaname = {} AND tablename = {}) "
      "published",
      RawSql(names), SqlString(check.source.schema), SqlString(check.source.name));
  TUSK_ASSIGN(check.where, source.Value("SELECT string_agg(coalesce(p->>'rowfilter', 'true'), ' OR ') FROM " + published));
  TUSK_ASSIGN(
      check.skipped_columns,
      source.Values(
          "SELECT attname FROM pg_attribute WHERE attrelid = " + oid +
          " AND attnum > 0 AND (attgenerated <> '' AND current_setting('server_version_num')::int < 180000 OR NOT (SELECT "
          "bool_or(p->'attnames' ? attname) FROM " +
          published + "))"));
  TUSK_ASSIGN(const std::string kind, source.Value("SELECT relkind FROM pg_class WHERE oid = " + oid));
  check.is_only = kind != "p";
  return OkStatus();
}

Result<Verification> PrepareSubscription(const Flags& flags, const config::Config& config, Connection& gateway) {
  for (const std::string name : {"hive-table", "hive-database", "columns", "where", "key"}) {
    if (flags.Has(name)) return InvalidArgument("--" + name + " cannot be combined with --subscription");
  }
  for (const std::string name : {"username", "password", "password-file", "P"}) {
    if (flags.Has(name) && !flags.Has("connect")) return InvalidArgument("the flag " + name + " needs --connect");
  }
  TUSK_ASSIGN(const auto files, ConnectToFiles(config));
  const std::string warehouse = config.Get(sql::kWarehouse), name = flags.Get("subscription");
  const auto all = sql::remote::ListSubscriptions(*files, warehouse);
  TUSK_TRY(all.status().WithContext("only the user who runs the SQL gateway can verify a subscription"));
  const auto subscription = std::ranges::find(*all, name, &sql::remote::Subscription::name);
  if (subscription == all->end()) return NotFound("there is no subscription " + name + "; pg_subscription lists them");
  const std::string folder = sql::remote::SubscriptionFolder(warehouse, *subscription);
  TUSK_ASSIGN(const auto status, sql::subscriptions::ReadStatus(*files, folder));
  sql::remote::OptionMap options = subscription->options;
  const bool reads_log = options["source"] != "polling" && options["source"] != "debezium";
  if (options["source"] == "debezium" && !flags.Has("connect"))
    return InvalidArgument("the subscription reads from Kafka, so name the database with --connect");
  if (reads_log && !subscription->enabled)
    return FailedPrecondition("the subscription is disabled, and cannot catch up; enable it");
  TUSK_ASSIGN(const Address address,
              flags.Has("connect") ? DatabaseAddress(flags, config) : ParseAddress(subscription->connection));

  Verification verification;
  std::vector<TableName> tables;
  for (const auto& table : status ? status->tables : std::vector<sql::subscriptions::TableStatus>()) {
    if (flags.Get("table", table.source_name) != table.source_name) continue;
    if (flags.Get("schema", table.source_schema) != table.source_schema) continue;
    if (table.state == "copying")
      return FailedPrecondition("the table " + table.name + " is being copied; try again when it is ready");
    if (table.state == "stopped") {
      std::cout << table.schema << '.' << table.name << ": STOPPED, " << table.error << '\n';
      verification.has_stopped_tables = true;
      continue;
    }
    tables.push_back({table.source_schema, table.source_name});
    verification.checks.push_back({.source = tables.back(),
                                   .copy = {table.schema, table.name},
                                   .skipped_columns = {options["status_column"]},
                                   .has_output_texts = options["source"] != "polling"});
  }
  if (tables.empty() && verification.has_stopped_tables) return verification;
  if (tables.empty())
    return FailedPrecondition(flags.Has("table") ? "the subscription has no such table" : "the subscription has no tables yet");
  const TableName& any_copy = verification.checks[0].copy;
  TUSK_ASSIGN(verification.source, reads_log ? TakeAlignedSnapshots(*files, folder, address, tables, gateway, any_copy)
                                             : TakePlainSnapshots(address, tables, gateway, any_copy));
  if (address.driver != Driver::kPostgres) return verification;
  // A policy that hides rows from both the subscription and this comparison then causes an error.
  TUSK_TRY(verification.source.reader->Execute("SET row_security = off"));
  if (!reads_log) return verification;
  for (TableCheck& check : verification.checks)
    TUSK_TRY(LimitToPublished(*verification.source.reader, subscription->publications, check));
  return verification;
}

}  // namespace

cli::CommandTree DescribeVerifyTool() {
  cli::CommandTree tree = DescribeFlags({kVerifyFlags, kConnectionFlags});
  tree.examples =
      "The exit code is 0 if all tables are equal, and 4 if one is not.\n\nExample:\n  tusk verify --subscription shop\n";
  return tree;
}

Result<cli::ExitCode> RunVerify(const std::vector<std::string>& words, const config::Config& config) {
  TUSK_ASSIGN(const Flags flags, ParseFlags(words, {kVerifyFlags, kConnectionFlags}));
  const std::string limit = flags.Get("max-differences", "20");
  size_t max_lines = 0;
  const auto [end, error] = std::from_chars(limit.data(), limit.data() + limit.size(), max_lines);
  if (error != std::errc() || *end != '\0') return InvalidArgument("--max-differences wants a number");
  TUSK_ASSIGN(const auto gateway, ConnectToGateway(config));
  TUSK_ASSIGN(const Verification verification, flags.Has("subscription") ? PrepareSubscription(flags, config, *gateway)
                                                                         : PrepareImportedTable(flags, config, *gateway));
  bool is_equal = !verification.has_stopped_tables;
  for (const TableCheck& check : verification.checks) {
    const Result<bool> checked = CheckTable(*verification.source.reader, *gateway, check, max_lines);
    TUSK_TRY(checked.status().WithContext("cannot compare " + check.copy.name));
    TUSK_TRY(verification.source.release(check.source));
    is_equal &= *checked;
  }
  return is_equal ? cli::kExitOk : cli::kExitFindings;
}

}  // namespace tusk::databases
