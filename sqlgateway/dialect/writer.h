// Writes a syntax tree as text: in PostgreSQL's dialect, for what is stored and shown, or in DuckDB's, for what is run.
//
// libpg_query has a deparser of its own; it drops parentheses that matter, (a IS NULL)::text becomes a IS NULL::text, and knows no words but
// PostgreSQL's. Here every operand that is more than a word gets parentheses, so that no grammar's precedence counts.
// Errors: the first is kept in the TranslationContext, and writing goes on; whoever has the text looks there.
// Thread: one.
#pragma once

#include <functional>
#include <initializer_list>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "sqlgateway/dialect/syntax_tree.h"

namespace tusk::sql::dialect {

enum class Dialect { kPostgres, kDuck };

// The state that is shared while one statement is translated: its source text, its parameters and the first error.
struct TranslationContext {
  std::string_view source;  // the whole text, for positions
  int parameters = 0;       // the highest $N
  std::vector<std::string> parameter_types{};
  std::optional<SqlError> error{};
  std::string default_mark{};  // empty: no DEFAULT as a value was met
  std::string view{};          // before the schema of each relation, so that who looks it up knows for which view; empty: no view
  std::vector<Name> relations{};  // in a view
  struct StepResult {
    std::string table;  // of the engine
    bool has_rows = true, is_read = false;
  };
  std::map<std::string, StepResult, std::less<>> step_results{};  // what WITH has called the results of earlier steps
  std::vector<std::string> files{};  // what FROM 'dfs:///a.csv' names; the tree has a placeholder, see file_names.h

  void Refuse(std::string_view code, std::string message, int location = -1, std::string hint = {});
  void RefuseFeature(std::string message, int location = -1, std::string hint = {}) {
    Refuse(sqlstate::kNotSupported, std::move(message), location, std::move(hint));
  }
  const std::string& DefaultMark();
  std::string_view FileOf(std::string_view placeholder) const;  // empty: an ordinary name
};

// In characters from 1; 0 for a negative location.
size_t PositionOf(std::string_view source, int location);
std::string Quoted(std::string_view text);           // 'it''s'
std::string QuotedInPattern(std::string_view text);  // for Writer::Pattern
std::string Identifier(std::string_view name);       // a, "A", "select"

// Large because the grammar is: a method for each kind of node, and they call each other.
class Writer {
 public:
  Writer(Dialect output_dialect, TranslationContext* context) : dialect_(output_dialect), context_(context) {}
  std::string Take() { return std::exchange(out_, {}); }

  void Query(const PgQuery__SelectStmt& select);
  void Query(const Node& query);
  void InsertedRows(const Node& query);        // where DEFAULT is a value
  void With(const PgQuery__WithClause* with);  // with a space behind it
  void Targets(Nodes targets);
  void From(Nodes items);
  void FromItem(const Node& item);
  bool StepResultRows(const PgQuery__RangeVar& table);
  void Table(const PgQuery__RangeVar& table);

  void Expression(const Node& node);
  // An expression beside an operator: in parentheses unless it is one word.
  void Operand(const Node& node);
  void Expressions(Nodes list);

 private:
  bool duck() const { return dialect_ == Dialect::kDuck; }
  Writer& operator<<(std::string_view text) {
    out_ += text;
    return *this;
  }
  void ListOf(Nodes list, const std::function<void(const Node&)>& write);
  // $1, $2 ... in the pattern stand for the arguments, $* for all of them, $$ for a dollar.
  void Pattern(std::string_view pattern, std::initializer_list<const Node*> arguments);

  // writer_queries.cc
  void NoteArrayColumns(const PgQuery__CommonTableExpr& table);
  void SelectBody(const PgQuery__SelectStmt& select);
  bool MergedColumnsFirst(const PgQuery__SelectStmt& select);
  void Values(const PgQuery__SelectStmt& select);
  void Target(const PgQuery__ResTarget& target);
  bool ExpandedFunction(const PgQuery__ResTarget& target);
  void Group(const Node& item);
  void Sort(Nodes items);
  void Limit(const PgQuery__SelectStmt& select);
  void Ties(const PgQuery__SelectStmt& select);
  void WindowSpecification(const PgQuery__WindowDef& window);
  void Alias(const PgQuery__Alias* alias);
  void Join(const PgQuery__JoinExpr& join);
  void FunctionTable(const PgQuery__RangeFunction& range);
  void DuckFunctionTable(const PgQuery__RangeFunction& range);
  void RecordColumns(Nodes definitions, const Node& document, bool several);
  void NoteValueAliases(Nodes from);
  void Sample(const PgQuery__RangeTableSample& sample);

