// The two messages of Arrow's IPC format that writers send: a schema, and record batches of it. A batch that is read has every value that its lengths and
// offsets name. Dictionaries, unions, runs and views are refused, as BigQuery does.
//
// Source: arrow.apache.org, "Arrow Columnar Format", with Schema.fbs and Message.fbs. Errors: kInvalidArgument. Thread: values.
#pragma once

#include <cstdint>
#include <cstring>
#include <deque>
#include <string>
#include <string_view>
#include <vector>

#include "common/base/result.h"

namespace tusk::sql::ingest {

struct ArrowField {
  enum class Type : uint8_t {  // Arrow's numbers
    kNull = 1,
    kInt,
    kReal,
    kBinary,
    kUtf8,
    kBool,
    kDecimal,
    kDate,
    kTime,
    kTimestamp,
    kInterval,
    kList,
    kStruct,
    kFixedBinary = 15,
    kFixedList,
    kMap,
    kDuration,
    kLargeBinary,
    kLargeUtf8,
    kLargeList
  };
  std::string name{};
  Type type = Type::kStruct;  // the large ones are told by `offset_bytes` alone
  int64_t bytes = 0;          // of a value, where they are all of one size
  int64_t offset_bytes = 0;   // where they are not
  int64_t elements = 0;       // kFixedList
  bool is_signed = true;
  int scale = 0;  // decimals of a kDecimal, and of the seconds of a time
  std::vector<ArrowField> children{};
};

struct ArrowArray {
  int64_t length = 0;
  std::string_view valid{}, offsets{}, values{};
  std::vector<ArrowArray> children{};

  static bool Bit(std::string_view bits, int64_t at) { return (bits[at / 8] >> (at % 8) & 1) != 0; }
  // With its sign; of 1, 2, 4 or 8 bytes.
  static int64_t Integer(std::string_view numbers, int64_t bytes, int64_t at) {
    uint64_t value = 0;
    std::memcpy(&value, numbers.data() + at * bytes, bytes);
    return static_cast<int64_t>(value << (64 - 8 * bytes)) >> (64 - 8 * bytes);
  }
};

struct ArrowBatch {
  ArrowArray rows;                     // a struct; views into the message, or into ...
  std::deque<std::string> inflated{};  // ... the buffers that were compressed
};

Result<ArrowField> ReadArrowSchema(std::string_view message);  // a struct
Result<ArrowBatch> ReadArrowBatch(const ArrowField& schema, std::string_view message);

}  // namespace tusk::sql::ingest
