// Analyzes expressions.
//
// Thread: that of the analysis.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "sqlgateway/language/analyzer/scope.h"

namespace tusk::sql::analyzer {

// A filter keeps the rows for which it is true, so it may be false where PostgreSQL's value is NULL. The engine can use the
// simpler text that this allows for joins, and to skip files.
enum class Use { kValue, kFilter };

// Returns a literal as the first of int4, int8 and numeric that holds it.
Value NumberValue(std::string_view text);
Result<Value> AnalyzeValue(Scope& scope, const Node& node, Use use = Use::kValue);
Result<std::vector<Value>> AnalyzeValues(Scope& scope, Nodes nodes);
// Returns the text of a clause such as WHERE, or an empty text if `node` is null.
Result<std::string> AnalyzeFilter(Scope& scope, const Node* node, std::string_view clause);

// These are defined in columns.cc.
Result<Value> ColumnValue(Scope& scope, const PgQuery__ColumnRef& reference);
// The same with the column's name and origin.
Result<Column> FindColumn(Scope& scope, const PgQuery__ColumnRef& reference);
// Whether a relation of this level has a column of this name.
bool HasColumn(const Scope& scope, std::string_view name);
// Whether the node is *, t.* or (record).*.
bool IsStar(const Node& node);
Result<std::vector<Column>> ExpandStar(Scope& scope, const Node& node);

// These are defined in subscripts.cc.
Result<Value> ApplyIndirection(Scope& scope, Value value, Nodes indirection);
Result<Value> SelectField(Scope& scope, const Value& record, std::string_view name);
// Returns `whole` with the part replaced that the subscripts name, as in SET a[1] = 2.
Result<Value> AssignPart(Scope& scope, Value whole, Nodes indirection, Value part);

// These are defined in constructors.cc.
// `target` is the type to which a cast converts the array, or null.
Result<Value> AnalyzeArray(Scope& scope, const PgQuery__AArrayExpr& array, const types::Type* target);
// Like AnalyzeValues, but it expands stars.
Result<std::vector<Value>> AnalyzeRowFields(Scope& scope, Nodes nodes);
Result<Value> AnalyzeRow(Scope& scope, const PgQuery__RowExpr& row);

// These are defined in conditionals.cc.
Result<Value> AnalyzeCase(Scope& scope, const PgQuery__CaseExpr& expression);
Result<Value> AnalyzeCoalesce(Scope& scope, const PgQuery__CoalesceExpr& expression);
Result<Value> AnalyzeMinMax(Scope& scope, const PgQuery__MinMaxExpr& expression);

// This is defined in subqueries.cc.
Result<Value> AnalyzeSubquery(Scope& scope, const PgQuery__SubLink& link, Use use);

}  // namespace tusk::sql::analyzer
