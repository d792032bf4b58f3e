#include "sqlgateway/views/micro_batch.h"

#include <algorithm>
#include <cstdlib>
#include <utility>

#include "common/base/try.h"
#include "common/text/delimited.h"
#include "sqlgateway/execution/warehouse/data_files.h"
#include "sqlgateway/views/row_difference.h"

namespace tusk::sql::views {

Status MicroBatch::Recompute() {
  TUSK_ASSIGN(Relation rows, rows_.All());
  if (plan_.keyed) {
    TUSK_ASSIGN(position_.watermark_us, AdvanceWatermark(queries_, plan_, position_.watermark_us));
    TUSK_ASSIGN(const Relation computed, StateOfRows(queries_, *plan_.keyed, rows));
    TUSK_ASSIGN(const Relation state, queries_.Materialize(computed));
    TUSK_ASSIGN(const std::string stored, StoredState(queries_, *plan_.keyed, state, *state_));
    TUSK_TRY(ReplaceRows(queries_.context(), *state_, stored));
    TUSK_ASSIGN(rows, ResultOfState(queries_, plan_, state, position_.watermark_us));
  }
  TUSK_ASSIGN(const dialect::Query query, queries_.QueryForTable(rows));
  TUSK_ASSIGN(const warehouse::Target view, WithResultTypes(queries_.context().engine, view_, query));
  if (view.snapshot->metadata != view_.snapshot->metadata)
    warehouse::ChangeMetadata(queries_.context(), view_, view.snapshot->metadata, "REFRESH");
  return ReplaceRows(queries_.context(), view, warehouse::FittedRows(view, query.sql));
}

Status MicroBatch::ApplyChanges() {
  TUSK_ASSIGN(Difference rows, rows_.Change());
  if (!plan_.keyed) return ApplyToView(rows);
  Watermark watermark = position_.watermark_us;
  if (const auto& plan = plan_.watermark; plan && !rows_.InputOf(plan->occurrence).added.empty()) {
    rows_.BindOccurrence(plan->occurrence, rows_.InputOf(plan->occurrence).added);
    TUSK_ASSIGN(watermark, AdvanceWatermark(queries_, plan_, watermark));
  }
  TUSK_ASSIGN(rows.removed, UnlessEmpty(rows.removed));
  return rows.added || rows.removed ? ApplyToState(rows, watermark) : OkStatus();
}

Result<std::optional<Relation>> MicroBatch::UnlessEmpty(const std::optional<Relation>& relation) {
  if (!relation) return relation;
  TUSK_ASSIGN(Relation kept, queries_.Materialize(*relation));
  TUSK_ASSIGN(const uint64_t count, queries_.CountRows(kept.sql));
  return count == 0 ? std::optional<Relation>() : std::optional(std::move(kept));
}

Result<std::optional<Relation>> MicroBatch::PartialStates(const Difference& rows) {
  const KeyedPlan& plan = *plan_.keyed;
  std::optional<Relation> states;
  if (rows.added) {
    TUSK_ASSIGN(states, queries_.Apply(plan.partial, kRowsName, *rows.added));
  }
  if (rows.removed && !plan.retraction.empty()) {
    TUSK_ASSIGN(const Relation retracted, queries_.Apply(plan.retraction, kRowsName, *rows.removed));
    TUSK_ASSIGN(states, states ? queries_.UnionAll(*states, retracted) : retracted);
  }
  if (!states) return states;
  TUSK_ASSIGN(states, queries_.Materialize(*states));
  if (plan_.watermark && position_.watermark_us && !rows.removed) {
    queries_.Bind("tusk_delta", *states);
    TUSK_ASSIGN(const auto late, queries_.FirstRow("SELECT CAST(sum(n) AS bigint) FROM tusk_delta WHERE " +
                                                   ClosedWindows(plan_, position_.watermark_us)));
    position_.late_rows += std::strtoll(late.front().value_or("0").c_str(), nullptr, 10);
  }
  return states;
}

std::string MicroBatch::SameKeys() const {
  std::string condition = "true";
  for (const std::string& key : plan_.keyed->keys) condition += " AND a." + key + " IS NOT DISTINCT FROM b." + key;
  return condition;
}

Result<Relation> MicroBatch::AffectedState(const std::optional<Relation>& delta, const std::optional<Relation>& removed) {
  const KeyedPlan& plan = *plan_.keyed;
  const std::string select_keys = "SELECT " + text::Join(plan.keys) + " FROM ";
  std::vector<LookupKey> keys;
  for (const std::string& name : plan.keys) {
    if (const auto key = LookupKeyOf(plan.ColumnNamed(name), plan.ColumnNamed(name))) keys.push_back(*key);
  }
  std::string changed, conditions = "true";
  if (delta) {
    queries_.Bind("tusk_delta", *delta);
    changed = select_keys + "tusk_delta";
  }
  if (removed && plan.retraction.empty()) {
    queries_.Bind("tusk_removed", *removed);
    changed += (delta ? " UNION ALL " : "") + select_keys + "tusk_removed";
  }
  std::string stored = warehouse::StoredRows(queries_.context(), *state_, state_->snapshot->files);
  if (!keys.empty()) {
    TUSK_ASSIGN(const Relation values, queries_.Analyze(changed));
    TUSK_ASSIGN(const Probes probes, ProbesOf(queries_, keys, WithColumnNames(values)));
    TUSK_ASSIGN(stored, lookup_.Find(queries_, *state_, probes));
  }
  if (keys.size() < plan.keys.size()) conditions += " AND EXISTS (SELECT 1 FROM (" + changed + ") AS b WHERE " + SameKeys() + ")";
  if (plan.has_sessions && !removed)
    conditions += " AND " + plan.window_end + " >= (SELECT min(" + plan.window_start + ") FROM tusk_delta)";
  TUSK_ASSIGN(const Relation state, ReadState(queries_, plan, *state_, stored));
  TUSK_ASSIGN(const Relation affected,
              queries_.Apply("SELECT * FROM tusk_stored AS a WHERE " + conditions, "tusk_stored", state));
  return queries_.Materialize(affected);
}

// The state does not tell what takes the place of a removed minimum or first row, or where a session falls apart.
Result<Relation> MicroBatch::RecomputeStaleKeys(Relation merged, Relation removed) {
  const KeyedPlan& plan = *plan_.keyed;
  std::vector<std::string> keys;
  for (const std::string& key : plan.keys) keys.push_back("a." + key);
  queries_.Bind("tusk_merged", merged);
  TUSK_ASSIGN(const Relation found,
              queries_.Apply("SELECT DISTINCT " + (keys.empty() ? "true" : text::Join(keys)) + " FROM tusk_merged AS a JOIN " +
                                 "tusk_removed AS b ON " + SameKeys() + " WHERE " + plan.staleness,
                             "tusk_removed", std::move(removed)));
  TUSK_ASSIGN(const std::optional<Relation> stale, UnlessEmpty(found));
  if (!stale) return merged;
  TUSK_ASSIGN(const Relation candidates, rows_.OfKeys(WithColumnNames(*stale)));
  queries_.Bind("tusk_stale", *stale);
  const std::string is_stale = "EXISTS (SELECT 1 FROM tusk_stale AS b WHERE " + SameKeys() + ")";
  TUSK_ASSIGN(const Relation rows,
              queries_.Apply("SELECT * FROM tusk_candidates AS a WHERE " + is_stale, "tusk_candidates", candidates));
  TUSK_ASSIGN(const Relation recomputed, StateOfRows(queries_, plan, rows));
  TUSK_ASSIGN(const Relation others, queries_.Analyze("SELECT * FROM tusk_merged AS a WHERE NOT " + is_stale));
  TUSK_ASSIGN(const Relation all, queries_.UnionAll(others, recomputed));
  return queries_.Materialize(all);
}

Status MicroBatch::ApplyToState(const Difference& rows, Watermark watermark) {
  const KeyedPlan& plan = *plan_.keyed;
  TUSK_ASSIGN(const std::optional<Relation> delta, PartialStates(rows));
  TUSK_ASSIGN(const Relation affected, AffectedState(delta, rows.removed));
  TUSK_ASSIGN(const uint64_t affected_count, queries_.CountRows(affected.sql));
  TUSK_ASSIGN(const Relation before, WithoutPlaces(queries_, plan, affected));
  TUSK_ASSIGN(const Relation states, delta ? queries_.UnionAll(before, *delta) : before);
  TUSK_ASSIGN(const Relation merged, queries_.Apply(plan.merge, kStatesName, states));
  TUSK_ASSIGN(Relation after, queries_.Materialize(merged));
  if (rows.removed && !plan.staleness.empty()) {
    TUSK_ASSIGN(after, RecomputeStaleKeys(after, *rows.removed));
  }
  TUSK_ASSIGN(const std::string added, StoredState(queries_, plan, after, *state_));
  TUSK_TRY(affected_count == 0 ? AppendRows(queries_.context(), *state_, added)
                               : ExchangeRows(queries_.context(), *state_, "SELECT * FROM " + WithColumnNames(affected), added));

  // The windows that close now are added as they were stored. If they have changed, too, `before` cancels them.
  if (watermark != position_.watermark_us) {
    const std::string all = warehouse::StoredRows(queries_.context(), *state_, state_->snapshot->files);
    TUSK_ASSIGN(const Relation placed, ReadState(queries_, plan, *state_, all));
    TUSK_ASSIGN(const Relation stored, WithoutPlaces(queries_, plan, placed));
    TUSK_ASSIGN(const Relation open,
                queries_.Apply("SELECT * FROM tusk_stored WHERE NOT (" + ClosedWindows(plan_, position_.watermark_us) + ")",
                               "tusk_stored", stored));
    TUSK_ASSIGN(after, queries_.UnionAll(after, open));
  }
  position_.watermark_us = watermark;
  Difference result;
  TUSK_ASSIGN(result.added, ResultOfState(queries_, plan_, after, watermark));
  if (affected_count > 0) {
    TUSK_ASSIGN(result.removed, ResultOfState(queries_, plan_, before, watermark));
  }
  return ApplyToView(result);
}

Status MicroBatch::ApplyToView(const Difference& result) {
  if (!result.added && !result.removed) return OkStatus();
  TUSK_ASSIGN(const std::string first, queries_.StoredForm(result.added ? *result.added : *result.removed, view_));
  if (!result.removed) return AppendRows(queries_.context(), view_, first);
  if (!result.added) return ApplyDifference(queries_, lookup_, view_, "SELECT * FROM (" + first + ") WHERE false", first);
  TUSK_ASSIGN(const std::string removed, queries_.StoredForm(*result.removed, view_));
  return ApplyDifference(queries_, lookup_, view_, first, removed);
}

}  // namespace tusk::sql::views
