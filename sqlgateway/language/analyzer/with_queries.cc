// WITH and WITH RECURSIVE.
#include <algorithm>
#include <utility>

#include "common/text/delimited.h"
#include "common/text/sql_quoting.h"
#include "common/text/sql_template.h"
#include "sqlgateway/language/analyzer/casts.h"
#include "sqlgateway/language/analyzer/numeric_rules.h"
#include "sqlgateway/language/analyzer/queries.h"

namespace tusk::sql::analyzer {
namespace {

constexpr std::string_view kInvalidRecursion = "42P19";

// No table has a slash in its name, and the number tells it from the queries of enclosing scopes.
std::string EngineNameOfQuery(const Scope& scope, const PgQuery__CommonTableExpr& table) {
  size_t number = 1;
  for (const Scope* level = &scope; level != nullptr; level = level->parent) number += level->with.size();
  return text::QuoteSqlName(std::string(table.ctename) + "/" + std::to_string(number));
}

Status SetColumns(Scope& scope, const Select& query, WithQuery* with) {
  with->columns = query.targets;
  return RenameColumns(scope, "WITH query \"" + std::string(with->syntax->ctename) + "\"",
                       List(with->syntax->n_aliascolnames, with->syntax->aliascolnames), &with->columns);
}

// The engine gives the rows of the recursive term the types of the first term, so these must hold every value.
Select FirstTermOfRecursion(Scope& scope, Select query) {
  query = WithFreeTargets(scope, std::move(query));
  for (Column& target : query.targets) {
    target = {target.name, UnboundedNumeric(Renamed(target.value, target.value.sql))};
    if (target.value.type.oid != types::oid::kBpchar) target.value.type.modifier = -1;
  }
  return query;
}

Status FitRecursiveTerm(Scope& scope, const WithQuery& with, Select* term) {
  if (term->targets.size() != with.columns.size())
    return Fail(scope, sqlstate::kSyntaxError, "each UNION query must have the same number of columns");
  *term = WithFreeTargets(scope, std::move(*term));
  for (size_t i = 0; i < term->targets.size(); ++i) {
    Value& value = term->targets[i].value;
    const types::Type& type = with.columns[i].value.type;
    const CastContext context = IsInteger(type) && IsInteger(value.type) ? CastContext::kAssignment : CastContext::kImplicit;
    if (!CanCoerce(value.type, type, context)) {
      return Fail(scope, sqlstate::kDatatypeMismatch,
                  "recursive query \"" + std::string(with.syntax->ctename) + "\" column " + std::to_string(i + 1) + " has type " +
                      types::DisplayName(type) + " in non-recursive term but type " + types::DisplayName(value.type) + " overall",
                  with.syntax->location, "Cast the output of the non-recursive term to the correct type.");
    }
    TUSK_ASSIGN(value, Coerce(scope, std::move(value), type, context));
    value = UnboundedNumeric(std::move(value));
  }
  return OkStatus();
}

// Returns the text of a UNION whose second term may read the query itself.
Result<std::string> AnalyzeRecursiveUnion(Scope& outer, const PgQuery__SelectStmt& select, WithQuery* with) {
  Scope scope = outer.Nested();
  TUSK_ASSIGN(const std::string inner_with, AnalyzeWith(scope, select.with_clause));
  TUSK_ASSIGN(const Select left, AnalyzeSelect(scope, *select.larg, UnknownTypes::kKeep));
  Select first = left;
  TUSK_TRY(ResolveUnknownTargets(scope, &first));
  first = FirstTermOfRecursion(scope, std::move(first));
  TUSK_TRY(SetColumns(scope, first, with));
  with->state = WithQuery::State::kRecursiveTerm;
  TUSK_ASSIGN(Select right, AnalyzeSelect(scope, *select.rarg, UnknownTypes::kKeep));
  if (!std::exchange(with->is_read, false)) {
    TUSK_ASSIGN(const Select both, CombineQueries(scope, select, left, std::move(right)));
    TUSK_TRY(SetColumns(scope, both, with));
    return inner_with + Print(both);
  }
  TUSK_TRY(FitRecursiveTerm(scope, *with, &right));
  // The engine's recursion finds duplicates by their bytes. `recurring` has the rows of all earlier rounds.
  const auto has_collation = [](const Column& column) { return CollationKeyOf(column.value).sql != column.value.sql; };
  if (!select.all && std::ranges::any_of(first.targets, has_collation)) {
    return FormatSql("{}(SELECT DISTINCT * FROM ({})) UNION (({}) EXCEPT SELECT * FROM recurring.{})", RawSql(inner_with),
                     RawSql(Print(first)), RawSql(Print(right)), RawSql(with->sql));
  }
  return inner_with + "(" + Print(first) + (select.all ? ") UNION ALL (" : ") UNION (") + Print(right) + ")";
}

Status Define(Scope& scope, bool is_recursive, WithQuery* with) {
  const PgQuery__CommonTableExpr& table = *with->syntax;
  if (!Is(table.ctequery, PG_QUERY__NODE__NODE_SELECT_STMT))
    return Unsupported(scope, "WITH clause containing a data-modifying statement must be at the top level", table.location);
  if (table.search_clause != nullptr || table.cycle_clause != nullptr)
    return Unsupported(scope, "SEARCH and CYCLE are not supported", table.location,
                       "Keep a path or a depth in a column of the recursive query.");
  const PgQuery__SelectStmt& select = *table.ctequery->select_stmt;
  with->state = WithQuery::State::kFirstTerm;
  std::string rows;
  if (is_recursive && select.op == PG_QUERY__SET_OPERATION__SETOP_UNION && select.n_sort_clause == 0 &&
      select.limit_count == nullptr && select.limit_offset == nullptr) {
    TUSK_ASSIGN(rows, AnalyzeRecursiveUnion(scope, select, with));
  } else {
    TUSK_ASSIGN(const Select query, AnalyzeSelect(scope, select));
    TUSK_TRY(SetColumns(scope, query, with));
    rows = Print(query);
  }
  with->state = WithQuery::State::kDone;
  const char* const materialized = table.ctematerialized == PG_QUERY__CTEMATERIALIZE__CTEMaterializeAlways  ? "MATERIALIZED "
                                   : table.ctematerialized == PG_QUERY__CTEMATERIALIZE__CTEMaterializeNever ? "NOT MATERIALIZED "
                                                                                                            : "";
  const std::string names = with->columns.empty() ? "" : "(" + text::Join(EngineNamesOf(with->columns)) + ")";
  scope.with_definitions.push_back(with->sql + names + " AS " + materialized + "(" + rows + ")");
  return OkStatus();
}

// A query of WITH RECURSIVE is visible in all of them, and is analyzed when it is first needed. Another is visible only after it.
Status AddWithQuery(Scope& scope, const PgQuery__CommonTableExpr& table, bool is_recursive) {
  const auto has_name = [&](const WithQuery& other) { return std::string_view(other.syntax->ctename) == table.ctename; };
  if (std::ranges::any_of(scope.with, has_name))
    return Fail(scope, "42712", "WITH query name \"" + std::string(table.ctename) + "\" specified more than once",
                table.location);
  WithQuery with{.syntax = &table, .sql = EngineNameOfQuery(scope, table)};
  if (!is_recursive) TUSK_TRY(Define(scope, false, &with));
  scope.with.push_back(std::move(with));
  return OkStatus();
}

Result<std::string> FinishWith(Scope& scope, bool is_recursive) {
  for (WithQuery& with : scope.with) {
    if (with.state == WithQuery::State::kPending) TUSK_TRY(Define(scope, true, &with));
  }
  return (is_recursive ? "WITH RECURSIVE " : "WITH ") + text::Join(std::exchange(scope.with_definitions, {})) + " ";
}

}  // namespace

Result<std::string> AnalyzeWith(Scope& scope, const PgQuery__WithClause* with) {
  if (with == nullptr) return std::string();
  for (const Node* node : List(with->n_ctes, with->ctes))
    TUSK_TRY(AddWithQuery(scope, *node->common_table_expr, with->recursive != 0));
  return FinishWith(scope, with->recursive != 0);
}

Result<std::string> AnalyzeWithQuery(Scope& scope, const PgQuery__CommonTableExpr& table, bool is_recursive) {
  TUSK_TRY(AddWithQuery(scope, table, is_recursive));
  return FinishWith(scope, is_recursive);
}

Result<const WithQuery*> FindWithQuery(Scope& scope, const PgQuery__RangeVar& name) {
  for (Scope* level = &scope; level != nullptr && name.schemaname[0] == '\0'; level = level->VisibleParent()) {
    for (WithQuery& with : level->with) {
      const std::string query_name = with.syntax->ctename;
      if (query_name != name.relname) continue;
      if (with.state == WithQuery::State::kPending) TUSK_TRY(Define(*level, true, &with));
      if (with.state == WithQuery::State::kFirstTerm) {
        return Fail(scope, kInvalidRecursion,
                    "recursive query \"" + query_name + "\" does not have the form non-recursive-term UNION [ALL] recursive-term",
                    name.location);
      }
      if (with.state == WithQuery::State::kRecursiveTerm && with.is_read)
        return Fail(scope, kInvalidRecursion,
                    "recursive reference to query \"" + query_name + "\" must not appear more than once", name.location);
      if (!with.has_rows)
        return Unsupported(scope, "WITH query \"" + query_name + "\" does not have a RETURNING clause", name.location);
      if (with.is_out_of_reach) {
        return Unsupported(scope,
                           "RETURNING and ON CONFLICT cannot read the WITH query \"" + query_name +
                               "\", because the WITH clause has a volatile function",
                           name.location);
      }
      with.is_read = true;
      return &std::as_const(with);
    }
  }
  return static_cast<const WithQuery*>(nullptr);
}

Status RenameColumns(Scope& scope, const std::string& what, Nodes names, std::vector<Column>* columns) {
  size_t next = 0;
  for (Column& column : *columns) {
    if (next < names.size() && !column.is_hidden) column.name = dialect::StringOf(names[next++]);
  }
  if (next == names.size()) return OkStatus();
  return Fail(
      scope, "42P10",
      what + " has " + std::to_string(next) + " columns available but " + std::to_string(names.size()) + " columns specified");
}

}  // namespace tusk::sql::analyzer
