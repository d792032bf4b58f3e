// The event that describes a table before its rows. With binlog_row_metadata=FULL it has all that is needed to decode them.
//
// Errors: kCorruption; kNotFound if the event lacks the full metadata; kFailedPrecondition, with the remedy, for an unreadable type.
// Thread: pure functions.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "common/base/result.h"
#include "ingest/databases/binlog/gtid.h"

namespace tusk::databases::binlog {

// These are the numbers of the protocol's enum_field_types.
enum class FieldType : uint8_t {
  kTiny = 1,
  kShort = 2,
  kLong = 3,
  kFloat = 4,
  kDouble = 5,
  kOldTimestamp = 7,
  kLongLong = 8,
  kInt24 = 9,
  kDate = 10,
  kOldTime = 11,
  kOldDatetime = 12,
  kYear = 13,
  kVarchar = 15,
  kBit = 16,
  kTimestamp = 17,
  kDatetime = 18,
  kTime = 19,
  kCompressedBlob = 140,
  kCompressedVarchar = 141,
  kVector = 242,
  kJson = 245,
  kDecimal = 246,
  kEnum = 247,
  kSet = 248,
  kBlob = 252,
  kChar = 254,
  kGeometry = 255,
};

inline constexpr uint32_t kBinaryCollation = 63;

struct LoggedColumn {
  std::string name;
  FieldType type = FieldType::kTiny;
  bool is_unsigned = false;
  // For strings and JSON, this is the size of the length before the value. For other types it is the size of the value, without
  // the fraction of a second. Decimals have none.
  uint8_t bytes = 0;
  // These are the digits of a decimal. Times have only a scale.
  uint8_t precision = 0, scale = 0;
  // The log drops the trailing zero bytes of a BINARY, which is restored to this length.
  uint16_t padded_bytes = 0;
  // Only strings, enums and sets have one.
  uint32_t collation = 0;
  // The labels of an enum or set, in the character set of `collation`.
  std::vector<std::string> labels;
};

struct MappedTable {
  uint64_t id = 0;
  std::string_view database, name;
  // The rest of the event, for ParseColumns.
  std::string_view columns;
};

// Reads only the names, so that nothing in a table of another database can be an error.
Result<MappedTable> ParseTableMap(std::string_view body);

Result<std::vector<LoggedColumn>> ParseColumns(Flavor flavor, std::string_view bytes);

}  // namespace tusk::databases::binlog
