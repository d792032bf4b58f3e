#include "sqlgateway/views/join_keys.h"

#include <algorithm>
#include <utility>

#include "common/base/try.h"
#include "sqlgateway/views/query_text.h"

namespace tusk::sql::views {
namespace {

struct ScopeColumn {
  std::string qualifier{}, name{};
  std::optional<SourceColumn> source{};
  // After USING, the bare name means the column of the other side.
  bool needs_qualifier = false;
};

// The columns of a FROM item. It may have more than these, because only the ones that come from an input matter.
struct JoinScope {
  std::vector<ScopeColumn> columns{};
  // This many of the first columns are known to be at their positions.
  size_t in_place = 0;
  std::set<size_t> occurrences{};

  std::optional<SourceColumn> Find(std::string_view qualifier, std::string_view name) const {
    const auto found = std::ranges::find_if(columns, [&](const ScopeColumn& column) {
      return column.name == name && (qualifier.empty() ? !column.needs_qualifier : column.qualifier == qualifier);
    });
    return found == columns.end() ? std::nullopt : found->source;
  }

  std::optional<SourceColumn> Find(const Node* node) const {
    if (node == nullptr || node->node_case != PG_QUERY__NODE__NODE_COLUMN_REF || node->column_ref->n_fields > 2)
      return std::nullopt;
    return Find(QualifierOf(*node), ColumnNameIn(*node));
  }

  static std::string_view QualifierOf(const Node& column) {
    return column.column_ref->n_fields == 2 ? dialect::StringOf(column.column_ref->fields[0]) : std::string_view();
  }

  void Append(const JoinScope& other) {
    in_place = 0;
    columns.insert(columns.end(), other.columns.begin(), other.columns.end());
    occurrences.insert(other.occurrences.begin(), other.occurrences.end());
  }

  void ApplyAlias(const PgQuery__Alias* alias, std::string_view otherwise = {}) {
    std::erase_if(columns, [](const ScopeColumn& column) { return column.needs_qualifier; });
    if (alias != nullptr && alias->n_colnames > 0) {
      columns.resize(in_place = std::min(in_place, alias->n_colnames));
      for (size_t i = 0; i < in_place; ++i) columns[i].name = dialect::StringOf(alias->colnames[i]);
    }
    for (ScopeColumn& column : columns) column.qualifier = alias != nullptr ? std::string_view(alias->aliasname) : otherwise;
  }
};

using Equalities = std::vector<std::pair<SourceColumn, SourceColumn>>;

std::vector<std::pair<const Node*, const Node*>> EqualColumnsIn(const Node* condition) {
  std::vector<std::pair<const Node*, const Node*>> pairs;
  for (const Node* conjunct : ConjunctsOf(condition)) {
    if (conjunct->node_case != PG_QUERY__NODE__NODE_A_EXPR) continue;
    const PgQuery__AExpr& comparison = *conjunct->a_expr;
    if (comparison.kind == PG_QUERY__A__EXPR__KIND__AEXPR_OP && dialect::StringOf(comparison.name[comparison.n_name - 1]) == "=")
      pairs.emplace_back(comparison.lexpr, comparison.rexpr);
  }
  return pairs;
}

void AddEqualities(const Node* condition, const JoinScope& scope, Equalities* found) {
  for (const auto& [first, second] : EqualColumnsIn(condition)) {
    const std::optional<SourceColumn> left = scope.Find(first), right = scope.Find(second);
    if (left && right) found->emplace_back(*left, *right);
  }
}

class JoinKeyFinder {
 public:
  JoinKeyFinder(ViewQueries& queries, StepPlan* plan) : queries_(queries), plan_(*plan) {}

