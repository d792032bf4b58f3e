#include "sqlgateway/execution/jobs/plan_fragmenter.h"

#include <algorithm>
#include <array>
#include <utility>

#include <duckdb.hpp>
#include <duckdb/parser/parser.hpp>
#include <duckdb/parser/statement/select_statement.hpp>
#include <duckdb/planner/expression/bound_window_expression.hpp>
#include <duckdb/planner/logical_plan_sql_exporter.hpp>
#include <duckdb/planner/operator/logical_aggregate.hpp>
#include <duckdb/planner/operator/logical_any_join.hpp>
#include <duckdb/planner/operator/logical_comparison_join.hpp>
#include <duckdb/planner/operator/logical_cteref.hpp>
#include <duckdb/planner/operator/logical_distinct.hpp>
#include <duckdb/planner/operator/logical_get.hpp>
#include <duckdb/planner/operator/logical_limit.hpp>
#include <duckdb/planner/operator/logical_materialized_cte.hpp>
#include <duckdb/planner/operator/logical_top_n.hpp>
#include "common/text/delimited.h"
#include "common/text/sql_quoting.h"
#include "sqlgateway/execution/jobs/hot_keys.h"
#include "sqlgateway/execution/jobs/join_sides.h"
#include "sqlgateway/execution/jobs/plan_aggregates.h"
#include "sqlgateway/execution/jobs/plan_determinism.h"
#include "sqlgateway/execution/jobs/plan_keys.h"
#include "sqlgateway/execution/jobs/plan_sizes.h"
#include "sqlgateway/execution/jobs/runtime_filter.h"
#include "sqlgateway/execution/jobs/table_keys.h"
#include "sqlgateway/execution/jobs/table_split.h"

namespace tusk::sql::jobs {
namespace {

using duckdb::Expression;
using duckdb::ExpressionType;
using duckdb::JoinType;
using duckdb::LogicalOperator;
using duckdb::LogicalOperatorType;
using duckdb::unique_ptr;
using Relation = duckdb::LogicalPlanSQLExportRelation;

// How the rows of an operator are distributed over the tasks that run it.
enum class Distribution {
  kReplicated,   // any number of tasks, each all of them
  kBySplit,      // tasks that share out tables, as the TablePartitioning says
  kPartitioned,  // as many as there are partitions, with the rows of some keys each
  kSingle,
};
bool IsPartitioned(Distribution distribution) {
  return distribution == Distribution::kBySplit || distribution == Distribution::kPartitioned;
}

// Of the fragment that is being put together.
struct FragmentInputs {
  duckdb::vector<duckdb::LogicalPlanSQLExportReplacement> replacements;
  std::vector<uint32_t> inputs;
  TablePartitioning partitioning;

  void Take(FragmentInputs&& other) {
    for (auto& replacement : other.replacements) replacements.push_back(std::move(replacement));
    inputs.insert(inputs.end(), other.inputs.begin(), other.inputs.end());
    if (!other.partitioning.tables.empty()) partitioning = std::move(other.partitioning);
  }
};

class Fragmenter {
 public:
  Fragmenter(duckdb::ClientContext& context, const std::map<uint64_t, engine::TableData>& tables,
             const FragmenterOptions& options)
      : context_(context),
        tables_(tables),
        options_(options),
        sizes_(context, tables, options_, inlined_ctes_),
        table_keys_(context, tables, options_, sizes_) {}

