// The enum types of a subscription's columns.
//
// A type never loses a label, because a history or a stopped table may still have it.
// Errors: SQL errors. Thread: that of the workspace.
#pragma once

#include <string>
#include <vector>

#include "ingest/databases/capture/workspace.h"

namespace tusk::databases::capture {

// Returns the source's labels in their order. Each other known label follows the one that it has followed so far.
std::vector<std::string> MergeLabels(const std::vector<std::string>& known, std::vector<std::string> of_source);

// Creates or extends the type of the column. `stored` is empty, or a query with the values that the column has from before.
Status DefineEnumType(Workspace& workspace, const std::string& subscription_id, const SourceColumn& column,
                      const std::string& stored);

}  // namespace tusk::databases::capture
