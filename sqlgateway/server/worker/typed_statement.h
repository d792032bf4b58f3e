// Analyzes a statement with the types that its client has declared for the parameters.
//
// Thread: that of the session.
#pragma once

#include <cstdint>
#include <vector>

#include "sqlgateway/execution/warehouse/names/analysis.h"
#include "sqlgateway/server/worker/work.h"

namespace tusk::sql::worker {

// Sets the type of each parameter to the one as which the statement needs it. An oid of 0 leaves the type to the statement.
Result<analyzer::Analyzed> AnalyzeWithParameters(Work& work, const dialect::Statement& statement,
                                                 std::vector<engine::Parameter>* parameters);

// Returns the parameters of a prepared statement with their declared types, and without values.
std::vector<engine::Parameter> DeclaredParameters(const PreparedStatement& prepared, const dialect::Statement& statement);
// Gives the parameters the values of the arguments of EXECUTE.
Status EvaluateArguments(Work& work, const dialect::Statement& statement, const std::vector<std::string>& arguments,
                         std::vector<engine::Parameter>* parameters);

// Parses, analyzes and runs one statement in PostgreSQL's dialect that does not concern the session itself.
Result<Outcome> RunText(Work& work, const std::string& text);

}  // namespace tusk::sql::worker
