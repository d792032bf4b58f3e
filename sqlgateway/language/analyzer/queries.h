// Analyzes SELECT, VALUES and set operations.
//
// Thread: that of the analysis.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "sqlgateway/language/analyzer/scope.h"

namespace tusk::sql::analyzer {

// A query whose select list can still be changed.
struct Select {
  // The text before and after the select list.
  std::string head{}, tail{};
  std::vector<Column> targets{};
  // Whether DISTINCT or ORDER BY depends on the targets as they are.
  bool has_fixed_targets = false;
};

// Literals and parameters in a select list become text, unless a set operation or INSERT gives them a type.
enum class UnknownTypes { kResolve, kKeep };

Result<Select> AnalyzeQuery(Scope& outer, const Node& query, UnknownTypes unknown = UnknownTypes::kResolve);
Result<Select> AnalyzeSelect(Scope& outer, const PgQuery__SelectStmt& select, UnknownTypes unknown = UnknownTypes::kResolve);
Result<std::vector<Column>> AnalyzeTargets(Scope& scope, Nodes targets);
Status ResolveUnknownTargets(Scope& scope, Select* query);
// Returns the query if only the engine's parser has accepted it.
Result<Select> DescribeEngineQuery(Scope& scope, const std::string& sql);

// The columns get the names of EngineNamesOf.
std::string Print(const Select& query);
std::string PrintTargets(const std::vector<Column>& targets, const std::vector<std::string>& engine_names);
// Returns a query that selects `columns` from the text of a query.
Select SelectFrom(Scope& scope, const std::string& rows, std::vector<Column> columns);
// Returns a query over this one, whose tail is only its FROM clause.
Select Wrapped(Scope& scope, Select query);
// Wraps the query if its targets are fixed, so that they may be converted. Those of unknown type stay unknown.
Select WithFreeTargets(Scope& scope, Select query);

// These are defined in set_operations.cc.
Result<Select> AnalyzeValuesLists(Scope& scope, const PgQuery__SelectStmt& select);
Result<Select> AnalyzeSetOperation(Scope& scope, const PgQuery__SelectStmt& select);
// Combines two analyzed queries.
Result<Select> CombineQueries(Scope& scope, const PgQuery__SelectStmt& operation, Select left, Select right);

// These are defined in with_queries.cc.
// Defines the queries in `scope`, and returns the engine's WITH clause and a space, or an empty text if `with` is null.
Result<std::string> AnalyzeWith(Scope& scope, const PgQuery__WithClause* with);
// Adds one query to `scope`, and returns the WITH clause that defines it alone.
Result<std::string> AnalyzeWithQuery(Scope& scope, const PgQuery__CommonTableExpr& table, bool is_recursive);
// Returns null if no enclosing WITH has a query of this name.
Result<const WithQuery*> FindWithQuery(Scope& scope, const PgQuery__RangeVar& name);
// Applies the column names of an alias. Errors: 42P10.
Status RenameColumns(Scope& scope, const std::string& what, Nodes names, std::vector<Column>* columns);

}  // namespace tusk::sql::analyzer