  BatchPlan Cut(unique_ptr<LogicalOperator> plan) {
    if (CallsVolatileFunction(*plan)) {
      throw duckdb::NotImplementedException("a query whose functions answer differently each time cannot be divided");
    }
    plan->ResolveOperatorTypes();
    InlineCtes(plan);
    LogicalOperator& root = *plan;
    FragmentInputs parts;
    const Distribution distribution = Visit(root, parts);
    const Relation relation = Export(root, parts);
    // The first tasks write no result: their rows go to reducers, which are many where these tasks are.
    // Unless these are files of their own, which leaves only what there is to tell of them.
    const bool is_first = parts.inputs.empty(), has_files = !options_.files.empty(),
               goes_to_many = is_first && !has_files && IsPartitioned(distribution) && options_.partitions > 1;
    const uint32_t last =
        Add(relation, distribution, std::move(parts), goes_to_many ? ExchangeKind::kRepartition : ExchangeKind::kGather,
            TaskOf(AllColumns(relation.fields.size())));
    if (has_files) {
      std::string names;
      for (const std::string& name : options_.names) names += (names.empty() ? "" : ", ") + text::QuoteSqlName(name);
      plan_.fragments[last].sql = "SELECT * FROM (" + plan_.fragments[last].sql + ") AS q(" + names + ")";
      plan_.fragments[last].files = options_.files;
    }
    if (is_first) {
      plan_.fragments.push_back(
          {.sql = "SELECT * FROM x" + std::to_string(last), .tasks = goes_to_many ? options_.partitions : 1, .inputs = {last}});
    }
    Finish();
    return std::move(plan_);
  }

 private:
  Relation Export(LogicalOperator& op, const FragmentInputs& parts) {
    auto exported = duckdb::LogicalPlanSQLExporter::ExportWithSources(context_, op, parts.replacements);
    if (!exported.IsSuccess()) throw duckdb::NotImplementedException(exported.GetIssues()[0].message);
    return {exported.GetValue().query->Copy(), exported.GetValue().fields};
  }

  // SQL: the task that gets a row.
  std::string TaskOf(const Keys& keys) const { return TaskOfHash(HashOf(keys), options_.partitions); }

  // SQL: what stands behind FROM for these rows, with the columns c0, c1 ...
  static std::string RowsOf(const Relation& relation) {
    return "(" + relation.query->ToString() + ") AS q(" + ColumnList(relation.fields.size()) + ")";
  }
  static std::string WithTask(const std::string& rows, const std::string& task) {
    return "SELECT *, CAST(" + task + " AS UINTEGER) FROM " + rows;
  }

  // `reader`: with ExchangeKind::kRepartition.
  uint32_t Add(const Relation& relation, Distribution distribution, FragmentInputs parts, ExchangeKind exchange_kind,
               const std::string& reader) {
    return Add(exchange_kind == ExchangeKind::kRepartition ? WithTask(RowsOf(relation), reader) : relation.query->ToString(),
               distribution, std::move(parts), exchange_kind);
  }
  uint32_t Add(std::string sql, Distribution distribution, FragmentInputs parts, ExchangeKind exchange_kind) {
    Fragment fragment;
    fragment.sql = std::move(sql);
    fragment.exchange_kind = exchange_kind;
    fragment.tasks = distribution == Distribution::kPartitioned ? options_.partitions : 1;
    fragment.inputs = std::move(parts.inputs);
    fragment.divided = std::move(parts.partitioning.tables);
    fragment.bounds = std::move(parts.partitioning.bounds);
    plan_.fragments.push_back(std::move(fragment));
    return static_cast<uint32_t>(plan_.fragments.size() - 1);
  }

  // The fragment reads `sql` instead of what is at `op`.
  void Replace(FragmentInputs& parts, LogicalOperator& op, const std::string& sql, const Relation& same, uint32_t input) {
    duckdb::Parser parser(context_);
    parser.ParseQuery(sql);
    duckdb::LogicalPlanSQLExportReplacement replacement{op, {}};
    replacement.relation.query = std::move(parser.statements[0]->Cast<duckdb::SelectStatement>().node);
    replacement.relation.fields = same.fields;
    parts.replacements.push_back(std::move(replacement));
    parts.inputs.push_back(input);
  }

