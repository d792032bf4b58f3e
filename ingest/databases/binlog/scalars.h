// Writes the packed decimals and times of the binary log as the server's SELECT writes them.
//
// Each function appends to `out`. Those that return false have found bytes that no server writes.
// Thread: pure functions.
#pragma once

#include <cstdint>
#include <string>

#include "ingest/databases/binlog/cursor.h"

namespace tusk::databases::binlog {

// These return how many bytes the digits take on one side of a decimal's point, and in a fraction of a second.
constexpr size_t DecimalBytes(size_t digits) { return digits / 9 * 4 + (digits % 9 + 1) / 2; }
constexpr size_t FractionBytes(size_t digits) { return (digits + 1) / 2; }

bool AppendDecimal(Cursor& in, unsigned precision, unsigned scale, std::string* out);

// Reads a TIME or DATETIME column into the server's packed form: the sign, then fields of bits, then 24 bits of microseconds.
int64_t ReadPackedTime(Cursor& in, size_t whole_bytes, unsigned scale);

// Days and months may be zero, and the day need not exist.
void AppendDate(uint64_t year, uint64_t month, uint64_t day, std::string* out);
void AppendPackedDate(int64_t packed, std::string* out);
bool AppendPackedDatetime(int64_t packed, unsigned scale, std::string* out);
bool AppendPackedTime(int64_t packed, unsigned scale, std::string* out);

// Writes a TIMESTAMP column in UTC.
bool AppendTimestamp(Cursor& in, unsigned scale, std::string* out);

}  // namespace tusk::databases::binlog
