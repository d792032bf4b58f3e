// Checks the clauses of a continuous view's query for what cannot be maintained, and writes parts of it as texts again.
//
// Errors: as in view_plan.h. Thread: that of the ViewQueries.
#pragma once

#include <functional>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "sqlgateway/language/dialect/window_calls.h"
#include "sqlgateway/views/view_plan.h"

namespace tusk::sql::views {

using dialect::Node;
using Select = PgQuery__SelectStmt;
using Replace = std::function<std::optional<std::string>(const Node&)>;

Status CannotMaintain(const std::string& reason, const std::string& hint = {});

// `replace` is as in dialect::TranslationContext.
std::string TextOf(const Node& expression, const Replace& replace = {});
std::string TextOf(const Select& select, const Replace& replace = {});
// These return the clause with a space before it, or an empty text.
std::string FromText(const Select& select);
std::string WhereText(const Select& select);
// Returns the last name of a reference to a column, or an empty text for a star or any other node.
std::string ColumnNameIn(const Node& node);
bool IsStarTarget(const Node* target);
// Returns the expression of the output column that a position or a bare name stands for, or else the item itself.
Result<const Node*> OutputExpression(const Select& select, const Node& item);
// Returns the FROM item, without an alias, whose rows a windowing function reads.
std::string WindowSourceText(const dialect::WindowCall& window);

// The calls of one SELECT, without those of its subqueries.
struct Calls {
  std::vector<const Node*> aggregates{}, window_functions{};
};

class QueryShape {
 public:
  explicit QueryShape(ViewQueries& queries) : queries_(queries) {}

  // Refuses the clauses and expressions that no part of the query may have.
  Result<Calls> CheckClauses(const Select& select);
  // Whether each row of FROM has its own rows of the result.
  static bool IsRowwise(const Select& select, const Calls& calls);
  // Checks that FROM is linear in its inputs. `may_be_session` allows a SESSION as its only item.
  Status CheckFrom(const Select& select, bool may_be_session);

  // The names of the occurrences that an outer join may replace by NULLs.
  const std::set<std::string>& nullable() const { return nullable_; }
  const std::vector<dialect::WindowCall>& windows() const { return windows_; }

 private:
  Status NoteExpression(const Node& node, Calls* calls);
  Status CheckFunction(const PgQuery__FuncCall& call);
  Status CheckFromItem(const Node& item, bool is_nullable, bool may_be_session);
  Status CheckSubquery(const Select& select, bool is_nullable);

  ViewQueries& queries_;
  std::set<std::string> nullable_;
  std::vector<dialect::WindowCall> windows_;
};

// The SELECT that groups or deduplicates rows.
struct Stage {
  std::string rows{};
  KeyedPlan keyed{};
};

// These are defined in aggregate_plan.cc. `session` is the SESSION in FROM, or null.
Result<Stage> PlanAggregates(ViewQueries& queries, const Select& select, const Calls& calls, const dialect::WindowCall* session);
Result<Stage> PlanDistinct(ViewQueries& queries, const Select& select);
// These are defined in rank_plan.cc. `parent` is the SELECT around this one, or null.
Result<Stage> PlanDistinctOn(ViewQueries& queries, const Select& select);
Result<Stage> PlanRowNumber(ViewQueries& queries, const Select& select, const Calls& calls, const Select* parent);

}  // namespace tusk::sql::views