  // Ends the fragment that makes `made`, whose rows its reader has in the place of `op`.
  void Send(LogicalOperator& made, Distribution distribution, FragmentInputs&& from, LogicalOperator& op, FragmentInputs& reader,
            ExchangeKind exchange_kind, const std::string& task = "") {
    const Relation relation = Export(made, from);
    if (exchange_kind == ExchangeKind::kRepartition && options_.partitions == 1) exchange_kind = ExchangeKind::kGather;
    const uint32_t id = Add(relation, distribution, std::move(from), exchange_kind, task);
    ReadInstead(reader, op, relation, id);
  }
  void ReadInstead(FragmentInputs& reader, LogicalOperator& op, const Relation& same, uint32_t input) {
    Replace(reader, op, "SELECT " + ColumnList(same.fields.size()) + " FROM x" + std::to_string(input), same, input);
  }

  void CutFragment(LogicalOperator& op, FragmentInputs& reader, ExchangeKind exchange_kind, const std::string& task = "") {
    FragmentInputs parts;
    const Distribution distribution = Visit(op, parts);
    if (exchange_kind == ExchangeKind::kGather && !IsPartitioned(distribution)) return reader.Take(std::move(parts));
    Send(op, distribution, std::move(parts), op, reader, exchange_kind, task);
  }

  // Only of operators that refer to nothing above them, but to what is repeated.
  Distribution Visit(LogicalOperator& op, FragmentInputs& parts) {
    if (sizes_.IsSmall(op)) return VisitReplicated(op, parts);
    switch (op.type) {
      case LogicalOperatorType::LOGICAL_GET: {
        uint64_t number = 0;
        sizes_.TableOf(op.Cast<duckdb::LogicalGet>(), &number);
        parts.partitioning.tables = {{number, ""}};
        return Distribution::kBySplit;
      }
      case LogicalOperatorType::LOGICAL_FILTER:
      case LogicalOperatorType::LOGICAL_PROJECTION:
      case LogicalOperatorType::LOGICAL_UNNEST: return Visit(*op.children[0], parts);
      case LogicalOperatorType::LOGICAL_COMPARISON_JOIN: return VisitJoin(op, parts);
      case LogicalOperatorType::LOGICAL_ANY_JOIN: return VisitNonEquiJoin(op, op.Cast<duckdb::LogicalAnyJoin>().join_type, parts);
      case LogicalOperatorType::LOGICAL_CROSS_PRODUCT: return VisitNonEquiJoin(op, JoinType::INNER, parts);
      case LogicalOperatorType::LOGICAL_AGGREGATE_AND_GROUP_BY: return VisitAggregate(op.Cast<duckdb::LogicalAggregate>(), parts);
      case LogicalOperatorType::LOGICAL_DISTINCT: {
        const auto& distinct = op.Cast<duckdb::LogicalDistinct>();
        const bool plain = distinct.distinct_type == duckdb::DistinctType::DISTINCT;
        return VisitRepartitioned(op, PointersTo(distinct.distinct_targets), plain, parts);
      }
      case LogicalOperatorType::LOGICAL_WINDOW: return VisitRepartitioned(op, WindowKeys(op), false, parts);
      case LogicalOperatorType::LOGICAL_UNION:
      case LogicalOperatorType::LOGICAL_EXCEPT:
      case LogicalOperatorType::LOGICAL_INTERSECT: {
        // Equal rows meet in one task.
        for (const auto& child : op.children)
          CutFragment(*child, parts, ExchangeKind::kRepartition, TaskOf(AllColumns(op.types.size())));
        return Distribution::kPartitioned;
      }
      case LogicalOperatorType::LOGICAL_TOP_N: return Best(op, op.Cast<duckdb::LogicalTopN>().offset == 0, parts);
      case LogicalOperatorType::LOGICAL_LIMIT: {
        const auto& limit = op.Cast<duckdb::LogicalLimit>();
        return Best(op,
                    limit.limit_val.Type() == duckdb::LimitNodeType::CONSTANT_VALUE &&
                        limit.offset_val.Type() == duckdb::LimitNodeType::UNSET,
                    parts);
      }
      case LogicalOperatorType::LOGICAL_CTE_REF: return VisitInlinedCte(op, *sizes_.InlinedCteOf(op), parts);
      default: return VisitInSingleTask(op, parts);
    }
  }

