#include "sqlgateway/storage/tables/deletion_vector.h"

#include <algorithm>
#include <bit>
#include <boost/endian/conversion.hpp>
#include <boost/json.hpp>

#include "common/base/try.h"
#include "sqlgateway/storage/tables/deletion_vector_format.h"
#include "sqlgateway/storage/tables/path_text.h"

namespace tusk::sql::tables {
namespace {

constexpr uint64_t kMaxVectorBytes = 64 << 20;  // a bit for each of 500 million rows
constexpr size_t kMaxRanges = 32 << 20;         // 512 MiB
constexpr size_t kUuidText = 20;

Status Damaged(const std::string& what) { return Corruption("a deletion vector " + what); }

// Little-endian numbers; past the end it gives zeroes, and ok() is false.
class Bytes {
 public:
  explicit Bytes(std::string_view bytes) : left_(bytes) {}
  template <class Number>
  Number Take() {
    const std::string_view part = Skip(sizeof(Number));
    if (part.empty()) return 0;
    return boost::endian::endian_load<Number, sizeof(Number), boost::endian::order::little>(
        reinterpret_cast<const unsigned char*>(part.data()));
  }
  std::string_view Skip(size_t count) {
    ok_ = ok_ && count <= left_.size();
    const std::string_view part = left_.substr(0, ok_ ? count : 0);
    left_.remove_prefix(part.size());
    return part;
  }
  bool ok() const { return ok_; }
  size_t left() const { return left_.size(); }

