// Changes the rows of a view or of its state, as part of the context's transaction. A row is identified by all of its values.
//
// Each `select` is a query of the engine that returns the table's columns in their stored types.
// Errors: SQL errors. Thread: that of the context.
#pragma once

#include <string>
#include <vector>

#include "sqlgateway/views/view_queries.h"

namespace tusk::sql::views {

Status AppendRows(warehouse::Context& context, const warehouse::Target& table, const std::string& select);
Status ReplaceRows(warehouse::Context& context, const warehouse::Target& table, const std::string& select);
// Rows that are both added and removed stay where they are. Errors: XX001 if the table lacks a row that is to be removed.
Status ApplyDifference(ViewQueries& queries, const warehouse::Target& table, const std::string& added,
                       const std::string& removed);

// A column by which a large relation `a` is joined with a small one `b`, where NULL matches NULL.
struct MatchedColumn {
  std::string name{};
  bool is_nested = false;
};
// Returns the select list whose values tell MatchCondition which columns of `b` have NULLs. Both texts are valid in either dialect.
std::string NullCounts(const std::vector<MatchedColumn>& columns);
std::string MatchCondition(const std::vector<MatchedColumn>& columns, const std::vector<engine::Cell>& null_counts);

}  // namespace tusk::sql::views
