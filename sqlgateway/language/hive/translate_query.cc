// Queries: WITH, set operations, the select list, grouping and order.
#include <algorithm>
#include <cstdlib>
#include <set>
#include <utility>

#include "common/text/ascii.h"
#include "common/text/delimited.h"
#include "common/text/sql_template.h"
#include "sqlgateway/language/hive/translator.h"

namespace tusk::sql::hive {
namespace {

constexpr size_t kMaxGeneratedBytes = 256 << 20;

std::string LimitText(const Query& query) {
  return query.limit.empty() ? "" : " LIMIT " + query.limit + (query.offset.empty() ? "" : " OFFSET " + query.offset);
}

Select SelectEverything() { return {.items = {{{Expression::Kind::kStar}}}}; }

}  // namespace

std::vector<std::string> SqlOf(const Values& values) {
  std::vector<std::string> texts;
  for (const Value& value : values) texts.push_back(value.sql);
  return texts;
}

std::string OrderText(const std::vector<OrderKey>& keys) {
  std::vector<std::string> texts;
  for (const OrderKey& key : keys) texts.push_back(key.sql + key.direction);
  return keys.empty() ? "" : " ORDER BY " + text::Join(texts);
}

std::string SelectText(const std::vector<std::string>& expressions, const std::vector<std::string>& names,
                       const std::string& from) {
  std::vector<std::string> items;
  for (size_t i = 0; i < expressions.size(); ++i)
    items.push_back(FormatSql("{} AS {}", RawSql(expressions[i]), SqlName(names.at(i))));
  return "SELECT " + text::Join(items) + from;
}

std::string TextForClient(const Translation& translation) {
  std::vector<std::string> expressions;
  for (const auto& [sql, type, constant] : translation.values) {
    expressions.push_back(type.IsComplex()           ? "hive_json(" + sql + ")"
                          : type.Is(TypeKind::kChar) ? "rpad(" + sql + ", " + std::to_string(type.precision) + ", ' ')"
                          : type.Is(TypeKind::kNull) ? CastText("NULL", type)
                                                     : sql);
  }
  return SelectText(expressions, translation.names, translation.from);
}

Result<Translation> Translate(const Query& query, const Environment& environment, const std::vector<Type>& targets) {
  return Translator(environment).TranslateWhole(query, targets);
}

Result<Translation> Translator::TranslateWhole(const Query& query, const std::vector<Type>& targets) {
  const Scope scope = ScopeOf(TranslateQuery(query, nullptr, targets), "", {});
  if (error_) return ToStatus(*error_);
  Translation translation{.from = " FROM " + scope.from + OrderText(scope.order)};
  for (const Field& field : scope.fields) {
    translation.names.push_back(field.name);
    translation.values.push_back(field.value);
  }
  return translation;
}

Value Translator::Fail(std::string_view code, std::string message, std::string hint) {
  if (!error_) error_ = SqlError{std::string(code), std::move(message), "", std::move(hint)};
  return {"NULL"};
}

bool Translator::Charge(size_t bytes) {
  generated_bytes_ += bytes;
  if (generated_bytes_ > kMaxGeneratedBytes)
    Fail(sqlstate::kTooComplex, "the statement is too complex", "Compute its inner expressions in a subquery.");
  return !error_;
}

Relation Translator::TranslateQuery(const Query& query, const Scope* outer, const std::vector<Type>& targets) {
  const size_t outer_tables = common_tables_.size(), outer_aggregates = aggregates_;
  std::vector<std::string> definitions;
  for (const CommonTable& table : query.with) {
    Relation relation = TranslateQuery(*table.query, nullptr);
    if (!table.columns.empty()) {
      const Scope renamed = ScopeOf(relation, table.name, table.columns);
      relation = Project(renamed, renamed.fields, renamed.order, false);
    }
    const Sql name = SqlName("with " + NewAlias());
    definitions.push_back(
        FormatSql("{} AS ({})", name, RawSql(std::exchange(relation.sql, FormatSql("SELECT * FROM {}", name)))));
    common_tables_.emplace_back(table.name, std::move(relation));
  }
  const QueryTerm& first = query.terms.front();
  Relation relation;
  if (query.terms.size() == 1 && !first.query && first.rows.empty()) {
    relation = TranslateSelect(first.select, query,
                               first.select.from ? TranslateSource(*first.select.from, outer) : Scope{.outer = outer});
  } else {
    relation = query.terms.size() == 1 ? TranslateTerm(first, outer, targets) : SetOperation(query, outer);
    if (!query.order.empty() || !query.limit.empty())
      relation = TranslateSelect(SelectEverything(), query, ScopeOf(relation, "", {}));
  }
  if (!definitions.empty())
    relation.sql = "WITH " + text::Join(definitions) + " SELECT * FROM (" + relation.sql + ") AS " + NewAlias();
  common_tables_.resize(outer_tables);
  aggregates_ = outer_aggregates;
  return Charge(relation.sql.size()) ? relation : Relation();
}

Relation Translator::TranslateTerm(const QueryTerm& term, const Scope* outer, const std::vector<Type>& targets) {
  if (term.query) return TranslateQuery(*term.query, outer, targets);
  if (!term.rows.empty()) return Rows(term.rows, outer, targets);
  return TranslateSelect(term.select, {}, term.select.from ? TranslateSource(*term.select.from, outer) : Scope{.outer = outer});
}

// The operations apply from left to right, while the engine lets INTERSECT bind first.
Relation Translator::SetOperation(const Query& query, const Scope* outer) {
  std::vector<Scope> terms;
  for (const QueryTerm& term : query.terms) {
    terms.push_back(ScopeOf(TranslateTerm(term, outer, {}), "", {}));
    if (terms.back().fields.size() != terms[0].fields.size())
      Fail(sqlstate::kSyntaxError, "each query of " + term.operation + " must have the same number of columns");
    if (error_) return {};
  }
  for (size_t column = 0; column < terms[0].fields.size(); ++column) {
    Values values;
    for (const Scope& term : terms) values.push_back(term.fields[column].value);
    Unify(&values, query.terms[1].operation);
    for (size_t i = 0; i < terms.size(); ++i) terms[i].fields[column].value = std::move(values[i]);
  }
  Relation relation = Project(terms[0], terms[0].fields, {}, false);
  for (size_t i = 1; i < terms.size() && !error_; ++i) {
    if (query.terms[i].operation.starts_with("INTERSECT")) relation.sql = "(" + relation.sql + ")";
    relation.sql += " " + query.terms[i].operation + " " + Project(terms[i], terms[i].fields, {}, false).sql;
  }
  return relation;
}

Relation Translator::Rows(const std::vector<std::vector<Expression>>& rows, const Scope* outer, std::vector<Type> types) {
  std::vector<Values> columns(rows[0].size());
  const Scope scope{.outer = outer};
  for (const std::vector<Expression>& row : rows) {
    if (row.size() != columns.size()) return Fail(sqlstate::kSyntaxError, "VALUES lists must all be the same length"), Relation();
    for (size_t i = 0; i < row.size(); ++i) columns[i].push_back(TranslateExpression(row[i], scope));
  }
  Relation relation;
  std::vector<std::string> names, texts;
  const bool has_targets = types.size() == columns.size();
  for (size_t i = 0; i < columns.size(); ++i) {
    if (has_targets) {
      for (Value& value : columns[i]) value = Cast(value, types[i]);
    }
    names.push_back("col" + std::to_string(i + 1));
    relation.columns.push_back({"", names.back(), {names.back(), Unify(&columns[i], "VALUES")}});
  }
  for (size_t row = 0; row < rows.size(); ++row) {
    std::vector<std::string> cells;
    for (const Values& column : columns) cells.push_back(column[row].sql);
    texts.push_back("(" + text::Join(cells) + ")");
  }
  relation.sql = "SELECT * FROM (VALUES " + text::Join(texts) + ") AS " + NewAlias() + "(" + text::Join(names) + ")";
  return relation;
}

Relation Translator::TranslateSelect(const Select& select, const Query& tail, Scope scope) {
  const size_t aggregates_before = aggregates_;
  scope.select = &select;
  // GROUPING__ID in the select list needs the keys, but a key that is a position needs the select list.
  std::string clauses = environment_.options.group_by_position ? "" : GroupClause(select, {}, &scope);
  const std::vector<Field> outputs = SelectList(select, &scope);
  if (environment_.options.group_by_position) clauses = GroupClause(select, outputs, &scope);
  // A table-generating function has given the columns new names, but its own are not visible.
  if (IsGenerator(select.items[0].expression) && !error_) scope.fields.resize(scope.fields.size() - outputs.size());
  const std::string where = select.where ? " WHERE " + Condition(*select.where, scope) : "";
  scope.outputs = outputs;
  if (select.having) clauses += " HAVING " + Condition(*select.having, scope);
  if (select.qualify) clauses += " QUALIFY " + Condition(*select.qualify, scope);
  std::vector<OrderKey> order = OrderKeys(tail.order, scope);
  const auto is_selected = [&outputs](const OrderKey& key) {
    return std::ranges::any_of(outputs, [&key](const Field& output) { return output.value.sql == key.sql; });
  };
  if (select.distinct && !std::ranges::all_of(order, is_selected))
    Fail("42P10", "for SELECT DISTINCT, ORDER BY expressions must appear in select list");
  const bool keeps_rows = !select.distinct && scope.group.empty() && aggregates_ == aggregates_before;
  if (order.empty() && keeps_rows) order = scope.order;
  if (error_) return {};
  Relation relation = Project(scope, outputs, order, select.distinct);
  relation.sql += where + clauses;
  if (!tail.limit.empty()) relation.sql += OrderText(relation.order) + LimitText(tail);
  return relation;
}

std::vector<Field> Translator::SelectList(const Select& select, Scope* scope) {
  std::vector<Field> outputs;
  for (const auto& [expression, aliases] : select.items) {
    if (IsGenerator(expression)) {
      if (select.items.size() > 1 || !select.group.empty())
        Fail(sqlstate::kNotSupported, expression.text + " must be the only item of a select list without GROUP BY",
             "Use LATERAL VIEW.");
      return AddLateralView({.kind = Source::Kind::kLateralView, .columns = aliases, .expression = expression}, scope);
    }
    if (aliases.size() > (expression.kind == Expression::Kind::kStar ? 0u : 1u))
      Fail(sqlstate::kSyntaxError, "an item of the select list has more aliases than it can have");
    if (expression.kind == Expression::Kind::kStar) {
      const size_t before = outputs.size();
      std::ranges::copy_if(scope->fields, std::back_inserter(outputs), [&table = expression.text](const Field& field) {
        return table.empty() ? !field.is_merged : field.table == table;
      });
      if (outputs.size() == before)
        Fail(sqlstate::kUndefinedTable, "there is no table for \"" + expression.text + ".*\" in FROM");
      if (!Charge(64 * outputs.size())) return {};
      continue;
    }
    const bool is_named = expression.kind == Expression::Kind::kColumn || expression.kind == Expression::Kind::kField;
    std::string name = !aliases.empty() ? aliases[0] : is_named ? expression.text : "_c" + std::to_string(outputs.size());
    outputs.push_back({"", std::move(name), TranslateExpression(expression, *scope)});
  }
  return outputs;
}

std::string Translator::GroupClause(const Select& select, const std::vector<Field>& outputs, Scope* scope) {
  const auto add_key = [&](const Expression& key) {
    const Field* const output = environment_.options.group_by_position ? AtPosition(key, outputs) : nullptr;
    const Value value = output != nullptr ? output->value : TranslateExpression(key, *scope);
    // The engine would take a number for a position.
    std::string sql = value.constant || value.type.Is(TypeKind::kNull) ? CastText(value.sql, value.type) : value.sql;
    if (std::ranges::count(scope->group, sql) == 0) scope->group.push_back(sql);
    return sql;
  };
  for (const Expression& key : select.group) add_key(key);
  if (select.grouping == Select::Grouping::kSets) {
    std::vector<std::string> sets;
    for (const std::vector<Expression>& set : select.sets) {
      std::vector<std::string> keys;
      for (const Expression& key : set) keys.push_back(add_key(key));
      sets.push_back("(" + text::Join(keys) + ")");
    }
    return " GROUP BY GROUPING SETS (" + text::Join(sets) + ")";
  }
  if (scope->group.empty()) return {};
  const std::string keys = text::Join(scope->group);
  if (select.grouping == Select::Grouping::kPlain) return " GROUP BY " + keys;
  return (select.grouping == Select::Grouping::kCube ? " GROUP BY CUBE (" : " GROUP BY ROLLUP (") + keys + ")";
}

const Field* Translator::AtPosition(const Expression& position, const std::vector<Field>& outputs) {
  if (position.kind != Expression::Kind::kNumber || !std::ranges::all_of(position.text, text::IsDigit)) return nullptr;
  const size_t number = std::strtoull(position.text.c_str(), nullptr, 10);
  if (number >= 1 && number <= outputs.size()) return &outputs[number - 1];
  return Fail("42P10", "position " + position.text + " is not in the select list"), nullptr;
}

std::string Translator::Direction(const SortKey& key) const {
  const bool nulls_first = key.nulls_first.value_or(key.descending == environment_.options.nulls_last);
  return std::string(key.descending ? " DESC" : " ASC") + (nulls_first ? " NULLS FIRST" : " NULLS LAST");
}

std::vector<OrderKey> Translator::OrderKeys(const std::vector<SortKey>& keys, Scope scope) {
  scope.prefers_outputs = true;
  std::vector<OrderKey> order;
  for (const SortKey& key : keys) {
    const Field* const output = environment_.options.order_by_position ? AtPosition(key.expression, scope.outputs) : nullptr;
    order.push_back({output != nullptr ? output->value.sql : TranslateExpression(key.expression, scope).sql, Direction(key)});
  }
  return order;
}

// Sort keys that are not among the columns become further columns, which only Relation::order names.
Relation Translator::Project(const Scope& scope, const std::vector<Field>& columns, const std::vector<OrderKey>& order,
                             bool distinct) {
  Relation relation;
  std::vector<std::string> items;
  std::set<std::string> taken;
  const auto add = [&](const std::string& sql, std::string name) {
    while (!taken.insert(name).second) name += "_" + std::to_string(items.size());
    items.push_back(FormatSql("{} AS {}", RawSql(sql), SqlName(name)));
    return text::QuoteSqlName(name);
  };
  for (const Field& column : columns)
    relation.columns.push_back(
        {column.table, column.name, {add(column.value.sql, column.name), column.value.type}, column.is_merged});
  for (const OrderKey& key : order) {
    const auto same = std::ranges::find_if(columns, [&key](const Field& column) { return column.value.sql == key.sql; });
    const auto index = static_cast<size_t>(same - columns.begin());
    relation.order.push_back(
        {same == columns.end() ? add(key.sql, "sort key") : relation.columns[index].value.sql, key.direction});
  }
  relation.sql =
      (distinct ? "SELECT DISTINCT " : "SELECT ") + text::Join(items) + (scope.from.empty() ? "" : " FROM " + scope.from);
  return Charge(relation.sql.size()) ? relation : Relation();
}

}  // namespace tusk::sql::hive
