// Takes the query of a continuous view apart, and writes its parts as texts again.
//
// Errors: SQL errors. Thread: one for each tree.
#pragma once

#include <deque>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "sqlgateway/language/dialect/window_calls.h"
#include "sqlgateway/views/view_queries.h"

namespace tusk::sql::views {

using dialect::Node;
using Select = PgQuery__SelectStmt;
using Replace = std::function<std::optional<std::string>(const Node&)>;

Status CannotMaintain(const std::string& reason, const std::string& hint = {});
Status UselessWatermark();
// Whether the error is about the query itself, so that another plan may do. A failed read must not change the plan.
bool IsRefusal(const Status& status);
// Returns the reason that was given to CannotMaintain.
std::string ReasonIn(const Status& refusal);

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

// Marks a numeric as one that a table may round, as it does a quotient.
std::string Inexact(const std::string& number);
// These convert between a numeric and a text that keeps that mark.
inline std::string MarkedText(const std::string& number) { return "tusk_marked_text(" + number + ")"; }
inline std::string MarkedNumeric(const std::string& text) { return "tusk_marked_numeric(" + text + ")"; }
size_t CountTokens(const std::string& text, std::string_view token);
std::string FunctionNameOf(const PgQuery__FuncCall& call);
std::optional<int64_t> IntegerIn(const Node* node);
// Returns the operands of AND. The condition may be null.
std::vector<Node*> ConjunctsOf(const Node* condition);
// Returns c0, c1 ..., with another letter if given.
std::vector<std::string> NumberedColumns(size_t count, const std::string& letter = "c");
// Returns a list of outputs that gives each expression the name of that column of the relation.
std::string WithNamesOf(const Relation& relation, const std::vector<std::string>& expressions);
// Returns the subquery if it is the only item in FROM, and otherwise null.
Select* OnlySubqueryOf(const Select& select);
bool HasDistinctOn(const Select& select);
bool IsUnionAll(const Select& select);

// What one SELECT has, without its subqueries.
struct Clauses {
  std::vector<const Node*> aggregates{}, window_functions{};
  // The subqueries in expressions.
  std::vector<PgQuery__SubLink*> sublinks{};
  bool groups = false, ranks = false, is_distinct = false, limits = false;

  // Without any, each row of FROM has its own rows of the result.
  int operations() const { return int{groups} + int{ranks} + int{is_distinct} + int{limits}; }
};
Clauses ClausesOf(const ViewQueries& queries, const Select& select);
// Returns the queries directly inside: those of WITH, FROM and expressions, and the sides of a set operation.
std::vector<Select*> SubqueriesOf(const Select& select);
// Returns the items in FROM, with joins and their sides.
std::vector<Node*> FromItemsOf(const Select& select);

inline constexpr size_t kMaxPlannedBytes = 8 << 20;

// Owns syntax trees, whose nodes may be changed and copied into each other.
class QueryTrees {
 public:
  Result<Select*> Parse(const std::string& query);
  Result<Node*> ParseExpression(const std::string& expression);
  // Gives each output that is no star the name that it has anyway, so that its expression can change.
  void NameOutputs(Select* select);

 private:
  std::deque<dialect::SyntaxTree> trees_;
  std::deque<std::string> names_;
  size_t bytes_ = 0;
};

}  // namespace tusk::sql::views
