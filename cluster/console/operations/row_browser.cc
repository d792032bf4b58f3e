#include "cluster/console/operations/row_browser.h"

#include <algorithm>
#include <span>

#include "common/base/json_writer.h"
#include "common/base/try.h"
#include "common/http/query_parameters.h"
#include "tablets/model/escaped_bytes.h"
#include "tablets/model/limits.h"

namespace tusk::console {
namespace {

using tablets::EscapeBytes;
using tablets::KeyRange;

constexpr int kRowsPerPage = 50;
constexpr size_t kListedCells = 20, kListedBytes = 256, kCellsOfOneRow = 50, kBytesOfOneCell = 16 << 10;
// No filter truncates a value, so a page ends early once this much has been read.
constexpr size_t kMaxScannedBytes = 16 << 20;

Result<std::string> KeyParameter(const http::Request& request, const std::string& name) {
  std::string key = tablets::UnescapeBytes(http::QueryText(request, name));
  if (key.size() <= tablets::kMaxRowKeyBytes) return key;
  return InvalidArgument("the parameter " + name + " is too long: a row key has at most " +
                         std::to_string(tablets::kMaxRowKeyBytes) + " bytes");
}

void AddRowJson(const RowQuery& query, const tablets::Row& row, JsonWriter& json) {
  const auto shown = [&query](std::string_view bytes) { return EscapeBytes(bytes.substr(0, query.max_shown_bytes)); };
  json.Add("key", EscapeBytes(row.key), "has_more_cells", row.cells.size() > query.max_cells);
  json.Array("cells", std::span(row.cells).first(std::min(row.cells.size(), query.max_cells)), [&](const tablets::RowCell& cell) {
    // A timestamp is text, because JavaScript's numbers have only 53 bits.
    json.Object("family", EscapeBytes(cell.family), "qualifier", shown(cell.qualifier), "qualifier_bytes", cell.qualifier.size(),
                "timestamp_us", std::to_string(cell.timestamp_us), "value", shown(cell.value), "value_bytes", cell.value.size());
  });
}

}  // namespace

Result<RowQuery> ParseRowQuery(const http::Request& request) {
  TUSK_ASSIGN(const std::string row, KeyParameter(request, "row"));
  TUSK_ASSIGN(const std::string start, KeyParameter(request, "start"));
  TUSK_ASSIGN(const std::string prefix, KeyParameter(request, "prefix"));
  TUSK_ASSIGN(const int64_t offset, http::QueryInteger(request, "offset", 0, INT32_MAX, 0));
  const bool is_list = row.empty();
  RowQuery query{.table = http::QueryText(request, "table"),
                 .scan = {.ranges = {}, .max_rows = kRowsPerPage + 1},
                 .max_cells = is_list ? kListedCells : kCellsOfOneRow,
                 .max_shown_bytes = is_list ? kListedBytes : kBytesOfOneCell};
  if (query.table.empty()) return InvalidArgument("the parameter table is missing");
  const KeyRange range = is_list ? KeyRange::Prefix(prefix).Intersect({.start = start}) : KeyRange::Row(row);
  if (!range.empty()) query.scan.ranges.push_back(range);
  tablets::bt::RowFilter skip, limit;
  skip.set_cells_per_row_offset_filter(static_cast<int32_t>(offset));
  limit.set_cells_per_row_limit_filter(static_cast<int32_t>(query.max_cells + 1));
  query.scan.filter = tablets::Chain({is_list ? tablets::NewestVersions(1) : skip, limit});
  return query;
}

Result<std::string> RowPageJson(const RowQuery& query, tablets::Scanner& scanner) {
  std::string rows, next_start;
  JsonWriter json(&rows, JsonKeys::kOnce, JsonWriter::kPacked);
  tablets::Row row;
  size_t scanned_bytes = 0;
  for (int count = 0;; ++count) {
    TUSK_ASSIGN(const bool has_row, scanner.Next(&row));
    if (!has_row) break;
    if (count == kRowsPerPage || scanned_bytes >= kMaxScannedBytes) {
      next_start = EscapeBytes(row.key);
      break;
    }
    for (const tablets::RowCell& cell : row.cells) scanned_bytes += cell.qualifier.size() + cell.value.size();
    json.Object([&] { AddRowJson(query, row, json); });
  }
  return JsonObject("rows", RawJson{"[" + rows + "]"}, "max_shown_bytes", query.max_shown_bytes, "next_start", next_start);
}

}  // namespace tusk::console
