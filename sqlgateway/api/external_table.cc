#include "sqlgateway/api/external_table.h"

#include <utility>

#include "common/base/try.h"
#include "sqlgateway/api/field_fit.h"
#include "sqlgateway/execution/warehouse/files/file_tables.h"
#include "sqlgateway/execution/warehouse/files/foreign_tables.h"

namespace tusk::sql {
namespace {

// Describes the columns as a Delta table would store them, so that the same fields fit them.
Result<tables::Metadata> StoredColumnsOf(engine::Engine& engine, const std::vector<engine::TextColumn>& columns) {
  tables::Metadata metadata;
  for (const engine::TextColumn& column : columns) {
    TUSK_ASSIGN(const engine::TypeFacts facts, engine.Facts(types::EngineTypeOf(column.type)));
    metadata.fields.push_back({column.name, column.type.Is(types::oid::kNumeric) ? "decimal" : facts.delta});
  }
  return metadata;
}

}  // namespace

engine::TableData ExternalRows::Only(std::vector<tables::DataFile> share) const {
  auto snapshot = std::make_shared<tables::Snapshot>();
  snapshot->metadata = files.snapshot->metadata;
  snapshot->files = std::move(share);
  return {std::move(snapshot), files.folder};
}

Result<std::optional<ExternalRows>> PlanExternalRows(warehouse::Warehouse& warehouse, const std::string& name,
                                                     const std::vector<RowField>& fields, bool is_followed) {
  TUSK_ASSIGN(const warehouse::TableName parsed, warehouse::ParseTableName(name));
  const auto relation = warehouse.NewContext("").names.Find(parsed.name);
  if (!relation.ok()) return ToPlainStatus(relation.status());
  if (!*relation || !(*relation)->Is(catalog::Definition::Kind::kFiles)) return std::optional<ExternalRows>();
  if (warehouse::IsForeignTable(**relation))
    return ToPlainStatus(warehouse::RefuseForeignTable(**relation, "reading it in a job"));
  if (parsed.version >= 0) return InvalidArgument("there is no " + name + ", because an external table has no versions");
  const catalog::Definition& definition = *(*relation)->definition;
  const auto path = warehouse::PathOfLocation(warehouse.catalog().files(), definition.location);
  if (!path.ok()) return ToPlainStatus(path.status());
  warehouse::FileQuery query = warehouse::FileQueryOf(definition, "dfs://" + *path);
  query.is_followed = is_followed;

  ExternalRows rows;
  const auto planned =
      warehouse::PlanFileQuery(warehouse.engine(), warehouse.catalog().files(), query, [&rows](engine::TableData data) {
        rows.files = std::move(data);
        return std::string("share");
      });
  if (!planned.ok()) return ToPlainStatus(planned.status());
  if (rows.files.snapshot == nullptr || !engine::IsTextTable(rows.files.snapshot->metadata))
    return InvalidArgument("cannot read the Parquet files of the external table " + name + "; make them a Delta table first");
  const auto columns = StoredColumnsOf(warehouse.engine(), query.columns);
  if (!columns.ok()) return ToPlainStatus(columns.status());
  TUSK_ASSIGN(const std::string list, ReadList(name, *columns, fields));
  rows.sql = "SELECT " + list + " FROM (" + planned->sql + ")";
  return std::optional(std::move(rows));
}

}  // namespace tusk::sql
