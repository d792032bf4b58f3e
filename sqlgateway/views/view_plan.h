// Divides the query of a continuous view into parts that can be applied to the changes of its inputs.
//
//   inputs --rows--> rows --partial--> states --merge--> state --result--> view
//
// `rows` has the joins, filters and expressions. It is linear in each occurrence of an input: applied to a change of that
// occurrence, it returns the change of its own result. A view without aggregates or deduplication consists of nothing else.
// Otherwise the state has rows for each key, into which the partial states of new rows are merged.
//
// Source: Gupta, Mumick and Subrahmanian, "Maintaining views incrementally", SIGMOD 1993.
// Errors: 0A000 with the reason why a query cannot be maintained. Thread: that of the ViewQueries.
#pragma once

#include <optional>
#include <set>
#include <string>
#include <vector>

#include "sqlgateway/execution/warehouse/row_lookup.h"
#include "sqlgateway/views/view_options.h"
#include "sqlgateway/views/view_queries.h"

namespace tusk::sql::views {

// The names under which the texts of a plan read their relations.
inline constexpr const char *kRowsName = "tusk_rows", *kStatesName = "tusk_states", *kStateName = "tusk_state";
std::string OccurrenceName(size_t occurrence);

struct PlannedInput {
  enum class Kind : uint8_t { kTable, kDirectory, kKafka };
  Kind kind = Kind::kTable;
  catalog::Relation stored{};
  Relation relation{};
};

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
  // The columns of both the rows and the state by which they belong together.
  std::vector<std::string> keys{};
  // For each key, the column of an input whose value it is, if that is known.
  std::vector<std::optional<SourceColumn>> key_sources{};
  // The columns of the state with the bounds of a window, if the query groups by them.
  std::string window_start{}, window_end{};
  bool has_sessions = false;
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

struct ViewPlan {
  std::vector<PlannedInput> inputs{};
  // For each place where the query names a relation, this has its index in `inputs`.
  std::vector<size_t> occurrences{};
  // The occurrences that an outer join may replace by NULLs. `rows` is not linear in them.
  std::set<size_t> nullable{};
  std::string rows{};
  std::vector<PlannedJoin> joins{};
  std::optional<KeyedPlan> keyed{};
  std::optional<WatermarkPlan> watermark{};

  // Whether the rows of an input that only grows are needed again after their micro-batch.
  bool RereadsInputs() const { return occurrences.size() > 1 || !nullable.empty(); }
  const PlannedInput& InputOf(size_t occurrence) const { return inputs[occurrences[occurrence]]; }
  // Returns the outer joins that lead from a nullable occurrence to one that is not. Without them, its changes recompute the view.
  std::vector<const PlannedJoin*> PathToPreserved(size_t occurrence) const;
};

// `text` is the stored query. This leaves each occurrence bound to all rows of its input.
Result<ViewPlan> PlanView(ViewQueries& queries, const std::string& text, const ViewOptions& options);

}  // namespace tusk::sql::views
