#include "ingest/databases/capture/history_rules.h"

#include <algorithm>
#include <vector>

#include "common/text/delimited.h"

namespace tusk::databases::capture {
namespace {

std::vector<std::string> SourceColumnNames(const SourceTable& table) {
  std::vector<std::string> names;
  names.reserve(table.columns.size());
  for (const SourceColumn& column : table.columns) names.push_back(column.name);
  return names;
}

// Even a column that is gone may have taken the name of a dropped one.
bool MayShowRename(const std::vector<std::string>& before, const std::vector<std::string>& after) {
  return std::ranges::mismatch(before, after).in1 != before.end();
}

}  // namespace

std::optional<std::string> WhyHistoryStopsCopy(const SubscriptionOptions& options, const TableState& state,
                                               const SourceTable& now) {
  if (!options.history || state.table.columns.empty()) return std::nullopt;
  const TableName target = options.TargetOf(now.name);
  const std::vector<std::string> before = state.source_names.empty() ? SourceColumnNames(state.table) : state.source_names;
  const bool misses_renames = state.table.columns.front().id == 0 && (state.has_lost_log || options.source == "polling");
  if (misses_renames && MayShowRename(before, SourceColumnNames(now))) {
    std::string reason = "the columns were (" + text::Join(before) + ") and are now (" + text::Join(SourceColumnNames(now)) +
                         "), and no log tells whether one was renamed. If so, keep its old values with ALTER TABLE " +
                         HistoryNameOf(target).Text() +
                         " RENAME COLUMN. Then run ALTER SUBSCRIPTION ... REFRESH PUBLICATION, which matches columns by name.";
    if (reason != state.acknowledged_error) return reason;
  }
  if (!options.stop_at_history_gap || state.has_lost_log || !state.acknowledged_error.empty()) return std::nullopt;
  return "the table needs a new copy, so its history can miss versions. To go on, and record that period in " +
         HistoryGapsNameOf(target).Text() + ", run ALTER SUBSCRIPTION ... REFRESH PUBLICATION.";
}

}  // namespace tusk::databases::capture
