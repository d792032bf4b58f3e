// The result of `tusk profile`, and its two forms of output.
//
// Thread: values and pure functions.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace tusk::databases {

struct ColumnProfile {
  std::string name{}, type{};
  uint64_t nulls = 0, distinct = 0;
  // These are missing if the type has no order, or if all values are NULL.
  std::optional<std::string> min{}, max{};
  // Only a text column has this: the number of values that are empty or all spaces.
  std::optional<uint64_t> blanks{};
};

struct CheckResult {
  // The kind is unique, not_null, references or rule.
  std::string kind{}, name{};
  // For unique, this counts the keys that are repeated. For the others, it counts rows.
  uint64_t violations = 0;
  std::vector<std::string> example_columns{};
  std::vector<std::vector<std::optional<std::string>>> examples{};
};

struct Profile {
  bool has_violations() const;

  std::string source{};
  uint64_t rows = 0;
  std::vector<ColumnProfile> columns{};
  std::vector<CheckResult> checks{};
};

std::string ProfileText(const Profile& profile);
std::string ProfileJson(const Profile& profile);

}  // namespace tusk::databases
