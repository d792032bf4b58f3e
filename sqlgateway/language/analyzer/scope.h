// The state of one analysis, and the names that are visible at one level of a query.
//
// Thread: one.
#pragma once

#include <cstdint>
#include <deque>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "common/base/try.h"
#include "sqlgateway/language/analyzer/catalog.h"
#include "sqlgateway/language/analyzer/value.h"
#include "sqlgateway/language/dialect/syntax_tree.h"
#include "sqlgateway/values/protocol/sql_error.h"

namespace tusk::sql::analyzer {

using dialect::List;
using dialect::Node;
using dialect::Nodes;

// An INSERT, UPDATE, DELETE or MERGE. See visible_changes.h.
struct ChangeOfTable {
  std::vector<TableRead> tables{};
  // The part of Analysis::reads that its clauses before RETURNING have added.
  size_t first_read = 0, end_read = 0;
};

struct Analysis {
  Catalog& catalog;
  // The text in which locations count. It is null within the body of a function or a domain's check.
  const dialect::Source* source = nullptr;
  bool has_loose_types = false;
  std::vector<types::Type> parameters{};
  bool allows_parameters = false, allows_subqueries = true;
  // A whole row from the outer side of a join can be NULL. If such a row is used, the analysis is repeated with `marks_rows`,
  // which gives each relation a column that is never NULL.
  bool needs_row_marks = false, marks_rows = false;
  int depth = 0, function_depth = 0;
  std::vector<dialect::Name> locked_tables{};
  // The INTO clause of the statement itself. No other query may have one.
  const PgQuery__IntoClause* into = nullptr;
  std::vector<TableRead> reads{};
  std::vector<ChangeOfTable> changes{};
  // The volatile function that is being inlined.
  std::string volatile_function{};
  // The calls of aggregates that have a volatile part. See repeated_aggregates.h.
  std::vector<const PgQuery__FuncCall*> volatile_aggregates{};
  // Where the statement may give other values than in PostgreSQL.
  std::vector<SqlError> warnings{};
};

// A column of a relation, or an item of a select list.
struct Column {
  std::string name{};
  Value value{};
  // The column of a table or view that it shows unchanged, as in pg_attribute.
  uint32_t table = 0;
  int number = 0;
  // Whether `*` leaves it out.
  bool is_hidden = false;
};

// An item of FROM, as expressions see it.
struct Range {
  std::string alias{};
  std::vector<Column> columns{};
  // These are set for a table. Its columns can be qualified by the schema only if it has no alias.
  std::string schema{};
  std::optional<dialect::Name> table{};
  std::vector<std::string> primary_key{};
  // The columns of a table within a join are found through the join, unless they are qualified.
  bool shows_columns = true;
  // For a function with one column, the alias alone means the value, not a row.
  bool is_scalar = false;
  // Whether its column names come from files, and so match in any letter case.
  bool ignores_case = false;
  bool is_nullable = false;
  // Whether it is the query of a WITH RECURSIVE, read by its own recursive term.
  bool is_recursive_reference = false;
  // The column of Analysis::marks_rows.
  std::string mark{};
};

struct WithQuery {
  enum class State { kPending, kFirstTerm, kRecursiveTerm, kDone };
  const PgQuery__CommonTableExpr* syntax = nullptr;
  State state = State::kPending;
  // The engine's name for it.
  std::string sql{};
  std::vector<Column> columns{};
  bool has_rows = true, is_read = false;
  // Whether reading it here would compute it a second time, with possibly other rows.
  bool is_out_of_reach = false;
};

// The columns that a query uses outside of aggregates. See grouping.h.
struct ColumnUses {
  struct Expression {
    size_t hash, begin, end;
  };
  std::vector<std::string> columns{};
  // For each expression, the hash of its text and its part of `columns`.
  std::vector<Expression> expressions{};
};

// The set-returning functions of a select list, as the texts of their lists. See set_calls.cc.
struct SetCalls {
  std::vector<std::string> expanded{};
  bool has_nested = false, has_volatile_query = false;
  // While the arguments of such a function are analyzed, this takes the set among them.
  std::string* argument = nullptr;
};

struct Scope {
  Analysis& analysis;
  Scope* parent = nullptr;
  std::vector<Range> ranges{};
  std::deque<WithQuery> with{};
  // The definitions of `with` for the engine, each after those that it reads.
  std::vector<std::string> with_definitions{};
  // The aliases that the engine's text has at this level.
  std::vector<std::string> engine_aliases{};
  Nodes windows{};
  // The select list so far. Its names are found if no column has them.
  const std::vector<Column>* outputs = nullptr;
  std::optional<ColumnUses> uses{};
  // How often expressions have named a column of this level.
  size_t references = 0;
  bool has_aggregate = false;
  // Within the body of a function, these are $1, $2 and so on, and the scopes above are not visible.
  const std::vector<Column>* arguments = nullptr;
  // Whether expressions are evaluated for groups of rows, as far as that is known yet.
  bool sees_groups = false;
  // Whether GROUP BY ALL needs `has_aggregate` to cover the engine's own aggregates.
  bool groups_by_all = false;
  // The current expression is not evaluated for a row that meets one of these. See guards.h.
  std::vector<std::string> skip_conditions{};
  SetCalls sets{};
  // If it is set and returns a value, an inner query has computed the expression already. See late_targets.h.
  std::function<std::optional<Value>(const Node& expression)> computed_earlier{};

  Scope Nested() { return {analysis, this}; }
  Scope* VisibleParent() const { return arguments != nullptr ? nullptr : parent; }
};

// `location` is a byte offset in the statement's text, or -1.
Status Fail(const Scope& scope, std::string_view code, std::string message, int location = -1, std::string hint = {});
Status Unsupported(const Scope& scope, std::string message, int location = -1, std::string hint = {});
void Warn(const Scope& scope, std::string message, std::string hint);

// Returns a quoted alias for the engine, which no relation of this or an enclosing scope has.
std::string NewEngineAlias(Scope& scope, std::string_view wanted);
// Returns names for the columns that differ in more than their letter case.
std::vector<std::string> UniqueNamesOf(const std::vector<Column>& columns);
// The same in quotes.
std::vector<std::string> EngineNamesOf(const std::vector<Column>& columns);
// Returns the columns as they are seen from outside, under the alias and their engine names.
std::vector<Column> ColumnsUnder(const std::string& engine_alias, std::vector<Column> columns);

inline bool Is(const Node* node, PgQuery__Node__NodeCase kind) { return node != nullptr && node->node_case == kind; }

}  // namespace tusk::sql::analyzer
