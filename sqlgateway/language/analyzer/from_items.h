// Analyzes FROM: tables, subqueries, functions and joins.
//
// Thread: that of the analysis.
#pragma once

#include <string>

#include "sqlgateway/language/analyzer/scope.h"

namespace tusk::sql::analyzer {

// Adds the ranges of the items to `scope`, and returns the engine's text.
Result<std::string> AnalyzeFrom(Scope& scope, Nodes items);

// Returns the range of a relation whose columns the engine has under `engine_alias`, as they are stored.
Range RangeOfRelation(const Relation& relation, const std::string& alias, const std::string& engine_alias);
// Returns a stored value in the form that expressions expect.
Value ReadStored(std::string sql, const types::Type& type);

// A table, a subquery or a function.
struct FromSource {
  Range range{};
  // The text with its alias, and the alias alone.
  std::string sql{}, engine_alias{};
};
// This is defined in from_functions.cc.
Result<FromSource> AnalyzeFunctionSource(Scope& scope, const PgQuery__RangeFunction& range);
// Returns the source for the text of a relation or a table function. `alias` is the user's.
FromSource SourceOfRelation(Scope& scope, const Relation& relation, const std::string& alias, const std::string& sample = "");

}  // namespace tusk::sql::analyzer
