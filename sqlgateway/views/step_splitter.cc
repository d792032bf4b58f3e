#include "sqlgateway/views/step_splitter.h"

#include <algorithm>
#include <map>
#include <utility>

#include "common/base/try.h"
#include "common/text/delimited.h"
#include "sqlgateway/views/query_rewrites.h"
#include "sqlgateway/views/query_shape.h"
#include "sqlgateway/views/state_tables.h"

namespace tusk::sql::views {
namespace {

constexpr size_t kMaxViewSteps = 64;

// What keeps a subquery from being part of a step. A union can be so unless it is joined.
enum class Form : uint8_t { kLinear, kUnion, kStateful };

bool HaveSameColumns(const Relation& a, const Relation& b) {
  return std::ranges::equal(a.columns, b.columns, [](const analyzer::RelationColumn& x, const analyzer::RelationColumn& y) {
    return x.name == y.name && x.type.oid == y.type.oid && x.type.dimensions == y.type.dimensions;
  });
}

class StepSplitter {
 public:
  StepSplitter(ViewQueries& queries, std::vector<Relation> sources, std::optional<int64_t> watermark_delay_us)
      : queries_(queries), sources_(std::move(sources)), watermark_delay_us_(watermark_delay_us) {}

  Result<std::vector<StepPlan>> Split(const std::string& query) {
    TUSK_ASSIGN(const Relation wanted, queries_.Analyze(query));
    TUSK_ASSIGN(Select* const top, trees_.Parse(query));
    TUSK_TRY(Reduce(top).status());
    TUSK_ASSIGN(const Relation reduced, queries_.Analyze(TextOf(*top)));
    if (!HaveSameColumns(wanted, reduced)) return CannotMaintain("its steps would change the type of a column");
    TUSK_ASSIGN(steps_.emplace_back(), PlanStep(queries_, TextOf(*top), sources_, watermark_delay_us_));
    return std::move(steps_);
  }

 private:
  // Stores parts of a query that refers to no outer one, until the rest fits one step.
  Result<Form> Reduce(Select* select) {
    const Clauses clauses = ClausesOf(queries_, *select);
    if (select->with_clause != nullptr || DependsOnOrderOfSubquery(*select, clauses)) return Form::kStateful;
    if (const Status rewritten = Rewrite(select, clauses); !IsRefusal(rewritten)) {
      TUSK_TRY(rewritten);
      return Reduce(select);
    }
    const bool reads_clock = CountTokens(WhereText(*select), kClockName) > 0;
    const bool is_rowwise = clauses.operations() == 0 && !reads_clock;
    Select* const only = OnlySubqueryOf(*select);
    if (only != nullptr && is_rowwise && clauses.sublinks.empty()) return Reduce(only);
    TUSK_TRY(PushDownRankFilter(trees_, select));
    TUSK_ASSIGN(const Form form, ReduceSubqueries(select));
    return is_rowwise && !HasFullJoin(*select) ? form : Form::kStateful;
  }

  static bool HasFullJoin(const Select& select) {
    return std::ranges::any_of(FromItemsOf(select), [](const Node* item) {
      return item->node_case == PG_QUERY__NODE__NODE_JOIN_EXPR && item->join_expr->jointype == PG_QUERY__JOIN_TYPE__JOIN_FULL;
    });
  }

  // Returns a refusal if the query stays as it is.
  Status Rewrite(Select* select, const Clauses& clauses) {
    TUSK_ASSIGN(const Relation outputs, queries_.Analyze(TextOf(*select)));
    TUSK_TRY(TypeLiteralsOfBranches(trees_, select, outputs));
    const auto adopt = [&](const Result<std::string>& text) -> Status {
      TUSK_TRY(text.status());
      TUSK_ASSIGN(const Relation rewritten, queries_.Analyze(*text));
      return HaveSameColumns(outputs, rewritten) ? ReplaceQuery(select, *text) : CannotMaintain("a column would change");
    };
    if (clauses.groups) {
      trees_.NameOutputs(select);
      const size_t steps = steps_.size();
      Status split = adopt(SplitOffGroups(queries_, *select, clauses));
      if (IsRefusal(split) && clauses.operations() == 1)
        split =
            adopt(SplitOffDistinctValues(queries_, *select, clauses, std::bind_front(&StepSplitter::StoreDistinctValues, this)));
      if (!IsRefusal(split)) return split;
      while (steps_.size() > steps) DropLastStep();
    }
    return adopt(SplitOffLastOperation(*select, clauses, outputs));
  }

  Result<Form> ReduceSubqueries(Select* select) {
    TUSK_TRY(CorrelateInLists(queries_, trees_, select));
    const Clauses clauses = ClausesOf(queries_, *select);
    Form form = IsUnionAll(*select) ? Form::kUnion : Form::kLinear;
    for (Select* subquery : SubqueriesOf(*select)) {
      const auto link =
          std::ranges::find(clauses.sublinks, subquery, [](const PgQuery__SubLink* of) { return of->subselect->select_stmt; });
      const Status alone = queries_.Analyze("SELECT EXISTS (" + TextOf(*subquery) + ")").status();
      if (link != clauses.sublinks.end() && (*link)->sub_link_type == PG_QUERY__SUB_LINK_TYPE__ARRAY_SUBLINK) continue;
      if (!alone.ok()) {
        TUSK_TRY(IsRefusal(alone) ? ReduceCorrelated(subquery) : alone);
      } else if (link != clauses.sublinks.end()) {
        TUSK_TRY(StoreSublink(**link));
      } else {
        TUSK_ASSIGN(const Form own, Reduce(subquery));
        const bool is_alone =
            (IsUnionAll(*select) || subquery == OnlySubqueryOf(*select)) && clauses.sublinks.empty() && !clauses.ranks;
        if (own == Form::kUnion && is_alone) {
          form = own;
        } else if (own != Form::kLinear) {
          TUSK_TRY(Store(subquery, watermark_delay_us_));
        }
      }
    }
    return form;
  }

