// INSERT INTO and INSERT OVERWRITE, for tables and directories.
#include <algorithm>

#include "common/base/try.h"
#include "common/text/ascii.h"
#include "common/text/sql_template.h"
#include "sqlgateway/execution/warehouse/properties/table_properties.h"
#include "sqlgateway/server/worker/hive/file_writer.h"
#include "sqlgateway/server/worker/hive/statements.h"
#include "sqlgateway/server/worker/run_query.h"

namespace tusk::sql::worker {
namespace {

// Returns a value for each of the table's columns. It has no text if the statement gives none.
Result<std::vector<hive::Value>> ValuesForTable(const HiveTable& table, const PartitionFilter& filter,
                                                const std::vector<size_t>& columns, const hive::Translation& rows) {
  if (rows.values.size() != columns.size()) {
    return Refuse(sqlstate::kSyntaxError,
                  "the query has " + std::to_string(rows.values.size()) + " columns, but \"" + table.relation.name + "\" needs " +
                      std::to_string(columns.size()),
                  table.partition_count == 0 ? "" : "Partition columns that have no value in PARTITION come last.");
  }
  std::vector<hive::Value> values(table.columns.size());
  for (size_t i = 0; i < columns.size(); ++i) {
    const hive::Column& column = table.columns[columns[i]];
    auto converted = hive::Convert(rows.values[i], column.type);
    if (!converted.ok())
      return Refuse(sqlstate::kDatatypeMismatch, "column \"" + column.name + "\": " + FromStatus(converted.status()).message);
    values[columns[i]] = std::move(*converted);
  }
  for (size_t i = 0; i < table.partition_count; ++i) {
    const std::optional<std::string>* const text = filter.ValueOf(i);
    const hive::Type& type = table.partition_columns()[i].type;
    if (text == nullptr) continue;
    values[table.data_columns().size() + i] = {
        FormatSql("CAST({} AS {})", *text ? SqlString(**text, text::SqlDialect::kDuckDb) : RawSql("NULL"),
                  RawSql(hive::EngineName(type))),
        type};
  }
  return values;
}

Result<uint64_t> AppendToDeltaTable(Work& work, const HiveTable& table, const std::vector<hive::Value>& values,
                                    const std::string& from) {
  TUSK_ASSIGN(const warehouse::Target target, warehouse::OpenForWrite(work, table.name(), catalog::privilege::kInsert));
  std::vector<std::string> names, expressions;
  for (size_t i = 0; i < values.size(); ++i) {
    if (values[i].sql.empty()) continue;
    names.push_back(table.columns[i].name);
    expressions.push_back(values[i].sql);
  }
  TUSK_ASSIGN(const std::vector<size_t> places, warehouse::PlacesOf(target, names));
  for (const size_t place : places) {
    const tables::Field& field = target.snapshot->metadata.fields[place];
    if (warehouse::IdentityOf(field) == 'a')
      return Refuse("428C9", "cannot insert a value into the identity column \"" + field.name + "\"");
  }
  const std::string select = hive::SelectText(expressions, names, from);
  // The choice between a worker and stages needs the sizes of the tables.
  TUSK_TRY(work.engine.Describe(select).status());
  const warehouse::LoadQuery load = warehouse::PlanLoad(work, target, places, "(" + select + ")");
  TUSK_ASSIGN(warehouse::Written written, warehouse::WriteRows(work, target, load.select, "", ClusterRunner(work)));
  const uint64_t count = written.rows;
  warehouse::AddChange(work, target, std::move(written), {}, "WRITE", load.depends_on_all_rows);
  return count;
}

Result<uint64_t> WriteExternalTable(Work& work, FileChanges& files, const HiveTable& table, const PartitionFilter& filter,
                                    hive::Translation rows, bool overwrite) {
  for (size_t i = 0; i < table.columns.size(); ++i) {
    rows.names.push_back(table.columns[i].name);
    if (!rows.values[i].sql.empty()) continue;
    TUSK_ASSIGN(rows.values[i], hive::Convert({"NULL"}, table.columns[i].type));
  }
  TUSK_ASSIGN(const hive::FileFormat format, hive::FileFormatOf(table.properties));
  TUSK_TRY(CheckOutsideOfTables(work, table.location()));
  TUSK_TRY(warehouse::RequireWriteAccess(work.catalog.files(), table.location(),
                                         "Its owner can make it a Delta table, or give you that access with tusk dfs -setfacl."));
  TUSK_ASSIGN(const std::string staging, files.NewDirectoryIn(table.location()));
  TUSK_ASSIGN(const WrittenFiles written, WriteHiveFiles(work, staging, format, rows, table.partition_count));
  std::map<PartitionKey, std::vector<NewFile>> filled;
  if (const auto key = filter.Key()) filled[*key] = {};
  for (const auto& [texts, new_files] : written.partitions) {
    if (written.rows == 0 && !overwrite) break;
    PartitionKey key;
    for (size_t i = 0; i < texts.size(); ++i) key.push_back(PartitionKeyPart(table.partition_columns()[i], texts[i]));
    std::ranges::copy(new_files, std::back_inserter(filled[key]));
  }
  TUSK_ASSIGN(ExternalPartitions partitions, ExternalPartitions::List(work, table, filter));
  for (const auto& [key, new_files] : filled) TUSK_TRY(partitions.Fill(key, new_files, overwrite, &files));
  TUSK_TRY(partitions.Save(&files));
  return written.rows;
}

Result<uint64_t> InsertIntoDirectory(Work& work, FileChanges& files, const hive::Insert& insert) {
  TUSK_ASSIGN(const hive::FileFormat format, hive::FileFormatOf(insert.properties));
  TUSK_ASSIGN(const hive::Translation rows, TranslateHiveQuery(work, insert.query));
  if (insert.local) return SendHiveLines(work, format, rows);
  TUSK_ASSIGN(const std::string directory, HiveDirectoryOf(work, insert.directory));
  TUSK_TRY(CheckMayEmpty(work, directory));
  TUSK_ASSIGN(const std::string staging, files.NewDirectoryIn(directory));
  TUSK_ASSIGN(WrittenFiles written, WriteHiveFiles(work, staging, format, rows, 0));
  std::vector<NewFile>& new_files = written.partitions[{}];
  // Scripts fetch a small result by this name.
  if (new_files.size() == 1) new_files[0].name = new_files[0].name.ends_with(".gz") ? "000000_0.gz" : "000000_0";
  TUSK_TRY(files.ReplaceFiles(directory, new_files));
  return written.rows;
}

Status CheckDynamicPartitions(const Work& work, const HiveTable& table, const PartitionFilter& filter,
                              const hive::Insert& insert) {
  if (filter.Key()) return OkStatus();
  const hive::Settings settings = HiveSettingsOf(work.state);
  const bool is_strict = text::EqualsIgnoreCase(*hive::SettingValue(settings, "hive.exec.dynamic.partition.mode"), "strict");
  if (!hive::IsEnabled(settings, "hive.exec.dynamic.partition") || (is_strict && filter.ValueOf(0) == nullptr)) {
    return Refuse(sqlstate::kInvalidParameter,
                  "the settings do not allow these dynamic partitions of \"" + table.relation.name + "\"",
                  "Set hive.exec.dynamic.partition=true and hive.exec.dynamic.partition.mode=nonstrict.");
  }
  if (insert.if_not_exists) return Refuse(sqlstate::kSyntaxError, "IF NOT EXISTS needs a value for every partition column");
  if (!insert.partition.empty() && insert.partition.size() < table.partition_count)
    return Refuse(sqlstate::kSyntaxError, "PARTITION must name every partition column of \"" + table.relation.name + "\"");
  for (size_t i = 1; i < table.partition_count; ++i) {
    if (filter.ValueOf(i) != nullptr && filter.ValueOf(i - 1) == nullptr)
      return Refuse(sqlstate::kSyntaxError, "a partition column with a value cannot follow a dynamic one");
  }
  return CheckOrderOfDynamicColumns(table, insert.partition);
}

Result<uint64_t> InsertIntoTable(Work& work, FileChanges& files, const hive::Insert& insert) {
  TUSK_ASSIGN(const HiveTable table, OpenHiveTarget(work, insert.table));
  TUSK_ASSIGN(const PartitionFilter filter, PartitionFilter::Of(table, insert.partition));
  TUSK_TRY(CheckDynamicPartitions(work, table, filter, insert));
  if (insert.if_not_exists) {
    TUSK_ASSIGN(const std::vector<std::string> existing, PartitionNames(work, table, filter));
    if (!existing.empty()) return work.Notice("the partition " + existing[0] + " already exists, skipping"), uint64_t{0};
  }
  TUSK_ASSIGN(const std::vector<size_t> columns, InsertedColumns(table, filter, insert.columns));
  std::vector<hive::Type> types;
  for (const size_t column : columns) types.push_back(table.columns[column].type);
  TUSK_ASSIGN(const hive::Translation rows, TranslateHiveQuery(work, insert.query, types));
  return InsertRows(work, files, table, filter, columns, rows, insert.overwrite);
}

// One clause would replace the rows that another has written.
Status CheckInsertsAreDisjoint(Work& work, const std::vector<hive::Insert>& inserts) {
  struct Written {
    std::string location;
    PartitionFilter filter;
    bool overwrite;
  };
  std::vector<Written> earlier;
  for (const hive::Insert& insert : inserts) {
    if (!insert.directory.empty()) continue;
    TUSK_ASSIGN(const HiveTable table, OpenHiveTarget(work, insert.table));
    TUSK_ASSIGN(PartitionFilter filter, PartitionFilter::Of(table, insert.partition));
    for (const Written& other : earlier) {
      if (other.location != table.location() || !(insert.overwrite || other.overwrite) || !filter.Overlaps(other.filter))
        continue;
      return Refuse(sqlstate::kNotSupported,
                    "two INSERT clauses could write the same partition of \"" + table.relation.name + "\", and one replaces it",
                    "Combine their queries with UNION ALL.");
    }
    earlier.push_back({table.location(), std::move(filter), insert.overwrite});
  }
  return OkStatus();
}

}  // namespace

Status CheckOrderOfDynamicColumns(const HiveTable& table, const hive::PartitionSpec& spec) {
  const auto columns = table.partition_columns();
  auto next = columns.begin();
  for (const hive::PartitionValue& each : spec) {
    if (!each.value) next = std::ranges::find(next, columns.end(), each.column, &hive::Column::name);
    if (next == columns.end())
      return Refuse(sqlstate::kSyntaxError, "PARTITION must name dynamic columns in the order of the table");
  }
  return OkStatus();
}

Result<std::vector<size_t>> InsertedColumns(const HiveTable& table, const PartitionFilter& filter,
                                            const std::vector<std::string>& names) {
  std::vector<size_t> open, named;
  for (size_t i = 0; i < table.columns.size(); ++i) {
    if (i < table.data_columns().size() || filter.ValueOf(i - table.data_columns().size()) == nullptr) open.push_back(i);
  }
  for (const std::string& name : names) {
    const auto found = std::ranges::find_if(open, [&](size_t i) { return text::EqualsIgnoreCase(table.columns[i].name, name); });
    if (found == open.end())
      return Refuse(sqlstate::kUndefinedColumn,
                    "\"" + table.relation.name + "\" has no column \"" + name + "\" that still needs a value");
    named.push_back(*found);
    open.erase(found);
  }
  return names.empty() ? open : named;
}

Result<uint64_t> InsertRows(Work& work, FileChanges& files, const HiveTable& table, const PartitionFilter& filter,
                            const std::vector<size_t>& columns, const hive::Translation& rows, bool overwrite) {
  TUSK_ASSIGN(const std::vector<hive::Value> values, ValuesForTable(table, filter, columns, rows));
  if (table.is_external()) return WriteExternalTable(work, files, table, filter, {{}, values, rows.from}, overwrite);
  if (!overwrite) return AppendToDeltaTable(work, table, values, rows.from);
  uint64_t count = 0;
  TUSK_TRY(OverwriteDeltaPartitions(work, table, filter, [&]() -> Status {
    TUSK_ASSIGN(count, AppendToDeltaTable(work, table, values, rows.from));
    return OkStatus();
  }));
  return count;
}

Result<Outcome> RunHive(Work& work, FileChanges& files, const hive::Inserts& inserts) {
  // Every branch of FROM ... INSERT ... INSERT reads the tables as they were before the first.
  work.names.KeepSnapshots();
  if (inserts.inserts.size() > 1) TUSK_TRY(CheckInsertsAreDisjoint(work, inserts.inserts));
  uint64_t total = 0;
  for (const hive::Insert& insert : inserts.inserts) {
    if (insert.local && inserts.inserts.size() > 1)
      return Refuse(sqlstate::kNotSupported, "a LOCAL DIRECTORY is not supported among several inserts",
                    "Write it with a statement of its own.");
    TUSK_ASSIGN(const uint64_t count,
                insert.directory.empty() ? InsertIntoTable(work, files, insert) : InsertIntoDirectory(work, files, insert));
    total += count;
  }
  return Outcome{inserts.inserts[0].local ? "COPY" : "INSERT 0", nullptr, true, total};
}

}  // namespace tusk::sql::worker
