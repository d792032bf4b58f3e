// A flag that takes a duration, such as 30s or 5m. A number alone counts in the unit of the flag's variable.
//
// Thread: main only.
#pragma once

#include <chrono>
#include <concepts>
#include <string>
#include <string_view>

#include "common/cli/command_line.h"

namespace tusk::cli {

inline constexpr char kDurationType[] = "DURATION";

struct TimeUnit {
  std::chrono::milliseconds length;
  std::string_view name, example;
};
inline constexpr TimeUnit kInMilliseconds{std::chrono::milliseconds(1), "milliseconds", "2s"};
inline constexpr TimeUnit kInSeconds{std::chrono::seconds(1), "seconds", "1m"};
inline constexpr TimeUnit kInDays{std::chrono::days(1), "days", "30d"};

CLI::Option* AcceptDuration(CLI::Option* option, TimeUnit unit, bool allows_fraction);

// Checks that are added to the option see the number of units.
template <class Number>
CLI::Option* AddDuration(CLI::App& app, const std::string& name, Number& count, TimeUnit unit, const std::string& help) {
  return AcceptDuration(app.add_option(name, count, help), unit, std::floating_point<Number>);
}

}  // namespace tusk::cli
