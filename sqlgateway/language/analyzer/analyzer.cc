#include "sqlgateway/language/analyzer/analyzer.h"

#include <algorithm>
#include <span>
#include <utility>

#include "sqlgateway/language/analyzer/casts.h"
#include "sqlgateway/language/analyzer/data_changes.h"
#include "sqlgateway/language/analyzer/definitions.h"
#include "sqlgateway/language/analyzer/expressions.h"
#include "sqlgateway/language/analyzer/from_items.h"
#include "sqlgateway/language/analyzer/sequence_calls.h"
#include "sqlgateway/language/analyzer/sql_functions.h"
#include "sqlgateway/language/analyzer/visible_changes.h"
#include "sqlgateway/language/dialect/parse.h"
#include "sqlgateway/language/dialect/scanner.h"
#include "sqlgateway/language/dialect/source.h"

namespace tusk::sql::analyzer {
namespace {

using ResultColumnsPtr = std::shared_ptr<const dialect::ResultColumns>;

// Calls `analyze` with a new scope, and a second time if it needs row marks. `analysis` is left as the last call has left it.
template <class Function>
auto WithScope(Analysis* analysis, const Function& analyze) {
  const std::vector<types::Type> declared = analysis->parameters;
  Scope scope{*analysis};
  auto result = analyze(scope);
  if (!result.ok() || !analysis->needs_row_marks) return result;
  analysis->marks_rows = true;
  analysis->parameters = declared;
  analysis->reads.clear();
  analysis->changes.clear();
  Scope again{*analysis};
  return analyze(again);
}

// A query that only the engine's parser has accepted stays as it is for a client.
Status AnalyzeQueryBody(Scope& scope, dialect::Query* query, Reader reader) {
  if (query->syntax == nullptr && reader == Reader::kClient) return OkStatus();
  TUSK_ASSIGN(Select select,
              query->syntax != nullptr ? AnalyzeQuery(scope, *query->syntax) : DescribeEngineQuery(scope, query->sql));
  TUSK_ASSIGN(dialect::Query finished, FinishQuery(scope, std::move(select), reader));
  query->sql = std::move(finished.sql);
  query->columns = std::move(finished.columns);
  return OkStatus();
}

Result<Select> QueryOfCopiedTable(Scope& scope, const dialect::Copy& copy) {
  TUSK_ASSIGN(const Relation relation, scope.analysis.catalog.FindRelation(*copy.table));
  const FromSource source = SourceOfRelation(scope, relation, copy.table->name);
  Select query{"SELECT ", " FROM " + source.sql};
  for (const std::string& name : copy.columns) {
    const auto column = std::ranges::find(source.range.columns, name, &Column::name);
    if (column == source.range.columns.end())
      return Fail(scope, sqlstate::kUndefinedColumn,
                  "column \"" + name + "\" of relation \"" + copy.table->name + "\" does not exist");
    if (std::ranges::count(copy.columns, name) > 1)
      return Fail(scope, sqlstate::kDuplicateColumn, "column \"" + name + "\" specified more than once");
    query.targets.push_back(*column);
  }
  if (copy.columns.empty())
    std::ranges::copy_if(source.range.columns, std::back_inserter(query.targets),
                         [](const Column& column) { return !column.is_hidden; });
  return query;
}

Status AnalyzeCopy(Scope& scope, const PgQuery__CopyStmt& syntax, dialect::Copy* copy) {
  if (copy->from) {
    if (syntax.where_clause == nullptr && copy->columns.empty()) return OkStatus();
    TUSK_ASSIGN(const Relation table, scope.analysis.catalog.FindTarget(*copy->table));
    std::string defaults;
    for (const RelationColumn& column : table.columns) {
      if (!copy->columns.empty() && std::ranges::count(copy->columns, column.name) == 0) defaults += " " + column.default_sql;
    }
    TUSK_TRY(CheckSequenceCalls(scope, defaults, defaults));
    TUSK_TRY(CheckDefaultsIn(scope, table, defaults));
    if (syntax.where_clause == nullptr) return OkStatus();
    scope.ranges = {RangeOfRelation(table, copy->table->name, NewEngineAlias(scope, copy->table->name))};
    scope.analysis.allows_subqueries = false;
    TUSK_ASSIGN(copy->where, AnalyzeFilter(scope, syntax.where_clause, "WHERE"));
    return OkStatus();
  }
  if (!copy->query.empty()) return OkStatus();
  TUSK_ASSIGN(Select select, copy->table ? QueryOfCopiedTable(scope, *copy) : AnalyzeQuery(scope, *syntax.query));
  TUSK_ASSIGN(dialect::Query query,
              FinishQuery(scope, std::move(select), copy->location.empty() ? Reader::kClient : Reader::kFile));
  copy->query = std::move(query.sql);
  copy->query_columns = std::move(query.columns);
  return OkStatus();
}

const PgQuery__SelectStmt& FirstSelectOf(const PgQuery__SelectStmt& select) {
  const PgQuery__SelectStmt* first = &select;
  while (first->larg != nullptr) first = first->larg;
  return *first;
}

Status CheckTruncatedTables(Scope& scope, const PgQuery__TruncateStmt& syntax) {
  for (const Node* node : List(syntax.n_relations, syntax.relations)) {
    if (node->range_var->inh) continue;
    const Result<Relation> table = scope.analysis.catalog.FindTarget(dialect::NameOf(*node->range_var));
    if (table.ok() && table->has_partitions)
      return Fail(scope, sqlstate::kWrongObjectType, "cannot truncate only a partitioned table");
  }
  return OkStatus();
}

// Returns the columns that the client gets.
Result<ResultColumnsPtr> AnalyzeBody(Scope& scope, const Node& syntax, dialect::Body* body) {
  if (auto* query = std::get_if<dialect::Query>(body)) {
    if (query->into && query->syntax != nullptr) scope.analysis.into = FirstSelectOf(*query->syntax->select_stmt).into_clause;
    TUSK_TRY(AnalyzeQueryBody(scope, query, query->into ? Reader::kEngine : Reader::kClient));
    return query->into ? nullptr : query->columns;
  }
  if (std::holds_alternative<dialect::Steps>(*body)) {
    std::vector<Column> columns;
    TUSK_ASSIGN(*body, AnalyzeSteps(scope, syntax, &columns));
    return ResultColumnsOf(columns);
  }
  const auto* const insert = std::get_if<dialect::Insert>(body);
  if (insert != nullptr || std::holds_alternative<dialect::Update>(*body) || std::holds_alternative<dialect::Delete>(*body) ||
      std::holds_alternative<dialect::Merge>(*body)) {
    TUSK_ASSIGN(AnalyzedChange change, AnalyzeChange(scope, syntax, Reader::kClient, insert != nullptr ? insert->sql : ""));
    *body = std::visit([](auto& changed) { return dialect::Body(std::move(changed)); }, change.step.body);
    return ResultColumnsOf(change.columns);
  }
  if (auto* copy = std::get_if<dialect::Copy>(body)) {
    TUSK_TRY(AnalyzeCopy(scope, *syntax.copy_stmt, copy));
  } else if (auto* cursor = std::get_if<dialect::DeclareCursor>(body)) {
    TUSK_TRY(AnalyzeQueryBody(scope, &cursor->query, Reader::kClient));
  } else if (auto* create = std::get_if<dialect::CreateTable>(body)) {
    if (create->source) TUSK_TRY(AnalyzeQueryBody(scope, &*create->source, Reader::kEngine));
  } else if (std::holds_alternative<dialect::Truncate>(*body)) {
    TUSK_TRY(CheckTruncatedTables(scope, *syntax.truncate_stmt));
  } else if (auto* explain = std::get_if<std::shared_ptr<const dialect::Explain>>(body)) {
    auto analyzed = std::make_shared<dialect::Explain>(**explain);
    TUSK_TRY(AnalyzeBody(scope, *syntax.explain_stmt->query, &analyzed->statement.body).status());
    *explain = std::move(analyzed);
  }
  return ResultColumnsPtr();
}

bool HasWrittenSubqueryInReturning(std::string_view text) {
  dialect::Scanner scanner(text);
  bool is_in_returning = false;
  for (dialect::Token token = scanner.Next(); token.kind != dialect::Token::Kind::kEnd; token = scanner.Next()) {
    is_in_returning |= scanner.Is(token, "returning");
    if (is_in_returning && (scanner.Is(token, "select") || scanner.Is(token, "table"))) return true;
  }
  return false;
}

bool HasStableReadInReturning(const Analysis& analysis) {
  if (analysis.changes.empty()) return false;
  return std::ranges::any_of(std::span(analysis.reads).subspan(analysis.changes.back().end_read),
                             [](const TableRead& read) { return read.volatile_function.empty(); });
}

// In RETURNING, a subquery or a function that is not volatile sees the tables as the statement found them, as the steps of a WITH do.
template <class Change>
void DeferIfReturningReadsTables(const Analysis& analysis, dialect::Statement* statement) {
  Change* const change = std::get_if<Change>(&statement->body);
  if (change == nullptr || change->returning.empty()) return;
  if (!HasStableReadInReturning(analysis) && !HasWrittenSubqueryInReturning(statement->text)) return;
  dialect::Steps steps;
  steps.steps.push_back({.body = std::move(*change)});
  statement->body = std::move(steps);
}

bool IsEngineQuery(const dialect::Statement& statement) {
  const auto* const query = std::get_if<dialect::Query>(&statement.body);
  return query != nullptr && query->syntax == nullptr;
}

}  // namespace

Result<Analyzed> Analyze(const dialect::Statement& statement, const Options& options, Catalog& catalog) {
  Analysis analysis{catalog, statement.source.get(), options.has_loose_types, options.parameters, true};
  TUSK_ASSIGN(Analyzed analyzed, WithScope(&analysis, [&](Scope& scope) -> Result<Analyzed> {
                Analyzed result{statement};
                if (statement.syntax == nullptr) return result;
                TUSK_ASSIGN(result.columns, AnalyzeBody(scope, *statement.syntax, &result.statement.body));
                return result;
              }));
  DeferIfReturningReadsTables<dialect::Insert>(analysis, &analyzed.statement);
  DeferIfReturningReadsTables<dialect::Update>(analysis, &analyzed.statement);
  DeferIfReturningReadsTables<dialect::Delete>(analysis, &analyzed.statement);
  if (std::holds_alternative<dialect::Steps>(analyzed.statement.body)) TUSK_TRY(CheckVolatileReadsOfSteps(analysis));
  analyzed.parameters = std::move(analysis.parameters);
  analyzed.parameters.resize(std::max(analyzed.parameters.size(), static_cast<size_t>(statement.parameters)));
  for (types::Type& type : analyzed.parameters) {
    if (type.Is(types::oid::kUnknown) && !IsEngineQuery(statement)) type = {types::oid::kText};
  }
  analyzed.warnings = std::move(analysis.warnings);
  analyzed.locked_tables = std::move(analysis.locked_tables);
  return analyzed;
}

Result<Relation> AnalyzeView(const dialect::Statement& statement, const std::vector<std::string>& names, const Options& options,
                             Catalog& catalog) {
  Analysis analysis{catalog, statement.source.get(), options.has_loose_types};
  return WithScope(&analysis, [&](Scope& scope) -> Result<Relation> {
    const auto* const body = std::get_if<dialect::Query>(&statement.body);
    if (body == nullptr || body->into) return Refuse(sqlstate::kNotSupported, "a view must be a query that changes nothing");
    TUSK_ASSIGN(Select query,
                body->syntax != nullptr ? AnalyzeQuery(scope, *body->syntax) : DescribeEngineQuery(scope, body->sql));
    if (query.targets.empty()) return Refuse(sqlstate::kNotSupported, "a view without columns is not supported");
    if (query.targets.size() < names.size())
      return Refuse(sqlstate::kUndefinedColumn, "column \"" + names.back() + "\" does not exist");
    if (!names.empty() && query.targets.size() > names.size()) {
      query = WithFreeTargets(scope, std::move(query));
      query.targets.resize(names.size());
    }
    for (size_t i = 0; i < names.size(); ++i) query.targets[i].name = names[i];
    Relation view{Relation::Kind::kView, "(" + Print(query) + ")"};
    for (const Column& column : query.targets) view.columns.push_back({column.name, column.value.type});
    view.tables = scope.analysis.reads;
    return view;
  });
}

Result<Expression> AnalyzeExpression(const std::string& text, const std::vector<types::Field>& columns,
                                     const std::optional<types::Type>& target, const Options& options, Catalog& catalog) {
  Analysis analysis{.catalog = catalog, .has_loose_types = options.has_loose_types};
  Scope scope{analysis};
  TUSK_ASSIGN(Value value, AnalyzeRowExpression(scope, text, columns, target, options.row_alias));
  return Expression{std::move(value.sql), std::move(value.type)};
}

Result<types::Type> ResolveTypeName(const std::string& text, Catalog& catalog) {
  TUSK_ASSIGN(const std::vector<dialect::Statement> parsed, dialect::Parse("SELECT CAST(NULL AS " + text + "\n)", {}));
  const PgQuery__SelectStmt* const select = parsed.size() == 1 ? parsed[0].syntax->select_stmt : nullptr;
  if (select == nullptr || select->n_target_list != 1 ||
      !Is(select->target_list[0]->res_target->val, PG_QUERY__NODE__NODE_TYPE_CAST))
    return Refuse(sqlstate::kSyntaxError, "invalid type name \"" + text + "\"");
  Analysis analysis{catalog};
  Scope scope{analysis};
  return TypeOfName(scope, *select->target_list[0]->res_target->val->type_cast->type_name);
}

}  // namespace tusk::sql::analyzer
