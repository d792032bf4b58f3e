// The text form of uuid.
//
// Source: PostgreSQL 15, section 8.12.
// Errors: 22P02.
// Thread: pure functions.
#pragma once

#include <array>
#include <cstdint>
#include <string>
#include <string_view>

#include "common/base/result.h"

namespace tusk::sql::types {

using Uuid = std::array<uint8_t, 16>;

// Accepts 32 hexadecimal digits, optionally in braces, and with a hyphen after any group of four.
Result<Uuid> ParseUuid(std::string_view text);
void AppendUuid(const Uuid& uuid, std::string* out);

}  // namespace tusk::sql::types
