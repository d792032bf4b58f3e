// The options of a subscription that do not depend on its source.
//
// Errors: kInvalidArgument. Thread: pure functions.
#pragma once

#include <chrono>
#include <map>
#include <set>
#include <string>

#include "ingest/databases/capture/change_source.h"

namespace tusk::databases::capture {

// Each item is TABLE.COLUMN or SCHEMA.TABLE.COLUMN.
Result<std::set<std::string>> ParseColumnList(const std::string& option, const std::string& list);
// The columns need not exist.
std::set<std::string> ListedColumnsOf(const std::set<std::string>& list, const TableName& table);

struct SubscriptionOptions {
  // If it is empty, the connection's scheme chooses the source.
  std::string source{};
  // If it is empty, each table goes into a schema with the name of the source's.
  std::string schema{};
  bool connects = true, history = false, stop_at_history_gap = false, deletion_vectors = true, change_data_feed = true;
  std::chrono::milliseconds commit_interval{500};
  std::set<std::string> text_columns{};
  std::map<std::string, std::string> of_source{};

  std::set<std::string> TextColumnsOf(const TableName& table) const { return ListedColumnsOf(text_columns, table); }
  TableName TargetOf(const TableName& table) const {
    return {!schema.empty() ? schema : !table.schema.empty() ? table.schema : "public", table.name};
  }
};

Result<bool> ParseBooleanOption(const std::string& name, const std::string& value);
Result<SubscriptionOptions> ParseSubscriptionOptions(const std::map<std::string, std::string>& options);
// Refuses a change of an option that decides how the tables are created.
Status CheckAlteration(const SubscriptionOptions& before, const SubscriptionOptions& after);

}  // namespace tusk::databases::capture
