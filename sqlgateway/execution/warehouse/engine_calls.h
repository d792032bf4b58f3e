// For the functions that the worker adds to the engine: how they read their arguments and report errors.
//
// Thread: pure functions.
#pragma once

#include <stdexcept>
#include <string>
#include <utility>
#include <vector>

#include "common/base/result.h"
#include "common/text/ascii.h"
#include "sqlgateway/language/dialect/name.h"
#include "sqlgateway/values/protocol/sql_error.h"

namespace tusk::sql::warehouse {

// Whether only spaces separate this place from a dot or from an end of the text.
inline bool IsAroundNamePart(const std::string& written, size_t place) {
  const size_t before = written.find_last_not_of(' ', place), after = written.find_first_not_of(' ', place);
  return before == written.npos || after == written.npos || written[before] == '.' || written[after] == '.';
}

// Reads a text such as a."B" as a statement would read that name.
inline dialect::Name ParseQualifiedName(const std::string& written) {
  std::vector<std::string> parts(1);
  bool quoted = false;
  for (size_t i = 0; i < written.size(); ++i) {
    const char c = written[i];
    if (c == '"' && quoted && i + 1 < written.size() && written[i + 1] == '"') {
      parts.back() += written[++i];
    } else if (c == '"') {
      quoted = !quoted;
    } else if (c == '.' && !quoted) {
      parts.emplace_back();
    } else if (c == ' ' && !quoted && IsAroundNamePart(written, i)) {
      continue;
    } else {
      parts.back() += quoted ? c : text::ToLower(c);
    }
  }
  return {parts.size() > 1 ? parts[parts.size() - 2] : "", parts.back()};
}

// On its way through the engine an error is a text, as with error().
template <class T>
T OrThrow(Result<T> result) {
  if (result.ok()) return std::move(result).value();
  throw std::runtime_error(EncodeSqlError(FromStatus(result.status())));
}

}  // namespace tusk::sql::warehouse
