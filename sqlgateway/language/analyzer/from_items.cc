#include "sqlgateway/language/analyzer/from_items.h"

#include <algorithm>
#include <utility>

#include "common/text/ascii.h"
#include "common/text/delimited.h"
#include "common/text/sql_template.h"
#include "sqlgateway/language/analyzer/casts.h"
#include "sqlgateway/language/analyzer/expressions.h"
#include "sqlgateway/language/analyzer/model_calls.h"
#include "sqlgateway/language/analyzer/operators.h"
#include "sqlgateway/language/analyzer/padding.h"
#include "sqlgateway/language/analyzer/queries.h"
#include "sqlgateway/language/analyzer/templates.h"
#include "sqlgateway/language/analyzer/visible_changes.h"
#include "sqlgateway/language/dialect/limits.h"
#include "sqlgateway/language/dialect/parse.h"
#include "sqlgateway/language/dialect/source.h"
#include "sqlgateway/language/dialect/system_names.h"
#include "sqlgateway/language/dialect/window_calls.h"
#include "sqlgateway/language/dialect/writer.h"

namespace tusk::sql::analyzer {
namespace {

Result<std::string> AnalyzeFromItem(Scope& scope, const Node& item);

FromSource SourceOfRows(Scope& scope, const std::string& rows, const std::string& alias, std::vector<Column> columns) {
  const std::string engine_alias = NewEngineAlias(scope, alias.empty() ? "rows" : alias);
  return {{alias, ColumnsUnder(engine_alias, std::move(columns))}, rows + " AS " + engine_alias, engine_alias};
}

// The rows of 'dfs:///data/orders.csv' are called orders.
std::string AliasOfPath(const std::string& path) {
  const std::string file = path.substr(path.rfind('/') + 1);
  return file.substr(0, file.find('.'));
}

Result<FromSource> AnalyzeNamedSource(Scope& scope, const PgQuery__RangeVar& table, const std::string& sample) {
  dialect::Name name = dialect::NameOf(table);
  std::string alias = table.alias != nullptr ? table.alias->aliasname : name.name;
  TUSK_ASSIGN(const WithQuery* const with, FindWithQuery(scope, table));
  if (with != nullptr) {
    FromSource source =
        SourceOfRows(scope, sample.empty() ? with->sql : "(SELECT * FROM " + with->sql + sample + ")", alias, with->columns);
    source.range.is_recursive_reference = with->state == WithQuery::State::kRecursiveTerm;
    return source;
  }
  if (const std::string_view file = scope.analysis.source != nullptr ? scope.analysis.source->FileOf(name.name) : "";
      !file.empty()) {
    name.name = file;
    if (table.alias == nullptr) alias = AliasOfPath(name.name);
  }
  Result<Relation> relation = scope.analysis.catalog.FindRelation(name);
  if (!relation.ok()) {
    SqlError error = FromStatus(relation.status());
    if (error.code == sqlstate::kUndefinedTable && scope.analysis.source != nullptr)
      error.position = scope.analysis.source->PositionOf(table.location);
    return error.position > 0 ? ToStatus(error) : relation.status();
  }
  NoteReads(scope.analysis, *relation);
  if (!table.inh && relation->has_partitions) relation->sql = "(SELECT * FROM " + relation->sql + " LIMIT 0)";
  FromSource source = SourceOfRelation(scope, *relation, alias, sample);
  if (table.alias == nullptr) source.range.schema = relation->schema;
  if (relation->kind == Relation::Kind::kTable) source.range.table = name;
  return source;
}

Result<std::string> SampleClause(Scope& scope, const PgQuery__RangeTableSample& sample) {
  const std::string method(dialect::SystemNameOf(List(sample.n_method, sample.method)).name);
  if (method != "system" && method != "bernoulli" && method != "reservoir")
    return Fail(scope, sqlstate::kUndefinedObject, "tablesample method " + method + " does not exist", sample.location);
  const auto number = [](const Node* node) -> std::string {
    if (!Is(node, PG_QUERY__NODE__NODE_A_CONST)) return "";
    if (node->a_const->val_case == PG_QUERY__A__CONST__VAL_FVAL) return node->a_const->fval->fval;
    return node->a_const->val_case == PG_QUERY__A__CONST__VAL_IVAL ? std::to_string(node->a_const->ival->ival) : "";
  };
  const std::string percent = sample.n_args == 1 ? number(sample.args[0]) : "", seed = number(sample.repeatable);
  if (percent.empty() || (sample.repeatable != nullptr && seed.empty()))
    return Unsupported(scope, "TABLESAMPLE is supported only with literal numbers", sample.location);
  return " TABLESAMPLE " + method + "(" + percent + "%)" + (seed.empty() ? "" : " REPEATABLE (" + seed + ")");
}

Result<FromSource> AnalyzeSubquerySource(Scope& scope, const PgQuery__RangeSubselect& subquery) {
  std::vector<Range> hidden;
  if (!subquery.lateral) hidden.swap(scope.ranges);
  TUSK_ASSIGN(Select query, AnalyzeQuery(scope, *subquery.subquery));
  if (!subquery.lateral) hidden.swap(scope.ranges);
  const std::string rows = "(" + Print(query) + ")";
  FromSource source =
      SourceOfRows(scope, rows, subquery.alias != nullptr ? subquery.alias->aliasname : "", std::move(query.targets));
  return source;
}

Result<FromSource> AnalyzeWindowSource(Scope& scope, const PgQuery__FuncCall& call, const PgQuery__Alias* alias) {
  TUSK_ASSIGN(const dialect::WindowCall window, dialect::ReadWindowCall(call));
  const Sql name = dialect::ShortSqlName(alias != nullptr ? alias->aliasname : dialect::StringOf(call.funcname[0]));
  TUSK_ASSIGN(const auto parsed,
              dialect::Parse(FormatSql("SELECT FROM ({}) AS {}", RawSql(dialect::WindowQuery(window)), name), {}));
  // Positions in that text mean nothing to the client.
  const dialect::Source* const statement = std::exchange(scope.analysis.source, nullptr);
  Result<FromSource> source = AnalyzeSubquerySource(scope, *parsed.front().syntax->select_stmt->from_clause[0]->range_subselect);
  scope.analysis.source = statement;
  if (source.ok())
    std::erase_if(source->range.columns,
                  [](const Column& column) { return column.name.starts_with(dialect::kWindowHelperPrefix); });
  return source;
}

Result<FromSource> AnalyzeSource(Scope& scope, const Node& item, const PgQuery__Alias** alias) {
  switch (item.node_case) {
    case PG_QUERY__NODE__NODE_RANGE_VAR: *alias = item.range_var->alias; return AnalyzeNamedSource(scope, *item.range_var, "");
    case PG_QUERY__NODE__NODE_RANGE_SUBSELECT:
      *alias = item.range_subselect->alias;
      return AnalyzeSubquerySource(scope, *item.range_subselect);
    case PG_QUERY__NODE__NODE_RANGE_FUNCTION: {
      *alias = item.range_function->alias;
      if (const auto* const call = dialect::FindWindowCall(*item.range_function))
        return AnalyzeWindowSource(scope, *call, *alias);
      TUSK_ASSIGN(std::optional<FromSource> of_model, AnalyzeModelSource(scope, *item.range_function));
      if (of_model) return std::move(*of_model);
      return AnalyzeFunctionSource(scope, *item.range_function);
    }
    case PG_QUERY__NODE__NODE_RANGE_TABLE_SAMPLE: {
      const PgQuery__RangeVar& table = *item.range_table_sample->relation->range_var;
      *alias = table.alias;
      TUSK_ASSIGN(const std::string sample, SampleClause(scope, *item.range_table_sample));
      return AnalyzeNamedSource(scope, table, sample);
    }
    default: return Unsupported(scope, "XMLTABLE is not supported", -1, "Read the document outside of the database.");
  }
}

Status AddRange(Scope& scope, Range range, const PgQuery__Alias* alias) {
  if (alias != nullptr && alias->n_colnames > 0) {
    TUSK_TRY(RenameColumns(scope, "table \"" + range.alias + "\"", List(alias->n_colnames, alias->colnames), &range.columns));
    range.primary_key.clear();
  }
  for (const Range& other : scope.ranges) {
    const bool are_two_tables = !range.schema.empty() && !other.schema.empty() && range.schema != other.schema;
    if (!range.alias.empty() && other.alias == range.alias && !are_two_tables && (alias != nullptr || !range.ignores_case))
      return Fail(scope, "42712", "table name \"" + range.alias + "\" specified more than once");
  }
  scope.ranges.push_back(std::move(range));
  return OkStatus();
}

// Returns the columns that the ranges from `first` on show. From now on, they are found only through their join.
std::vector<Column> TakeShownColumns(Scope& scope, size_t first, size_t end, bool is_nullable, bool* ignores_case) {
  std::vector<Column> columns;
  for (Range& range : std::span(scope.ranges).subspan(first, end - first)) {
    range.is_nullable |= is_nullable;
    *ignores_case |= range.ignores_case;
    if (!std::exchange(range.shows_columns, false)) continue;
    std::ranges::copy_if(range.columns, std::back_inserter(columns), [](const Column& column) { return !column.is_hidden; });
    // An inner join has no name, and nothing else needs its columns.
    if (range.alias.empty()) range.columns.clear();
  }
  return columns;
}

Result<Column> TakeJoinColumn(Scope& scope, const std::string& name, const char* side, std::vector<Column>* columns) {
  auto found = std::ranges::find(*columns, name, &Column::name);
  if (found == columns->end())
    found = std::ranges::find_if(*columns, [&](const Column& one) { return text::EqualsIgnoreCase(one.name, name); });
  if (found == columns->end())
    return Fail(scope, sqlstate::kUndefinedColumn,
                "column \"" + name + "\" specified in USING clause does not exist in " + side + " table");
  if (std::ranges::count(*columns, name, &Column::name) > 1)
    return Fail(scope, sqlstate::kAmbiguousColumn,
                "common column name \"" + name + "\" appears more than once in " + side + " table");
  Column column = std::move(*found);
  columns->erase(found);
  return column;
}

// Moves the columns of USING or NATURAL to `merged`, and returns the join's condition.
Result<std::string> MergeColumns(Scope& scope, const PgQuery__JoinExpr& join, std::vector<Column>* left,
                                 std::vector<Column>* right, std::vector<Column>* merged) {
  std::vector<std::string> names = dialect::StringsOf(List(join.n_using_clause, join.using_clause)), conditions;
  for (const Column& column : *left) {
    if (join.is_natural && std::ranges::count(*right, column.name, &Column::name) > 0) names.push_back(column.name);
  }
  for (const std::string& name : names) {
    TUSK_ASSIGN(Column a, TakeJoinColumn(scope, name, "left", left));
    TUSK_ASSIGN(Column b, TakeJoinColumn(scope, name, "right", right));
    TUSK_ASSIGN(const Value equal, ApplyOperator(scope, "=", a.value, b.value, -1));
    conditions.push_back(equal.sql);
    Column column = join.jointype == PG_QUERY__JOIN_TYPE__JOIN_RIGHT ? b : a;
    std::vector<Value> both{a.value, b.value};
    TUSK_ASSIGN(const Value common, Unify(scope, &both, "JOIN/USING"));
    if (join.jointype == PG_QUERY__JOIN_TYPE__JOIN_FULL) {
      column = {a.name, Renamed(common, "COALESCE(" + Joined(both) + ")")};
    } else if (!types::IsSameType(column.value.type, common.type)) {
      column = {a.name, both[join.jointype == PG_QUERY__JOIN_TYPE__JOIN_RIGHT ? 1 : 0]};
    }
    merged->push_back(std::move(column));
  }
  return text::Join(conditions, " AND ");
}

Result<std::string> AnalyzeJoin(Scope& scope, const PgQuery__JoinExpr& join) {
  const size_t first = scope.ranges.size();
  TUSK_ASSIGN(const std::string left_sql, AnalyzeFromItem(scope, *join.larg));
  const size_t middle = scope.ranges.size();
  TUSK_ASSIGN(std::string right_sql, AnalyzeFromItem(scope, *join.rarg));
  if (Is(join.rarg, PG_QUERY__NODE__NODE_JOIN_EXPR)) right_sql = "(" + right_sql + ")";
  const bool is_full = join.jointype == PG_QUERY__JOIN_TYPE__JOIN_FULL, is_left = join.jointype == PG_QUERY__JOIN_TYPE__JOIN_LEFT,
             is_right = join.jointype == PG_QUERY__JOIN_TYPE__JOIN_RIGHT;
  // The condition sees only the two sides.
  const auto begin = scope.ranges.begin();
  std::vector<Range> earlier(std::make_move_iterator(begin), std::make_move_iterator(begin + static_cast<std::ptrdiff_t>(first)));
  scope.ranges.erase(begin, begin + static_cast<std::ptrdiff_t>(first));
  TUSK_ASSIGN(std::string condition, AnalyzeFilter(scope, join.quals, "JOIN/ON"));
  scope.ranges.insert(scope.ranges.begin(), std::make_move_iterator(earlier.begin()), std::make_move_iterator(earlier.end()));

  Range range{join.alias != nullptr ? join.alias->aliasname : ""};
  std::vector<Column> left = TakeShownColumns(scope, first, middle, is_right || is_full, &range.ignores_case);
  std::vector<Column> right = TakeShownColumns(scope, middle, scope.ranges.size(), is_left || is_full, &range.ignores_case);
  if (join.quals == nullptr) {
    TUSK_ASSIGN(condition, MergeColumns(scope, join, &left, &right, &range.columns));
  }
  if (join.join_using_alias != nullptr)
    TUSK_TRY(
        AddRange(scope, {.alias = join.join_using_alias->aliasname, .columns = range.columns, .shows_columns = false}, nullptr));
  std::ranges::move(left, std::back_inserter(range.columns));
  std::ranges::move(right, std::back_inserter(range.columns));
  // An alias hides the names of the tables.
  if (join.alias != nullptr) scope.ranges.resize(first);
  TUSK_TRY(AddRange(scope, std::move(range), join.alias));
  if (condition.empty() && !is_full && !is_left && !is_right) return left_sql + " CROSS JOIN " + right_sql;
  return left_sql +
         (is_full    ? " FULL JOIN "
          : is_left  ? " LEFT JOIN "
          : is_right ? " RIGHT JOIN "
                     : " JOIN ") +
         right_sql + " ON " + (condition.empty() ? "true" : condition);
}

Result<std::string> AnalyzeFromItem(Scope& scope, const Node& item) {
  if (Is(&item, PG_QUERY__NODE__NODE_JOIN_EXPR)) {
    if (static_cast<size_t>(++scope.analysis.depth) >= dialect::kMaxNesting)
      return Fail(scope, sqlstate::kTooComplex, "the query has too many joins");
    Result<std::string> join = AnalyzeJoin(scope, *item.join_expr);
    --scope.analysis.depth;
    return join;
  }
  const PgQuery__Alias* alias = nullptr;
  TUSK_ASSIGN(FromSource source, AnalyzeSource(scope, item, &alias));
  if (scope.analysis.marks_rows) {
    source.sql = "(SELECT *, true AS \"row mark\" FROM " + source.sql + ") AS " + source.engine_alias;
    source.range.mark = source.engine_alias + ".\"row mark\"";
  }
  TUSK_TRY(AddRange(scope, std::move(source.range), alias));
  return std::move(source.sql);
}

}  // namespace

Value ReadStored(std::string sql, const types::Type& type) {
  if (HasOwnPadding(type)) return {FormatSql("CAST({} AS {})", RawSql(sql), RawSql(types::EngineTypeOf(type))), type};
  const functions::Signature* const stored = functions::BuiltIns().FindStored(type.oid);
  if (stored == nullptr) return FromEngine(std::move(sql), type);
  const auto convert = [&](const Value& one) { return Computed(ExpandTemplate(*stored, "", {&one, 1}, one.type), one.type); };
  return {MapElements({std::move(sql), type}, convert).sql, type};
}

Range RangeOfRelation(const Relation& relation, const std::string& alias, const std::string& engine_alias) {
  Range range{.alias = alias, .primary_key = relation.primary_key, .ignores_case = relation.kind == Relation::Kind::kFiles};
  for (const RelationColumn& column : relation.columns) {
    const bool is_hidden = relation.kind == Relation::Kind::kSystem && dialect::IsHiddenSystemColumn(relation.sql, column.name);
    range.columns.push_back({column.name,
                             {.type = column.type},
                             relation.oid,
                             relation.oid == 0 ? 0 : static_cast<int>(range.columns.size()) + 1,
                             is_hidden});
  }
  range.columns = ColumnsUnder(engine_alias, std::move(range.columns));
  for (Column& column : range.columns) {
    if (relation.kind != Relation::Kind::kView) column.value = ReadStored(column.value.sql, column.value.type);
    column.value.is_file_text = range.ignores_case && IsString(column.value.type);
  }
  return range;
}

FromSource SourceOfRelation(Scope& scope, const Relation& relation, const std::string& alias, const std::string& sample) {
  const std::string engine_alias = NewEngineAlias(scope, alias.empty() ? "rows" : alias);
  FromSource source{RangeOfRelation(relation, alias, engine_alias), relation.sql + " AS " + engine_alias + sample, engine_alias};
  const std::vector<std::string> names = EngineNamesOf(source.range.columns);
  bool has_conversion = false;
  for (size_t i = 0; i < names.size(); ++i) has_conversion |= source.range.columns[i].value.sql != engine_alias + "." + names[i];
  if (has_conversion) {
    // The engine drops the columns that are not used, and GROUP BY sees plain columns.
    source.sql = "(SELECT " + PrintTargets(source.range.columns, names) + " FROM " + source.sql + ") AS " + engine_alias;
    source.range.columns = ColumnsUnder(engine_alias, std::move(source.range.columns));
  } else if ((relation.kind == Relation::Kind::kFiles || relation.kind == Relation::Kind::kTable) &&
             std::ranges::count(names, "\"filename\"") == 0) {
    // The engine's scans of files have this column without listing it.
    source.range.columns.push_back(
        {.name = "filename", .value = {engine_alias + ".filename", {types::oid::kText}}, .is_hidden = true});
  }
  return source;
}

Result<std::string> AnalyzeFrom(Scope& scope, Nodes items) {
  std::vector<std::string> texts;
  for (const Node* item : items) {
    TUSK_ASSIGN(std::string text, AnalyzeFromItem(scope, *item));
    texts.push_back(std::move(text));
  }
  return text::Join(texts);
}

}  // namespace tusk::sql::analyzer
