#include "sqlgateway/execution/models/model_table.h"

#include <algorithm>
#include <set>
#include <utility>

#include "common/base/try.h"
#include "common/text/sql_quoting.h"
#include "sqlgateway/execution/warehouse/names/analysis.h"
#include "sqlgateway/execution/warehouse/names/dependencies.h"
#include "sqlgateway/execution/warehouse/properties/model_property.h"

namespace tusk::sql::models {
namespace {

// The worker has several copies while it writes the row, and each thread of a query that predicts has one.
constexpr size_t kMaxModelBytes = size_t{128} << 20;

// Returns a text that differs between two models if a view with this query would get other columns from them.
std::string ShapeOfResults(const analyzer::ModelDefinition& model, const std::string& query) {
  std::string shape = std::to_string(static_cast<int>(model.task)) + " " + std::to_string(model.components);
  const auto add = [&shape](const analyzer::ModelColumn& column) {
    shape += " " + text::QuoteSqlName(column.name) + column.type;
  };
  if (model.label) add(*model.label);
  if (model.recommends()) std::ranges::for_each(model.features, add);
  const bool has_weights = query.find("ml.weights(") != std::string::npos;
  if (model.recommends() || has_weights) shape += " " + model.model_type + (model.classes.size() > 2 ? " with classes" : "");
  if (query.find("ml.confusion_matrix(") == std::string::npos) return shape;
  for (const std::string& label : model.classes) shape += " " + text::QuoteSqlName(label);
  return shape;
}

// The names in the query of a materialized view have their schemas.
Status AnalyzeDependentView(warehouse::Context& context, const warehouse::Dependent& view) {
  if (view.holder.Is(catalog::Definition::Kind::kView)) return warehouse::AnalyzeStoredView(context.names, view.holder).status();
  return view.holder.is_table() ? warehouse::ColumnsOfView(context, view.text.text).status() : OkStatus();
}

std::string SourceName(const catalog::Catalog& catalog, const std::string& folder) {
  const std::string prefix = catalog.warehouse() + "/";
  std::string name = folder.starts_with(prefix) ? folder.substr(prefix.size()) : "";
  if (std::ranges::count(name, '/') != 1 || name.starts_with('.') || warehouse::IsHiddenPath(folder)) return "dfs://" + folder;
  return name.replace(name.find('/'), 1, ".");
}

}  // namespace

std::vector<dialect::ColumnDefinition> ModelTableColumns() {
  return {{.name = "id", .declared = "text"},
          {.name = "definition", .declared = "text"},
          {.name = "parameters", .declared = "bytea"}};
}

Result<warehouse::Written> WriteModelRow(warehouse::Context& context, const warehouse::Target& table,
                                         const analyzer::ModelDefinition& definition, std::string parameters) {
  if (parameters.size() > kMaxModelBytes) {
    return Refuse("54000", "the model has " + std::to_string(parameters.size() >> 20) + " MiB, but at most 128 MiB can be stored",
                  "Use fewer factors, trees or categories.");
  }
  std::vector<engine::Parameter> values{{definition.id, types::oid::kText},
                                        {analyzer::EncodeModelDefinition(definition), types::oid::kText}};
  values.push_back({std::move(parameters), types::oid::kBytea, true});
  const std::span<const engine::Parameter> given = std::exchange(context.parameters, values);
  Result<warehouse::Written> written = warehouse::WriteRows(context, table, warehouse::FittedRows(table, "SELECT $1, $2, $3"));
  context.parameters = given;
  return written;
}

Status ReplaceModel(warehouse::Context& context, const warehouse::Target& table, warehouse::Written row,
                    const analyzer::ModelDefinition& definition) {
  std::vector<warehouse::Dependent> views;
  if (warehouse::IsModel(table.snapshot->metadata))
    views = warehouse::DependentsOf(context.names,
                                    {warehouse::ObjectId::Kind::kRelation, {table.relation.schema, table.relation.name}});
  std::erase_if(views, [&context](const warehouse::Dependent& view) { return !AnalyzeDependentView(context, view).ok(); });
  std::vector<std::string> removed;
  for (const tables::DataFile& file : table.snapshot->files) removed.push_back(file.path);
  warehouse::AddChange(context, table, std::move(row), std::move(removed), "CREATE MODEL", true);
  tables::Metadata metadata = table.snapshot->metadata;
  metadata.configuration[analyzer::kModelProperty] = analyzer::EncodeModelDefinition(definition);
  warehouse::ChangeMetadata(context, table, std::move(metadata), "CREATE MODEL");
  for (const warehouse::Dependent& view : views) {
    const Status analyzed = AnalyzeDependentView(context, view);
    if (analyzed.ok()) continue;
    return Refuse(sqlstate::kDependentObjects,
                  "cannot replace model \"" + table.relation.name + "\", because \"" + view.holder.name +
                      "\" would fail: " + FromStatus(analyzed).message,
                  "Give the view's rows what the new model needs, or drop the view first.");
  }
  return OkStatus();
}

Result<std::vector<analyzer::ModelDefinition::Source>> SourcesOf(warehouse::Context& context, const std::string& sql) {
  std::set<std::pair<std::string, std::optional<int64_t>>> found;
  warehouse::NameResolver& names = context.names;
  context.engine.UseTables([&](const std::string& schema, const std::string& name) {
    Result<engine::Found> relation = names.ForEngine(schema, name);
    if (const auto* const table = relation.ok() ? std::get_if<engine::TableData>(&*relation) : nullptr) {
      const bool has_version = table->snapshot->version >= 0 && context.transaction.Find(table->folder) == nullptr;
      found.emplace(SourceName(context.catalog, table->folder),
                    has_version ? std::optional(table->snapshot->version) : std::nullopt);
    }
    return relation;
  });
  const Status described = context.engine.Describe(sql).status();
  context.engine.UseTables(
      [&names](const std::string& schema, const std::string& name) { return names.ForEngine(schema, name); });
  TUSK_TRY(described);
  std::vector<analyzer::ModelDefinition::Source> sources;
  for (const auto& [name, version] : found) sources.push_back({name, version});
  return sources;
}

Status CheckViewsKeepColumns(warehouse::Context& context, const warehouse::Target& table,
                             const analyzer::ModelDefinition& replacement) {
  const Result<analyzer::ModelDefinition> current =
      analyzer::DecodeModelDefinition(warehouse::ModelTextOf(table.snapshot->metadata));
  if (!current.ok()) return OkStatus();
  const dialect::Name name{table.relation.schema, table.relation.name};
  for (const warehouse::Dependent& view : warehouse::DependentsOf(context.names, {warehouse::ObjectId::Kind::kRelation, name})) {
    if (ShapeOfResults(*current, view.text.text) == ShapeOfResults(replacement, view.text.text)) continue;
    return Refuse(sqlstate::kDependentObjects,
                  "cannot replace model \"" + name.name + "\" by one that returns other columns, because \"" + view.holder.name +
                      "\" depends on it",
                  "Keep the label and the kind of prediction, or drop the view first.");
  }
  return OkStatus();
}

}  // namespace tusk::sql::models
