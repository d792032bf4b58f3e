// The values of a request's query. Of a repeated parameter, the first value counts.
//
// Thread: pure functions.
#pragma once

#include <charconv>
#include <cstdint>
#include <optional>
#include <string>

#include "common/base/result.h"
#include "common/http/http_server.h"

namespace tusk::http {

// A missing parameter is empty.
inline std::string QueryText(const Request& request, const std::string& name) {
  const auto [first, end] = request.query.equal_range(name);
  return first == end ? std::string() : first->second;
}

// Errors: kInvalidArgument if the value is outside [min, max], or is missing and has no fallback.
inline Result<int64_t> QueryInteger(const Request& request, const std::string& name, int64_t min, int64_t max,
                                    std::optional<int64_t> fallback = {}) {
  const std::string text = QueryText(request, name);
  if (text.empty() && fallback) return *fallback;
  int64_t number = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), number);
  if (error == std::errc() && end == text.data() + text.size() && number >= min && number <= max) return number;
  return InvalidArgument("the parameter " + name + " must be an integer from " + std::to_string(min) + " to " +
                         std::to_string(max));
}

}  // namespace tusk::http
