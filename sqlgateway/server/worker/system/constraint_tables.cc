// The rows behind pg_constraint and pg_index.
#include <algorithm>

#include "sqlgateway/language/dialect/references.h"
#include "sqlgateway/server/worker/system/built_in_objects.h"
#include "sqlgateway/server/worker/system/catalog_registry.h"
#include "sqlgateway/server/worker/system/definition_texts.h"

namespace tusk::sql::worker {
namespace {

std::vector<int> ColumnNumbers(const RelationDescription& table, const std::vector<std::string>& columns) {
  std::vector<int> numbers;
  for (const std::string& column : columns) numbers.push_back(table.ColumnNumber(column));
  return numbers;
}

// An expression has an empty name.
std::vector<std::string> KeyColumnsOf(const tables::Index& index) {
  std::vector<std::string> columns;
  for (const tables::IndexElement& element : index.elements) columns.push_back(element.column);
  return columns;
}

// One row of tusk_constraints.
struct ConstraintRow {
  Cells ToCells() const {
    return MakeRow(oid, name, schema, kind, relation, domain, index, columns, expression, referenced, referenced_columns,
                   on_update, on_delete, match, deferrable, deferred, enforced, index_name);
  }

  uint32_t oid = 0;
  std::string name{};
  uint32_t schema = 0;
  char kind = 'c';
  uint32_t relation = 0, domain = 0, index = 0;
  std::optional<std::vector<int>> columns{};
  engine::Cell expression{};
  uint32_t referenced = 0;
  std::optional<std::vector<int>> referenced_columns{};
  char on_update = ' ', on_delete = ' ', match = ' ';
  bool deferrable = false, deferred = false, enforced = true;
  engine::Cell index_name{};
};

void DescribeForeignKey(SystemCatalog& catalog, const tables::ForeignKey& key, const engine::VirtualScan& scan,
                        ConstraintRow* row) {
  row->on_update = key.on_update;
  row->on_delete = key.on_delete;
  row->match = key.match_full ? 'f' : 's';
  row->deferrable = key.deferrable;
  row->deferred = key.initially_deferred;
  row->enforced = false;
  const auto target = catalog.Locate({key.referenced_schema, key.referenced_table});
  if (target) row->referenced = target->oid;
  const RelationPtr table = target ? catalog.Describe(*target) : nullptr;
  if (table && scan.columns.contains("referenced_numbers")) RequireDefinition(catalog, *table);
  if (!table) return;
  row->referenced_columns = ColumnNumbers(*table, key.referenced_columns);
  const auto index = std::ranges::find_if(table->indexes, [&key](const tables::Index& one) {
    return one.IsUnique() && std::ranges::is_permutation(KeyColumnsOf(one), key.referenced_columns);
  });
  if (index == table->indexes.end()) return;
  row->index = table->PartOid(class_oid::kRelation, index->name);
  row->index_name = index->name;
}

std::vector<int> ColumnsInCheck(const RelationDescription& table, const std::string& expression) {
  std::vector<int> numbers;
  for (const dialect::Reference& reference : dialect::ReferencesInExpression(expression)) {
    const int number = reference.kind == dialect::Reference::Kind::kColumn ? table.ColumnNumber(reference.name.name) : 0;
    if (number != 0 && std::ranges::count(numbers, number) == 0) numbers.push_back(number);
  }
  return numbers;
}

void AddTableConstraints(SystemCatalog& catalog, const RelationDescription& table, const engine::VirtualScan& scan,
                         CatalogRows* rows) {
  const auto begin = [&](const std::string& name, char kind) {
    return ConstraintRow{table.PartOid(class_oid::kConstraint, name), name, catalog.SchemaOid(table.source.schema), kind,
                         table.source.oid};
  };
  for (const tables::Index& key : table.indexes) {
    if (!key.IsConstraint()) continue;
    ConstraintRow row = begin(key.name, key.kind == tables::Index::Kind::kPrimaryKey ? 'p' : 'u');
    row.index = table.PartOid(class_oid::kRelation, key.name);
    row.columns = ColumnNumbers(table, KeyColumnsOf(key));
    row.enforced = key.enforced;
    rows->push_back(row.ToCells());
  }
  for (const tables::ForeignKey& key : table.foreign_keys) {
    ConstraintRow row = begin(key.name, 'f');
    row.columns = ColumnNumbers(table, key.columns);
    if (scan.Wants("kind", "f")) DescribeForeignKey(catalog, key, scan, &row);
    rows->push_back(row.ToCells());
  }
  for (const warehouse::Check& check : table.checks) {
    ConstraintRow row = begin(check.name, 'c');
    const std::string& stored = check.text.empty() ? check.sql : check.text;
    if (scan.columns.contains("column_numbers")) row.columns = ColumnsInCheck(table, stored);
    if (scan.columns.contains("expression"))
      row.expression = "(" + ExpressionText(catalog, table.source.schema, stored).text + ")";
    rows->push_back(row.ToCells());
  }
}

std::vector<RelationPtr> TablesWithConstraints(SystemCatalog& catalog, const engine::VirtualScan& scan) {
  if (scan.ValuesOf("relation_oid") != nullptr || scan.ValuesOf("oid") != nullptr)
    return RelationsOfScan(catalog, scan, {"relation_oid", "oid"});
  // The constraints of tables have the domain 0.
  if (!scan.Wants("domain_oid", "0")) return {};
  // The rows of other constraints than foreign keys refer to the table 0.
  const bool wants_others =
      scan.Wants("referenced_oid", "0") && (scan.Wants("kind", "p") || scan.Wants("kind", "u") || scan.Wants("kind", "c"));
  if (wants_others) return catalog.Relations();
  if (!scan.Wants("referenced_oid", "0") &&
      std::ranges::none_of(RelationsOfScan(catalog, scan, {"referenced_oid"}), &RelationDescription::is_referenced))
    return {};
  return catalog.DependentTables();
}

CatalogRows ConstraintRows(SystemCatalog& catalog, const engine::VirtualScan& scan) {
  // psql's \dD joins all constraints to the domains.
  const bool is_about_domains =
      scan.columns.contains("domain_oid") && !scan.columns.contains("relation_oid") && scan.values.empty();
  CatalogRows rows;
  for (const RelationPtr& table : TablesWithConstraints(catalog, scan)) {
    if (!table->snapshot && !is_about_domains &&
        scan.Wants("schema_oid", std::to_string(catalog.SchemaOid(table->source.schema))))
      RequireDefinition(catalog, *table);
    AddTableConstraints(catalog, *table, scan, &rows);
  }
  if (!scan.Wants("relation_oid", "0")) return rows;
  for (const TypeDescription& domain : catalog.Types()) {
    for (const catalog::DomainCheck& check : domain.stored().checks) {
      ConstraintRow row{domain.CheckOid(check.name), check.name, catalog.SchemaOid(domain.file.schema), 'c', 0, domain.oid};
      row.expression = "(" + ExpressionText(catalog, domain.file.schema, check.text).text + ")";
      rows.push_back(row.ToCells());
    }
  }
  return rows;
}

// Returns the bits of pg_index.indoption: 1 for descending order, and 2 for NULLs first.
int IndexOptionOf(const std::string& ordering) {
  const bool descends = ordering.starts_with("DESC");
  return (descends ? 1 : 0) | ((descends ? !ordering.ends_with("LAST") : ordering.ends_with("FIRST")) ? 2 : 0);
}

CatalogRows IndexRows(SystemCatalog& catalog, const engine::VirtualScan& scan) {
  CatalogRows rows;
  for (const RelationPtr& table : RelationsOfScan(catalog, scan, {"relation_oid", "oid"})) {
    RequireDefinition(catalog, *table);
    for (const tables::Index& index : table->indexes) {
      std::vector<std::string> columns = KeyColumnsOf(index);
      columns.insert(columns.end(), index.included.begin(), index.included.end());
      std::vector<int> options;
      std::string expressions;
      for (const tables::IndexElement& element : index.elements) {
        options.push_back(IndexOptionOf(element.ordering));
        if (element.column.empty()) expressions += (expressions.empty() ? "" : ", ") + element.text;
      }
      rows.push_back(MakeRow(table->PartOid(class_oid::kRelation, index.name), table->source.oid, index.name,
                             index.elements.size(), index.IsUnique(), index.kind == tables::Index::Kind::kPrimaryKey,
                             index.nulls_not_distinct, ColumnNumbers(*table, columns), options, UnlessEmpty(expressions),
                             UnlessEmpty(index.predicate_text.empty() ? "" : "(" + index.predicate_text + ")")));
    }
  }
  return rows;
}

}  // namespace

void AddConstraintTables(CatalogRegistry& registry) {
  registry.AddTable(
      "tusk_constraints",
      "oid UINTEGER, name VARCHAR, schema_oid UINTEGER, kind VARCHAR, relation_oid UINTEGER, domain_oid UINTEGER, "
      "index_oid UINTEGER, column_numbers SMALLINT[], expression VARCHAR, referenced_oid UINTEGER, "
      "referenced_numbers SMALLINT[], on_update VARCHAR, on_delete VARCHAR, match_kind VARCHAR, is_deferrable BOOLEAN, "
      "is_deferred BOOLEAN, is_enforced BOOLEAN, referenced_key VARCHAR",
      {"oid", "relation_oid", "domain_oid", "referenced_oid"}, ConstraintRows);
  registry.AddTable(
      "tusk_indexes",
      "oid UINTEGER, relation_oid UINTEGER, name VARCHAR, key_count SMALLINT, is_unique BOOLEAN, is_primary BOOLEAN, "
      "nulls_not_distinct BOOLEAN, column_numbers SMALLINT[], options SMALLINT[], expressions VARCHAR, predicate VARCHAR",
      {"oid", "relation_oid"}, IndexRows);
}

}  // namespace tusk::sql::worker
