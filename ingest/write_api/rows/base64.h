// Bytes as text. Thread: pure functions.
#pragma once

#include <optional>
#include <string>
#include <string_view>

namespace tusk::sql::ingest {

std::optional<std::string> FromBase64(std::string_view text);  // either alphabet, with or without padding

}  // namespace tusk::sql::ingest
