#include "sqlgateway/tools/shell/hive_import.h"

#include <algorithm>
#include <iostream>

#include "common/text/ascii.h"
#include "sqlgateway/language/metastore/import_script.h"
#include "sqlgateway/tools/shell/metastore_client.h"
#include "sqlgateway/values/protocol/sql_error.h"

namespace tusk::sql::shell {
namespace {

class HiveImport {
 public:
  using Names = std::vector<std::string>;
  HiveImport(MetastoreClient& source, const metastore::LocationMap& map, const HiveFlags& flags)
      : source_(source), map_(map), flags_(flags) {}

  Status AddDatabases(const Names& databases) {
    for (const std::string& database : databases) TUSK_TRY(SkipIfRefused("the database " + database, AddDatabase(database)));
    for (const metastore::Table& view : metastore::InOrderOfDependency(std::move(views_)))
      TUSK_TRY(SkipIfRefused("the view " + view.database + "." + view.name, Print(metastore::ImportStatement(view, map_))));
    if (!std::cout.flush()) return Unavailable("cannot write the script");
    return skipped_ == 0 ? OkStatus()
                         : FailedPrecondition("the script has " + std::to_string(printed_) + " statements, and lacks the " +
                                              std::to_string(skipped_) + " objects named above");
  }

 private:
  static Status Refusal(const Status& status) {
    return status.ok() ? status : FailedPrecondition(ToPlainStatus(status).message());
  }

  Status SkipIfRefused(const std::string& what, const Status& status) {
    if (status.code() != Code::kFailedPrecondition) return status;
    ++skipped_;
    std::cerr << "skipped " << what << ": " << status.message() << '\n';
    return OkStatus();
  }

  Status Print(const Result<std::string>& statement) {
    TUSK_TRY(Refusal(statement.status()));
    ++printed_;
    std::cout << *statement << ";\n\n";
    return OkStatus();
  }

  Status AddDatabaseItself(const std::string& name) {
    if (name == "default") return OkStatus();
    if (name == "public")
      return FailedPrecondition("in Tusk, public is another name of default; move its tables to another database");
    TUSK_ASSIGN(metastore::Database database, source_.Get<metastore::Database>("get_database", {metastore::ToThrift(name)}));
    if (const Status mapped = map_.Apply(database.location).status(); !mapped.ok()) {
      TUSK_TRY(SkipIfRefused("the location of the database " + name, Refusal(mapped)));
      database.location.clear();
    }
    return Print(metastore::ImportStatement(database, map_));
  }

  Status AddDatabase(const std::string& name) {
    constexpr size_t kTablesPerReport = 500;
    TUSK_TRY(AddDatabaseItself(name));
    TUSK_ASSIGN(const Names tables, source_.Get<Names>("get_all_tables", {metastore::ToThrift(name)}));
    const std::string prefix = name + ".";
    for (size_t i = 0; i < tables.size(); ++i) {
      if (i % kTablesPerReport == 0 && !flags_.silent)
        std::cerr << "reading " << name << ": " << tables.size() - i << " tables left\n";
      TUSK_TRY(SkipIfRefused("the table " + prefix + tables[i], AddTable(name, tables[i])));
    }
    TUSK_ASSIGN(const Names functions,
                source_.Get<Names>("get_functions", {metastore::ToThrift(name), thrift::ThriftValue::Binary("*")}));
    for (const std::string& function : functions)
      TUSK_TRY(SkipIfRefused("the function " + prefix + function,
                             FailedPrecondition("Tusk keeps no Java functions; use CREATE TEMPORARY FUNCTION in Spark")));
    return OkStatus();
  }

  Status AddTable(const std::string& database, const std::string& name) {
    TUSK_ASSIGN(metastore::Table table, source_.GetTable(database, name));
    if (table.type == metastore::kVirtualView) {
      views_.push_back(std::move(table));
      return OkStatus();
    }
    Result<std::string> statement = metastore::ImportStatement(table, map_, flags_.keeps_managed);
    if (statement.ok() && metastore::ListsPartitions(table)) TUSK_TRY(AppendPartitions(table, &*statement));
    return Print(statement);
  }

  Status AppendPartitions(const metastore::Table& table, std::string* statement) {
    // This is the default of hive.metastore.batch.retrieve.max.
    constexpr std::ptrdiff_t kBatch = 300;
    const thrift::ThriftValue database = metastore::ToThrift(table.database), name = metastore::ToThrift(table.name);
    TUSK_ASSIGN(
        const Names names,
        source_.Get<Names>("get_partition_names", {database, name, thrift::ThriftValue::Number(thrift::ThriftType::kI16, -1)}));
    for (std::ptrdiff_t first = 0; first < std::ssize(names); first += kBatch) {
      const Names batch(names.begin() + first, names.begin() + std::min(first + kBatch, std::ssize(names)));
      TUSK_ASSIGN(const auto partitions, source_.Get<std::vector<metastore::Partition>>(
                                             "get_partitions_by_names", {database, name, metastore::ToThrift(batch)}));
      if (partitions.size() != batch.size()) return FailedPrecondition("its partitions have changed meanwhile; stop its writers");
      for (const metastore::Partition& partition : partitions) {
        const Result<std::string> clause = metastore::ImportClause(table, partition, map_);
        TUSK_TRY(Refusal(clause.status()));
        *statement += *clause;
      }
    }
    return OkStatus();
  }

  MetastoreClient& source_;
  const metastore::LocationMap& map_;
  const HiveFlags& flags_;
  std::vector<metastore::Table> views_;
  size_t printed_ = 0, skipped_ = 0;
};

}  // namespace

Status PrintHiveImport(const HiveFlags& flags) {
  TUSK_ASSIGN(const metastore::LocationMap map, metastore::LocationMap::Parse(flags.location_map));
  const auto source = MetastoreClient::Connect(flags.metastore, flags.metastore_principal);
  TUSK_TRY(source.status().WithContext(flags.metastore));
  const Result<HiveImport::Names> databases = (*source)->Get<HiveImport::Names>("get_all_databases", {});
  const std::string advice = flags.metastore_principal.empty() ? " (with Kerberos, give --principal)" : "";
  TUSK_TRY(databases.status().WithContext("cannot list the databases of " + flags.metastore + advice));
  const Status printed = HiveImport(**source, map, flags)
                             .AddDatabases(flags.database.empty() ? *databases : std::vector{text::ToLower(flags.database)});
  return printed.code() == Code::kFailedPrecondition ? printed : printed.WithContext("the script is incomplete");
}

}  // namespace tusk::sql::shell