  // Whether something below refers to what stands elsewhere in the plan, perhaps above `op`.
  bool RefersElsewhere(const LogicalOperator& op) const {
    if (op.type == LogicalOperatorType::LOGICAL_DELIM_GET) return true;
    if (op.type == LogicalOperatorType::LOGICAL_CTE_REF) return sizes_.InlinedCteOf(op) == nullptr;
    return std::any_of(op.children.begin(), op.children.end(), [this](const auto& child) { return RefersElsewhere(*child); });
  }

  // WITH that is read several times, as the rows outside are that a correlated subquery belongs to. Where its readers have large tables of their own, which
  // would all go to one task with it, each makes the rows for itself.
  void InlineCtes(unique_ptr<LogicalOperator>& op) {
    while (op->type == LogicalOperatorType::LOGICAL_MATERIALIZED_CTE && CanInline(*op)) {
      unique_ptr<LogicalOperator>& rows = inlined_ctes_[op->Cast<duckdb::LogicalMaterializedCTE>().table_index];
      rows = std::move(op->children[0]);
      InlineCtes(rows);
      unique_ptr<LogicalOperator> reader = std::move(op->children[1]);
      op = std::move(reader);
    }
    for (auto& child : op->children) InlineCtes(child);
  }
  bool CanInline(const LogicalOperator& with) const {
    constexpr size_t kMaxReaders = 3, kMaxRepeated = 3;
    return inlined_ctes_.size() < kMaxRepeated && !IsNondeterministic(*with.children[0]) && !sizes_.IsSmall(*with.children[1]) &&
           !ReadsOuterCte(*with.children[0], {}) &&
           ReadersOf(with.Cast<duckdb::LogicalMaterializedCTE>().table_index, *with.children[1]) <= kMaxReaders;
  }
  // Inlined rows become a query of their own, which cannot see a WITH that stays in the plan. `inner` are those around `op`.
  bool ReadsOuterCte(const LogicalOperator& op, std::vector<duckdb::TableIndex> inner) const {
    if (op.type == LogicalOperatorType::LOGICAL_MATERIALIZED_CTE || op.type == LogicalOperatorType::LOGICAL_RECURSIVE_CTE)
      inner.push_back(static_cast<const duckdb::LogicalCTE&>(op).table_index);
    if (op.type == LogicalOperatorType::LOGICAL_CTE_REF) {
      const duckdb::TableIndex read = op.Cast<duckdb::LogicalCTERef>().cte_index;
      return !inlined_ctes_.contains(read) && std::find(inner.begin(), inner.end(), read) == inner.end();
    }
    return std::any_of(op.children.begin(), op.children.end(), [&](const auto& child) { return ReadsOuterCte(*child, inner); });
  }
  static size_t ReadersOf(duckdb::TableIndex with, const LogicalOperator& op) {
    size_t readers =
        op.type == LogicalOperatorType::LOGICAL_CTE_REF && op.Cast<duckdb::LogicalCTERef>().cte_index == with ? 1 : 0;
    for (const auto& child : op.children) readers += ReadersOf(with, *child);
    return readers;
  }

  // In the place of a reader of repeated rows: what makes them.
  Distribution VisitInlinedCte(LogicalOperator& reader, LogicalOperator& rows, FragmentInputs& parts) {
    FragmentInputs below;
    const Distribution distribution = Visit(rows, below);
    duckdb::LogicalPlanSQLExportReplacement replacement{reader, Export(rows, below)};
    const auto bindings = reader.GetColumnBindings();
    if (bindings.size() != replacement.relation.fields.size()) throw duckdb::NotImplementedException("a WITH has lost columns");
    for (size_t i = 0; i < bindings.size(); ++i) replacement.relation.fields[i].source_binding = bindings[i];
    below.replacements.clear();
    below.replacements.push_back(std::move(replacement));
    parts.Take(std::move(below));
    return distribution;
  }

