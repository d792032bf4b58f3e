#include "sqlgateway/views/query_expansion.h"

#include <algorithm>
#include <map>
#include <set>

#include "common/base/try.h"
#include "common/text/delimited.h"
#include "common/text/sql_template.h"
#include "sqlgateway/execution/warehouse/files/foreign_tables.h"
#include "sqlgateway/execution/warehouse/files/kafka_tables.h"
#include "sqlgateway/language/dialect/references.h"
#include "sqlgateway/language/dialect/writer.h"
#include "sqlgateway/storage/files/hive_table.h"

namespace tusk::sql::views {
namespace {

using dialect::Reference;

Result<PlannedInput> PlanInput(ViewQueries& queries, const dialect::Name& name, const std::optional<catalog::Relation>& found) {
  if (found && warehouse::IsForeignTable(*found))
    return CannotMaintain("\"" + name.name + "\" is a table of another database", "Follow it with CREATE SUBSCRIPTION.");
  const bool is_files = found && found->Is(catalog::Definition::Kind::kFiles);
  if (!found || (!found->is_table() && !is_files))
    return CannotMaintain("\"" + name.name + "\" is not a table, a view or an external table",
                          "Create an external table for a path.");
  PlannedInput input{.stored = *found};
  TUSK_ASSIGN(input.relation, queries.stored().FindRelation({found->schema, found->name}));
  if (input.relation.has_partitions || (is_files && files::IsHiveTable(found->definition->options)))
    return CannotMaintain("\"" + name.name + "\" has attached partitions or is an external table of Hive");
  if (is_files)
    input.kind = warehouse::IsKafkaTable(*found->definition) ? PlannedInput::Kind::kKafka : PlannedInput::Kind::kDirectory;
  // A topic has no rows until the view's job reads it.
  if (input.kind == PlannedInput::Kind::kKafka) input.relation.sql = NoRowsOf(*found->definition);
  return input;
}

// `item` takes the place of the relation's name.
std::string UnderSameAlias(const std::string& item, const Reference& relation) {
  return relation.alias.empty() ? FormatSql("{} AS {}", RawSql(item), dialect::ShortSqlName(relation.name.name)) : item;
}

// Returns a subquery with the first columns of the query under these names.
std::string RenamedSubquery(const std::string& query, const Relation& analyzed, const std::vector<std::string>& names) {
  if (std::ranges::equal(analyzed.columns, names, {}, &analyzer::RelationColumn::name)) return "(" + query + ")";
  Relation renamed;
  for (const std::string& name : names) renamed.columns.push_back({name});
  const std::vector<std::string> columns = NumberedColumns(names.size());
  return "(SELECT " + WithNamesOf(renamed, columns) + " FROM (" + query + ") AS renamed(" + text::Join(columns) + "))";
}

class InputBinder {
 public:
  InputBinder(ViewQueries& queries, ViewPlan* plan) : queries_(queries), names_(queries.context().names), plan_(*plan) {}

  // `view` is the mark of the view that has this query, or is empty.
  Result<std::string> Bind(const std::string& text, const std::string& view) {
    TUSK_TRY(trees_.Parse(text).status());
    const std::vector<Reference> references = dialect::ReferencesIn(text);
    std::map<size_t, std::string> items;
    std::set<std::string> table_names;
    for (const Reference& reference : references) {
      if (reference.kind != Reference::Kind::kRelation || items.contains(reference.begin)) continue;
      TUSK_ASSIGN(items[reference.begin], ItemFor(reference.name, view));
      table_names.insert(reference.name.name);
    }
    return dialect::ReplaceReferences(text, references, [&](const Reference& reference) -> std::optional<std::string> {
      if (reference.kind == Reference::Kind::kRelation) return UnderSameAlias(items.at(reference.begin), reference);
      if (reference.kind != Reference::Kind::kColumn || reference.qualifiers < 2 || !table_names.contains(reference.name.schema))
        return std::nullopt;
      return FormatSql("{}.{}", dialect::ShortSqlName(reference.name.schema),
                       reference.name.name.empty() ? RawSql("*") : dialect::ShortSqlName(reference.name.name));
    });
  }

 private:
  Result<std::string> ItemFor(const dialect::Name& name, const std::string& view) {
    std::optional<catalog::Relation> found;
    TUSK_TRY(names_.InView(view, [&]() -> Status {
      TUSK_ASSIGN(found, names_.Find(name));
      return OkStatus();
    }));
    if (found && found->Is(catalog::Definition::Kind::kView)) return SubqueryOf(*found);
    const auto [known, is_new] = inputs_.try_emplace(
        name.schema.empty() && found && !view.empty() ? dialect::Name{found->schema, found->name} : name, inputs_.size());
    if (is_new) {
      TUSK_ASSIGN(plan_.inputs.emplace_back(), PlanInput(queries_, name, found));
      queries_.Bind(SourceName(known->second), plan_.inputs.back().relation);
    }
    return SourceName(known->second);
  }

  Result<std::string> SubqueryOf(const catalog::Relation& view) {
    // This checks the privileges, and that the view is not defined in terms of itself.
    TUSK_ASSIGN(const Relation shown, queries_.stored().FindRelation({view.schema, view.name}));
    plan_.views.push_back(view);
    TUSK_ASSIGN(const std::string query, Bind(view.definition->text, names_.MarkView(view)));
    std::vector<std::string> names(shown.columns.size());
    std::ranges::transform(shown.columns, names.begin(), &analyzer::RelationColumn::name);
    const Result<Relation> analyzed = queries_.Analyze(query);
    // The checks of the whole query have the better message.
    if (!analyzed.ok() && !IsRefusal(analyzed.status())) return analyzed.status();
    return RenamedSubquery(query, analyzed.ok() ? *analyzed : Relation(), names);
  }

