// The filters that HBase's filter language calls by name.
//
// Thread: pure functions.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "common/base/result.h"
#include "tablets/hbase/comparison.h"
#include "tablets/hbase/filter.h"

namespace tusk::tablets::hbase {

struct FilterArgument {
  std::string text;
  bool is_quoted = false;
  // This can take the place of an operator and a comparator.
  std::optional<Comparison> comparison{};
};

// `reversed` is the direction of the scan. `failure` outlives the filter, and gets the first failure of its comparison.
Result<std::unique_ptr<Filter>> MakeNamedFilter(std::string_view name, const std::vector<FilterArgument>& arguments,
                                                bool reversed, Status* failure);

}  // namespace tusk::tablets::hbase