  // writer_expressions.cc
  void Constant(const PgQuery__AConst& constant);
  void Column(const PgQuery__ColumnRef& column);
  void Parameter(const PgQuery__ParamRef& parameter, std::string_view type);  // DuckDB's; empty: nothing says it
  void Sublink(const PgQuery__SubLink& link);
  void Case(const PgQuery__CaseExpr& expression);
  void Indirection(const PgQuery__AIndirection& indirection);
  void Subscripts(Nodes indirection, bool from_zero = false);
  void Array(const PgQuery__AArrayExpr& array);
  void Collation(const PgQuery__CollateClause& clause);
  void SessionValue(const PgQuery__SQLValueFunction& value);

  // writer_operators.cc
  void Operator(const PgQuery__AExpr& expression);
  void DuckOperator(const PgQuery__AExpr& expression, std::string_view name);
  bool RegexOperator(const PgQuery__AExpr& expression, std::string_view name);
  bool JsonOperator(const PgQuery__AExpr& expression, std::string_view name);
  void RowComparison(const PgQuery__AExpr& expression, std::string_view name);
  bool IsArrayColumn(const Node& node) const;
  void Like(const PgQuery__AExpr& expression, std::string_view name);
  void Similar(const PgQuery__AExpr& expression, bool negated);
  void AnyOfLiteral(const PgQuery__AExpr& expression, std::string_view name);
  void AnyOrAll(const PgQuery__AExpr& expression, std::string_view name);

  // writer_types.cc
  void Cast(const PgQuery__TypeCast& cast);
  void DuckCast(const PgQuery__TypeCast& cast);
  bool CastText(std::string_view text, const PgQuery__TypeName& type);
  // A name of pg_catalog for an oid, or the oid for a name. shown: the client sees the value, so it is the name.
  bool ObjectCast(const PgQuery__TypeCast& cast, bool shown);

  // writer_functions.cc
  void Function(const PgQuery__FuncCall& call);
  void DuckFunction(const PgQuery__FuncCall& call, bool table);
  void FunctionPattern(std::string_view pattern, const PgQuery__FuncCall& call);
  void Arguments(const PgQuery__FuncCall& call);
  void CallTail(const PgQuery__FuncCall& call);

  // writer_special_functions.cc: those whose text depends on what the arguments say. False: it is none, or says nothing special.
  bool SpecialFunction(const PgQuery__FuncCall& call, std::string_view name);
  bool FormatFunction(const PgQuery__FuncCall& call);
  bool ToChar(const PgQuery__FuncCall& call);
  bool ToDateOrTimestamp(const PgQuery__FuncCall& call, std::string_view name);
  bool RegexFunction(const PgQuery__FuncCall& call, std::string_view name);
  bool JsonSet(const PgQuery__FuncCall& call);

  const Dialect dialect_;
  TranslationContext* const context_;
  std::string out_;
  bool in_values_of_insert_ = false, function_is_table_ = false, in_select_list_ = false;
  // FROM json_array_elements(...) AS e: e alone is the value, not a row, and its column is called otherwise.
  std::map<std::string, std::string, std::less<>> value_aliases_;
  // Columns of WITH whose first query says that they are arrays: path || id appends there.
  std::set<std::string, std::less<>> array_columns_;
  std::set<std::string, std::less<>> with_names_;  // what WITH has defined where the text is now
};

// DuckDB's type for PostgreSQL's; the context records an error if there is none.
std::string DuckType(const PgQuery__TypeName& type, TranslationContext* context);
// The number in parentheses behind a type; -1: none.
int TypeModifier(const PgQuery__TypeName& type, size_t index = 0);
// As PostgreSQL shows it: character varying(10), integer[].
std::string PostgresType(const PgQuery__TypeName& type);
// The name PostgreSQL gives a column that has none of its own.
std::string ColumnNameOf(const Node& expression);

}  // namespace tusk::sql::dialect
