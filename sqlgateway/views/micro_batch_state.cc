// The parts of MicroBatch that merge a change into the keys of the state that it affects.
#include <cstdlib>
#include <utility>

#include "common/base/try.h"
#include "common/text/delimited.h"
#include "sqlgateway/execution/warehouse/files/data_files.h"
#include "sqlgateway/views/micro_batch.h"
#include "sqlgateway/views/row_difference.h"

namespace tusk::sql::views {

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
  if (plan_.watermark && progress_.watermark_us && !rows.removed) {
    queries_.Bind("tusk_delta", *states);
    TUSK_ASSIGN(const auto late, queries_.FirstRow("SELECT CAST(sum(n) AS bigint) FROM tusk_delta WHERE " +
                                                   ClosedWindows(plan_, progress_.watermark_us)));
    progress_.late_rows += std::strtoll(late.front().value_or("0").c_str(), nullptr, 10);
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
  TUSK_ASSIGN(const std::optional<Relation> stale, queries_.UnlessEmpty(found));
  if (!stale) return merged;
  TUSK_ASSIGN(const Relation recomputed, StateOfKeys(*stale));
  TUSK_ASSIGN(
      const Relation others,
      queries_.Apply("SELECT * FROM tusk_merged AS a WHERE NOT EXISTS (SELECT 1 FROM tusk_stale AS b WHERE " + SameKeys() + ")",
                     "tusk_stale", *stale));
  TUSK_ASSIGN(const Relation all, queries_.UnionAll(others, recomputed));
  return queries_.Materialize(all);
}

Result<Relation> MicroBatch::StateOfKeys(const Relation& keys) {
  TUSK_ASSIGN(const Relation candidates, rows_.OfKeys(WithColumnNames(keys)));
  queries_.Bind("tusk_keys", keys);
  TUSK_ASSIGN(
      const Relation rows,
      queries_.Apply("SELECT * FROM tusk_candidates AS a WHERE EXISTS (SELECT 1 FROM tusk_keys AS b WHERE " + SameKeys() + ")",
                     "tusk_candidates", candidates));
  return StateOfRows(queries_, *plan_.keyed, rows);
}

Result<Relation> MicroBatch::MergeState(const Relation& before, const std::optional<Relation>& delta,
                                        const std::optional<Relation>& removed) {
  const KeyedPlan& plan = *plan_.keyed;
  TUSK_ASSIGN(Relation states, delta ? queries_.UnionAll(before, *delta) : before);
  bool may_be_stale = removed && !plan.staleness.empty();
  if (removed && !plan.survivors.empty()) {
    queries_.Bind("tusk_removed", *removed);
    TUSK_ASSIGN(const Relation survivors, queries_.Apply(plan.survivors, kStatesName, states));
    queries_.Bind(kStatesName, survivors);
    queries_.Bind(kStateName, before);
    TUSK_ASSIGN(const auto has_enough, queries_.FirstRow(plan.has_enough_survivors));
    may_be_stale = has_enough.front() != "1";
    if (!may_be_stale) states = survivors;
  }
  TUSK_ASSIGN(const Relation merged, queries_.Apply(plan.merge, kStatesName, states));
  TUSK_ASSIGN(const Relation after, queries_.Materialize(merged));
  return may_be_stale ? RecomputeStaleKeys(after, *removed) : after;
}

Status MicroBatch::ApplyToState(const Difference& rows, Watermark watermark) {
  const KeyedPlan& plan = *plan_.keyed;
  TUSK_ASSIGN(const std::optional<Relation> delta, PartialStates(rows));
  TUSK_ASSIGN(const Relation affected, AffectedState(delta, rows.removed));
  TUSK_ASSIGN(const uint64_t affected_count, queries_.CountRows(affected.sql));
  TUSK_ASSIGN(const Relation before, WithoutPlaces(queries_, plan, affected));
  const bool merges = plan.recomputation.empty();
  TUSK_ASSIGN(Relation after, merges ? MergeState(before, delta, rows.removed) : StateOfKeys(*delta));
  if (!merges) {
    TUSK_ASSIGN(after, queries_.Materialize(after));
  }
  TUSK_ASSIGN(const std::string added, StoredState(queries_, plan, after, *state_));
  if (affected_count == 0) {
    TUSK_TRY(AppendRows(queries_.context(), *state_, added, queries_.runner()));
  } else if (merges) {
    TUSK_TRY(ExchangeRows(queries_.context(), *state_, "SELECT * FROM " + WithColumnNames(affected), added, queries_.runner()));
  } else {
    // A window function leaves most rows of its partition as they were.
    TUSK_ASSIGN(const std::string removed, StoredState(queries_, plan, before, *state_));
    TUSK_TRY(ApplyDifference(queries_, lookup_, *state_, added, removed).status());
  }

  // The windows that close now are added as they were stored. If they have changed, too, `before` cancels them.
  if (watermark != progress_.watermark_us) {
    TUSK_ASSIGN(const Relation stored, StateInFiles(state_->snapshot->files));
    TUSK_ASSIGN(const Relation open,
                queries_.Apply("SELECT * FROM tusk_stored WHERE NOT (" + ClosedWindows(plan_, progress_.watermark_us) + ")",
                               "tusk_stored", stored));
    TUSK_ASSIGN(after, queries_.UnionAll(after, open));
  }
  progress_.watermark_us = watermark;
  Difference result;
  TUSK_ASSIGN(result.added, ResultOfState(queries_, plan_, after, watermark));
  if (affected_count > 0) {
    TUSK_ASSIGN(result.removed, ResultOfState(queries_, plan_, before, watermark));
  }
  return ApplyToOutput(result);
}

}  // namespace tusk::sql::views
