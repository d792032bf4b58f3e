#include "ingest/databases/binlog/scalars.h"

#include <algorithm>
#include <charconv>
#include <chrono>

namespace tusk::databases::binlog {
namespace {

constexpr uint32_t kPowersOfTen[] = {1, 10, 100, 1'000, 10'000, 100'000, 1'000'000, 10'000'000, 100'000'000, 1'000'000'000};

uint64_t FractionMicros(uint64_t fraction, unsigned scale) { return fraction * kPowersOfTen[6 - 2 * FractionBytes(scale)]; }

// Writes at least `width` digits.
void AppendDigits(uint64_t value, size_t width, std::string* out) {
  char digits[20];
  const auto count = static_cast<size_t>(std::to_chars(digits, std::end(digits), value).ptr - digits);
  if (count < width) out->append(width - count, '0');
  out->append(digits, count);
}

bool AppendClock(uint64_t hour, uint64_t minute, uint64_t second, uint64_t micros, unsigned scale, std::string* out) {
  AppendDigits(hour, 2, out);
  for (const uint64_t part : {minute, second}) {
    *out += ':';
    AppendDigits(part, 2, out);
  }
  if (scale > 0) {
    *out += '.';
    AppendDigits(micros / kPowersOfTen[6 - scale], scale, out);
  }
  return minute < 60 && second < 60 && micros < 1'000'000;
}

}  // namespace

// Each side of the point is stored in groups of nine digits, big endian, with a shorter group at its outer end. The first bit is
// inverted, and in a negative number all bits are.
bool AppendDecimal(Cursor& in, unsigned precision, unsigned scale, std::string* out) {
  if (in.empty() || precision == 0 || scale > precision) return false;
  const bool negative = (in.rest()[0] & 0x80) == 0;
  if (negative) *out += '-';
  const size_t start = out->size();
  bool valid = true;
  const auto append_group = [&](unsigned digits) {
    const size_t bits = 8 * DecimalBytes(digits);
    uint64_t group = in.Big(bits / 8) ^ (negative ? (uint64_t{1} << bits) - 1 : 0);
    if (out->size() == start) group ^= uint64_t{1} << (bits - 1);
    valid = valid && group < kPowersOfTen[digits];
    AppendDigits(group, digits, out);
  };
  const unsigned whole = precision - scale;
  if (whole % 9 > 0) append_group(whole % 9);
  for (unsigned i = 0; i < whole / 9; ++i) append_group(9);
  for (unsigned i = 0; i < scale / 9; ++i) append_group(9);
  if (scale % 9 > 0) append_group(scale % 9);
  if (!valid || !in.ok()) return false;
  if (scale > 0) out->insert(start + whole, 1, '.');
  const size_t zeros = std::min(out->find_first_not_of('0', start), out->size()) - start;
  out->replace(start, zeros, zeros == whole ? "0" : "");
  return true;
}

// The whole part and the fraction are one big-endian number, to which half of its range was added.
int64_t ReadPackedTime(Cursor& in, size_t whole_bytes, unsigned scale) {
  const size_t fraction_bits = 8 * FractionBytes(scale), bits = 8 * whole_bytes + fraction_bits;
  const uint64_t stored = in.Big(bits / 8), zero = uint64_t{1} << (bits - 1);
  const uint64_t magnitude = stored < zero ? zero - stored : stored - zero;
  const uint64_t packed =
      magnitude >> fraction_bits << 24 | FractionMicros(magnitude & ((uint64_t{1} << fraction_bits) - 1), scale);
  return static_cast<int64_t>(stored < zero ? 0 - packed : packed);
}

void AppendDate(uint64_t year, uint64_t month, uint64_t day, std::string* out) {
  AppendDigits(year, 4, out);
  for (const uint64_t part : {month, day}) {
    *out += '-';
    AppendDigits(part, 2, out);
  }
}

void AppendPackedDate(int64_t packed, std::string* out) {
  const uint64_t date = static_cast<uint64_t>(packed) >> 41, months = date >> 5;
  AppendDate(months / 13, months % 13, date & 31, out);
}

bool AppendPackedDatetime(int64_t packed, unsigned scale, std::string* out) {
  AppendPackedDate(packed, out);
  *out += ' ';
  return AppendPackedTime(packed & ((int64_t{1} << 41) - 1), scale, out) && packed >= 0;
}

bool AppendPackedTime(int64_t packed, unsigned scale, std::string* out) {
  if (packed < 0) *out += '-';
  const uint64_t bits = packed < 0 ? 0 - static_cast<uint64_t>(packed) : static_cast<uint64_t>(packed);
  return AppendClock(bits >> 36, bits >> 30 & 63, bits >> 24 & 63, bits & 0xFFFFFF, scale, out);
}

bool AppendTimestamp(Cursor& in, unsigned scale, std::string* out) {
  const uint64_t seconds = in.Big(4), micros = FractionMicros(in.Big(FractionBytes(scale)), scale);
  if (seconds == 0 && micros == 0) return AppendPackedDatetime(0, scale, out);
  const std::chrono::year_month_day date{std::chrono::sys_days(std::chrono::days(seconds / 86'400))};
  AppendDate(static_cast<uint64_t>(static_cast<int>(date.year())), static_cast<unsigned>(date.month()),
             static_cast<unsigned>(date.day()), out);
  *out += ' ';
  return AppendClock(seconds / 3600 % 24, seconds / 60 % 60, seconds % 60, micros, scale, out);
}

}  // namespace tusk::databases::binlog
