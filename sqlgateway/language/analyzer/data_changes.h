// Analyzes INSERT, UPDATE, DELETE and MERGE, and a WITH clause that has them.
//
// Thread: that of the analysis.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "sqlgateway/language/analyzer/queries.h"
#include "sqlgateway/language/dialect/result_columns.h"
#include "sqlgateway/language/dialect/statement.h"

namespace tusk::sql::analyzer {

struct AnalyzedChange {
  dialect::Step step{};
  // The columns of RETURNING or of the query.
  std::vector<Column> columns{};
};
// Who reads the rows that a statement returns. Files get object identifiers as text.
enum class Reader { kClient, kFile, kEngine };

// `statement` may also be a query. `engine_rows` is the source of an INSERT if only the engine's parser has accepted it.
Result<AnalyzedChange> AnalyzeChange(Scope& outer, const Node& statement, Reader reader, const std::string& engine_rows = "");

// These are defined in results.cc.
// Returns the query as its reader needs it.
Result<dialect::Query> FinishQuery(Scope& scope, Select query, Reader reader);
// Converts the columns for their reader, and returns their select list.
std::string FinishColumns(std::vector<Column>* columns, Reader reader);
std::shared_ptr<const dialect::ResultColumns> ResultColumnsOf(const std::vector<Column>& columns);

// This is defined in steps.cc.
Result<dialect::Steps> AnalyzeSteps(Scope& scope, const Node& statement, std::vector<Column>* columns);

// These are defined in inserted_rows.cc.
// The columns that an INSERT gives values to.
struct InsertTargets {
  std::vector<const RelationColumn*> columns{};
  bool are_listed = false, overrides_identity = false;
};
Result<const RelationColumn*> FindTargetColumn(Scope& scope, const Relation& table, const std::string& table_name,
                                               const PgQuery__ResTarget& target);
Result<InsertTargets> FindInsertTargets(Scope& scope, const Relation& table, const std::string& table_name, Nodes listed,
                                        PgQuery__OverridingKind overriding);
// Converts a value or DEFAULT for the column.
Result<Value> AssignedValue(Scope& scope, const Node& node, const RelationColumn& column, bool overrides_identity);
Result<Value> AssignedValue(Scope& scope, Value value, const RelationColumn& column, bool overrides_identity);
// Drops the targets for which a row has no value. Errors: 42601.
Status FitTargetsToWidth(Scope& scope, size_t width, InsertTargets* targets);
// Returns the query with the new rows.
Result<std::string> AnalyzeInsertedRows(Scope& scope, const Node& source, const std::string& engine_rows, InsertTargets* targets);

// This is defined in literal_rows.cc. It analyzes the rows that the parser has skipped (dialect/value_rows.h).
Result<std::string> AnalyzeLiteralRows(Scope& scope, std::string_view rows, const InsertTargets& targets);

}  // namespace tusk::sql::analyzer
