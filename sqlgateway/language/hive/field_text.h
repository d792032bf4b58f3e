// Reads the fields of Hive's delimited files where that differs from CAST. nullopt is NULL.
//
// Source: the answers of Hive 4.1 in tests/system/sql/hive/partitions.test.
// Thread: pure functions.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace tusk::sql::hive {

std::optional<int64_t> IntegerOfField(std::string_view field);
std::optional<bool> BooleanOfField(std::string_view field);
// A field that is valid Base64, with or without padding, is decoded. Any other is taken as it is.
std::string BytesOfField(std::string_view field);

}  // namespace tusk::sql::hive