  // Each task reads all of it.
  Distribution VisitReplicated(LogicalOperator& op, FragmentInputs& parts) {
    if (LogicalOperator* rows = sizes_.InlinedCteOf(op)) return VisitInlinedCte(op, *rows, parts);
    for (const auto& child : op.children) VisitReplicated(*child, parts);
    return Distribution::kReplicated;
  }

  // One task gets what the operator reads; that is made by many where it stands for itself.
  Distribution VisitInSingleTask(LogicalOperator& op, FragmentInputs& parts) {
    for (const auto& child : op.children) {
      if (sizes_.IsSmall(*child)) {
        VisitReplicated(*child, parts);
      } else if (RefersElsewhere(*child)) {
        VisitInSingleTask(*child, parts);
      } else {
        CutFragment(*child, parts, ExchangeKind::kGather);
      }
    }
    return Distribution::kSingle;
  }

  // Whether the rows with the same of these keys are in one task, or can be if the tables are read in another way, which is done.
  bool AreColocated(Distribution distribution, FragmentInputs& below, const Expressions& keys, LogicalOperator& child) {
    if (distribution != Distribution::kBySplit || options_.partitions == 1) return false;
    for (const Expression* key : keys) {
      auto partitioning = table_keys_.ByKey(below.partitioning, *key, child);
      if (!partitioning) continue;
      below.partitioning = std::move(*partitioning);
      return true;
    }
    return false;
  }

  // The operator runs apart for the rows of each key; none: in one task. `twice`: also before they are sent, which makes them fewer.
  Distribution VisitRepartitioned(LogicalOperator& op, const Expressions& by, bool twice, FragmentInputs& parts) {
    FragmentInputs below;
    LogicalOperator& child = *op.children[0];
    const Distribution distribution = Visit(child, below);
    if (!IsPartitioned(distribution) || AreColocated(distribution, below, by, child)) {
      parts.Take(std::move(below));
      return IsPartitioned(distribution) ? distribution : Distribution::kSingle;
    }
    const Keys keys = KeysOf(by, child);
    Send(twice ? op : child, distribution, std::move(below), child, parts,
         keys.empty() ? ExchangeKind::kGather : ExchangeKind::kRepartition, TaskOf(keys));
    return keys.empty() ? Distribution::kSingle : Distribution::kPartitioned;
  }

  // LIMIT: one task chooses among the best rows of each.
  Distribution Best(LogicalOperator& op, bool twice, FragmentInputs& parts) { return VisitRepartitioned(op, {}, twice, parts); }

  // Those that all windows of the operator are partitioned by.
  static Expressions WindowKeys(LogicalOperator& op) {
    Expressions common;
    for (size_t i = 0; i < op.expressions.size(); ++i) {
      Expressions keys;
      for (const auto& partition : op.expressions[i]->Cast<duckdb::BoundWindowExpression>().Partitions()) {
        if (!KeyOf(*partition, *op.children[0]).empty()) keys.push_back(partition.get());
      }
      if (i == 0) common = keys;
      std::erase_if(common, [&](const Expression* key) {
        return std::none_of(keys.begin(), keys.end(), [&](const Expression* other) { return key->Equals(*other); });
      });
    }
    return common;
  }

  // Of who has a copy of the other side.
  static Distribution Beside(Distribution distribution) {
    return distribution == Distribution::kReplicated ? Distribution::kSingle : distribution;
  }