  ViewQueries& queries_;
  warehouse::NameResolver& names_;
  ViewPlan& plan_;
  QueryTrees trees_;
  std::map<dialect::Name, size_t> inputs_;
};

Result<std::string> WithSubqueries(const Select& select, const std::map<std::string, std::string>& subqueries) {
  const std::string text = TextOf(select);
  size_t bytes = text.size();
  std::string replaced = dialect::ReplaceReferences(
      text, dialect::ReferencesIn(text), [&](const Reference& reference) -> std::optional<std::string> {
        const auto found = subqueries.find(reference.name.name);
        if (reference.kind != Reference::Kind::kRelation || found == subqueries.end() || bytes > kMaxPlannedBytes / 8)
          return std::nullopt;
        bytes += found->second.size();
        return UnderSameAlias(found->second, reference);
      });
  if (bytes > kMaxPlannedBytes / 8) return CannotMaintain("it repeats the queries of WITH too often");
  return replaced;
}

Status InlineOwnTables(ViewQueries& queries, QueryTrees& trees, Select* select) {
  std::map<std::string, std::string> subqueries;
  for (const Node* node : dialect::List(select->with_clause->n_ctes, select->with_clause->ctes)) {
    const PgQuery__CommonTableExpr& table = *node->common_table_expr;
    TUSK_ASSIGN(const std::string query, WithSubqueries(*table.ctequery->select_stmt, subqueries));
    TUSK_ASSIGN(const Relation analyzed, queries.Analyze(query));
    std::vector<std::string> names = dialect::StringsOf(dialect::List(table.n_aliascolnames, table.aliascolnames));
    while (names.size() < analyzed.columns.size()) names.push_back(analyzed.columns[names.size()].name);
    subqueries[table.ctename] = RenamedSubquery(query, analyzed, names);
  }
  Select body = *select;
  body.with_clause = nullptr;
  TUSK_ASSIGN(const std::string text, WithSubqueries(body, subqueries));
  TUSK_ASSIGN(const Select* const inlined, trees.Parse(text));
  *select = *inlined;
  return OkStatus();
}

std::optional<std::string> ClockFor(const Node& node) {
  const std::string clock = std::string(kClockName) + "()";
  if (node.node_case == PG_QUERY__NODE__NODE_FUNC_CALL) {
    const std::string name = FunctionNameOf(*node.func_call);
    if (name == "now" || name == "transaction_timestamp" || name == "statement_timestamp") return clock;
  }
  if (node.node_case != PG_QUERY__NODE__NODE_SQLVALUE_FUNCTION) return std::nullopt;
  const std::string precision = "(" + std::to_string(node.sqlvalue_function->typmod) + ")";
  switch (node.sqlvalue_function->op) {
    case PG_QUERY__SQLVALUE_FUNCTION_OP__SVFOP_CURRENT_TIMESTAMP_N: return "CAST(" + clock + " AS timestamptz" + precision + ")";
    case PG_QUERY__SQLVALUE_FUNCTION_OP__SVFOP_LOCALTIMESTAMP_N: return "CAST(" + clock + " AS timestamp" + precision + ")";
    case PG_QUERY__SQLVALUE_FUNCTION_OP__SVFOP_CURRENT_TIMESTAMP: return clock;
    case PG_QUERY__SQLVALUE_FUNCTION_OP__SVFOP_LOCALTIMESTAMP: return "CAST(" + clock + " AS timestamp)";
    case PG_QUERY__SQLVALUE_FUNCTION_OP__SVFOP_CURRENT_DATE: return "CAST(" + clock + " AS date)";
    default: return std::nullopt;
  }
}

}  // namespace

Result<std::string> BindInputs(ViewQueries& queries, const std::string& text, ViewPlan* plan) {
  return InputBinder(queries, plan).Bind(text, "");
}

Status InlineCommonTables(ViewQueries& queries, QueryTrees& trees, Select* select) {
  if (select->with_clause != nullptr) {
    const Status inlined = InlineOwnTables(queries, trees, select);
    if (!IsRefusal(inlined)) TUSK_TRY(inlined);
  }
  for (Select* subquery : SubqueriesOf(*select)) TUSK_TRY(InlineCommonTables(queries, trees, subquery));
  return OkStatus();
}

Status MarkClocks(const ViewQueries& queries, QueryTrees& trees, Select* select) {
  std::vector<Node*> conditions;
  for (const Node* aggregate : ClausesOf(queries, *select).aggregates) conditions.push_back(const_cast<Node*>(aggregate));
  for (const Node* item : FromItemsOf(*select)) {
    if (item->node_case == PG_QUERY__NODE__NODE_JOIN_EXPR) conditions.push_back(item->join_expr->quals);
  }
  conditions.insert(conditions.end(), {select->where_clause, select->having_clause});
  // Such a subquery holds the parameters of conditions.
  if (select->n_from_clause == 0) {
    trees.NameOutputs(select);
    for (const Node* target : dialect::List(select->n_target_list, select->target_list))
      conditions.push_back(target->res_target->val);
  }
  for (Node* condition : conditions) {
    const std::string marked = condition == nullptr ? "" : TextOf(*condition, ClockFor);
    if (CountTokens(marked, kClockName) == 0) continue;
    TUSK_ASSIGN(const Node* const parsed, trees.ParseExpression(marked));
    *condition = *parsed;
  }
  for (Select* subquery : SubqueriesOf(*select)) TUSK_TRY(MarkClocks(queries, trees, subquery));
  return OkStatus();
}

}  // namespace tusk::sql::views
