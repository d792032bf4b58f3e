#include "ingest/databases/binlog/row_image.h"

#include <bit>
#include <charconv>

#include "common/base/try.h"
#include "ingest/databases/binlog/binary_json.h"
#include "ingest/databases/binlog/compression.h"
#include "ingest/databases/binlog/scalars.h"

namespace tusk::databases::binlog {
namespace {

uint64_t ReadStoredSize(const LoggedColumn& column, Cursor& in) {
  using enum FieldType;
  switch (column.type) {
    case kDecimal: return DecimalBytes(column.precision - column.scale) + DecimalBytes(column.scale);
    case kChar:
    case kVarchar:
    case kCompressedVarchar:
    case kBlob:
    case kCompressedBlob:
    case kGeometry:
    case kVector:
    case kJson: return in.Little(column.bytes);
    default: return column.bytes + FractionBytes(column.scale);
  }
}

template <class Number>
bool AppendShortest(Number number, std::string* out) {
  char digits[32];
  out->append(digits, std::to_chars(digits, std::end(digits), number).ptr);
  return true;
}

bool AppendSetLabels(const LoggedColumn& column, uint64_t members, std::string* out) {
  for (; members != 0; members &= members - 1) {
    const auto index = static_cast<size_t>(std::countr_zero(members));
    if (index >= column.labels.size()) return false;
    // Like the server, this writes no comma after an empty first label.
    if (!out->empty()) *out += ',';
    *out += column.labels[index];
  }
  return true;
}

bool AppendScalar(const LoggedColumn& column, Cursor in, std::string* out) {
  using enum FieldType;
  switch (column.type) {
    case kFloat: return AppendShortest(double{std::bit_cast<float>(static_cast<uint32_t>(in.Little(4)))}, out);
    case kDouble: return AppendShortest(std::bit_cast<double>(in.Little(8)), out);
    case kDecimal: return AppendDecimal(in, column.precision, column.scale, out);
    case kBit: return AppendShortest(in.Big(column.bytes), out);
    case kYear: {
      const int year = in.Byte();
      return AppendShortest(year == 0 ? 0 : 1900 + year, out);
    }
    case kDate: {
      const uint64_t date = in.Little(3);
      AppendDate(date >> 9, date >> 5 & 15, date & 31, out);
      return true;
    }
    case kTime: return AppendPackedTime(ReadPackedTime(in, column.bytes, column.scale), column.scale, out);
    case kDatetime: return AppendPackedDatetime(ReadPackedTime(in, column.bytes, column.scale), column.scale, out);
    case kTimestamp: return AppendTimestamp(in, column.scale, out);
    case kJson: return AppendBinaryJson(in.rest(), out);
    case kSet: return AppendSetLabels(column, in.Little(column.bytes), out);
    case kEnum: {
      // Zero stands for a value that was none of the labels, and reads as an empty string.
      const uint64_t number = in.Little(column.bytes);
      if (number > 0 && number <= column.labels.size()) *out += column.labels[number - 1];
      return number <= column.labels.size();
    }
    default:
      return column.is_unsigned ? AppendShortest(in.Little(column.bytes), out) : AppendShortest(in.Signed(column.bytes), out);
  }
}

}  // namespace

Status ReadRowImage(std::span<const LoggedColumn> columns, Cursor& in, RowImage& image) {
  const std::string_view nulls = in.Bytes((columns.size() + 7) / 8);
  image.assign(columns.size(), std::nullopt);
  for (size_t i = 0; i < columns.size() && in.ok(); ++i)
    if (!BitAt(nulls, i)) image[i] = in.Bytes(ReadStoredSize(columns[i], in));
  return in.ok() ? OkStatus() : Corruption("a row in the binary log ends before its last column");
}

Result<std::string_view> FormatStoredValue(const LoggedColumn& column, std::string_view stored, std::string& buffer) {
  using enum FieldType;
  switch (column.type) {
    case kVarchar:
    case kBlob:
    case kGeometry:
    case kVector: return stored;
    case kChar:
      if (stored.size() >= column.padded_bytes) return stored;
      buffer.assign(stored).resize(column.padded_bytes);
      break;
    case kCompressedVarchar:
    case kCompressedBlob: {
      TUSK_ASSIGN(buffer, InflateColumnValue(stored));
      break;
    }
    default:
      buffer.clear();
      if (!AppendScalar(column, Cursor(stored), &buffer)) return Corruption("its value in the binary log is damaged");
  }
  return std::string_view(buffer);
}

}  // namespace tusk::databases::binlog
