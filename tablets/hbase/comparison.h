// A comparison of HBase's filter language: an operator such as <=, and a comparator such as 'binary:abc'.
//
// Thread: values.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <string_view>

#include "common/base/result.h"

namespace tusk::tablets::hbase {

class Comparison {
 public:
  // Returns the sign of the bytes minus the comparator's operand.
  using Order = std::function<Result<int>(std::string_view bytes)>;
  static Order BinaryOrder(std::string operand, bool is_prefix);
  // Bytes count as equal if the pattern is found in them, and else as less.
  static Result<Order> PatternOrder(std::string_view operand, bool is_substring);

  Comparison() = default;
  // An empty operation never holds.
  Comparison(std::string_view operation, Order order);
  static Result<Comparison> Parse(std::string_view operation, std::string_view comparator);

  // Fails if RE2 cannot judge these bytes as Java does.
  Result<bool> Holds(std::string_view bytes) const;
  // Takes bytes for which it does not hold. It holds for none between them and the result, or without one for no greater bytes.
  std::optional<std::string_view> NextCandidate(std::string_view bytes) const;

 private:
  bool if_less_ = false, if_equal_ = false, if_greater_ = false;
  Order order_;
};

}  // namespace tusk::tablets::hbase
