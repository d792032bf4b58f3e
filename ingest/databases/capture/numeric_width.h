// Chooses the type of a column that is a numeric without a precision at the source. Tusk's own holds 21 digits and 17 decimals.
//
// Thread: values.
#pragma once

#include <string>
#include <string_view>

namespace tusk::databases::capture {

class NumericWidth {
 public:
  void IncludeType(std::string_view type);
  // Returns false if the column would round the value. It refuses other values that it cannot hold, such as Infinity.
  bool IncludeValue(std::string_view value);
  std::string Type() const;
  bool operator==(const NumericWidth&) const = default;

 private:
  size_t digits_ = 21, decimals_ = 17;
};

}  // namespace tusk::databases::capture
