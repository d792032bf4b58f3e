// Defaults and checks are stored twice: in PostgreSQL's dialect, which is shown and follows renamed objects, and in the engine's,
// which is what writers evaluate.
#include <algorithm>
#include <set>
#include <utility>

#include "common/base/try.h"
#include "common/text/sql_template.h"
#include "sqlgateway/execution/warehouse/engine_calls.h"
#include "sqlgateway/execution/warehouse/names/analysis.h"
#include "sqlgateway/execution/warehouse/names/dependencies.h"
#include "sqlgateway/execution/warehouse/properties/field_properties.h"
#include "sqlgateway/execution/warehouse/properties/table_properties.h"
#include "sqlgateway/execution/warehouse/rows/row_conditions.h"
#include "sqlgateway/language/dialect/scanner.h"
#include "sqlgateway/language/dialect/writer.h"
#include "sqlgateway/server/worker/operations/constraints.h"
#include "sqlgateway/server/worker/operations/time_literals.h"
#include "sqlgateway/server/worker/table_parts.h"

namespace tusk::sql::worker {
namespace {

// A call gets the schema of a user's function only if it means that function, and not a built-in one of the same name.
Result<StoredExpression> StoredFormOf(Work& work, const std::string& written, const Translator& translate) {
  TUSK_ASSIGN(const std::string frozen, FreezeTimeLiterals(work, written, translate));
  const warehouse::StoredText text{warehouse::StoredText::Role::kCheck, "", frozen};
  StoredExpression stored{warehouse::QualifyNames(work.names, text, false)};
  TUSK_ASSIGN(stored.sql, translate(stored.text));
  if (std::string full = warehouse::QualifyNames(work.names, text, true); full != stored.text) {
    if (const auto sql = translate(full); sql.ok() && *sql == stored.sql) stored.text = std::move(full);
  }
  return stored;
}

Status TranslateDefault(Work& work, const std::string& text, tables::Field* field) {
  TUSK_ASSIGN(const types::Type type, warehouse::DeclaredColumnType(work, *field));
  const std::string effective = text.empty() && types::IsDomain(type) ? type.user->default_text : text;
  if (effective.empty()) return warehouse::SetDefault("", "", field), OkStatus();
  TUSK_ASSIGN(const StoredExpression value, TranslateExpression(work, effective, {}, type));
  warehouse::SetDefault(value.sql, text.empty() ? "" : value.text, field);
  return OkStatus();
}

// Returns the place of the parenthesis that closes one that is open at `from`.
size_t ClosingParenthesis(std::string_view text, size_t from) {
  dialect::Scanner scanner(text.substr(from));
  int depth = 1;
  for (dialect::Token token = scanner.Next(); token.kind != dialect::Token::Kind::kEnd; token = scanner.Next()) {
    if (scanner.TextOf(token) == "(") ++depth;
    if (scanner.TextOf(token) == ")") --depth;
    if (depth == 0) return from + token.begin;
  }
  return text.size();
}

// PostgreSQL does not store the cast of a column to its own type, so a check compares the values of the column's next type.
Result<std::string> WithoutRedundantCasts(Work& work, const std::string& text, const std::vector<types::Field>& columns) {
  constexpr std::string_view kOpen = "CAST(", kAs = " AS ";
  std::vector<dialect::Reference> casts;
  for (dialect::Reference& reference : dialect::ReferencesInExpression(text)) {
    const auto column = std::ranges::find(columns, reference.name.name, &types::Field::name);
    if (reference.kind != dialect::Reference::Kind::kColumn || column == columns.end()) continue;
    const std::string_view whole = text;
    if (!whole.substr(0, reference.begin).ends_with(kOpen) || !whole.substr(reference.end).starts_with(kAs)) continue;
    const size_t type_begin = reference.end + kAs.size(), close = ClosingParenthesis(text, type_begin);
    TUSK_ASSIGN(const types::Type type, warehouse::ResolveTypeName(work, text.substr(type_begin, close - type_begin)));
    const types::Type& own = column->type;
    if (type.user || own.user || !own.engine_type.empty()) continue;
    if (type.oid != own.oid || type.modifier != own.modifier || type.dimensions != own.dimensions) continue;
    reference.begin -= kOpen.size();
    reference.end = close + 1;
    casts.push_back(std::move(reference));
  }
  return dialect::ReplaceReferences(text, casts, [](const dialect::Reference& cast) {
    return std::optional(FormatSql("{}", dialect::ShortSqlName(cast.name.name)));
  });
}

}  // namespace

Result<StoredExpression> TranslateExpression(Work& work, const std::string& text, const std::vector<types::Field>& columns,
                                             const types::Type& type) {
  return StoredFormOf(work, text, [&](const std::string& qualified) -> Result<std::string> {
    TUSK_ASSIGN(analyzer::Expression value, warehouse::AnalyzeExpression(work, qualified, columns, type));
    return std::move(value.sql);
  });
}

Result<StoredExpression> TranslateCondition(Work& work, const std::string& text, const std::vector<types::Field>& columns) {
  return StoredFormOf(work, text,
                      [&](const std::string& qualified) { return warehouse::AnalyzeCondition(work, qualified, columns); });
}

Status SetColumnDefault(Work& work, const std::string& text, tables::Field* field) {
  namespace property = warehouse::field_property;
  for (const dialect::Reference& reference : dialect::ReferencesInExpression(text)) {
    if (reference.kind == dialect::Reference::Kind::kColumn)
      return Refuse(sqlstate::kNotSupported, "cannot use column reference in DEFAULT expression");
    if (reference.kind == dialect::Reference::Kind::kSequence)
      TUSK_TRY(work.names.Get(warehouse::ParseQualifiedName(reference.name.name)).status());
  }
  // A serial column keeps its sequence, but is no longer numbered by it.
  if (const std::string sequence = warehouse::FieldProperty(*field, property::kSequence); !sequence.empty()) {
    warehouse::SetFieldProperty(property::kSequence, "", field);
    warehouse::SetOwnedBy(sequence, true, field);
  }
  if (warehouse::FieldProperty(*field, property::kTypeName).ends_with("serial"))
    warehouse::SetFieldProperty(property::kTypeName, "", field);
  TUSK_TRY(TranslateDefault(work, text, field));
  // A constant that the column cannot hold would otherwise be found by the first row only.
  const std::string sql = warehouse::FieldProperty(*field, property::kDefault);
  return sql.empty() ? OkStatus() : work.engine.Describe("SELECT " + sql).status();
}

Status AddCheck(Work& work, const dialect::CheckConstraint& check, const std::string& table, tables::Metadata* metadata,
                tables::Protocol* protocol) {
  TUSK_ASSIGN(const std::vector<types::Field> columns, warehouse::ColumnsOf(work, *metadata));
  TUSK_ASSIGN(const std::string text, WithoutRedundantCasts(work, check.text, columns));
  TUSK_ASSIGN(const StoredExpression condition, TranslateCondition(work, text, columns));
  std::set<std::string> named;
  for (const dialect::Reference& reference : dialect::ReferencesInExpression(check.text)) {
    if (reference.kind == dialect::Reference::Kind::kColumn) named.insert(reference.name.name);
  }
  const std::string stem = table + (named.size() == 1 ? "_" + *named.begin() : "") + "_check";
  TUSK_ASSIGN(const std::string name, NameForConstraint(*metadata, table, check.name, stem));
  warehouse::PutCheck({name, condition.sql, condition.text}, metadata);
  // This is the first version that knows constraints.
  protocol->writer = std::max(protocol->writer, 3);
  return OkStatus();
}

Status TranslateExpressions(Work& work, tables::Metadata* metadata) {
  for (tables::Field& field : metadata->fields) {
    const std::string text = warehouse::DefaultTextOf(field);
    if (!text.empty() || warehouse::UserTypeOf(field)) TUSK_TRY(TranslateDefault(work, text, &field));
  }
  TUSK_ASSIGN(const std::vector<types::Field> columns, warehouse::ColumnsOf(work, *metadata));
  for (warehouse::Check& check : warehouse::ChecksOf(*metadata)) {
    if (check.text.empty()) continue;
    TUSK_ASSIGN(const std::string sql, warehouse::AnalyzeCondition(work, check.text, columns));
    if (std::exchange(check.sql, sql) != sql) warehouse::PutCheck(check, metadata);
  }
  return OkStatus();
}

}  // namespace tusk::sql::worker
