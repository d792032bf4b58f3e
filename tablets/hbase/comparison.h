// A comparison of HBase's filter language: an operator such as <=, and a comparator such as 'binary:abc'.
//
// Thread: values.
#pragma once

#include <memory>
#include <string>
#include <string_view>

#include "common/base/result.h"

namespace re2 {
class RE2;
}

namespace tusk::tablets::hbase {

class Comparison {
 public:
  static Result<Comparison> Parse(std::string_view operation, std::string_view comparator);

  bool Holds(std::string_view bytes) const;

 private:
  bool if_less_ = false, if_equal_ = false, if_greater_ = false, is_prefix_ = false;
  std::string operand_;
  // Bytes count as equal if this is found in them.
  std::shared_ptr<const re2::RE2> pattern_;
  // This takes its place for bytes that end with CR LF.
  std::shared_ptr<const re2::RE2> crlf_pattern_;
};

}  // namespace tusk::tablets::hbase