  // Where one side is small, each task joins its part of the other with all of it.
  std::optional<Distribution> VisitBroadcastJoin(LogicalOperator& op, JoinType type, FragmentInputs& parts) {
    for (const size_t side : {size_t{1}, size_t{0}}) {
      if (!(side == 1 ? KeepsLeft(type) : KeepsRight(type)) || !sizes_.IsSmall(*op.children[side])) continue;
      VisitReplicated(*op.children[side], parts);
      return Visit(*op.children[1 - side], parts);
    }
    return std::nullopt;
  }

  // The side of which each task had better get a copy; 2: neither.
  size_t BroadcastSide(LogicalOperator& op, JoinType type) const {
    for (const size_t side : {size_t{1}, size_t{0}}) {
      LogicalOperator &copied = *op.children[side], &other = *op.children[1 - side];
      if (!(side == 1 ? KeepsLeft(type) : KeepsRight(type))) continue;
      if (HasOneRow(copied) || sizes_.IsWorthBroadcasting(copied, other)) return side;
    }
    return 2;
  }

  Distribution VisitNonEquiJoin(LogicalOperator& op, JoinType type, FragmentInputs& parts) {
    if (const auto distribution = VisitBroadcastJoin(op, type, parts)) return *distribution;
    const size_t copied = BroadcastSide(op, type);
    if (copied == 2) return VisitInSingleTask(op, parts);
    const Distribution distribution = Visit(*op.children[1 - copied], parts);
    CutFragment(*op.children[copied], parts, ExchangeKind::kBroadcast);
    return Beside(distribution);
  }

  // Fragments that read a side of a join once more, and give all tasks a filter of its keys. One task puts it together, or each would get it from each.
  uint32_t AddRuntimeFilter(LogicalOperator& side, const Expressions& keys) {
    FragmentInputs parts;
    const Distribution distribution = Visit(side, parts);
    const std::string sql = FilterOfRows(RowsOf(Export(side, parts)), HashOf(KeysOf(keys, side)));
    FragmentInputs one;
    one.inputs = {Add(sql, distribution, std::move(parts), ExchangeKind::kGather)};
    const std::string filters = "x" + std::to_string(one.inputs[0]);
    return Add(FiltersAsOne(filters), Distribution::kSingle, std::move(one), ExchangeKind::kBroadcast);
  }

  // Sends the rows of one side of a join to the tasks that `task` names; not those that are sure to find no partner there, if that is worth knowing.
  void SendSide(LogicalOperator& join, const std::array<Expressions, 2>& keys, size_t side, Distribution distribution,
                FragmentInputs&& from, FragmentInputs& reader, const std::string& task) {
    LogicalOperator &sent = *join.children[side], &other = *join.children[1 - side];
    if (options_.partitions == 1 || !DropsUnmatchedRows(join.Cast<duckdb::LogicalComparisonJoin>().join_type, side) ||
        !sizes_.IsWorthFilter(other, sent)) {
      return Send(sent, distribution, std::move(from), sent, reader, ExchangeKind::kRepartition, task);
    }
    const Relation relation = Export(sent, from);
    const uint32_t filter = AddRuntimeFilter(other, keys[1 - side]);
    from.inputs.push_back(filter);
    const std::string rows = RowsInFilter(RowsOf(relation), HashOf(KeysOf(keys[side], sent)), "x" + std::to_string(filter));
    ReadInstead(reader, sent, relation, Add(WithTask(rows, task), distribution, std::move(from), ExchangeKind::kRepartition));
  }

