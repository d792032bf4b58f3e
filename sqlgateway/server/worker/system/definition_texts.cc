#include "sqlgateway/server/worker/system/definition_texts.h"

#include <algorithm>
#include <optional>
#include <utility>

#include "common/text/sql_template.h"
#include "sqlgateway/execution/warehouse/engine_calls.h"
#include "sqlgateway/execution/warehouse/names/user_objects.h"
#include "sqlgateway/language/dialect/output_names.h"
#include "sqlgateway/language/dialect/references.h"
#include "sqlgateway/language/dialect/scanner.h"
#include "sqlgateway/language/dialect/writer.h"
#include "sqlgateway/server/worker/system/built_in_objects.h"
#include "sqlgateway/server/worker/system/object_names.h"

namespace tusk::sql::worker {
namespace {

using dialect::Identifier;
using dialect::Reference;

std::string IdentifierList(const std::vector<std::string>& names) {
  std::string list;
  for (const std::string& name : names) list += (list.empty() ? "" : ", ") + Identifier(name);
  return list;
}

// Rewrites the names in a stored text, which were resolved in `path`, for the session's search path.
class NameQualifier {
 public:
  NameQualifier(SystemCatalog& catalog, std::vector<std::string> path) : catalog_(catalog), path_(std::move(path)) {}

  ShownText Rewrite(const std::string& text, const std::vector<Reference>& references) {
    const auto replace = [&](const Reference& reference) -> std::optional<std::string> {
      const bool is_sequence = reference.kind == Reference::Kind::kSequence;
      const dialect::Name name = is_sequence ? warehouse::ParseQualifiedName(reference.name.name) : reference.name;
      for (const std::string& schema : name.schema.empty() ? path_ : std::vector{name.schema}) {
        const auto written = Qualify(reference, {schema, name.name});
        if (!written) continue;
        if (!is_sequence) return written;
        const bool has_cast = text.compare(reference.end, 2, "::") == 0;
        return text::QuoteSqlString(*written) + (has_cast ? "" : "::regclass");
      }
      return std::nullopt;
    };
    std::string rewritten = dialect::ReplaceReferences(text, references, replace);
    return {std::move(rewritten), std::move(uses_)};
  }

 private:
  ShownText::Use& Use(uint32_t catalog_table, uint32_t oid) {
    const auto known =
        std::ranges::find_if(uses_, [&](const auto& use) { return use.catalog_table == catalog_table && use.oid == oid; });
    return known != uses_.end() ? *known : uses_.emplace_back(ShownText::Use{catalog_table, oid});
  }

  std::optional<std::string> Qualify(const Reference& reference, const dialect::Name& name) {
    const Reference::Kind kind = reference.kind;
    if (kind == Reference::Kind::kRelation || kind == Reference::Kind::kSequence) {
      const auto relation = catalog_.Locate(name);
      if (!relation) return std::nullopt;
      ShownText::Use& use = Use(class_oid::kRelation, relation->oid);
      use.columns.insert(reference.columns.begin(), reference.columns.end());
      use.all_columns = use.all_columns || reference.all_columns;
      return RelationText(catalog_, name);
    }
    const auto is_named = [&name](const auto& object) {
      return object.file.schema == name.schema && object.file.name == name.name;
    };
    if (kind == Reference::Kind::kType && name.schema != kPgCatalog) {
      const auto type = std::ranges::find_if(catalog_.Types(), is_named);
      if (type == catalog_.Types().end()) return std::nullopt;
      Use(class_oid::kType, type->oid);
      return TypeText(catalog_, type->oid);
    }
    if (kind != Reference::Kind::kFunction || std::ranges::none_of(catalog_.Functions(), is_named)) return std::nullopt;
    for (const FunctionDescription& function : catalog_.Functions()) {
      if (is_named(function)) Use(class_oid::kFunction, function.oid);
    }
    return FunctionText(catalog_, name);
  }

