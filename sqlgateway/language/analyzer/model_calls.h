// Analyzes the functions of BigQuery ML. A function that a user has created in a schema named ml comes first, unless the call has MODEL.
//
// Thread: that of the analysis.
#pragma once

#include <optional>

#include "sqlgateway/language/analyzer/from_items.h"

namespace tusk::sql::analyzer {

// These return nothing for other functions.
Result<std::optional<FromSource>> AnalyzeModelSource(Scope& scope, const PgQuery__RangeFunction& range);
// This is defined in feature_functions.cc.
Result<std::optional<Value>> AnalyzeFeatureFunction(Scope& scope, const PgQuery__FuncCall& call);

// Returns the name of the function as BigQuery's manual writes it.
std::string ShownMlName(const PgQuery__FuncCall& call);
// Returns the arguments of STRUCT(...), or nothing for any other node.
std::optional<Nodes> StructItemsOf(const Node& node);
// Fails for BigQuery's functions that Tusk lacks.
Status RefuseOtherMlFunction(Scope& scope, const PgQuery__FuncCall& call);

}  // namespace tusk::sql::analyzer
