// The rows behind pg_depend and pg_description, which relate to objects of any kind.
#include <algorithm>

#include "sqlgateway/server/worker/system/built_in_objects.h"
#include "sqlgateway/server/worker/system/catalog_registry.h"
#include "sqlgateway/server/worker/system/definition_texts.h"
#include "sqlgateway/server/worker/system/object_names.h"

namespace tusk::sql::worker {
namespace {

struct ObjectAddress {
  uint32_t catalog_table = 0, oid = 0;
  // The number of a column, or 0 for the whole object.
  int column = 0;
};

// As in pg_depend, a dependency is normal ('n'), automatic ('a') or internal ('i').
class DependencyList {
 public:
  explicit DependencyList(SystemCatalog& catalog) : catalog_(catalog) {}

  CatalogRows Build() {
    for (const RelationPtr& relation : catalog_.Relations()) AddRelation(*relation);
    for (const TypeDescription& type : catalog_.Types()) AddType(type);
    for (const FunctionDescription& function : catalog_.Functions()) AddFunction(function);
    return std::move(rows_);
  }

 private:
  // Built-in objects are never dropped, so nothing is listed as depending on them.
  void Add(ObjectAddress object, ObjectAddress referenced, char kind) {
    if (referenced.oid < warehouse::kFirstUserOid) return;
    rows_.push_back(MakeRow(object.catalog_table, object.oid, object.column, referenced.catalog_table, referenced.oid,
                            referenced.column, kind));
  }
  void AddUses(ObjectAddress object, const ShownText& text) {
    for (const ShownText::Use& use : text.uses) {
      const size_t before = rows_.size();
      const RelationPtr read = use.catalog_table == class_oid::kRelation ? catalog_.Find(use.oid) : nullptr;
      for (size_t i = 0; read && i < read->columns.size(); ++i) {
        if (use.all_columns || use.columns.contains(read->columns[i].name))
          Add(object, {use.catalog_table, use.oid, static_cast<int>(i) + 1}, 'n');
      }
      if (rows_.size() == before) Add(object, {use.catalog_table, use.oid}, 'n');
    }
  }
  void AddSchema(ObjectAddress object, const std::string& schema) {
    Add(object, {class_oid::kSchema, catalog_.SchemaOid(schema)}, 'n');
  }
  void AddStoredType(ObjectAddress object, const std::string& stored) {
    if (const auto type = FindTypeUse(catalog_, stored)) Add(object, {class_oid::kType, type->oid}, 'n');
  }

  void AddRelation(const RelationDescription& relation) {
    const ObjectAddress whole{class_oid::kRelation, relation.source.oid};
    AddSchema(whole, relation.source.schema);
    if (!relation.query.empty()) {
      const ObjectAddress rule{class_oid::kRule, relation.PartOid(class_oid::kRule, kViewRule)};
      Add(rule, whole, 'i');
      AddUses(rule, ViewText(catalog_, relation));
    }
    for (size_t i = 0; i < relation.columns.size(); ++i) AddColumn(relation, relation.columns[i], static_cast<int>(i) + 1);
    for (const warehouse::AttachedPartition& partition : relation.partitions) {
      if (const auto table = catalog_.Locate(partition.table)) Add({class_oid::kRelation, table->oid}, whole, 'a');
    }
    AddConstraints(relation);
  }

  void AddColumn(const RelationDescription& table, const ColumnDescription& column, int number) {
    const ObjectAddress address{class_oid::kRelation, table.source.oid, number};
    Add(address, {class_oid::kType, column.type.oid}, 'n');
    for (size_t i = 0; i < column.owned_sequences.size(); ++i) {
      if (const auto sequence = catalog_.Locate({table.source.schema, column.owned_sequences[i]}))
        Add({class_oid::kRelation, sequence->oid}, address, i == 0 && column.identity != '\0' ? 'i' : 'a');
    }
    if (column.default_text.empty()) return;
    const ObjectAddress value{class_oid::kDefault, table.PartOid(class_oid::kDefault, column.name)};
    Add(value, address, 'a');
    AddUses(value, DefaultText(catalog_, table, column));
  }

  void AddConstraints(const RelationDescription& table) {
    const ObjectAddress whole{class_oid::kRelation, table.source.oid};
    const auto constraint = [&](const std::string& name) {
      const ObjectAddress address{class_oid::kConstraint, table.PartOid(class_oid::kConstraint, name)};
      Add(address, whole, 'a');
      return address;
    };
    for (const tables::Index& index : table.indexes) {
      Add({class_oid::kRelation, table.PartOid(class_oid::kRelation, index.name)},
          index.IsConstraint() ? constraint(index.name) : whole, index.IsConstraint() ? 'i' : 'a');
    }
    for (const tables::ForeignKey& key : table.foreign_keys) {
      const ObjectAddress address = constraint(key.name);
      if (const auto target = catalog_.Locate({key.referenced_schema, key.referenced_table}))
        Add(address, {class_oid::kRelation, target->oid}, 'n');
    }
    for (const warehouse::Check& check : table.checks)
      AddUses(constraint(check.name), ExpressionText(catalog_, table.source.schema, check.text));
  }

