// Columns and rows as all drivers deliver them, and their spelling in Tusk's SQL.
//
// Thread: values and pure functions.
#pragma once

#include <functional>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "common/base/result.h"

namespace tusk::databases {

struct TableName {
  // An empty schema is the connection's default. In MySQL a schema is a database.
  std::string schema, name;

  auto operator<=>(const TableName&) const = default;
};

struct Column {
  std::string name;
  // Tusk's type as format_type writes it, such as numeric(10,2) or timestamp with time zone. Set it to text to read any column
  // as text.
  std::string type;
  // The type at the source. The drivers choose conversions by it.
  std::string source_type;
  // A date of MySQL is always nullable, because 0000-00-00 is read as NULL.
  bool is_nullable = true;

  bool operator==(const Column&) const = default;
};

struct TableDescription {
  std::vector<Column> columns;
  // The columns of the primary key in its order, or none.
  std::vector<std::string> key;
};

// PostgreSQL's text form of a value of Column::type, in UTF-8 and UTC: t, \x00ff, 2026-01-02 03:04:05.5+00. NULL has no value.
using Field = std::optional<std::string_view>;
// It is valid until the handler returns.
using Row = std::span<const Field>;
using RowHandler = std::function<Status(Row)>;

// The formats of PostgreSQL's COPY.
enum class CopyFormat { kText, kBinary };

// Appends the row as a line of COPY's text format.
void AppendCopyLine(Row row, std::string& out);
// Splits a line of that format, which has no newline. The fields point into the line, whose escapes are replaced.
void SplitCopyLine(std::span<char> line, std::vector<Field>& fields);
// Appends the text form of a bytea.
void AppendByteaText(std::string_view bytes, std::string& out);
// Returns the bytes of a bytea in the text form.
std::string ByteaBytes(std::string_view text);

// Removes the brackets of an array, and a length or precision.
std::string BaseType(std::string type);
bool IsIntegerType(std::string_view type);

struct Digits {
  int precision = 0, scale = 0;
};
// Returns nothing unless the type is numeric(p,s) or an array of it.
std::optional<Digits> NumericDigits(std::string_view type);

}  // namespace tusk::databases
