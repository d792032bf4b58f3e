// The options of a subscription that polls.
//
// Errors: kInvalidArgument.
// Thread: pure functions.
#pragma once

#include <chrono>
#include <map>
#include <string>

#include "common/base/result.h"

namespace tusk::databases::polling {

struct PollingOptions {
  std::chrono::milliseconds interval{1000};
  // Exactly one of these three is set.
  std::string check_column{}, status_column{}, change_table_suffix{};
  // The longest time from when a row gets its value of the check column to its commit.
  std::chrono::milliseconds overlap{60'000};
  std::string pending_value = "1", done_value = "0";
};

Result<PollingOptions> ParsePollingOptions(const std::map<std::string, std::string>& options);

}  // namespace tusk::databases::polling
