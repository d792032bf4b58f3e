// Divides one step of a continuous view into parts that can be applied to the changes of its inputs.
//
//   inputs --rows--> rows --partial--> states --merge--> state --result--> output
//
// `rows` has the joins, filters and expressions. It is linear in each occurrence of an input: applied to a change of that
// occurrence, it returns the change of its own result. A step without aggregates or deduplication consists of nothing else.
// Otherwise the state has rows for each key, into which the partial states of new rows are merged.
//
// Source: Gupta, Mumick and Subrahmanian, "Maintaining views incrementally", SIGMOD 1993.
// Errors: 0A000 with the reason why a query cannot be maintained. Thread: that of the ViewQueries.
#pragma once

#include <optional>
#include <set>
#include <string>
#include <vector>

#include "sqlgateway/execution/warehouse/rows/row_lookup.h"
#include "sqlgateway/views/view_options.h"
#include "sqlgateway/views/view_queries.h"

namespace tusk::sql::views {

// The names under which the texts of a plan read their relations.
inline constexpr const char *kRowsName = "tusk_rows", *kStatesName = "tusk_states", *kStateName = "tusk_state";
std::string OccurrenceName(size_t occurrence);
// The sources of a view are its inputs, followed by the outputs of its steps.
std::string SourceName(size_t source);

struct SourceColumn {
  size_t occurrence = 0;
  analyzer::RelationColumn column{};
};

// The rows of the occurrence `to` meet only those of `from` that have the same keys. The probes are the columns of `from`.
struct PlannedJoin {
  size_t from = 0, to = 0;
  std::vector<LookupKey> keys{};
  // An outer join keeps the rows of `to` that have no partner. Otherwise such rows have no effect.
  bool is_to_preserved = false;
};

struct KeyedPlan {
  // These two read kRowsName. `retraction` cancels the effect of removed rows, as far as that is possible, or is empty.
  std::string partial{}, retraction{};
  // The condition on a merged row `a` of the state and a removed row `b` of its key under which that key must be computed from
  // the inputs again. It is empty if the retraction is always enough.
  std::string staleness{};
  // These read kStatesName and kStateName. Each row of the state has its own rows of the result.
  std::string merge{}, result{};
  // If the state cannot be merged, this computes it from the occurrences, and `rows` only tells which keys have changed.
  std::string recomputation{};
  // For LIMIT. The first removes tusk_removed from kStatesName. The second tells whether what is left, as kStatesName, is sure to
  // contain the first rows, given the old state as kStateName.
  std::string survivors{}, has_enough_survivors{};
  // The columns of both the rows and the state by which they belong together.
  std::vector<std::string> keys{};
  // For each key, the column of an input whose value it is, if that is known.
  std::vector<std::optional<SourceColumn>> key_sources{};
  // The columns of the state with the bounds of a window, if the query groups by them.
  std::string window_start{}, window_end{};
  bool has_sessions = false;
  // Merging leaves the state of a key without new rows exactly as it is.
  bool is_rewritable = false;
  std::vector<analyzer::RelationColumn> columns{};

  const analyzer::RelationColumn& ColumnNamed(const std::string& name) const;
};

struct WatermarkPlan {
  // It returns the latest event time of one occurrence, in microseconds since 1970.
  std::string latest_time{};
  size_t occurrence = 0;
  int64_t delay_us = 0;
  // The type of window_end.
  std::string type{};
};

struct Occurrence {
  size_t source = 0;
  Relation relation{};
  // This is `rows` with no rows in the branches of UNION ALL that do not contain the occurrence.
  std::string changed_rows{};
};

struct StepPlan {
  // There is one for each place where the query names a relation.
  std::vector<Occurrence> occurrences{};
  // The occurrences in which `rows` is not linear, such as those in a subquery or on the optional side of an outer join.
  std::set<size_t> nullable{};
  std::string rows{};
  std::vector<PlannedJoin> joins{};
  // The two occurrences are the sides of a FULL JOIN, and `joins` leads from each to the other.
  bool is_full_join = false;
  std::optional<KeyedPlan> keyed{};
  std::optional<WatermarkPlan> watermark{};
  bool reads_clock = false;
  // The rows that come and go when the clock advances. If these are empty, the clock recomputes the step.
  std::string entering_rows{}, leaving_rows{};
  // Why some changes make the step read all rows of its sources, or an empty text.
  std::string rescan_reason{};
  // The table that keeps the output of any step but the last.
  std::vector<tables::Field> output_fields{};
  // If no later step looks up rows in it, that table stays empty, and the output is computed from the state when it is needed.
  bool stores_output = true;

  // Returns the query from which the state or the output is computed anew.
  const std::string& AllRows() const { return keyed && !keyed->recomputation.empty() ? keyed->recomputation : rows; }
  // Returns the joins that lead from a nullable occurrence to one that is not.
  std::vector<const PlannedJoin*> PathToPreserved(size_t occurrence) const;
  bool IsRecomputedBy(size_t occurrence) const {
    return !is_full_join && nullable.contains(occurrence) && PathToPreserved(occurrence).empty();
  }
};

// `text` reads the sources by their names. What cannot be applied to changes becomes a step that each change recomputes.
Result<StepPlan> PlanStep(ViewQueries& queries, const std::string& text, const std::vector<Relation>& sources,
                          std::optional<int64_t> watermark_delay_us);

}  // namespace tusk::sql::views
