// Runs the analyzer (analyzer/analyzer.h) on the catalog as the open transaction sees it.
//
// Errors: those of the analyzer.
// Thread: that of the NameResolver.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "sqlgateway/execution/warehouse/context.h"
#include "sqlgateway/language/analyzer/analyzer.h"

namespace tusk::sql::warehouse {

// Returns the catalog for a caller that runs the analyzer itself. It keeps the types and functions that it has found.
std::unique_ptr<analyzer::Catalog> MakeAnalyzerCatalog(NameResolver& names);

// `parameters` are the types that the client has declared.
Result<analyzer::Analyzed> Analyze(Context& context, const dialect::Statement& statement,
                                   std::vector<types::Type> parameters = {});
// Parses and analyzes one statement in PostgreSQL's dialect.
Result<analyzer::Analyzed> AnalyzeText(Context& context, const std::string& text);
// Returns the columns of a query as a view would have them.
Result<std::vector<types::Field>> ColumnsOfView(Context& context, const std::string& text);
// Returns a stored view with the engine's text of its query.
Result<analyzer::Relation> AnalyzeStoredView(NameResolver& names, const catalog::Relation& view);

Result<analyzer::Expression> AnalyzeExpression(Context& context, const std::string& text,
                                               const std::vector<types::Field>& columns = {},
                                               const std::optional<types::Type>& target = std::nullopt,
                                               const std::string& row_alias = {});
Result<types::Type> ResolveTypeName(Context& context, const std::string& text);
// Tells the user that the statement runs although PostgreSQL answers it with this message.
void WarnOfLooseTypes(Context& context, const std::string& refusal);
// Returns the columns of a table with their enum types and domains.
Result<std::vector<types::Field>> ColumnsOf(Context& context, const tables::Metadata& metadata);

}  // namespace tusk::sql::warehouse