  // `outer` has columns to which a correlated subquery may refer.
  JoinScope OfSelect(const Select& select, const JoinScope& outer = {}) {
    JoinScope from;
    if (select.op != PG_QUERY__SET_OPERATION__SETOP_NONE) {
      for (const Select* side : {select.larg, select.rarg}) from.Append(OfSelect(*side, outer));
      return {.occurrences = from.occurrences};
    }
    for (const Node* item : dialect::List(select.n_from_clause, select.from_clause)) from.Append(OfItem(*item, from));
    Equalities equalities;
    AddEqualities(select.where_clause, from, &equalities);
    AddJoins(equalities, nullptr);
    AddCorrelation(select, from, outer);
    Select expressions = select;
    expressions.n_from_clause = 0;
    const Clauses clauses = ClausesOf(queries_, expressions);
    // A row of such a result depends on more than the rows that have its values.
    if (clauses.operations() > 0) return {.occurrences = from.occurrences};
    for (const PgQuery__SubLink* link : clauses.sublinks) OfSelect(*link->subselect->select_stmt, from);
    JoinScope selected{.occurrences = from.occurrences};
    bool has_star = false;
    for (const Node* node : dialect::List(select.n_target_list, select.target_list)) {
      const PgQuery__ResTarget& target = *node->res_target;
      has_star |= IsStarTarget(node);
      if (!IsStarTarget(node)) {
        selected.columns.push_back({"", target.name[0] != '\0' ? target.name : ColumnNameIn(*target.val), from.Find(target.val)});
        selected.in_place += has_star ? 0 : 1;
      } else if (target.val->node_case == PG_QUERY__NODE__NODE_COLUMN_REF && target.val->column_ref->n_fields <= 2) {
        const std::string_view qualifier = JoinScope::QualifierOf(*target.val);
        for (const ScopeColumn& column : from.columns) {
          if (qualifier.empty() ? !column.needs_qualifier : column.qualifier == qualifier)
            selected.columns.push_back({"", column.name, column.source});
        }
      }
    }
    return selected;
  }

 private:
  // A correlated subquery is like the optional side of an outer join.
  void AddCorrelation(const Select& select, const JoinScope& own, const JoinScope& outer) {
    Equalities equalities;
    for (const auto& [first, second] : EqualColumnsIn(select.where_clause)) {
      for (const auto& [inside, outside] : {std::pair(first, second), std::pair(second, first)}) {
        const std::optional<SourceColumn> column = own.Find(inside), partner = outer.Find(outside);
        // A scope may lack columns, so only the analyzer can tell that the subquery has none of this name.
        if (column && partner && queries_.Analyze("SELECT 1" + FromText(select)).ok() &&
            IsRefusal(queries_.Analyze("SELECT " + TextOf(*outside) + FromText(select)).status()))
          equalities.emplace_back(*column, *partner);
      }
    }
    AddJoins(equalities, &own.occurrences);
  }

  JoinScope OfOccurrence(std::string_view name) const {
    JoinScope scope;
    for (size_t i = 0; i < plan_.occurrences.size(); ++i) {
      if (OccurrenceName(i) != name) continue;
      scope.occurrences.insert(i);
      for (const analyzer::RelationColumn& column : plan_.occurrences[i].relation.columns)
        scope.columns.push_back({"", column.name, SourceColumn{i, column}});
    }
    scope.in_place = scope.columns.size();
    return scope;
  }

  JoinScope OfItem(const Node& item, const JoinScope& before) {
    JoinScope scope;
    if (item.node_case == PG_QUERY__NODE__NODE_JOIN_EXPR) {
      scope = OfJoin(*item.join_expr);
    } else if (item.node_case == PG_QUERY__NODE__NODE_RANGE_VAR) {
      scope = OfOccurrence(item.range_var->relname);
      scope.ApplyAlias(item.range_var->alias, item.range_var->relname);
    } else if (item.node_case == PG_QUERY__NODE__NODE_RANGE_SUBSELECT) {
      scope = OfSelect(*item.range_subselect->subquery->select_stmt, item.range_subselect->lateral != 0 ? before : JoinScope());
      scope.ApplyAlias(item.range_subselect->alias);
    } else if (item.node_case == PG_QUERY__NODE__NODE_RANGE_FUNCTION) {
      const PgQuery__FuncCall* const call = dialect::FindWindowCall(*item.range_function);
      if (call == nullptr) return scope;
      const Result<dialect::WindowCall> window = dialect::ReadWindowCall(*call);
      if (!window.ok()) return scope;
      scope =
          window->query.empty() ? OfOccurrence(window->table.name) : OfSelect(*call->args[0]->sub_link->subselect->select_stmt);
      // The function's own columns take the place of any that have their names.
      std::erase_if(scope.columns, [](const ScopeColumn& column) { return column.name.starts_with("window_"); });
      scope.in_place = 0;
      scope.ApplyAlias(item.range_function->alias);
    }
    return scope;
  }

