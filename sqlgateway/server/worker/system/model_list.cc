// The table behind pg_models.
#include "sqlgateway/execution/warehouse/properties/model_property.h"
#include "sqlgateway/server/worker/system/catalog_registry.h"

namespace tusk::sql::worker {
namespace {

// Only the models that the user may read are listed, because a definition shows a query and its results.
CatalogRows ListedModelRows(SystemCatalog& catalog, const engine::VirtualScan&) {
  CatalogRows rows;
  for (const catalog::Relation& relation : catalog.Listed()) {
    if (!relation.is_table()) continue;
    const Result<tables::SnapshotPtr> table = catalog.names().Snapshot(relation);
    if (!table.ok() || !warehouse::IsModel((*table)->metadata)) continue;
    Cells& row = rows.emplace_back(MakeRow(relation.schema, relation.name, relation.owner, (*table)->version));
    if (const auto model = analyzer::DecodeModelDefinition(warehouse::ModelTextOf((*table)->metadata)); model.ok()) {
      std::vector<std::string> sources;
      for (const auto& source : model->sources)
        sources.push_back(source.name + (source.version ? "@" + std::to_string(*source.version) : ""));
      const Cells cells = MakeRow(model->model_type, model->trained_ms, model->training_rows, model->evaluation_rows, sources,
                                  UnlessEmpty(model->transform), model->options, model->query);
      row.insert(row.end(), cells.begin(), cells.end());
    }
    constexpr size_t kModelListColumns = 12;
    row.resize(kModelListColumns);
  }
  return rows;
}

}  // namespace

void AddModelList(CatalogRegistry& registry) {
  registry.AddTable(
      "tusk_models",
      "schema_name VARCHAR, name VARCHAR, owner VARCHAR, version BIGINT, model_type VARCHAR, trained_ms BIGINT, "
      "training_rows BIGINT, evaluation_rows BIGINT, sources VARCHAR[], transform VARCHAR, options VARCHAR, query VARCHAR",
      {}, ListedModelRows);
}

}  // namespace tusk::sql::worker
