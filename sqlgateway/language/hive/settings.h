// Hive's settings. One that can change a result is obeyed or refused. One that only tunes Hive's or Hadoop's execution is accepted.
//
// Thread: pure functions.
#pragma once

#include <map>
#include <optional>
#include <string>

#include "common/base/status.h"

namespace tusk::sql::hive {

// The names are in lower case.
using Settings = std::map<std::string, std::string>;

struct QueryOptions {
  bool nulls_last = false;
  bool group_by_position = false, order_by_position = true;
  // Patterns of dates follow Java's SimpleDateFormat, as in Hive 3, and not its DateTimeFormatter.
  bool simple_date_format = false;
};
QueryOptions QueryOptionsOf(const Settings& settings);

// Returns the value that was set, or else the default of a setting that Tusk obeys.
std::optional<std::string> SettingValue(const Settings& settings, const std::string& name);
bool IsEnabled(const Settings& settings, const std::string& name);

// A name outside of Hive's and Hadoop's namespaces is a variable of the script, and may have any value.
// Errors: 0A000 for a setting or a value that Tusk would not obey.
Status CheckSetting(const std::string& name, const std::string& value);

}  // namespace tusk::sql::hive
