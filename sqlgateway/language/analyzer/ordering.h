// ORDER BY, DISTINCT ON, GROUP BY, LIMIT and windows.
//
// Thread: that of the analysis.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sqlgateway/language/analyzer/queries.h"

namespace tusk::sql::analyzer {

struct SortKey {
  Value value{};
  // Such as " DESC NULLS LAST".
  std::string direction{};
  bool is_descending = false;
  // The index of the target that it is.
  std::optional<size_t> target{};
};

// With `targets`, a key may be the name or the position of one.
Result<std::vector<SortKey>> AnalyzeSortKeys(Scope& scope, Nodes items, std::vector<Column>* targets = nullptr);
// Returns " ORDER BY ...", or an empty text.
std::string OrderByText(const std::vector<SortKey>& keys);
// Returns the key that an item of ORDER BY, DISTINCT ON or GROUP BY means. In GROUP BY, a name means an input column first.
Result<SortKey> AnalyzeKey(Scope& scope, const Node& node, std::vector<Column>* targets, std::string_view clause);
struct Ordering {
  std::vector<SortKey> keys{};
  // The text of ORDER BY, LIMIT and OFFSET.
  std::string sql{};
  // The same in two steps. The first keeps the rows that the second skips.
  std::string with_skipped_rows{}, offset{};
};
Result<Ordering> AnalyzeOrderAndLimit(Scope& scope, const PgQuery__SelectStmt& select, std::vector<Column>* targets);

// This is defined in windows.cc. It returns what stands between the parentheses of OVER.
Result<std::string> AnalyzeWindow(Scope& scope, const PgQuery__WindowDef& window);

// These are defined in grouping.cc.
struct Grouping {
  // The items of GROUP BY.
  std::vector<std::string> items{};
  bool has_sets = false;
};
Result<Grouping> AnalyzeGrouping(Scope& scope, const PgQuery__SelectStmt& select, std::vector<Column>* targets);
// A query that groups by a table's primary key may use its other columns. This adds those that `scope.uses` has.
void AddDependentColumns(const Scope& scope, Grouping* grouping);

}  // namespace tusk::sql::analyzer
