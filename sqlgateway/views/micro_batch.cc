#include "sqlgateway/views/micro_batch.h"

#include <algorithm>
#include <cstdlib>
#include <utility>

#include "common/base/try.h"
#include "sqlgateway/views/row_difference.h"

namespace tusk::sql::views {

void MicroBatch::BindOccurrence(size_t occurrence, const std::string& rows) {
  Relation relation = plan_.inputs[plan_.occurrences[occurrence]].relation;
  relation.sql = rows;
  queries_.Bind(OccurrenceName(occurrence), std::move(relation));
}

Result<Relation> MicroBatch::AllRows() {
  for (size_t i = 0; i < plan_.occurrences.size(); ++i) BindOccurrence(i, inputs_[plan_.occurrences[i]].after);
  return queries_.Analyze(plan_.rows);
}

Status MicroBatch::Recompute() {
  TUSK_ASSIGN(Relation rows, AllRows());
  if (plan_.keyed) {
    TUSK_ASSIGN(position_.watermark_us, AdvanceWatermark(queries_, plan_, position_.watermark_us));
    TUSK_ASSIGN(const Relation computed, StateOfRows(queries_, *plan_.keyed, rows));
    TUSK_ASSIGN(const Relation state, queries_.Materialize(computed));
    TUSK_ASSIGN(const std::string stored, StoredState(queries_, *plan_.keyed, state, *state_));
    TUSK_TRY(ReplaceRows(queries_.context(), *state_, stored));
    TUSK_ASSIGN(rows, ResultOfState(queries_, plan_, state, position_.watermark_us));
  }
  TUSK_ASSIGN(const std::string select, queries_.StoredForm(rows, view_));
  return ReplaceRows(queries_.context(), view_, select);
}

Status MicroBatch::ApplyChanges() {
  TUSK_ASSIGN(Difference rows, ChangeOfRows());
  if (!plan_.keyed) return ApplyToView(rows);
  Watermark watermark = position_.watermark_us;
  if (const auto& plan = plan_.watermark; plan && !inputs_[plan_.occurrences[plan->occurrence]].added.empty()) {
    BindOccurrence(plan->occurrence, inputs_[plan_.occurrences[plan->occurrence]].added);
    TUSK_ASSIGN(watermark, AdvanceWatermark(queries_, plan_, watermark));
  }
  TUSK_ASSIGN(rows.removed, UnlessEmpty(rows.removed));
  return rows.added || rows.removed ? ApplyToState(rows, watermark) : OkStatus();
}

// The occurrences move from their old rows to their new ones in turn, and each step contributes one term.
Result<MicroBatch::Difference> MicroBatch::ChangeOfRows() {
  Difference sum;
  for (size_t i = 0; i < plan_.occurrences.size(); ++i) BindOccurrence(i, inputs_[plan_.occurrences[i]].before);
  for (size_t i = 0; i < plan_.occurrences.size(); ++i) {
    const InputRows& input = inputs_[plan_.occurrences[i]];
    for (const bool adds : {true, false}) {
      const std::string& rows = adds ? input.added : input.removed;
      if (rows.empty()) continue;
      BindOccurrence(i, rows);
      TUSK_TRY(AddTerm(adds ? &sum.added : &sum.removed));
    }
    BindOccurrence(i, input.after);
  }
  return sum;
}

Status MicroBatch::AddTerm(std::optional<Relation>* sum) {
  TUSK_ASSIGN(Relation term, queries_.Analyze(plan_.rows));
  // The terms have the same text, and therefore the same columns.
  if (*sum) term.sql = "(SELECT * FROM " + (*sum)->sql + " UNION ALL SELECT * FROM " + term.sql + ")";
  *sum = std::move(term);
  return OkStatus();
}

Result<std::optional<Relation>> MicroBatch::UnlessEmpty(const std::optional<Relation>& relation) {
  if (!relation) return relation;
  TUSK_ASSIGN(Relation kept, queries_.Materialize(*relation));
  TUSK_ASSIGN(const uint64_t count, queries_.CountRows(kept.sql));
  return count == 0 ? std::optional<Relation>() : std::optional(std::move(kept));
}

Result<Relation> MicroBatch::WithKeysOf(Relation source, Relation changed) {
  const KeyedPlan& plan = *plan_.keyed;
  if (plan.keys.empty()) return source;
  std::vector<MatchedColumn> columns;
  for (const std::string& key : plan.keys) {
    const types::Type& type = std::ranges::find(plan.columns, key, &analyzer::RelationColumn::name)->type;
    columns.push_back({key, type.is_array() || !type.fields.empty()});
  }
  queries_.Bind("tusk_changed", std::move(changed));
  TUSK_ASSIGN(const std::vector<engine::Cell> null_counts,
              queries_.FirstRow("SELECT " + NullCounts(columns) + " FROM tusk_changed"));
  return queries_.Apply("SELECT a.* FROM tusk_source AS a JOIN (SELECT DISTINCT " + CommaList(plan.keys) +
                            " FROM tusk_changed) AS b ON " + MatchCondition(columns, null_counts),
                        "tusk_source", std::move(source));
}

Result<MicroBatch::StateChange> MicroBatch::MergeChanges(const Difference& rows, const Relation& stored) {
  const KeyedPlan& plan = *plan_.keyed;
  TUSK_ASSIGN(Relation partial, rows.added ? queries_.Apply(plan.partial, kRowsName, *rows.added)
                                           : queries_.Apply(plan.retraction, kRowsName, *rows.removed));
  if (rows.added && rows.removed) {
    TUSK_ASSIGN(const Relation retracted, queries_.Apply(plan.retraction, kRowsName, *rows.removed));
    TUSK_ASSIGN(partial, queries_.UnionAll(partial, retracted));
  }
  TUSK_ASSIGN(const Relation delta, queries_.Materialize(partial));
  queries_.Bind("tusk_delta", delta);
  if (plan_.watermark && position_.watermark_us && !rows.removed) {
    TUSK_ASSIGN(const auto late, queries_.FirstRow("SELECT CAST(sum(n) AS bigint) FROM tusk_delta WHERE " +
                                                   ClosedWindows(plan_, position_.watermark_us)));
    position_.late_rows += std::strtoll(late.front().value_or("0").c_str(), nullptr, 10);
  }
  TUSK_ASSIGN(Relation affected, WithKeysOf(stored, delta));
  if (plan.has_sessions) {
    TUSK_ASSIGN(affected, queries_.Apply("SELECT * FROM tusk_sessions WHERE " + plan.window_end + " >= (SELECT min(" +
                                             plan.window_start + ") FROM tusk_delta)",
                                         "tusk_sessions", affected));
  }
  TUSK_ASSIGN(const Relation before, queries_.Materialize(affected));
  TUSK_ASSIGN(const Relation states, queries_.UnionAll(before, delta));
  TUSK_ASSIGN(const Relation merged, queries_.Apply(plan.merge, kStatesName, states));
  TUSK_ASSIGN(const Relation after, queries_.Materialize(merged));
  return StateChange{before, after};
}

// The state does not tell what takes the place of a removed minimum or first row, or where a session falls apart.
Result<MicroBatch::StateChange> MicroBatch::RecomputeKeys(const Difference& rows, const Relation& stored) {
  Relation changed = *rows.removed;
  if (rows.added) {
    changed.sql = "(SELECT * FROM " + changed.sql + " UNION ALL SELECT * FROM " + rows.added->sql + ")";
    TUSK_ASSIGN(changed, queries_.Materialize(changed));
  }
  TUSK_ASSIGN(const Relation affected, WithKeysOf(stored, changed));
  TUSK_ASSIGN(const Relation before, queries_.Materialize(affected));
  TUSK_ASSIGN(const Relation all_rows, AllRows());
  TUSK_ASSIGN(const Relation rows_of_keys, WithKeysOf(all_rows, changed));
  TUSK_ASSIGN(const Relation computed, StateOfRows(queries_, *plan_.keyed, rows_of_keys));
  TUSK_ASSIGN(const Relation after, queries_.Materialize(computed));
  return StateChange{before, after};
}

Status MicroBatch::ApplyToState(const Difference& rows, Watermark watermark) {
  const KeyedPlan& plan = *plan_.keyed;
  TUSK_ASSIGN(const Relation stored, ReadState(queries_, plan, *state_));
  TUSK_ASSIGN(const StateChange change,
              rows.removed&& plan.retraction.empty() ? RecomputeKeys(rows, stored) : MergeChanges(rows, stored));
  TUSK_ASSIGN(const std::string added, StoredState(queries_, plan, change.after, *state_));
  TUSK_ASSIGN(const std::string removed, StoredState(queries_, plan, change.before, *state_));
  TUSK_TRY(ApplyDifference(queries_, *state_, added, removed));

  // The windows that close now are added as they were stored. If they have changed, too, `change.before` cancels them.
  Relation appearing = change.after;
  if (watermark != position_.watermark_us) {
    TUSK_ASSIGN(const Relation open,
                queries_.Apply("SELECT * FROM tusk_stored WHERE NOT (" + ClosedWindows(plan_, position_.watermark_us) + ")",
                               "tusk_stored", stored));
    TUSK_ASSIGN(appearing, queries_.UnionAll(appearing, open));
  }
  position_.watermark_us = watermark;
  Difference result;
  TUSK_ASSIGN(result.added, ResultOfState(queries_, plan_, appearing, watermark));
  TUSK_ASSIGN(result.removed, ResultOfState(queries_, plan_, change.before, watermark));
  return ApplyToView(result);
}

Status MicroBatch::ApplyToView(const Difference& result) {
  if (!result.added && !result.removed) return OkStatus();
  TUSK_ASSIGN(const std::string first, queries_.StoredForm(result.added ? *result.added : *result.removed, view_));
  if (!result.removed) return AppendRows(queries_.context(), view_, first);
  if (!result.added) return ApplyDifference(queries_, view_, "SELECT * FROM (" + first + ") WHERE false", first);
  TUSK_ASSIGN(const std::string removed, queries_.StoredForm(*result.removed, view_));
  return ApplyDifference(queries_, view_, first, removed);
}

}  // namespace tusk::sql::views