  void AddType(const TypeDescription& type) {
    const ObjectAddress address{class_oid::kType, type.oid};
    AddSchema(address, type.file.schema);
    Add({class_oid::kType, type.oid + 1}, address, 'i');
    if (type.stored().is_enum) return;
    AddStoredType(address, type.stored().base_type);
    AddUses(address, ExpressionText(catalog_, type.file.schema, type.stored().default_text));
    for (const catalog::DomainCheck& check : type.stored().checks) {
      const ObjectAddress constraint{class_oid::kConstraint, type.CheckOid(check.name)};
      Add(constraint, address, 'a');
      AddUses(constraint, ExpressionText(catalog_, type.file.schema, check.text));
    }
  }

  void AddFunction(const FunctionDescription& function) {
    const ObjectAddress address{class_oid::kFunction, function.oid};
    AddSchema(address, function.file.schema);
    AddStoredType(address, function.stored().result_type);
    for (const catalog::FunctionParameter& parameter : function.stored().parameters) AddStoredType(address, parameter.type);
    for (const catalog::FunctionParameter& column : function.stored().result_columns) AddStoredType(address, column.type);
  }

  SystemCatalog& catalog_;
  CatalogRows rows_;
};

void AddComment(ObjectAddress object, const std::string& comment, CatalogRows* rows) {
  if (!comment.empty()) rows->push_back(MakeRow(object.oid, object.catalog_table, object.column, comment));
}

void AddRelationComments(const RelationDescription& relation, CatalogRows* rows) {
  const auto add_part = [&](uint32_t catalog_table, const auto& part) {
    AddComment({catalog_table, relation.PartOid(catalog_table, part.name)}, part.comment, rows);
  };
  AddComment({class_oid::kRelation, relation.source.oid}, relation.comment, rows);
  for (size_t i = 0; i < relation.columns.size(); ++i)
    AddComment({class_oid::kRelation, relation.source.oid, static_cast<int>(i) + 1}, relation.columns[i].comment, rows);
  for (const tables::Index& index : relation.indexes)
    add_part(index.IsConstraint() ? class_oid::kConstraint : class_oid::kRelation, index);
  for (const tables::ForeignKey& key : relation.foreign_keys) add_part(class_oid::kConstraint, key);
  for (const warehouse::Check& check : relation.checks) add_part(class_oid::kConstraint, check);
}

CatalogRows CommentRows(SystemCatalog& catalog, engine::VirtualScan scan) {
  const auto wants_class = [&scan](uint32_t catalog_table) { return scan.Wants("class_oid", std::to_string(catalog_table)); };
  CatalogRows rows;
  // An oid that is found here is not looked for among the relations.
  const auto add = [&](ObjectAddress object, const std::function<std::string()>& comment) {
    if (!scan.Wants("oid", std::to_string(object.oid))) return;
    AddComment(object, comment(), &rows);
    if (scan.ValuesOf("oid") != nullptr) scan.values["oid"].erase(std::to_string(object.oid));
  };
  if (wants_class(class_oid::kSchema)) {
    for (const catalog::Schema& schema : catalog.Schemas())
      add({class_oid::kSchema, schema.oid}, [&] { return catalog.names().CommentOf(schema); });
  }
  if (wants_class(class_oid::kType)) {
    for (const TypeDescription& type : catalog.Types())
      add({class_oid::kType, type.oid}, [&] { return type.file.definition->comment; });
  }
  if (wants_class(class_oid::kFunction)) {
    for (const FunctionDescription& function : catalog.Functions())
      add({class_oid::kFunction, function.oid}, [&] { return function.stored().comment; });
  }
  if (wants_class(class_oid::kRelation) || wants_class(class_oid::kConstraint)) {
    for (const RelationPtr& relation : RelationsOfScan(catalog, scan, {"oid"})) AddRelationComments(*relation, &rows);
  }
  return rows;
}

// The arguments are the oid of the object, that of its catalog table or 0 for any, and the number of the column.
engine::Cell CommentOnObject(SystemCatalog& catalog, const std::vector<std::string>& arguments) {
  engine::VirtualScan scan{.values = {{"oid", {arguments[0]}}}};
  if (arguments[1] != "0") scan.values["class_oid"] = {arguments[1]};
  for (const Cells& row : CommentRows(catalog, scan)) {
    if (row[0] == arguments[0] && scan.Wants("class_oid", *row[1]) && row[2] == arguments[2]) return row[3];
  }
  return {};
}

}  // namespace

void AddDependencyTables(CatalogRegistry& registry) {
  registry.AddTable("tusk_dependencies",
                    "classid UINTEGER, objid UINTEGER, objsubid INTEGER, refclassid UINTEGER, refobjid UINTEGER, "
                    "refobjsubid INTEGER, deptype VARCHAR",
                    {}, [](SystemCatalog& catalog, const engine::VirtualScan&) { return DependencyList(catalog).Build(); });
  registry.AddTable("tusk_comments", "oid UINTEGER, class_oid UINTEGER, number INTEGER, description VARCHAR", {"oid"},
                    CommentRows);
  registry.AddFunction("tusk_comment", {"UINTEGER", "UINTEGER", "INTEGER"}, "VARCHAR", CommentOnObject);
}

}  // namespace tusk::sql::worker
