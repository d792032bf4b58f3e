#include "tablets/model/cell_key.h"

#include <endian.h>
#include <glog/logging.h>

#include <cstring>

#include "common/base/byte_codec.h"

namespace tusk::tablets {
namespace {

// A zero byte is followed by one of these, so a string sorts before every longer string that it begins.
constexpr char kEndOfString = '\x01', kEscapedZero = '\xff';
constexpr size_t kGenerationBytes = 4, kTimestampBytes = 8;

void AppendEscaped(std::string_view bytes, std::string* out) {
  for (size_t zero = bytes.find('\0'); zero != std::string_view::npos; zero = bytes.find('\0')) {
    out->append(bytes.substr(0, zero + 1)).push_back(kEscapedZero);
    bytes.remove_prefix(zero + 1);
  }
  out->append(bytes).append({'\0', kEndOfString});
}

size_t EscapedSize(std::string_view bytes) {
  for (size_t zero = bytes.find('\0'); zero < bytes.size() && zero + 1 < bytes.size(); zero = bytes.find('\0', zero + 2)) {
    if (bytes[zero + 1] != kEscapedZero) return bytes[zero + 1] == kEndOfString ? zero + 2 : 0;
  }
  return 0;
}

}  // namespace

std::string RowPrefix(std::string_view row) {
  constexpr size_t kUsualRest = 48;
  std::string key;
  key.reserve(row.size() + kUsualRest);
  AppendEscaped(row, &key);
  return key;
}

std::string FamilyPrefix(std::string_view row, std::string_view family, uint32_t generation) {
  std::string key = RowPrefix(row);
  key.append(family).push_back('\0');
  AppendBigEndian32(generation, &key);
  return key;
}

std::string ColumnPrefix(std::string_view row, std::string_view family, uint32_t generation, std::string_view qualifier) {
  std::string key = FamilyPrefix(row, family, generation);
  AppendEscaped(qualifier, &key);
  return key;
}

std::string CellKey(std::string column_prefix, int64_t timestamp) {
  CHECK_GE(timestamp, 0);
  AppendBigEndian(static_cast<uint64_t>(INT64_MAX - timestamp), &column_prefix);
  return column_prefix;
}

// Neither a family's name nor an inverted timestamp begins with this byte.
std::string AfterPrefix(std::string_view row_or_column_prefix) { return std::string(row_or_column_prefix) + '\xff'; }

size_t RowPrefixSize(std::string_view key) { return EscapedSize(key); }

std::optional<CellKeyParts> SplitCellKey(std::string_view key, size_t row_prefix_size) {
  const size_t family = row_prefix_size, family_end = key.find('\0', family);
  if (family == 0 || family_end == std::string_view::npos) return std::nullopt;
  const size_t qualifier = family_end + 1 + kGenerationBytes;
  if (key.size() < qualifier + kTimestampBytes) return std::nullopt;
  const std::string_view column = key.substr(0, key.size() - kTimestampBytes), escaped = column.substr(qualifier);
  uint64_t inverted = 0;
  std::memcpy(&inverted, key.data() + column.size(), sizeof inverted);
  inverted = be64toh(inverted);
  if (escaped.empty() || EscapedSize(escaped) != escaped.size() || inverted > INT64_MAX) return std::nullopt;
  return CellKeyParts{.row_prefix = key.substr(0, family),
                      .column_prefix = column,
                      .family = key.substr(family, family_end - family),
                      .escaped_qualifier = escaped,
                      .generation = BigEndian32(key.substr(family_end + 1)),
                      .timestamp = INT64_MAX - static_cast<int64_t>(inverted)};
}

void AppendUnescaped(std::string_view escaped, std::string* out) {
  escaped.remove_suffix(2);
  for (size_t zero = escaped.find('\0'); zero != std::string_view::npos; zero = escaped.find('\0')) {
    out->append(escaped.substr(0, zero + 1));
    escaped.remove_prefix(zero + 2);
  }
  out->append(escaped);
}

std::string RowOfPrefix(std::string_view row_prefix) {
  std::string row;
  AppendUnescaped(row_prefix, &row);
  return row;
}

}  // namespace tusk::tablets
