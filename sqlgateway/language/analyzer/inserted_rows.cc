// The columns and values of INSERT, and the values that UPDATE assigns.
#include <algorithm>
#include <utility>

#include <optional>
#include "common/base/nearest.h"
#include "common/text/sql_template.h"
#include "sqlgateway/language/analyzer/casts.h"
#include "sqlgateway/language/analyzer/data_changes.h"
#include "sqlgateway/language/analyzer/expressions.h"
#include "sqlgateway/language/dialect/source.h"

namespace tusk::sql::analyzer {
namespace {

Result<Value> DefaultValue(Scope& scope, const RelationColumn& column) {
  // An earlier release may have stored the default, in any type.
  types::Type type = types::BaseOf(column.type);
  const std::string sql =
      "CAST(" + (column.default_sql.empty() ? "NULL" : column.default_sql) + " AS " + types::EngineTypeOf(type) + ")";
  return CoerceForColumn(scope, {sql, std::move(type)}, {column.name, column.type});
}

bool IsPlainValues(const PgQuery__SelectStmt& select) {
  return select.n_values_lists > 0 && select.n_sort_clause == 0 && select.limit_count == nullptr &&
         select.limit_offset == nullptr && select.n_locking_clause == 0 && select.with_clause == nullptr;
}

// Unlike those of a query, these values need no common type: each is converted for its column.
Result<std::string> AnalyzeValueRows(Scope& scope, const PgQuery__SelectStmt& select, InsertTargets* targets) {
  const size_t width = select.values_lists[0]->list->n_items;
  TUSK_TRY(FitTargetsToWidth(scope, width, targets));
  if (scope.analysis.source != nullptr && !scope.analysis.source->skipped_rows().empty())
    return AnalyzeLiteralRows(scope, scope.analysis.source->skipped_rows(), *targets);
  std::string text = select.n_values_lists == 1 ? "SELECT " : "VALUES ";
  for (size_t row = 0; row < select.n_values_lists; ++row) {
    const PgQuery__List& list = *select.values_lists[row]->list;
    if (list.n_items != width) return Fail(scope, sqlstate::kSyntaxError, "VALUES lists must all be the same length");
    std::vector<Value> values;
    for (size_t i = 0; i < width; ++i) {
      TUSK_ASSIGN(Value value, AssignedValue(scope, *list.items[i], *targets->columns[i], targets->overrides_identity));
      values.push_back(std::move(value));
    }
    text += select.n_values_lists == 1 ? Joined(values) : (row == 0 ? "(" : ", (") + Joined(values) + ")";
  }
  return text;
}

// As in PostgreSQL, a number that does not fit its column is an error even if no row gets it. The engine reads a string literal
// before any row, so this returns one if it means the same.
std::optional<Value> NumberAsLiteral(const Node& node, const types::Type& type) {
  if (!Is(&node, PG_QUERY__NODE__NODE_A_CONST)) return std::nullopt;
  const PgQuery__AConst& constant = *node.a_const;
  const bool is_integer = constant.val_case == PG_QUERY__A__CONST__VAL_IVAL;
  if (!is_integer && constant.val_case != PG_QUERY__A__CONST__VAL_FVAL) return std::nullopt;
  const bool has_modifier = type.modifier >= 0 && (IsString(type) || type.Is(types::oid::kNumeric));
  if (!has_modifier && (!is_integer || !type.Is(types::oid::kInt2))) return std::nullopt;
  const std::string digits = is_integer ? std::to_string(constant.ival->ival) : constant.fval->fval;
  const char first = digits[digits.starts_with('-') ? 1 : 0];
  const bool is_canonical =
      first != '0' && first != '.' && !digits.ends_with('.') && digits.find_first_not_of("-.0123456789") == digits.npos;
  if (!is_canonical) return std::nullopt;
  return Value{.sql = SqlString(digits).sql(),
               .type = {types::oid::kUnknown},
               .form = Value::Form::kString,
               .literal = digits,
               .location = constant.location,
               .is_constant = true};
}

}  // namespace

Result<const RelationColumn*> FindTargetColumn(Scope& scope, const Relation& table, const std::string& table_name,
                                               const PgQuery__ResTarget& target) {
  const auto column = std::ranges::find(table.columns, target.name, &RelationColumn::name);
  if (column != table.columns.end()) return &*column;
  std::vector<std::string> names;
  for (const RelationColumn& other : table.columns) names.push_back(other.name);
  const std::optional<std::string> nearest = Nearest(target.name, names);
  return Fail(scope, sqlstate::kUndefinedColumn,
              "column \"" + std::string(target.name) + "\" of relation \"" + table_name + "\" does not exist", target.location,
              nearest ? "Perhaps you meant to reference the column \"" + *nearest + "\"." : "");
}

Result<InsertTargets> FindInsertTargets(Scope& scope, const Relation& table, const std::string& table_name, Nodes listed,
                                        PgQuery__OverridingKind overriding) {
  if (overriding == PG_QUERY__OVERRIDING_KIND__OVERRIDING_USER_VALUE)
    return Unsupported(scope, "OVERRIDING USER VALUE is not supported", -1, "Leave the identity column out.");
  InsertTargets targets{{}, !listed.empty(), overriding == PG_QUERY__OVERRIDING_KIND__OVERRIDING_SYSTEM_VALUE};
  for (const Node* node : listed) {
    const PgQuery__ResTarget& target = *node->res_target;
    if (target.n_indirection > 0)
      return Unsupported(scope, "inserting into a part of a column is not supported", target.location, "Give the whole value.");
    TUSK_ASSIGN(const RelationColumn* const column, FindTargetColumn(scope, table, table_name, target));
    if (std::ranges::count(targets.columns, column) > 0)
      return Fail(scope, sqlstate::kDuplicateColumn, "column \"" + column->name + "\" specified more than once", target.location);
    targets.columns.push_back(column);
  }
  for (size_t i = 0; listed.empty() && i < table.columns.size(); ++i) targets.columns.push_back(&table.columns[i]);
  return targets;
}

Result<Value> AssignedValue(Scope& scope, Value value, const RelationColumn& column, bool overrides_identity) {
  if (column.is_always_generated && !overrides_identity) {
    return Fail(scope, "428C9", "column \"" + column.name + "\" is GENERATED ALWAYS AS IDENTITY, and can only be set to DEFAULT",
                -1, "In an INSERT, use OVERRIDING SYSTEM VALUE to override.");
  }
  return CoerceForColumn(scope, std::move(value), {column.name, column.type});
}

Result<Value> AssignedValue(Scope& scope, const Node& node, const RelationColumn& column, bool overrides_identity) {
  if (Is(&node, PG_QUERY__NODE__NODE_SET_TO_DEFAULT)) return DefaultValue(scope, column);
  if (auto literal = NumberAsLiteral(node, column.type))
    return AssignedValue(scope, std::move(*literal), column, overrides_identity);
  // The column's type reaches the elements, as that of a cast does, so that literals among them need no casts.
  const bool has_literals =
      Is(&node, PG_QUERY__NODE__NODE_A_ARRAY_EXPR) && column.type.is_array() && scope.analysis.has_loose_types;
  TUSK_ASSIGN(Value value, has_literals ? AnalyzeArray(scope, *node.a_array_expr, &column.type) : AnalyzeValue(scope, node));
  return AssignedValue(scope, std::move(value), column, overrides_identity);
}

Status FitTargetsToWidth(Scope& scope, size_t width, InsertTargets* targets) {
  if (width > targets->columns.size())
    return Fail(scope, sqlstate::kSyntaxError, "INSERT has more expressions than target columns");
  if (width < targets->columns.size() && targets->are_listed)
    return Fail(scope, sqlstate::kSyntaxError, "INSERT has more target columns than expressions");
  targets->columns.resize(width);
  return OkStatus();
}

Result<std::string> AnalyzeInsertedRows(Scope& scope, const Node& source, const std::string& engine_rows,
                                        InsertTargets* targets) {
  if (engine_rows.empty() && IsPlainValues(*source.select_stmt)) return AnalyzeValueRows(scope, *source.select_stmt, targets);
  TUSK_ASSIGN(Select query,
              engine_rows.empty() ? AnalyzeQuery(scope, source, UnknownTypes::kKeep) : DescribeEngineQuery(scope, engine_rows));
  if (query.targets.empty()) return Unsupported(scope, "inserting a result without columns is not supported");
  TUSK_TRY(FitTargetsToWidth(scope, query.targets.size(), targets));
  query = WithFreeTargets(scope, std::move(query));
  for (size_t i = 0; i < query.targets.size(); ++i) {
    Value& value = query.targets[i].value;
    TUSK_ASSIGN(value, AssignedValue(scope, std::move(value), *targets->columns[i], targets->overrides_identity));
  }
  return Print(query);
}

}  // namespace tusk::sql::analyzer