  JoinScope OfJoin(const PgQuery__JoinExpr& join) {
    JoinScope left = OfItem(*join.larg, {});
    JoinScope right = OfItem(*join.rarg, left);
    JoinScope& second = join.jointype == PG_QUERY__JOIN_TYPE__JOIN_RIGHT ? left : right;
    const std::set<size_t> nullable = second.occurrences;
    Equalities equalities;
    for (const Node* node : dialect::List(join.n_using_clause, join.using_clause)) {
      const std::string_view name = dialect::StringOf(node);
      const std::optional<SourceColumn> a = left.Find("", name), b = right.Find("", name);
      if (a && b) equalities.emplace_back(*a, *b);
      // The merged column has the common type of the two, so its values are those of a side only if their types are alike.
      const bool are_alike = a && b && LookupKeyOf(a->column, b->column);
      for (JoinScope* side : {&left, &right}) {
        for (ScopeColumn& column : side->columns)
          column.needs_qualifier |= column.name == name && (side == &second || !are_alike);
      }
    }
    left.Append(right);
    if (join.is_natural) left.columns.clear();
    AddEqualities(join.quals, left, &equalities);
    const bool is_full = join.jointype == PG_QUERY__JOIN_TYPE__JOIN_FULL;
    AddJoins(equalities, is_full || join.jointype == PG_QUERY__JOIN_TYPE__JOIN_INNER ? nullptr : &nullable);
    if (is_full) {
      plan_.is_full_join = right.occurrences.size() == 1 && left.occurrences.size() == 2 && plan_.joins.size() == 2;
      // No column has the values of its input in all rows.
      left.columns.clear();
    }
    if (join.alias != nullptr) left.ApplyAlias(join.alias);
    return left;
  }

  // The equalities are those of one clause. `nullable` is set for an outer join, which keeps the rows of its other side.
  void AddJoins(const Equalities& equalities, const std::set<size_t>* nullable) {
    std::map<std::pair<size_t, size_t>, PlannedJoin> joins;
    for (const auto& [first, second] : equalities) {
      for (const auto& [from, to] : {std::pair(first, second), std::pair(second, first)}) {
        const std::optional<LookupKey> key = LookupKeyOf(to.column, from.column);
        if (!key || from.occurrence == to.occurrence) continue;
        const bool is_preserved = nullable != nullptr && !nullable->contains(to.occurrence);
        if (is_preserved && !nullable->contains(from.occurrence)) continue;
        const PlannedJoin empty{from.occurrence, to.occurrence, {}, is_preserved};
        joins.try_emplace({from.occurrence, to.occurrence}, empty).first->second.keys.push_back(*key);
      }
    }
    for (auto& [occurrences, join] : joins) plan_.joins.push_back(std::move(join));
  }

  ViewQueries& queries_;
  StepPlan& plan_;
};

}  // namespace

Status FindJoinKeys(ViewQueries& queries, StepPlan* plan) {
  QueryTrees trees;
  TUSK_ASSIGN(const Select* const select, trees.Parse(plan->rows));
  const JoinScope rows = JoinKeyFinder(queries, plan).OfSelect(*select);
  if (!plan->keyed) return OkStatus();
  for (const std::string& key : plan->keyed->keys) plan->keyed->key_sources.push_back(rows.Find("", key));
  return OkStatus();
}

}  // namespace tusk::sql::views
