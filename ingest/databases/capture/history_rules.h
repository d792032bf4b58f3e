// The names of a table's history, and the decision whether a new copy may continue it.
//
// Thread: pure functions.
#pragma once

#include <optional>
#include <string>

#include "ingest/databases/capture/subscription_options.h"
#include "ingest/databases/capture/subscription_state.h"

namespace tusk::databases::capture {

inline TableName HistoryNameOf(const TableName& table) { return {table.schema, table.name + "_history"}; }
inline TableName HistoryGapsNameOf(const TableName& table) { return {table.schema, table.name + "_history_gaps"}; }

// Returns the table's error if the user has to decide first. A refresh is the answer to that error.
std::optional<std::string> WhyHistoryStopsCopy(const SubscriptionOptions& options, const TableState& state,
                                               const SourceTable& now);

}  // namespace tusk::databases::capture
