#include "ingest/databases/binlog/table_map.h"

#include <algorithm>

#include "common/base/try.h"
#include "ingest/databases/binlog/cursor.h"

namespace tusk::databases::binlog {
namespace {

constexpr size_t kMaxColumns = 4096;

// These are the kinds of optional metadata that decoding needs.
enum MetadataKind : uint8_t {
  kSignedness = 1,
  kDefaultCollation = 2,
  kColumnCollations = 3,
  kColumnNames = 4,
  kSetLabels = 5,
  kEnumLabels = 6,
  kDefaultLabelCollation = 10,
  kColumnLabelCollations = 11,
};

Status DamagedTableMap() { return Corruption("a table map in the binary log is damaged"); }

// CHAR, BINARY, ENUM and SET share one number. The real type follows, with two more bits of the length folded into it.
bool ReadCharMetadata(Cursor& in, LoggedColumn& column) {
  const unsigned real_type = in.Byte(), length = in.Byte() | ((real_type & 0x30) ^ 0x30) << 4;
  column.type = static_cast<FieldType>(real_type | 0x30);
  if (column.type == FieldType::kChar) {
    column.bytes = length > 255 ? 2 : 1;
    column.padded_bytes = static_cast<uint16_t>(length);
    return true;
  }
  column.bytes = static_cast<uint8_t>(length);
  return (column.type == FieldType::kEnum || column.type == FieldType::kSet) && length >= 1 && length <= 8;
}

Status ReadTypeMetadata(Cursor& in, LoggedColumn& column) {
  using enum FieldType;
  const auto require = [](bool is_valid) { return is_valid ? OkStatus() : DamagedTableMap(); };
  const auto sized = [&](unsigned bytes, unsigned most = 8) {
    column.bytes = static_cast<uint8_t>(bytes);
    return require(bytes >= 1 && bytes <= most);
  };
  switch (column.type) {
    case kTiny:
    case kYear: return sized(1);
    case kShort: return sized(2);
    case kInt24:
    case kDate: return sized(3);
    case kLong: return sized(4);
    case kLongLong: return sized(8);
    case kFloat:
    case kDouble: in.Byte(); return sized(column.type == kFloat ? 4 : 8);
    case kBit: {
      const unsigned odd_bits = in.Byte();
      return sized(in.Byte() + (odd_bits > 0 ? 1 : 0));
    }
    case kTime:
    case kTimestamp:
    case kDatetime:
      column.bytes = column.type == kTime ? 3 : column.type == kTimestamp ? 4 : 5;
      column.scale = in.Byte();
      return require(column.scale <= 6);
    case kDecimal:
      column.precision = in.Byte();
      column.scale = in.Byte();
      return require(column.precision >= 1 && column.precision <= 65 && column.scale <= column.precision);
    case kVarchar:
    case kCompressedVarchar: return sized(in.Little(2) > 255 ? 2 : 1);
    case kBlob:
    case kCompressedBlob:
    case kGeometry:
    case kVector:
    case kJson: return sized(in.Byte(), 4);
    case kChar: return require(ReadCharMetadata(in, column));
    case kOldTime:
    case kOldDatetime:
    case kOldTimestamp:
      return FailedPrecondition(
          "a column stores times in the format from before MySQL 5.6 and MariaDB 10.1, whose size is not logged; convert it with "
          "ALTER TABLE ... FORCE");
    default:
      return FailedPrecondition("a column has the type " + std::to_string(static_cast<int>(column.type)) +
                                " in the binary log, which Tusk cannot decode; give it another type");
  }
}

using Columns = std::vector<LoggedColumn*>;

Columns OfTypes(std::vector<LoggedColumn>& columns, std::initializer_list<FieldType> types) {
  Columns found;
  for (LoggedColumn& column : columns)
    if (std::ranges::find(types, column.type) != types.end()) found.push_back(&column);
  return found;
}

// The most common collation comes first, and then each exception with the index of its column.
bool ReadDefaultCollation(Cursor& in, const Columns& columns) {
  const auto common = static_cast<uint32_t>(in.Packed());
  for (LoggedColumn* column : columns) column->collation = common;
  while (!in.empty()) {
    const uint64_t index = in.Packed();
    if (index >= columns.size()) return false;
    columns[index]->collation = static_cast<uint32_t>(in.Packed());
  }
  return true;
}

bool ReadOptionalMetadata(Flavor flavor, uint8_t kind, Cursor in, std::vector<LoggedColumn>& columns) {
  using enum FieldType;
  // The servers disagree on whether a geometry is a string.
  const auto strings = [&] {
    return OfTypes(
        columns, {kChar, kVarchar, kBlob, kCompressedVarchar, kCompressedBlob, flavor == Flavor::kMariaDb ? kGeometry : kVector});
  };
  switch (kind) {
    case kSignedness: {
      unsigned index = 0, bits = 0;
      for (LoggedColumn* column : OfTypes(columns, {kTiny, kShort, kInt24, kLong, kLongLong, kDecimal, kFloat, kDouble, kYear})) {
        bits = index++ % 8 == 0 ? in.Byte() : bits << 1;
        column->is_unsigned = (bits & 0x80) != 0;
      }
      break;
    }
    case kDefaultCollation:
    case kDefaultLabelCollation:
      if (!ReadDefaultCollation(in, kind == kDefaultCollation ? strings() : OfTypes(columns, {kEnum, kSet}))) return false;
      break;
    case kColumnCollations:
    case kColumnLabelCollations:
      for (LoggedColumn* column : kind == kColumnCollations ? strings() : OfTypes(columns, {kEnum, kSet}))
        column->collation = static_cast<uint32_t>(in.Packed());
      break;
    case kColumnNames:
      for (LoggedColumn& column : columns) column.name = in.PackedBytes();
      break;
    case kSetLabels:
    case kEnumLabels:
      for (LoggedColumn* column : OfTypes(columns, {kind == kSetLabels ? kSet : kEnum})) {
        const uint64_t count = in.Packed();
        if (count > (kind == kSetLabels ? 64 : 65535) || count > in.rest().size() || !column->labels.empty()) return false;
        while (column->labels.size() < count) column->labels.emplace_back(in.PackedBytes());
      }
      break;
    default: return true;
  }
  return in.ok() && in.empty();
}

}  // namespace

Result<MappedTable> ParseTableMap(std::string_view body) {
  Cursor in(body);
  MappedTable table;
  table.id = in.Little(6);
  in.Bytes(2);
  for (std::string_view* name : {&table.database, &table.name}) {
    *name = in.PackedBytes();
    in.Byte();
  }
  table.columns = in.rest();
  if (!in.ok()) return DamagedTableMap();
  return table;
}

Result<std::vector<LoggedColumn>> ParseColumns(Flavor flavor, std::string_view bytes) {
  Cursor in(bytes);
  const std::string_view types = in.PackedBytes();
  Cursor metadata(in.PackedBytes());
  in.Bytes((types.size() + 7) / 8);  // This bitmap says which columns allow NULL.
  if (!in.ok() || types.empty() || types.size() > kMaxColumns) return DamagedTableMap();
  std::vector<LoggedColumn> columns(types.size());
  for (size_t i = 0; i < types.size(); ++i) {
    columns[i].type = static_cast<FieldType>(types[i]);
    TUSK_TRY(ReadTypeMetadata(metadata, columns[i]));
  }
  if (!metadata.ok() || !metadata.empty()) return DamagedTableMap();
  while (!in.empty()) {
    const uint8_t kind = in.Byte();
    if (!ReadOptionalMetadata(flavor, kind, Cursor(in.PackedBytes()), columns) || !in.ok()) return DamagedTableMap();
  }
  if (columns[0].name.empty())
    return NotFound("the binary log lacks the names of the columns; set binlog_row_metadata=FULL on the server");
  for (LoggedColumn& column : columns)
    if (column.collation != kBinaryCollation) column.padded_bytes = 0;
  return columns;
}

}  // namespace tusk::databases::binlog
