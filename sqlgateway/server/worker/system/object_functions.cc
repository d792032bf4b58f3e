// The functions that look up one object: the casts of the object identifier types, format_type, pg_get_viewdef and the like.
#include <algorithm>
#include <stdexcept>

#include "sqlgateway/execution/warehouse/engine_calls.h"
#include "sqlgateway/language/dialect/writer.h"
#include "sqlgateway/server/worker/system/built_in_objects.h"
#include "sqlgateway/server/worker/system/catalog_registry.h"
#include "sqlgateway/server/worker/system/definition_texts.h"
#include "sqlgateway/server/worker/system/object_names.h"

namespace tusk::sql::worker {
namespace {

using engine::Cell;
using Arguments = std::vector<std::string>;

[[noreturn]] void ThrowSqlError(std::string_view code, std::string message) {
  throw std::runtime_error(EncodeSqlError({std::string(code), std::move(message)}));
}

// Returns 0 if there is no such object.
uint32_t OidOfWrittenName(SystemCatalog& catalog, const std::string& type, const std::string& written, bool must_exist) {
  const dialect::Name name = warehouse::ParseQualifiedName(written);
  if (type == "regclass") return FindRelationOid(catalog, written).value_or(0);
  if (type == "regtype") return FindTypeUse(catalog, written).value_or(TypeUse{0}).oid;
  if (type == "regnamespace") return catalog.SchemaOid(name.name);
  // Every name is a user's, because the DFS keeps no list of users.
  if (type == "regrole") return catalog.UserOid(name.name);
  const std::vector<uint32_t> overloads = FindFunctionOids(catalog, written);
  if (overloads.size() > 1 && must_exist)
    ThrowSqlError(sqlstate::kAmbiguousFunction, "more than one function named \"" + written + "\"");
  return overloads.size() == 1 ? overloads[0] : 0;
}

// The arguments are an object identifier type, a name or a number, and whether a missing object is an error rather than NULL.
Cell FindObject(SystemCatalog& catalog, const Arguments& arguments) {
  const std::string &type = arguments[0], &written = arguments[1];
  const bool must_exist = arguments[2] == "true";
  if (written == "-" || written == "0") return "0";
  if (ParseOid(written) != 0) return written;
  if (const uint32_t oid = OidOfWrittenName(catalog, type, written, must_exist); oid != 0) return ToCell(oid);
  if (!must_exist) return {};
  const dialect::Name name = warehouse::ParseQualifiedName(written);
  if (type == "regclass" && !name.schema.empty()) {
    if (catalog.SchemaOid(name.schema) == 0)
      ThrowSqlError(sqlstate::kUndefinedSchema, "schema \"" + name.schema + "\" does not exist");
    // This says so if the user may not use the schema.
    warehouse::OrThrow(catalog.names().Find(name));
  }
  const std::string missing = " \"" + (name.schema.empty() ? "" : name.schema + ".") + name.name + "\" does not exist";
  if (type == "regclass") ThrowSqlError(sqlstate::kUndefinedTable, "relation" + missing);
  if (type == "regtype") ThrowSqlError(sqlstate::kUndefinedObject, "type" + missing);
  if (type == "regnamespace") ThrowSqlError(sqlstate::kUndefinedSchema, "schema" + missing);
  ThrowSqlError(sqlstate::kUndefinedFunction, "function" + missing);
}

std::string ArgumentTypesText(SystemCatalog& catalog, uint32_t function, const std::string& separator) {
  std::string list;
  for (const uint32_t type : ArgumentTypesOf(catalog, function))
    list += (list.empty() ? "" : separator) + TypeText(catalog, type);
  return list;
}

// The arguments are an object identifier type and an oid. An oid that stands for nothing is shown as a number.
Cell ObjectText(SystemCatalog& catalog, const Arguments& arguments) {
  const std::string& type = arguments[0];
  const uint32_t oid = ParseOid(arguments[1]);
  if (oid == 0) return "-";
  if (type == "regclass") {
    if (const auto name = RelationNameOf(catalog, oid)) return RelationText(catalog, *name);
  } else if (type == "regtype") {
    if (const std::string text = TypeText(catalog, oid); text != "???") return text;
  } else if (type == "regnamespace") {
    if (const std::string name = catalog.SchemaName(oid); !name.empty()) return dialect::Identifier(name);
  } else if (type == "regrole") {
    if (const auto name = catalog.UserName(oid)) return dialect::Identifier(*name);
  } else if (const auto name = FunctionNameOf(catalog, oid)) {
    return FunctionText(catalog, *name) + (type == "regprocedure" ? "(" + ArgumentTypesText(catalog, oid, ",") + ")" : "");
  }
  return arguments[1];
}

// The arguments are as for ObjectText.
Cell IsObjectVisible(SystemCatalog& catalog, const Arguments& arguments) {
  const uint32_t oid = ParseOid(arguments[1]);
  if (arguments[0] == "regtype") {
    if (const TypeDescription* const type = catalog.FindType(oid)) return ToCell(IsTypeVisible(catalog, *type));
    return FindBuiltInTypeRow(oid) != nullptr ? Cell("true") : Cell();
  }
  const bool is_relation = arguments[0] == "regclass";
  const auto name = is_relation ? RelationNameOf(catalog, oid) : FunctionNameOf(catalog, oid);
  return name ? ToCell(is_relation ? IsRelationVisible(catalog, *name) : IsFunctionVisible(catalog, *name)) : Cell();
}

// The arguments are the oid, and whether to leave out needless parentheses.
Cell ConstraintText(SystemCatalog& catalog, const Arguments& arguments) {
  const uint32_t oid = ParseOid(arguments[0]);
  const bool pretty = arguments[1] == "true";
  for (const TypeDescription& domain : catalog.Types()) {
    for (const catalog::DomainCheck& check : domain.stored().checks) {
      if (domain.CheckOid(check.name) == oid) return CheckDefinition(catalog, domain.file.schema, check.text, pretty);
    }
  }
  const RelationPtr table = catalog.Find(oid);
  if (!table) return {};
  const auto is_meant = [&](const auto& part) { return table->PartOid(class_oid::kConstraint, part.name) == oid; };
  if (const auto key = std::ranges::find_if(table->foreign_keys, is_meant); key != table->foreign_keys.end())
    return ForeignKeyDefinition(catalog, *key);
  if (const auto check = std::ranges::find_if(table->checks, is_meant); check != table->checks.end())
    return CheckDefinition(catalog, table->source.schema, check->text.empty() ? check->sql : check->text, pretty);
  const auto key = std::ranges::find_if(table->indexes, is_meant);
  return key == table->indexes.end() ? Cell() : Cell(KeyDefinition(*key));
}

// The arguments are the oid, and the number of a column or 0 for the whole definition.
Cell IndexText(SystemCatalog& catalog, const Arguments& arguments) {
  const uint32_t oid = ParseOid(arguments[0]);
  const RelationPtr table = catalog.Find(oid);
  if (!table) return {};
  for (const tables::Index& index : table->indexes) {
    if (table->PartOid(class_oid::kRelation, index.name) != oid) continue;
    return arguments[1] == "0" ? IndexDefinition(catalog, *table, index)
                               : IndexColumnText(catalog, *table, index, ParseOid(arguments[1]));
  }
  return {};
}

// The arguments are the oid, and "arguments", "identity", "result" or "definition".
Cell FunctionPartText(SystemCatalog& catalog, const Arguments& arguments) {
  const uint32_t oid = ParseOid(arguments[0]);
  const std::string& part = arguments[1];
  if (const FunctionDescription* const function = catalog.FindFunction(oid)) {
    return part == "definition" ? FunctionDefinition(catalog, *function)
           : part == "result"   ? FunctionResultText(catalog, *function)
                                : FunctionArgumentsText(catalog, *function, part == "arguments");
  }
  const auto found = std::ranges::find(BuiltInFunctions(), oid, &BuiltInFunction::oid);
  if (found == BuiltInFunctions().end() || part == "definition") return {};
  return part == "result" ? TypeText(catalog, found->result) : ArgumentTypesText(catalog, oid, ", ");
}

// The arguments are the oid of a table, and the name of a column.
Cell SerialSequenceOf(SystemCatalog& catalog, const Arguments& arguments) {
  const RelationPtr table = catalog.Find(ParseOid(arguments[0]));
  if (!table) return {};
  const int number = table->ColumnNumber(arguments[1]);
  if (number == 0)
    ThrowSqlError(sqlstate::kUndefinedColumn,
                  "column \"" + arguments[1] + "\" of relation \"" + table->source.name + "\" does not exist");
  const std::vector<std::string>& owned = table->columns[static_cast<size_t>(number) - 1].owned_sequences;
  return owned.empty() ? Cell() : Cell(QuoteQualified({table->source.schema, owned.front()}));
}

std::string RelationWithKind(SystemCatalog& catalog, const RelationDescription& relation) {
  const char kind = relation.kind;
  const std::string noun = kind == 'v'   ? "view "
                           : kind == 'm' ? "materialized view "
                           : kind == 'S' ? "sequence "
                           : kind == 'f' ? "foreign table "
                                         : "table ";
  return noun + RelationText(catalog, {relation.source.schema, relation.source.name});
}

// The oid is that of the relation, or of an index, a constraint, a default or the rule that belongs to it.
Cell DescribeRelationPart(SystemCatalog& catalog, const RelationDescription& relation, uint32_t oid, size_t column) {
  const std::string whole = RelationWithKind(catalog, relation);
  if (oid == relation.source.oid) {
    if (column > relation.columns.size()) return {};
    return column == 0 ? whole : "column " + relation.columns[column - 1].name + " of " + whole;
  }
  std::vector<std::string> constraints;
  for (const tables::Index& index : relation.indexes) {
    if (relation.PartOid(class_oid::kRelation, index.name) == oid)
      return "index " + RelationText(catalog, {relation.source.schema, index.name});
    constraints.push_back(index.name);
  }
  for (const auto& key : relation.foreign_keys) constraints.push_back(key.name);
  for (const auto& check : relation.checks) constraints.push_back(check.name);
  for (const std::string& name : constraints) {
    if (relation.PartOid(class_oid::kConstraint, name) == oid) return "constraint " + name + " on " + whole;
  }
  for (const ColumnDescription& each : relation.columns) {
    if (relation.PartOid(class_oid::kDefault, each.name) == oid) return "default value for column " + each.name + " of " + whole;
  }
  return "rule _RETURN on " + whole;
}

// The arguments are the oid of a catalog table, that of an object in it, and the number of a column or 0.
Cell DescribeObject(SystemCatalog& catalog, const Arguments& arguments) {
  const uint32_t catalog_table = ParseOid(arguments[0]), oid = ParseOid(arguments[1]);
  const auto named = [&](const std::string& noun, const std::string& type) {
    const Cell name = ObjectText(catalog, {type, arguments[1]});
    return name == arguments[1] || oid == 0 ? Cell() : Cell(noun + *name);
  };
  if (catalog_table == class_oid::kSchema) return named("schema ", "regnamespace");
  if (catalog_table == class_oid::kType) return named("type ", "regtype");
  if (catalog_table == class_oid::kFunction) return named("function ", "regprocedure");
  if (const RelationPtr relation = catalog.Find(oid))
    return DescribeRelationPart(catalog, *relation, oid, ParseOid(arguments[2]));
  for (const TypeDescription& domain : catalog.Types()) {
    for (const catalog::DomainCheck& check : domain.stored().checks) {
      if (domain.CheckOid(check.name) == oid) return "constraint " + check.name;
    }
  }
  return catalog_table == class_oid::kRelation ? named("table ", "regclass") : Cell();
}

}  // namespace

void AddObjectFunctions(CatalogRegistry& registry) {
  registry.AddFunction("tusk_describe_object", {"UINTEGER", "UINTEGER", "INTEGER"}, "VARCHAR", DescribeObject);
  registry.AddFunction("tusk_find_object", {"VARCHAR", "VARCHAR", "BOOLEAN"}, "UINTEGER", FindObject);
  registry.AddFunction("tusk_object_text", {"VARCHAR", "UINTEGER"}, "VARCHAR", ObjectText);
  registry.AddFunction("tusk_is_visible", {"VARCHAR", "UINTEGER"}, "BOOLEAN", IsObjectVisible);
  registry.AddFunction("tusk_constraint_text", {"UINTEGER", "BOOLEAN"}, "VARCHAR", ConstraintText);
  registry.AddFunction("tusk_index_text", {"UINTEGER", "INTEGER"}, "VARCHAR", IndexText);
  registry.AddFunction("tusk_function_text", {"UINTEGER", "VARCHAR"}, "VARCHAR", FunctionPartText);
  registry.AddFunction("tusk_serial_sequence", {"UINTEGER", "VARCHAR"}, "VARCHAR", SerialSequenceOf);
  // The arguments are the oid, the modifier, and whether there is one.
  registry.AddFunction(
      "tusk_format_type", {"UINTEGER", "INTEGER", "BOOLEAN"}, "VARCHAR", [](SystemCatalog& catalog, const Arguments& given) {
        return TypeText(catalog, ParseOid(given[0]), given[2] == "true" ? std::optional(std::stoi(given[1])) : std::nullopt);
      });
  registry.AddFunction("tusk_user_name", {"UINTEGER"}, "VARCHAR", [](SystemCatalog& catalog, const Arguments& given) {
    return catalog.UserName(ParseOid(given[0])).value_or("unknown (OID=" + given[0] + ")");
  });
  registry.AddFunction("tusk_schema_name", {"UINTEGER"}, "VARCHAR", [](SystemCatalog& catalog, const Arguments& given) {
    return UnlessEmpty(catalog.SchemaName(ParseOid(given[0])));
  });
  // The argument is the oid of a view or of its rule.
  registry.AddFunction("tusk_view_text", {"UINTEGER"}, "VARCHAR", [](SystemCatalog& catalog, const Arguments& given) {
    const RelationPtr view = catalog.Find(ParseOid(given[0]));
    return view && !view->query.empty() ? Cell(" " + ViewText(catalog, *view).text + ";") : Cell();
  });
  registry.AddFunction("tusk_partition_key", {"UINTEGER"}, "VARCHAR", [](SystemCatalog& catalog, const Arguments& given) {
    const RelationPtr table = catalog.Find(ParseOid(given[0]));
    return table ? UnlessEmpty(table->partition_key) : Cell();
  });
  registry.AddFunction("tusk_relation_bytes", {"UINTEGER"}, "BIGINT", [](SystemCatalog& catalog, const Arguments& given) {
    const uint32_t oid = ParseOid(given[0]);
    const RelationPtr table = catalog.Find(oid);
    if (table && table->source.is_table() && !table->snapshot) return Cell();
    return ToCell(table && table->source.oid == oid ? SizeOf(*table).bytes : 0);
  });
}

}  // namespace tusk::sql::worker
