#include "sqlgateway/server/worker/hive/dumped_labels.h"

#include <algorithm>

#include "common/base/try.h"
#include "sqlgateway/execution/warehouse/engine_calls.h"
#include "sqlgateway/language/hive/storage.h"
#include "sqlgateway/server/worker/authorize.h"
#include "sqlgateway/server/worker/hive/database_attributes.h"
#include "sqlgateway/server/worker/operations/dependents.h"
#include "sqlgateway/server/worker/operations/drop.h"
#include "sqlgateway/server/worker/system/built_in_objects.h"

namespace tusk::sql::worker {
namespace {

CatalogRows LabelRows(SystemCatalog& system, const engine::VirtualScan&) {
  CatalogRows rows;
  if (!system.IsDumping()) return rows;
  for (const catalog::Schema& schema : system.Schemas()) {
    if (schema.name == catalog::kTemporary) continue;
    auto stored = StoredDatabaseAttributes(system.catalog(), schema.name);
    if (stored.status().code() == Code::kPermissionDenied) continue;  // The dump has none of its relations either.
    const DatabaseAttributes attributes = warehouse::OrThrow(std::move(stored));
    if (attributes.location.empty() && attributes.properties.empty()) continue;
    rows.push_back(MakeRow(schema.oid, class_oid::kSchema, 0, "schema", schema.oid, schema.name, "tusk",
                           DatabaseAttributesJson(attributes)));
  }
  for (const catalog::Relation& view : system.Listed()) {
    if (!view.Is(catalog::Definition::Kind::kView) || !HivePropertiesOf(*view.definition).contains(hive::kViewTextProperty))
      continue;
    const catalog::Definition carried{.options = view.definition->options, .columns = view.definition->columns};
    rows.push_back(MakeRow(view.oid, class_oid::kRelation, 0, "view", system.SchemaOid(view.schema), view.name, "tusk",
                           catalog::ToJson(carried)));
  }
  return rows;
}

Status LabelDoesNotFit(const std::string& name) {
  return Refuse(sqlstate::kInvalidParameter, "the label does not fit \"" + name + "\"", "Use the label as pg_dump wrote it.");
}

Status RestoreSchemaLabel(Work& work, const std::string& schema, const std::string& label) {
  TUSK_TRY(RequireSchemaOwner(work, schema));
  if (work.transaction.HasSchema(schema).has_value())
    return Refuse(sqlstate::kNotSupported, "cannot label the schema \"" + schema + "\" in the transaction that creates it",
                  "Restore without --single-transaction.");
  const std::optional<DatabaseAttributes> dumped = ParseDatabaseAttributes(label);
  if (!dumped) return LabelDoesNotFit(schema);
  hive::CreateTable database;
  database.location = dumped->location;
  database.properties = dumped->properties;
  TUSK_ASSIGN(DatabaseAttributes attributes, DatabaseAttributesOf(work, database));
  TUSK_ASSIGN(attributes.properties["comment"], work.catalog.CommentOf({.name = schema, .owner = ""}));
  return WriteDatabaseAttributes(work, schema, std::move(attributes));
}

Status RestoreViewLabel(Work& work, const dialect::Name& name, const std::string& label) {
  TUSK_ASSIGN(const catalog::Relation view, work.names.Get(name));
  TUSK_TRY(RequireOwner(work, view));
  TUSK_TRY(RequireKind(work, view, dialect::ObjectKind::kView));
  catalog::Definition definition = *view.definition;
  const Result<catalog::Definition> dumped = catalog::ParseDefinition(label);
  constexpr auto kName = &catalog::DefinedColumn::name;
  if (!dumped.ok() || !std::ranges::equal(dumped->columns, definition.columns, {}, kName, kName))
    return LabelDoesNotFit(name.name);
  definition.options = dumped->options;
  std::erase_if(definition.options, [](const auto& option) { return option.first != kHiveViewOption; });
  SetHiveProperties(HivePropertiesOf(*dumped), &definition);
  definition.options.emplace_back(catalog::kReadsAsUserOption, "true");
  definition.columns = dumped->columns;
  ReplaceDefinition(work, view, definition);
  return OkStatus();
}

}  // namespace

void AddLabelTable(CatalogRegistry& registry) {
  registry.AddTable("tusk_labels",
                    "objoid UINTEGER, classoid UINTEGER, objsubid INTEGER, objtype VARCHAR, objnamespace UINTEGER, "
                    "objname VARCHAR, provider VARCHAR, label VARCHAR",
                    {}, LabelRows);
}

Result<Outcome> RestoreLabel(Work& work, const dialect::Comment& label) {
  const std::string text = label.text.value_or("");
  TUSK_TRY(label.kind == dialect::ObjectKind::kSchema ? RestoreSchemaLabel(work, label.name.name, text)
                                                      : RestoreViewLabel(work, label.name, text));
  return Outcome{"SECURITY LABEL"};
}

}  // namespace tusk::sql::worker
