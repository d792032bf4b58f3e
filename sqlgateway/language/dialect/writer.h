// Writes a syntax tree as text in PostgreSQL's dialect, for what is stored and shown.
//
// libpg_query has a deparser of its own; it drops parentheses that matter, (a IS NULL)::text becomes a IS NULL::text, and knows no words but
// PostgreSQL's. Here every operand that is more than a word gets parentheses, so that no grammar's precedence counts.
// Errors: the first is kept in the TranslationContext, and writing goes on; whoever has the text looks there.
// Thread: one.
#pragma once

#include <functional>
#include <initializer_list>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "common/text/sql_template.h"
#include "sqlgateway/language/dialect/syntax_tree.h"

namespace tusk::sql::dialect {

// The state that is shared while one statement is translated: its source text and the first error.
struct TranslationContext {
  std::string_view source;  // the whole text, for positions
  std::optional<SqlError> error{};
  std::vector<std::string> files{};  // what FROM 'dfs:///a.csv' names; the tree has a placeholder, see file_names.h
  // If set, the writer calls this for each expression and subquery, and writes the text that it returns instead of that node.
  std::function<std::optional<std::string>(const Node&)> replace{};
  bool allows_column_options = false;

  void Refuse(std::string_view code, std::string message, int location = -1, std::string hint = {});
  void RefuseFeature(std::string message, int location = -1, std::string hint = {}) {
    Refuse(sqlstate::kNotSupported, std::move(message), location, std::move(hint));
  }
};

// In characters from 1; 0 for a negative location.
size_t PositionOf(std::string_view source, int location);
std::string Identifier(std::string_view name);  // a, "A", "select"
// Fills a hole of FormatSql with Identifier(name), for text that users see or that is stored.
Sql ShortSqlName(std::string_view name);

// Large because the grammar is: a method for each kind of node, and they call each other.
class Writer {
 public:
  explicit Writer(TranslationContext* context) : context_(context) {}
  std::string Take() { return std::exchange(out_, {}); }

  void Query(const PgQuery__SelectStmt& select);
  void Query(const Node& query);
  void With(const PgQuery__WithClause* with);  // with a space behind it
  void Targets(Nodes targets);
  void From(Nodes items);
  void FromItem(const Node& item);
  void Table(const PgQuery__RangeVar& table);

  void Expression(const Node& node);
  // An expression beside an operator: in parentheses unless it is one word.
  void Operand(const Node& node);
  void Expressions(Nodes list);

 private:
  Writer& operator<<(std::string_view text) {
    out_ += text;
    return *this;
  }
  // Returns whether TranslationContext::replace has a text for the node, which is then written.
  bool WriteReplacement(const Node& node);
  void ListOf(Nodes list, const std::function<void(const Node&)>& write);
  // $1, $2 ... in the pattern stand for the arguments, $* for all of them, $$ for a dollar.
  void Pattern(std::string_view pattern, std::initializer_list<const Node*> arguments);

  // writer_queries.cc
  void SelectBody(const PgQuery__SelectStmt& select);
  void Values(const PgQuery__SelectStmt& select);
  void Target(const PgQuery__ResTarget& target);
  void Key(const Node& key);
  void Group(const Node& item);
  void Sort(Nodes items);
  void Limit(const PgQuery__SelectStmt& select);
  void WindowSpecification(const PgQuery__WindowDef& window);
  void Alias(const PgQuery__Alias* alias);
  void Join(const PgQuery__JoinExpr& join);
  void FunctionTable(const PgQuery__RangeFunction& range);
  void Sample(const PgQuery__RangeTableSample& sample);

  // writer_expressions.cc
  void Constant(const PgQuery__AConst& constant);
  void Column(const PgQuery__ColumnRef& column);
  void Sublink(const PgQuery__SubLink& link);
  void Case(const PgQuery__CaseExpr& expression);
  void Indirection(const PgQuery__AIndirection& indirection);
  void Subscripts(Nodes indirection);
  void Array(const PgQuery__AArrayExpr& array);
  void Collation(const PgQuery__CollateClause& clause);
  void SessionValue(const Node& value);

  // writer_operators.cc
  void Operator(const PgQuery__AExpr& expression);
  void Like(const PgQuery__AExpr& expression, std::string_view name);
  void Similar(const PgQuery__AExpr& expression, bool negated);
  void AnyOrAll(const PgQuery__AExpr& expression, std::string_view name);

  // writer_types.cc
  void Cast(const PgQuery__TypeCast& cast);

  // writer_functions.cc
  void Function(const PgQuery__FuncCall& call);
  void Arguments(const PgQuery__FuncCall& call);
  void CallTail(const PgQuery__FuncCall& call);

  TranslationContext* const context_;
  std::string out_;
};

// The number in parentheses behind a type; -1: none.
int TypeModifier(const PgQuery__TypeName& type, size_t index = 0);
// As PostgreSQL shows it: character varying(10), integer[].
std::string PostgresType(const PgQuery__TypeName& type);
// The name PostgreSQL gives a column that has none of its own.
std::string ColumnNameOf(const Node& expression);

}  // namespace tusk::sql::dialect