  Status ReduceCorrelated(Select* select) {
    if (select->with_clause != nullptr || DependsOnOrderOfSubquery(*select, ClausesOf(queries_, *select))) return OkStatus();
    TUSK_TRY(BreakTies(queries_, trees_, select));
    TUSK_ASSIGN(const Form form, ReduceSubqueries(select));
    Select* const only = OnlySubqueryOf(*select);
    return form == Form::kUnion && only != nullptr ? Store(only, watermark_delay_us_) : OkStatus();
  }

  // The query around it is recomputed when the result changes, which for EXISTS is much rarer than a change of its rows.
  Status StoreSublink(const PgQuery__SubLink& link) {
    Select* const subquery = link.subselect->select_stmt;
    if (link.sub_link_type == PG_QUERY__SUB_LINK_TYPE__EXISTS_SUBLINK)
      TUSK_TRY(ReplaceQuery(subquery, "SELECT true AS found FROM (" + TextOf(*subquery) + ") AS tested HAVING count(*) > 0"));
    TUSK_TRY(Reduce(subquery).status());
    return Store(subquery, watermark_delay_us_);
  }

  // The step that aggregates these values applies the watermark.
  Result<std::string> StoreDistinctValues(const std::string& query) {
    TUSK_ASSIGN(Select* const select, trees_.Parse(query));
    TUSK_TRY(Reduce(select).status());
    TUSK_TRY(Store(select, std::nullopt));
    return TextOf(*select);
  }

  // Replaces a reduced query by one that reads the output of its step.
  Status Store(Select* select, std::optional<int64_t> watermark_delay_us) {
    const std::string query = TextOf(*select);
    if (CountTokens(query, "COLLATE") > 0) return CannotMaintain("a subquery has COLLATE");
    TUSK_ASSIGN(Relation outputs, queries_.Analyze(query));
    const std::vector<std::string> names = NumberedColumns(outputs.columns.size());
    std::vector<std::string> written = names, read = names;
    std::vector<analyzer::RelationColumn> columns;
    for (size_t i = 0; i < names.size(); ++i) {
      columns.push_back({names[i], outputs.columns[i].type});
      if (!IsStoredAsText(columns[i].type)) continue;
      written[i] = MarkedText(names[i]) + " AS " + names[i];
      read[i] = MarkedNumeric(names[i]);
    }
    if (!stored_.contains({query, watermark_delay_us})) {
      if (steps_.size() + 1 == kMaxViewSteps)
        return CannotMaintain("it has more than " + std::to_string(kMaxViewSteps) + " steps");
      const std::string text = "SELECT " + text::Join(written) + " FROM (" + query + ") AS step(" + text::Join(names) + ")";
      TUSK_ASSIGN(StepPlan step, PlanStep(queries_, text, sources_, watermark_delay_us));
      TUSK_ASSIGN(step.output_fields, FieldsOfState(queries_.context().engine, columns));
      stored_[{query, watermark_delay_us}] = SourceName(sources_.size());
      sources_.push_back(EmptyStateRelation(step.output_fields, columns));
      queries_.Bind(SourceName(sources_.size() - 1), sources_.back());
      steps_.push_back(std::move(step));
    }
    return ReplaceQuery(select, "SELECT " + WithNamesOf(outputs, read) + " FROM " + stored_[{query, watermark_delay_us}]);
  }

  void DropLastStep() {
    steps_.pop_back();
    sources_.pop_back();
    std::erase_if(stored_, [this](const auto& entry) { return entry.second == SourceName(sources_.size()); });
  }

  Status ReplaceQuery(Select* select, const std::string& text) {
    TUSK_ASSIGN(const Select* const parsed, trees_.Parse(text));
    *select = *parsed;
    return OkStatus();
  }

  ViewQueries& queries_;
  std::vector<Relation> sources_;
  const std::optional<int64_t> watermark_delay_us_;
  QueryTrees trees_;
  std::vector<StepPlan> steps_;
  // The name of the source for each query and watermark.
  std::map<std::pair<std::string, std::optional<int64_t>>, std::string> stored_;
};

}  // namespace

Result<std::vector<StepPlan>> SplitIntoSteps(ViewQueries& queries, const std::string& query, std::vector<Relation> sources,
                                             std::optional<int64_t> watermark_delay_us) {
  Result<std::vector<StepPlan>> steps = StepSplitter(queries, sources, watermark_delay_us).Split(query);
  if (!IsRefusal(steps.status()) || watermark_delay_us) return steps;
  TUSK_ASSIGN(StepPlan whole, PlanStep(queries, query, sources, std::nullopt));
  if (!whole.rescan_reason.empty()) whole.rescan_reason = ReasonIn(steps.status());
  return std::vector<StepPlan>{std::move(whole)};
}

}  // namespace tusk::sql::views