  Distribution VisitJoin(LogicalOperator& op, FragmentInputs& parts) {
    const auto& join = op.Cast<duckdb::LogicalComparisonJoin>();
    const std::array<LogicalOperator*, 2> sides{op.children[0].get(), op.children[1].get()};
    std::array<Expressions, 2> equal;
    bool nulls_match = false;
    for (const auto& condition : join.conditions) {
      // Equal values have equal hashes, and so have NULLs, which the second kind counts as equal.
      if (!condition.IsComparison() || (condition.GetComparisonType() != ExpressionType::COMPARE_EQUAL &&
                                        condition.GetComparisonType() != ExpressionType::COMPARE_NOT_DISTINCT_FROM)) {
        continue;
      }
      if (KeyOf(condition.GetLHS(), *sides[0]).empty() || KeyOf(condition.GetRHS(), *sides[1]).empty()) continue;
      nulls_match = nulls_match || condition.GetComparisonType() == ExpressionType::COMPARE_NOT_DISTINCT_FROM;
      equal[0].push_back(&condition.GetLHS());
      equal[1].push_back(&condition.GetRHS());
    }
    // NOT IN asks whether there is a NULL anywhere on the right.
    if (equal[0].empty() || join.join_type == JoinType::MARK) return VisitNonEquiJoin(op, join.join_type, parts);
    if (const auto distribution = VisitBroadcastJoin(op, join.join_type, parts)) return *distribution;

    std::array<FragmentInputs, 2> below;
    std::array<Distribution, 2> spreads{};
    for (const size_t side : {size_t{0}, size_t{1}}) spreads[side] = Visit(*sides[side], below[side]);
    if (spreads[0] == Distribution::kBySplit && spreads[1] == Distribution::kBySplit && options_.partitions > 1) {
      for (size_t i = 0; i < equal[0].size(); ++i) {
        auto partitioning = table_keys_.Colocate({below[0].partitioning, *equal[0][i], *sides[0]},
                                                 {below[1].partitioning, *equal[1][i], *sides[1]});
        if (!partitioning) continue;
        for (FragmentInputs& side : below) parts.Take(std::move(side));
        parts.partitioning = std::move(*partitioning);
        return Distribution::kBySplit;
      }
    }
    const size_t copied = BroadcastSide(op, join.join_type);
    const size_t larger = sizes_.EstimatedBytes(*sides[0]) >= sizes_.EstimatedBytes(*sides[1]) ? 0 : 1;
    const bool has_better_copies = copied < 2 && sizes_.IsWorthBroadcasting(*sides[copied], *sides[1 - copied], true);
    // The rows of the larger side that have a hot key can be divided among all tasks, if each gets their partners.
    const bool may_divide =
        !has_better_copies && options_.partitions > 1 && (larger == 0 ? KeepsLeft : KeepsRight)(join.join_type);
    const std::vector<uint64_t> hot = may_divide ? table_keys_.Hot(equal[larger], *sides[larger]) : std::vector<uint64_t>();
    // Only the rows of one side travel, each to where the other has its key.
    for (const size_t staying : {larger, 1 - larger}) {
      if ((staying == copied && has_better_copies) || !hot.empty()) continue;
      for (size_t i = 0; i < equal[0].size(); ++i) {
        if (!AreColocated(spreads[staying], below[staying], {equal[staying][i]}, *sides[staying])) continue;
        const size_t sent = 1 - staying;
        below[staying].partitioning.is_settled = true;
        const std::string task = TaskOfKey(KeyOf(*equal[sent][i], *sides[sent]), below[staying].partitioning.bounds);
        parts.Take(std::move(below[staying]));
        SendSide(op, equal, sent, spreads[sent], std::move(below[sent]), parts, task);
        return Distribution::kBySplit;
      }
    }
    if (copied < 2) {
      parts.Take(std::move(below[1 - copied]));
      Send(*sides[copied], spreads[copied], std::move(below[copied]), *sides[copied], parts, ExchangeKind::kBroadcast);
      return Beside(spreads[1 - copied]);
    }
    for (const size_t side : {size_t{0}, size_t{1}}) {
      const Keys keys = KeysOf(equal[side], *sides[side]);
      std::string task = TaskOfHash(HashOf(keys), options_.partitions, hot, side == larger ? kAnyTask : kEveryTask);
      // A row with NULL is nobody's partner, and need not go to all tasks where NULL is hot.
      for (const std::string& key : side != larger && !hot.empty() && !nulls_match ? keys : Keys()) {
        task = "CASE WHEN " + key + " IS NULL THEN " + std::to_string(kAnyTask) + " ELSE " + task + " END";
      }
      SendSide(op, equal, side, spreads[side], std::move(below[side]), parts, task);
    }
    return Distribution::kPartitioned;
  }

