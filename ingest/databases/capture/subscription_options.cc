#include "ingest/databases/capture/subscription_options.h"

#include <sstream>

#include "common/base/try.h"
#include "common/base/units.h"
#include "sqlgateway/storage/rowlog/dead_letters.h"

namespace tusk::databases::capture {
namespace {

constexpr std::chrono::milliseconds kMinCommitInterval{10}, kMaxCommitInterval{3'600'000};

Result<std::chrono::milliseconds> ParseCommitInterval(const std::string& value) {
  Result<std::chrono::milliseconds> interval = ParseDuration(value);
  if (interval.ok() && *interval >= kMinCommitInterval && *interval <= kMaxCommitInterval) return interval;
  return InvalidArgument("invalid value for commit_interval: " + value + "; write a time from '10ms' to '1h'");
}

}  // namespace

Result<std::set<std::string>> ParseColumnList(const std::string& option, const std::string& list) {
  std::set<std::string> columns;
  std::istringstream items(list);
  for (std::string item; std::getline(items >> std::ws, item, ',');) {
    item.erase(item.find_last_not_of(' ') + 1);
    if (item.find('.') == item.npos)
      return InvalidArgument("invalid value for " + option + ": " + item + "; write TABLE.COLUMN or SCHEMA.TABLE.COLUMN");
    columns.insert(item);
  }
  return columns;
}

std::set<std::string> ListedColumnsOf(const std::set<std::string>& list, const TableName& table) {
  std::set<std::string> columns;
  for (const std::string& item : list) {
    for (const std::string& prefix : {table.Text() + ".", table.name + "."}) {
      if (!item.starts_with(prefix)) continue;
      columns.insert(item.substr(prefix.size()));
      break;
    }
  }
  return columns;
}

Result<bool> ParseBooleanOption(const std::string& name, const std::string& value) {
  if (const std::optional<bool> is_on = sql::rowlog::ParseSwitch(value)) return *is_on;
  return InvalidArgument("invalid value for " + name + ": " + value + "; write true or false");
}

Result<SubscriptionOptions> ParseSubscriptionOptions(const std::map<std::string, std::string>& options) {
  SubscriptionOptions parsed;
  const std::map<std::string, bool*> switches{{"connect", &parsed.connects},
                                              {"history", &parsed.history},
                                              {"stop_at_history_gap", &parsed.stop_at_history_gap},
                                              {"deletion_vectors", &parsed.deletion_vectors},
                                              {"change_data_feed", &parsed.change_data_feed}};
  for (const auto& [name, value] : options) {
    if (switches.contains(name)) {
      TUSK_ASSIGN(*switches.at(name), ParseBooleanOption(name, value));
    } else if (name == "source") {
      parsed.source = value;
    } else if (name == "schema") {
      parsed.schema = value;
    } else if (name == "commit_interval") {
      TUSK_ASSIGN(parsed.commit_interval, ParseCommitInterval(value));
    } else if (name == "text_columns") {
      TUSK_ASSIGN(parsed.text_columns, ParseColumnList(name, value));
    } else if (name == "copy_data") {
      TUSK_ASSIGN(const bool copies, ParseBooleanOption(name, value));
      if (!copies) return InvalidArgument("copy_data = false is not supported, because changes need the rows that they change");
    } else {
      parsed.of_source[name] = value;
    }
  }
  if (parsed.stop_at_history_gap && !parsed.history) return InvalidArgument("stop_at_history_gap needs history = true");
  return parsed;
}

Status CheckAlteration(const SubscriptionOptions& before, const SubscriptionOptions& after) {
  const char* const name = before.source != after.source                       ? "source"
                           : before.schema != after.schema                     ? "schema"
                           : before.history != after.history                   ? "history"
                           : before.deletion_vectors != after.deletion_vectors ? "deletion_vectors"
                           : before.change_data_feed != after.change_data_feed ? "change_data_feed"
                                                                               : nullptr;
  if (name == nullptr) return OkStatus();
  return InvalidArgument("the option " + std::string(name) + " cannot be changed; create another subscription");
}

}  // namespace tusk::databases::capture