 private:
  std::string_view left_;
  bool ok_ = true;
};

// False: they are not in order.
[[gnu::always_inline]] inline bool Append(uint64_t begin, uint64_t end, RowRanges* ranges) {
  if (!ranges->empty() && begin < ranges->back().end) return false;
  if (!ranges->empty() && begin == ranges->back().end) {
    ranges->back().end = end;
  } else {
    ranges->push_back({begin, end});
  }
  return true;
}

// Up to 65,536 rows from `first` on, as a list, as bits or as runs.
bool AppendContainer(Bytes& in, uint64_t first, uint32_t count, bool has_runs, RowRanges* ranges) {
  bool in_order = true;
  if (has_runs) {
    for (uint16_t left = in.Take<uint16_t>(); left > 0 && in.ok() && in_order; --left) {
      const uint64_t begin = in.Take<uint16_t>(), end = begin + in.Take<uint16_t>() + 1;
      in_order = end <= kRowsOfContainer && Append(first + begin, first + end, ranges);
    }
  } else if (count <= kMaxInList) {
    for (; count > 0 && in.ok() && in_order; --count) {
      const uint64_t row = first + in.Take<uint16_t>();
      in_order = Append(row, row + 1, ranges);
    }
  } else {
    for (uint32_t at = 0; at < kRowsOfContainer && in.ok(); at += 64) {
      for (uint64_t word = in.Take<uint64_t>(); word != 0 && in_order;
           word &= word + (word & -word)) {  // without its lowest ones
        const uint64_t begin = first + at + static_cast<uint64_t>(std::countr_zero(word));
        in_order = Append(begin, begin + static_cast<uint64_t>(std::countr_one(word >> std::countr_zero(word))), ranges);
      }
    }
  }
  return in_order && in.ok();
}

Status AppendBitmap(Bytes& in, uint64_t first, RowRanges* ranges) {
  const auto cookie = in.Take<uint32_t>();
  const bool may_have_runs = (cookie & 0xFFFF) == kRunCookie;
  if (!may_have_runs && cookie != kPlainCookie) return Damaged("has a bitmap of an unknown kind");
  const uint32_t containers = may_have_runs ? (cookie >> 16) + 1 : in.Take<uint32_t>();
  const std::string_view runs = in.Skip(may_have_runs ? (containers + 7) / 8 : 0);
  Bytes heads(in.Skip(size_t{containers} * 4));
  if (!may_have_runs || containers >= kOffsetsFrom) in.Skip(size_t{containers} * 4);  // where each begins: they follow each other
  if (!in.ok()) return Damaged("ends within its header");
  for (uint32_t i = 0; i < containers; ++i) {
    const uint64_t key = heads.Take<uint16_t>();
    const uint32_t count = uint32_t{heads.Take<uint16_t>()} + 1;
    const bool has_runs = !runs.empty() && ((static_cast<uint8_t>(runs[i / 8]) >> (i % 8)) & 1) != 0;
    if (!AppendContainer(in, first + key * kRowsOfContainer, count, has_runs, ranges))
      return Damaged("ends too early, or has its rows in disorder");
    if (ranges->size() > kMaxRanges)
      return Status(Code::kUnimplemented, "a deletion vector has more than " + std::to_string(kMaxRanges) +
                                              " separate rows; write the file anew with REORG TABLE ... APPLY (PURGE) in Spark");
  }
  return OkStatus();
}

// Z85: four bytes in five characters.
Result<std::string> DecodeZ85(std::string_view text) {
  if (text.size() % 5 != 0) return Damaged("has a text whose length cannot be");
  std::string bytes;
  for (size_t at = 0; at < text.size(); at += 5) {
    uint64_t value = 0;
    for (const char c : text.substr(at, 5)) {
      const size_t digit = kZ85Digits.find(c);
      if (digit == kZ85Digits.npos) return Damaged("has a text with the character " + std::string(1, c));
      value = value * kZ85Digits.size() + digit;
    }
    if (value > UINT32_MAX) return Damaged("has a text that stands for no bytes");
    for (int shift = 24; shift >= 0; shift -= 8) bytes.push_back(static_cast<char>(value >> shift));
  }
  return bytes;
}

// A random folder may stand before the 20 characters of a UUID.
Result<std::string> PathOfUuid(std::string_view text) {
  if (text.size() < kUuidText) return Damaged("names no file");
  const std::string_view folder = text.substr(0, text.size() - kUuidText);
  TUSK_ASSIGN(const std::string uuid, DecodeZ85(text.substr(folder.size())));
  return std::string(folder) + (folder.empty() ? "" : "/") + DeletionVectorFileName(uuid);
}

}  // namespace

Result<DeletionVector> ParseDeletionVector(std::string_view json) {
  boost::json::error_code error;
  const boost::json::value value = boost::json::parse(json, error);
  if (error || !value.is_object()) return Damaged("is described by no JSON object");
  const auto text = [&value](std::string_view key) {
    const auto* found = value.get_object().if_contains(key);
    return found != nullptr && found->is_string() ? std::string(found->get_string()) : std::string();
  };
  const auto number = [&value](std::string_view key) -> uint64_t {
    const auto* found = value.get_object().if_contains(key);
    boost::json::error_code wrong;
    const auto whole = found == nullptr ? 0 : found->to_number<uint64_t>(wrong);
    return wrong ? 0 : whole;
  };
  DeletionVector vector{.offset = number("offset"), .size = number("sizeInBytes"), .rows = number("cardinality")};
  if (vector.size > kMaxVectorBytes)
    return Damaged("has " + std::to_string(vector.size) + " bytes; the limit is " + std::to_string(kMaxVectorBytes));
  const std::string kind = text("storageType"), where = text("pathOrInlineDv");
  if (kind == "i") {
    TUSK_ASSIGN(vector.bytes, DecodeZ85(where));
    if (vector.size > vector.bytes.size()) return Damaged("has fewer bytes than the log says");
    vector.bytes.resize(vector.size);  // it was filled up to whole groups of four
  } else if (kind == "u") {
    TUSK_ASSIGN(vector.path, PathOfUuid(where));
  } else if (kind == "p" && !where.empty()) {
    vector.path = DecodePath(where);
  } else {
    return Damaged("is stored in a way that is not known: \"" + kind + "\"");
  }
  return vector;
}

uint64_t CountRows(const RowRanges& ranges) {
  uint64_t rows = 0;
  for (const RowRange& range : ranges) rows += range.end - range.begin;
  return rows;
}

Result<RowRanges> ParseDeletedRows(std::string_view bytes) {
  Bytes in(bytes);
  RowRanges ranges;
  // A list has two bytes for each row.
  ranges.reserve(std::min<size_t>(bytes.size() / 2, 1 << 20));
  const auto kind = in.Take<uint32_t>();
  if (kind == kPortableArray) {
    for (auto bitmaps = in.Take<uint64_t>(); bitmaps > 0 && in.ok(); --bitmaps) {
      const uint64_t high = in.Take<uint32_t>();
      TUSK_TRY(AppendBitmap(in, high << 32, &ranges));
    }
  } else if (__builtin_bswap32(kind) ==
             kNativeArray) {  // as in the protocol's own example: big-endian, and all bitmaps from 0 on
    const uint32_t bitmaps = __builtin_bswap32(in.Take<uint32_t>());
    for (uint64_t high = 0; high < bitmaps && in.ok(); ++high) {
      Bytes bitmap(in.Skip(__builtin_bswap32(in.Take<uint32_t>())));
      TUSK_TRY(AppendBitmap(bitmap, high << 32, &ranges));
    }
  } else {
    return Damaged("does not begin as one");
  }
  if (!in.ok() || in.left() > 0) return Damaged("has another length than its bitmaps");
  return ranges;
}

Result<RowRanges> ReadDeletedRows(const DeletionVector& vector, const ReadBytes& read) {
  std::string bytes = vector.bytes;
  if (!vector.path.empty()) {
    constexpr size_t kAround = 4;  // the length before it and the checksum behind it
    TUSK_ASSIGN(const std::string stored, read(vector.path, vector.offset, vector.size + 2 * kAround));
    if (stored.size() != vector.size + 2 * kAround) return Damaged("ends before its checksum");
    bytes = stored.substr(kAround, vector.size);
    const auto number_at = [&stored](size_t at) {
      return boost::endian::load_big_u32(reinterpret_cast<const unsigned char*>(stored.data() + at));
    };
    if (number_at(0) != vector.size) return Damaged("has another length than the log says");
    if (number_at(kAround + vector.size) != DeletionVectorChecksum(bytes)) return Damaged("does not have its checksum");
  }
  TUSK_ASSIGN(RowRanges ranges, ParseDeletedRows(bytes));
  const uint64_t rows = CountRows(ranges);
  if (rows != vector.rows)
    return Damaged("has " + std::to_string(rows) + " rows, but the log says " + std::to_string(vector.rows));
  return ranges;
}

}  // namespace tusk::sql::tables
