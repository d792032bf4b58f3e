// The rows behind pg_namespace, pg_class, pg_attribute, pg_attrdef and pg_sequence.
#include <algorithm>

#include "sqlgateway/execution/warehouse/engine_calls.h"
#include "sqlgateway/execution/warehouse/sequences.h"
#include "sqlgateway/server/worker/shown_passwords.h"
#include "sqlgateway/server/worker/system/built_in_objects.h"
#include "sqlgateway/server/worker/system/catalog_registry.h"
#include "sqlgateway/server/worker/system/definition_texts.h"
#include "sqlgateway/server/worker/system/dumped_definition.h"
#include "sqlgateway/storage/files/hive_table.h"

namespace tusk::sql::worker {
namespace {

using engine::Cell;
using engine::VirtualScan;

CatalogRows SchemaRows(SystemCatalog& catalog, const VirtualScan& scan) {
  std::vector<catalog::Schema> schemas = catalog.Schemas();
  schemas.push_back({kPgCatalog, kPgCatalogOid, ""});
  schemas.push_back({kInformationSchema, kInformationSchemaOid, ""});
  CatalogRows rows;
  for (const catalog::Schema& schema : schemas) {
    if (!scan.Wants("name", schema.name) || !scan.Wants("oid", std::to_string(schema.oid))) continue;
    rows.push_back(MakeRow(schema.oid, schema.name, schema.owner.empty() ? kSuperuserOid : catalog.UserOid(schema.owner)));
  }
  return rows;
}

std::vector<RelationPtr> RelationsByName(SystemCatalog& catalog, const VirtualScan& scan) {
  std::vector<std::string> schemas;
  for (const catalog::Schema& schema : catalog.Schemas()) {
    if (scan.Wants("schema_name", schema.name) && scan.Wants("schema_oid", std::to_string(schema.oid)))
      schemas.push_back(schema.name);
  }
  const auto all_of_schemas = [&] {
    std::vector<RelationPtr> all;
    for (const std::string& schema : schemas) std::ranges::move(catalog.Relations(schema), std::back_inserter(all));
    return all;
  };
  const VirtualScan::Values* const names = scan.ValuesOf("name");
  if (names == nullptr) return all_of_schemas();
  std::vector<RelationPtr> relations;
  for (const std::string& name : *names) {
    const size_t before = relations.size();
    for (const std::string& schema : schemas) {
      if (RelationPtr relation = catalog.Find({schema, name})) relations.push_back(std::move(relation));
    }
    // Only their tables know the indexes, so an index is looked for only under a name that nothing else has.
    if (relations.size() == before && scan.Wants("kind", "i") &&
        std::ranges::count(SystemRelationRows(), name, &SystemRelationRow::name) == 0)
      return all_of_schemas();
  }
  return relations;
}

// Returns the bound under which the table is attached to another one.
Cell PartitionBoundOf(SystemCatalog& catalog, const RelationDescription& table) {
  const RelationPtr parent = catalog.ParentOf(table);
  return parent ? Cell(parent->FindPartition(table)->bound_text) : Cell();
}

// Returns the options of an external table, or the directory of another table.
std::optional<std::vector<std::string>> RelationOptionsOf(SystemCatalog& catalog, const RelationDescription& relation) {
  // PostgreSQL would refuse the option.
  if (relation.source.is_table())
    return catalog.IsDumping() ? std::nullopt : std::optional(std::vector{"location=" + relation.source.folder});
  if (relation.kind != 'f') return std::nullopt;
  const catalog::Definition files =
      warehouse::OrThrow(DefinitionShownTo(catalog.state().user, catalog.catalog(), relation.source));
  std::vector<std::string> options{"location=" + files.location, "format=" + files.format};
  const auto is_nested = [](const catalog::DefinedColumn& column) {
    return column.type.starts_with("STRUCT(") || column.type.starts_with("MAP(");
  };
  if (catalog.IsDumping() && (files::IsHiveTable(files.options) || std::ranges::any_of(files.columns, is_nested))) {
    options.push_back(std::string(kDumpedDefinitionOption) + "=" + catalog::ToJson(files));
    return options;
  }
  for (const auto& [name, value] : files.options) options.push_back(name + "=" + value);
  return options;
}

void AddRelationRows(SystemCatalog& catalog, const RelationDescription& relation, bool with_size, CatalogRows* rows) {
  const catalog::Relation& source = relation.source;
  const uint32_t schema = catalog.SchemaOid(source.schema), owner = catalog.UserOid(source.owner);
  const RelationSize size = with_size ? SizeOf(relation) : RelationSize();
  const bool is_temporary = source.schema == catalog::kTemporary;
  // In PostgreSQL, foreign keys are triggers. Clients ask for them only if a table has some.
  const bool has_triggers = !relation.foreign_keys.empty() || relation.is_referenced;
  rows->push_back(MakeRow(source.oid, schema, source.schema, source.name, relation.kind, owner, is_temporary, size.rows,
                          size.bytes, relation.columns.size(), relation.checks.size(), !relation.indexes.empty(), has_triggers,
                          relation.is_populated, !relation.partitions.empty(), relation.PartOid(class_oid::kRule, kViewRule),
                          RelationOptionsOf(catalog, relation), PartitionBoundOf(catalog, relation), relation.partition_columns));
  for (const tables::Index& index : relation.indexes) {
    rows->push_back(MakeRow(relation.PartOid(class_oid::kRelation, index.name), schema, source.schema, index.name, 'i', owner,
                            is_temporary, size.rows, 0, index.elements.size() + index.included.size(), 0, false, false, true,
                            false));
  }
}

CatalogRows RelationRows(SystemCatalog& catalog, const VirtualScan& scan) {
  const bool with_size = scan.columns.contains("row_estimate") || scan.columns.contains("bytes");
  CatalogRows rows;
  for (const RelationPtr& relation :
       scan.ValuesOf("oid") != nullptr ? RelationsOfScan(catalog, scan, {"oid"}) : RelationsByName(catalog, scan))
    AddRelationRows(catalog, *relation, with_size, &rows);
  for (const SystemRelationRow& system : SystemRelationRows()) {
    const uint32_t schema = catalog.SchemaOid(system.schema);
    if (scan.Wants("name", system.name) && scan.Wants("oid", std::to_string(system.oid))) {
      rows.push_back(MakeRow(system.oid, schema, system.schema, system.name, system.kind, kSuperuserOid, false, 0, 0, 0, 0, false,
                             false, true, false));
    }
  }
  return rows;
}

Cells ColumnRow(SystemCatalog& catalog, uint32_t relation, size_t number, const ColumnDescription& column,
                uint32_t sequence = 0) {
  const BuiltInTypeRow* const stored = FindBuiltInTypeRow(column.stored_type);
  const TypeDescription* const own = catalog.FindType(column.type.oid);
  const bool is_enum = own != nullptr && own->stored().is_enum, is_plain = stored != nullptr && column.dimensions == 0;
  BuiltInTypeRow layout = is_plain ? *stored : *FindBuiltInTypeRow(25);
  if (is_enum && is_plain) layout = *FindBuiltInTypeRow(26);
  // An array has the collation of its elements.
  const uint32_t collation = stored == nullptr || is_enum ? 0 : stored->collation;
  return MakeRow(relation, number, column.name, column.type.oid, column.type.modifier, column.dimensions, column.not_null,
                 !column.default_text.empty(), column.identity, layout.length, layout.by_value, layout.alignment, layout.storage,
                 collation, sequence);
}

CatalogRows ColumnRows(SystemCatalog& catalog, const VirtualScan& scan) {
  // pg_dump looks for the privileges of all columns, also of tables that it leaves out.
  const bool needs_definitions = !catalog.IsDumping() || scan.columns.contains("type_oid");
  CatalogRows rows;
  for (const RelationPtr& relation : RelationsOfScan(catalog, scan, {"relation_oid"})) {
    if (needs_definitions) RequireDefinition(catalog, *relation);
    for (size_t i = 0; i < relation->columns.size(); ++i) {
      const ColumnDescription& column = relation->columns[i];
      const bool has_sequence =
          column.identity != '\0' && !column.owned_sequences.empty() && scan.columns.contains("identity_sequence");
      const auto sequence =
          has_sequence ? catalog.Locate({relation->source.schema, column.owned_sequences.front()}) : std::nullopt;
      rows.push_back(ColumnRow(catalog, relation->source.oid, i + 1, column, sequence ? sequence->oid : 0));
    }
    for (const tables::Index& index : relation->indexes) {
      std::vector<std::string> names;
      for (const tables::IndexElement& element : index.elements) names.push_back(element.column);
      names.insert(names.end(), index.included.begin(), index.included.end());
      for (size_t i = 0; i < names.size(); ++i) {
        const int number = relation->ColumnNumber(names[i]);
        ColumnDescription column =
            number == 0 ? ColumnDescription{.name = "expr"} : relation->columns[static_cast<size_t>(number) - 1];
        column.not_null = false;
        column.default_text.clear();
        column.identity = '\0';
        rows.push_back(ColumnRow(catalog, relation->PartOid(class_oid::kRelation, index.name), i + 1, column));
      }
    }
  }
  return rows;
}

CatalogRows DefaultRows(SystemCatalog& catalog, const VirtualScan& scan) {
  CatalogRows rows;
  for (const RelationPtr& table : RelationsOfScan(catalog, scan, {"relation_oid"})) {
    RequireDefinition(catalog, *table);
    for (size_t i = 0; i < table->columns.size(); ++i) {
      const ColumnDescription& column = table->columns[i];
      if (column.default_text.empty()) continue;
      rows.push_back(MakeRow(table->PartOid(class_oid::kDefault, column.name), table->source.oid, i + 1,
                             DefaultText(catalog, *table, column).text));
    }
  }
  return rows;
}

CatalogRows SequenceRows(SystemCatalog& catalog, const VirtualScan& scan) {
  std::vector<catalog::Relation> relations;
  if (scan.ValuesOf("relation_oid") == nullptr) {
    relations = catalog.Listed();
  } else {
    for (const RelationPtr& relation : RelationsOfScan(catalog, scan, {"relation_oid"})) relations.push_back(relation->source);
  }
  CatalogRows rows;
  for (const catalog::Relation& relation : relations) {
    if (!relation.Is(catalog::Definition::Kind::kSequence)) continue;
    const auto rules = catalog::RulesOf(relation.definition->options);
    if (!rules.ok()) continue;
    std::optional<int64_t> last;
    if (scan.columns.contains("last_value")) {
      const auto position = warehouse::PositionOf(catalog.catalog().files(), relation.definition->location);
      catalog.names().NoteIfReadFailure(position.status());
      if (position.ok() && position->given) last = position->value;
    }
    const uint32_t type = rules->type == "smallint" ? 21 : rules->type == "integer" ? 23 : 20;
    rows.push_back(MakeRow(relation.oid, relation.schema, relation.name, catalog.UserOid(relation.owner), type, rules->start,
                           rules->increment, rules->highest, rules->lowest, rules->cycles, last));
  }
  return rows;
}

}  // namespace

void AddRelationTables(CatalogRegistry& registry) {
  registry.AddTable("tusk_schemas", "oid UINTEGER, name VARCHAR, owner_oid UINTEGER", {"oid", "name"}, SchemaRows);
  registry.AddTable("tusk_relations",
                    "oid UINTEGER, schema_oid UINTEGER, schema_name VARCHAR, name VARCHAR, kind VARCHAR, owner_oid UINTEGER, "
                    "temporary BOOLEAN, row_estimate BIGINT, bytes BIGINT, column_count SMALLINT, check_count SMALLINT, "
                    "has_index BOOLEAN, has_foreign_keys BOOLEAN, populated BOOLEAN, has_partitions BOOLEAN, rule_oid UINTEGER, "
                    "options VARCHAR[], partition_bound VARCHAR, partition_columns SMALLINT[]",
                    {"oid", "name", "schema_oid", "schema_name"}, RelationRows);
  registry.AddTable(
      "tusk_columns",
      "relation_oid UINTEGER, number SMALLINT, name VARCHAR, type_oid UINTEGER, type_modifier INTEGER, "
      "dimensions INTEGER, not_null BOOLEAN, has_default BOOLEAN, identity_kind VARCHAR, type_length SMALLINT, "
      "by_value BOOLEAN, alignment VARCHAR, storage_kind VARCHAR, collation_oid UINTEGER, identity_sequence UINTEGER",
      {"relation_oid"}, ColumnRows);
  registry.AddTable("tusk_defaults", "oid UINTEGER, relation_oid UINTEGER, number SMALLINT, expression VARCHAR", {"relation_oid"},
                    DefaultRows);
  registry.AddTable(
      "tusk_sequences",
      "relation_oid UINTEGER, schema_name VARCHAR, name VARCHAR, owner_oid UINTEGER, type_oid UINTEGER, start BIGINT, "
      "increment BIGINT, highest BIGINT, lowest BIGINT, cycles BOOLEAN, last_value BIGINT",
      {"relation_oid"}, SequenceRows);
}

}  // namespace tusk::sql::worker
