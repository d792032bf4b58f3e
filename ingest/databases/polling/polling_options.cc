#include "ingest/databases/polling/polling_options.h"

#include "common/base/try.h"
#include "common/base/units.h"

namespace tusk::databases::polling {
namespace {

Result<std::chrono::milliseconds> ParsePollingDuration(const std::string& name, const std::string& value) {
  const auto duration = ParseDuration(value);
  if (duration.ok() && duration->count() > 0 && *duration <= std::chrono::days(7)) return duration;
  return InvalidArgument("the option " + name + " wants a time from 1ms to 7d, such as '30s' or '5m'");
}

}  // namespace

Result<PollingOptions> ParsePollingOptions(const std::map<std::string, std::string>& options) {
  PollingOptions parsed;
  const bool has_status = options.contains("status_column");
  for (const auto& [name, value] : options) {
    if (name == "poll_interval") {
      TUSK_ASSIGN(parsed.interval, ParsePollingDuration(name, value));
    } else if (name == "overlap" && options.contains("check_column")) {
      TUSK_ASSIGN(parsed.overlap, ParsePollingDuration(name, value));
    } else if (name == "check_column") {
      parsed.check_column = value;
    } else if (name == "status_column") {
      parsed.status_column = value;
    } else if (name == "change_table_suffix") {
      parsed.change_table_suffix = value;
    } else if (name == "pending_value" && has_status) {
      parsed.pending_value = value;
    } else if (name == "done_value" && has_status) {
      parsed.done_value = value;
    } else {
      return InvalidArgument("source = 'polling' cannot have the option " + name +
                             " here; it has poll_interval, check_column with overlap, status_column with pending_value and "
                             "done_value, and change_table_suffix");
    }
  }
  if (int{parsed.check_column.empty()} + int{parsed.status_column.empty()} + int{parsed.change_table_suffix.empty()} != 2)
    return InvalidArgument("source = 'polling' needs exactly one of check_column, status_column and change_table_suffix");
  if (parsed.pending_value == parsed.done_value) return InvalidArgument("pending_value and done_value must differ");
  return parsed;
}

}  // namespace tusk::databases::polling