  SystemCatalog& catalog_;
  const std::vector<std::string> path_;
  std::vector<ShownText::Use> uses_;
};

std::string ReferentialActionText(char action) {
  return action == 'r' ? "RESTRICT" : action == 'c' ? "CASCADE" : action == 'n' ? "SET NULL" : "SET DEFAULT";
}

std::string StoredTypeText(SystemCatalog& catalog, const std::string& stored) {
  const auto type = FindTypeUse(catalog, stored);
  return type ? TypeText(catalog, type->oid) : stored;
}

std::string ParameterText(SystemCatalog& catalog, const catalog::FunctionParameter& parameter) {
  return (parameter.name.empty() ? "" : FormatSql("{} ", dialect::ShortSqlName(parameter.name))) +
         StoredTypeText(catalog, parameter.type);
}

// RETURNS TABLE and OUT parameters are stored alike, but only the first returns a set.
bool HasOutParameters(const catalog::UserFunction& function) { return !function.result_columns.empty() && !function.returns_set; }

std::string IndexBody(SystemCatalog& catalog, const RelationDescription& table, const tables::Index& index) {
  std::string text = "USING " + index.method + " (";
  for (size_t i = 0; i < index.elements.size(); ++i) {
    text += (i == 0 ? "" : ", ") + IndexColumnText(catalog, table, index, i + 1);
    if (!index.elements[i].ordering.empty()) text += " " + index.elements[i].ordering;
  }
  text += ")";
  if (!index.included.empty()) text += " INCLUDE (" + IdentifierList(index.included) + ")";
  if (index.nulls_not_distinct) text += " NULLS NOT DISTINCT";
  if (!index.predicate_text.empty())
    text += " WHERE (" + ExpressionText(catalog, table.source.schema, index.predicate_text).text + ")";
  return text;
}

}  // namespace

ShownText ViewText(SystemCatalog& catalog, const RelationDescription& view) {
  NameQualifier qualifier(catalog, warehouse::PathOfStoredQuery(view.source, view.search_path));
  ShownText shown = qualifier.Rewrite(view.query, dialect::ReferencesIn(view.query));
  while (shown.text.ends_with(';') || shown.text.ends_with(' ') || shown.text.ends_with('\n')) shown.text.pop_back();
  std::vector<std::string> columns;
  for (const ColumnDescription& column : view.columns) columns.push_back(column.name);
  // CREATE VIEW may have named the columns, and a star may stand for more columns by now. Only a dump must be exact about that.
  const auto named = dialect::OutputNamesOf(view.query);
  if (named ? *named != columns : catalog.IsDumping()) {
    const std::string list = IdentifierList(columns);
    shown.text = FormatSql("SELECT {} FROM ({}) AS {} ({})", RawSql(list), RawSql(shown.text),
                           dialect::ShortSqlName(view.source.name), RawSql(list));
  }
  return shown;
}

ShownText ExpressionText(SystemCatalog& catalog, const std::string& schema, const std::string& expression) {
  return NameQualifier(catalog, {schema, std::string(catalog::kPublic)})
      .Rewrite(expression, dialect::ReferencesInExpression(expression));
}

ShownText DefaultText(SystemCatalog& catalog, const RelationDescription& table, const ColumnDescription& column) {
  dialect::Scanner scanner(column.default_text);
  const bool is_string = scanner.Next().kind == dialect::Token::Kind::kText && scanner.Next().kind == dialect::Token::Kind::kEnd;
  if (is_string) return {column.default_text + "::" + TypeText(catalog, column.type.oid, -1)};
  return ExpressionText(catalog, table.source.schema, column.default_text);
}

std::string CheckDefinition(SystemCatalog& catalog, const std::string& schema, const std::string& expression, bool pretty) {
  const std::string text = ExpressionText(catalog, schema, expression).text;
  return pretty ? "CHECK (" + text + ")" : "CHECK ((" + text + "))";
}

std::string KeyDefinition(const tables::Index& key) {
  std::vector<std::string> columns;
  for (const tables::IndexElement& element : key.elements) columns.push_back(element.column);
  const std::string kind = key.kind == tables::Index::Kind::kPrimaryKey ? "PRIMARY KEY"
                           : key.nulls_not_distinct                     ? "UNIQUE NULLS NOT DISTINCT"
                                                                        : "UNIQUE";
  return kind + " (" + IdentifierList(columns) + ")" +
         (key.included.empty() ? "" : " INCLUDE (" + IdentifierList(key.included) + ")");
}

std::string ForeignKeyDefinition(SystemCatalog& catalog, const tables::ForeignKey& key) {
  std::string text = "FOREIGN KEY (" + IdentifierList(key.columns) + ") REFERENCES " +
                     RelationText(catalog, {key.referenced_schema, key.referenced_table}) + "(" +
                     IdentifierList(key.referenced_columns) + ")";
  if (key.match_full) text += " MATCH FULL";
  if (key.on_update != 'a') text += " ON UPDATE " + ReferentialActionText(key.on_update);
  if (key.on_delete != 'a') text += " ON DELETE " + ReferentialActionText(key.on_delete);
  if (key.deferrable) text += " DEFERRABLE";
  if (key.initially_deferred) text += " INITIALLY DEFERRED";
  return text;
}

std::string IndexColumnText(SystemCatalog& catalog, const RelationDescription& table, const tables::Index& index, size_t number) {
  if (number == 0 || number > index.elements.size() + index.included.size()) return "";
  if (number > index.elements.size()) return Identifier(index.included[number - index.elements.size() - 1]);
  const tables::IndexElement& element = index.elements[number - 1];
  if (!element.column.empty()) return Identifier(element.column);
  return "(" + ExpressionText(catalog, table.source.schema, element.text).text + ")";
}

std::vector<uint32_t> IndexesOfPartitions(SystemCatalog& catalog, const RelationDescription& table, const tables::Index& index) {
  const auto is_alike = [&](const RelationDescription& owner, const tables::Index& other) {
    return other.kind == index.kind && IndexBody(catalog, owner, other) == IndexBody(catalog, table, index);
  };
  // Equal indexes of one table are paired in their order.
  const auto self = std::ranges::find(table.indexes, index.name, &tables::Index::name);
  const auto rank =
      std::count_if(table.indexes.begin(), self, [&](const tables::Index& other) { return is_alike(table, other); });
  std::vector<uint32_t> oids;
  for (const warehouse::AttachedPartition& attached : table.partitions) {
    const RelationPtr partition = catalog.Find(attached.table);
    if (!partition) return {};
    std::vector<uint32_t> alike;
    for (const tables::Index& other : partition->indexes) {
      if (is_alike(*partition, other)) alike.push_back(partition->PartOid(class_oid::kRelation, other.name));
    }
    if (std::ssize(alike) <= rank) return {};
    oids.push_back(alike[static_cast<size_t>(rank)]);
  }
  return oids;
}

std::string IndexDefinition(SystemCatalog& catalog, const RelationDescription& table, const tables::Index& index) {
  // In a dump, ONLY leaves the index invalid until one of each partition has been attached.
  const bool is_only = table.kind == 'p' && (!catalog.IsDumping() || !IndexesOfPartitions(catalog, table, index).empty());
  return FormatSql("CREATE {}INDEX {}{}{} {}", RawSql(index.IsUnique() ? "UNIQUE " : ""), dialect::ShortSqlName(index.name),
                   RawSql(is_only ? " ON ONLY " : " ON "), RawSql(QuoteQualified({table.source.schema, table.source.name})),
                   RawSql(IndexBody(catalog, table, index)));
}

std::string FunctionArgumentsText(SystemCatalog& catalog, const FunctionDescription& function, bool with_defaults) {
  std::string list;
  for (const catalog::FunctionParameter& parameter : function.stored().parameters) {
    list += (list.empty() ? "" : ", ") + ParameterText(catalog, parameter);
    if (with_defaults && !parameter.default_text.empty())
      list += " DEFAULT " + ExpressionText(catalog, function.file.schema, parameter.default_text).text;
  }
  if (!HasOutParameters(function.stored())) return list;
  for (const catalog::FunctionParameter& column : function.stored().result_columns)
    list += (list.empty() ? "OUT " : ", OUT ") + ParameterText(catalog, column);
  return list;
}

std::string FunctionResultText(SystemCatalog& catalog, const FunctionDescription& function) {
  const catalog::UserFunction& stored = function.stored();
  if (stored.result_columns.empty()) return (stored.returns_set ? "SETOF " : "") + StoredTypeText(catalog, stored.result_type);
  if (HasOutParameters(stored))
    return stored.result_columns.size() == 1 ? StoredTypeText(catalog, stored.result_columns[0].type) : "record";
  std::string list;
  for (const catalog::FunctionParameter& column : stored.result_columns)
    list += (list.empty() ? "" : ", ") + ParameterText(catalog, column);
  return "TABLE(" + list + ")";
}

std::string FunctionDefinition(SystemCatalog& catalog, const FunctionDescription& function) {
  const catalog::UserFunction& stored = function.stored();
  std::string quote = "$function";
  while (stored.text.find(quote) != std::string::npos) quote += "x";
  quote += "$";
  std::string traits = stored.volatility == "immutable" ? " IMMUTABLE" : stored.volatility == "stable" ? " STABLE" : "";
  if (stored.strict) traits += " STRICT";
  return "CREATE OR REPLACE FUNCTION " + QuoteQualified({function.file.schema, function.file.name}) + "(" +
         FunctionArgumentsText(catalog, function, true) + ")\n RETURNS " + FunctionResultText(catalog, function) +
         "\n LANGUAGE sql\n" + (traits.empty() ? "" : traits + "\n") + "AS " + quote + stored.text + quote + "\n";
}

}  // namespace tusk::sql::worker
