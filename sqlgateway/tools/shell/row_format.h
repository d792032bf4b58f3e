// Rows as text: as tables, records, CSV or JSON. Only tables need to know what comes later: they are made in pieces of many rows, so
// that a result of any length takes little memory; most fit into one.
//
// Thread: one.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace tusk::sql::shell {

enum class Format { kAligned, kUnaligned, kCsv, kJson };
enum class Expanded { kOff, kOn, kAuto };  // auto: where a table would be wider than the terminal

struct FormatOptions {
  Format format = Format::kAligned;
  Expanded expanded = Expanded::kOff;
  bool tuples_only = false;
  std::string null = {};        // what stands for NULL in tables and CSV
  std::string separator = "|";  // of kUnaligned
  size_t columns = 0;           // of the terminal; 0: there is none
  // Of a table that describes something.
  std::string title = {};
  std::optional<std::vector<std::string>> footers = {};  // instead of "(N rows)"
  // A table's piece.
  size_t piece_rows = 10'000, piece_bytes = 8 << 20;
};

struct Column {
  std::string name;
  uint32_t type = 0;  // PostgreSQL's oid
};
using Cell = std::optional<std::string_view>;  // nothing: NULL

class RowFormat {
 public:
  virtual ~RowFormat() = default;
  virtual void Row(std::span<const Cell> cells, std::string* out) = 0;
  virtual void End(std::string* out) = 0;
};

std::unique_ptr<RowFormat> MakeRowFormat(const FormatOptions& options, std::vector<Column> columns);

// Of row_format.cc alone.
std::unique_ptr<RowFormat> MakeTableFormat(const FormatOptions& options, std::vector<Column> columns);
std::unique_ptr<RowFormat> MakeJsonFormat(std::vector<Column> columns);

}  // namespace tusk::sql::shell
