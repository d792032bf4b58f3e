#include "ingest/write_api/rows/base64.h"

#include <absl/strings/escaping.h>

namespace tusk::sql::ingest {

std::optional<std::string> FromBase64(std::string_view text) {
  const absl::string_view view(text.data(), text.size());
  std::string bytes;
  return absl::Base64Unescape(view, &bytes) || absl::WebSafeBase64Unescape(view, &bytes) ? std::optional(std::move(bytes))
                                                                                         : std::nullopt;
}

}  // namespace tusk::sql::ingest