  Distribution VisitAggregate(duckdb::LogicalAggregate& aggregate, FragmentInputs& parts) {
    if (aggregate.grouping_sets.size() > 1 || !aggregate.grouping_functions.empty())
      return VisitRepartitioned(aggregate, {}, false, parts);
    LogicalOperator& child = *aggregate.children[0];
    std::string counted;
    const bool has_parts = SupportsPartialAggregation(aggregate, &counted);
    const Expressions groups_by = PointersTo(aggregate.groups);
    if (!has_parts || (!counted.empty() && !aggregate.groups.empty()))
      return VisitRepartitioned(aggregate, groups_by, false, parts);
    FragmentInputs below;
    Distribution distribution = Distribution::kPartitioned;
    if (counted.empty()) {
      distribution = Visit(child, below);
    } else {
      CutFragment(child, below, ExchangeKind::kRepartition, TaskOf({counted}));
    }
    if (!IsPartitioned(distribution) || AreColocated(distribution, below, groups_by, child)) {
      parts.Take(std::move(below));
      return IsPartitioned(distribution) ? distribution : Distribution::kSingle;
    }
    // States where the rows are, then those of each group together.
    Relation relation = Export(aggregate, below);
    const size_t groups = aggregate.groups.size();
    const std::string last = FinalAggregation(relation, groups);
    const Keys keys = AllColumns(groups);
    const bool divides = groups > 0 && options_.partitions > 1;
    const uint32_t id =
        Add(relation, distribution, std::move(below), divides ? ExchangeKind::kRepartition : ExchangeKind::kGather, TaskOf(keys));
    Replace(parts, aggregate, last + " FROM x" + std::to_string(id) + (groups > 0 ? " GROUP BY " + text::Join(keys) : ""),
            relation, id);
    return groups > 0 ? Distribution::kPartitioned : Distribution::kSingle;
  }

  void Finish() {
    SetLevels(plan_.fragments);
    for (Fragment& fragment : plan_.fragments) {
      if (!fragment.bounds.empty()) fragment.tasks = static_cast<uint32_t>(fragment.bounds.size() + 1);
      if (fragment.divided.empty() || !fragment.bounds.empty()) continue;
      const engine::TableData& table = tables_.at(fragment.divided.begin()->first);
      const uint64_t splits = (BytesOf(table) + options_.split_bytes - 1) / options_.split_bytes;
      constexpr uint64_t kMinShare = 32ull << 20;  // what is less takes no longer to read than a task to begin
      const uint64_t few = std::min<uint64_t>(BytesOf(table) / kMinShare, options_.partitions);
      const uint64_t wanted = fragment.level == 0 ? std::max(splits, few) : options_.partitions;
      fragment.tasks = static_cast<uint32_t>(std::clamp<uint64_t>(wanted, 1, std::max<uint64_t>(MaxSplits(table), 1)));
    }
    plan_.tables = tables_;
  }

  duckdb::ClientContext& context_;
  const std::map<uint64_t, engine::TableData>& tables_;
  const FragmenterOptions options_;
  const PlanSizes sizes_;
  TableKeys table_keys_;
  BatchPlan plan_;
  InlinedCtes inlined_ctes_;
};

}  // namespace

BatchPlan FragmentPlan(duckdb::ClientContext& context, unique_ptr<LogicalOperator> plan,
                       const std::map<uint64_t, engine::TableData>& tables, const FragmenterOptions& options) {
  return Fragmenter(context, tables, options).Cut(std::move(plan));
}

}  // namespace tusk::sql::jobs
