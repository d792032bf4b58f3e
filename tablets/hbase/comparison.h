// A comparison of HBase's filter language: an operator such as <=, and a comparator such as 'binary:abc'.
//
// Thread: values.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "common/base/result.h"
#include "common/java/linear_regex.h"

namespace tusk::tablets::hbase {

class Comparison {
 public:
  static Result<Comparison> Parse(std::string_view operation, std::string_view comparator);

  // Fails if RE2 cannot judge these bytes as Java does.
  Result<bool> Holds(std::string_view bytes) const;

 private:
  bool if_less_ = false, if_equal_ = false, if_greater_ = false, is_prefix_ = false;
  std::string operand_;
  // Bytes count as equal if this is found in them.
  std::optional<java::LinearRegex> pattern_;
};

}  // namespace tusk::tablets::hbase
