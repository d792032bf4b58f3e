#include "sqlgateway/execution/warehouse/properties/partitions.h"

#include <algorithm>
#include <utility>

#include "common/base/try.h"
#include "common/text/sql_template.h"
#include "sqlgateway/execution/warehouse/engine_calls.h"
#include "sqlgateway/execution/warehouse/properties/field_properties.h"
#include "sqlgateway/execution/warehouse/rows/row_conditions.h"
#include "sqlgateway/language/dialect/writer.h"

namespace tusk::sql::warehouse {
namespace {

std::string BoundCondition(const std::string& column, const dialect::PartitionBound& bound) {
  if (bound.listed.empty()) {
    return column + " IS NOT NULL" + (bound.from == "MINVALUE" ? "" : " AND " + column + " >= " + bound.from) +
           (bound.to == "MAXVALUE" ? "" : " AND " + column + " < " + bound.to);
  }
  std::string list;
  for (const std::string& value : bound.listed) list += (list.empty() ? "" : ", ") + value;
  return column + " IN (" + list + ")" + (std::ranges::count(bound.listed, "NULL") > 0 ? " OR " + column + " IS NULL" : "");
}

}  // namespace

std::string PartitionColumnOf(const tables::Metadata& table) {
  const std::string& key = table.configuration.at(kPartitionKeyProperty);
  const size_t open = key.find('(');
  return open == key.npos || !key.ends_with(')') ? "" : ParseQualifiedName(key.substr(open + 1, key.size() - open - 2)).name;
}

Result<types::Field> PartitionKeyOf(Context& context, const tables::Metadata& table) {
  TUSK_ASSIGN(const size_t column, ColumnNumber(table, table.name, PartitionColumnOf(table)));
  TUSK_ASSIGN(types::Type type, DeclaredColumnType(context, table.fields[column]));
  return types::Field{table.fields[column].name, std::move(type)};
}

Result<std::string> PartitionCondition(Context& context, const tables::Metadata& table, const dialect::Name& partition) {
  const std::vector<AttachedPartition> partitions = AttachedPartitionsOf(table);
  const auto own = std::ranges::find(partitions, partition, &AttachedPartition::table);
  if (own == partitions.end()) return std::string();
  TUSK_ASSIGN(const types::Field key, PartitionKeyOf(context, table));
  const std::string column = dialect::Identifier(key.name);
  std::string text = own->bound.IsDefault() ? "false" : BoundCondition(column, own->bound);
  for (const AttachedPartition& other : partitions) {
    if (own->bound.IsDefault() && !other.bound.IsDefault()) text += " OR (" + BoundCondition(column, other.bound) + ")";
  }
  TUSK_ASSIGN(const std::string sql,
              AnalyzeCondition(context, "(" + text + (own->bound.IsDefault() ? ") IS NOT TRUE" : ") IS TRUE"), {key}));
  return "(" + sql + ")";
}

Result<Written> RouteToPartitions(Context& context, const Target& table, const Written& written) {
  if (written.files.empty()) return written;
  const tables::Metadata& metadata = table.snapshot->metadata;
  const std::vector<AttachedPartition> partitions = AttachedPartitionsOf(metadata);
  const std::string source = RowSource(context, table, &written.files);
  std::vector<std::string> conditions;
  std::string counts = "count(*)";
  for (const AttachedPartition& partition : partitions) {
    TUSK_ASSIGN(conditions.emplace_back(), PartitionCondition(context, metadata, partition.table));
    counts += ", count(*) FILTER (WHERE " + conditions.back() + ")";
  }
  TUSK_ASSIGN(const auto counted, ReadAllRows(context, "SELECT " + counts + " FROM " + source));
  uint64_t routed = 0;
  for (size_t i = 0; i < partitions.size(); ++i) {
    if (counted.at(0).at(i + 1) == "0") continue;
    TUSK_ASSIGN(const Target partition, OpenForWrite(context, partitions[i].table, catalog::privilege::kInsert));
    if (HasAttachedPartitions(partition.snapshot->metadata))
      return Refuse(sqlstate::kDataCorrupted, "partition \"" + partition.relation.name + "\" has attached partitions itself");
    std::vector<std::string> values;
    for (const tables::Field& field : partition.snapshot->metadata.fields)
      values.push_back(FormatSql("r.{}", SqlName(field.name)));
    TUSK_ASSIGN(Written part, WriteRows(context, partition,
                                        "SELECT " + FittedColumns(partition, values) + " FROM (SELECT * FROM " + source +
                                            " WHERE " + conditions[i] + ") AS r"));
    routed += part.rows;
    AddChange(context, partition, std::move(part), {}, "WRITE");
  }
  // No log has ever named these files. One that stays is left to VACUUM.
  for (const tables::DataFile& file : written.files)
    (void)context.catalog.FilesOfTable(table.relation.folder)
        ->Delete(table.relation.folder + "/" + file.path, false, dfs::Trash::kSkip)
        .ok();
  if (routed != written.rows)
    return Refuse(sqlstate::kCheck, "no partition of relation \"" + table.relation.name + "\" found for row",
                  "Add a partition with CREATE TABLE ... PARTITION OF.");
  return Written{{}, routed};
}

}  // namespace tusk::sql::warehouse
