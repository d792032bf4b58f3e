// The regular expressions of -filters. As in Hadoop, a path is excluded if an expression matches its whole URI.
//
// Thread: any.
#pragma once

#include <string_view>
#include <vector>

#include "common/base/result.h"
#include "common/java/linear_regex.h"

namespace tusk::mr::distcp {

class Filters {
 public:
  // Takes one expression from each line. kInvalidArgument: one is invalid, or RE2 cannot match it as Java does.
  static Result<Filters> Parse(std::string_view text);

  // Fails if RE2 cannot judge this path as Java does.
  Result<bool> Excludes(std::string_view cluster, std::string_view path) const;

 private:
  std::vector<java::LinearRegex> patterns_;
};

// Returns the lines that are not empty, without their LF or CRLF, and without a leading byte order mark.
std::vector<std::string_view> NonEmptyLines(std::string_view text);

}  // namespace tusk::mr::distcp
