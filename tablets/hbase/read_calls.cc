#include <map>

#include "common/base/try.h"
#include "tablets/hbase/calls.h"
#include "tablets/hbase/filter_parser.h"
#include "tablets/hbase/milliseconds.h"
#include "tablets/hbase/results.h"

namespace tusk::tablets::hbase {
namespace {

// Returns an argument that is one text in some calls, and a list of them in others.
std::vector<std::string_view> OneOrMany(const ThriftValue& one, const ThriftValue& many) {
  std::vector<std::string_view> texts;
  if (one.exists()) texts.emplace_back(one.bytes);
  for (const ThriftValue& element : many.parts) texts.emplace_back(element.bytes);
  return texts;
}

Result<Selection> SelectionOf(const ThriftValue& arguments, const Table& table, int64_t versions) {
  return Selection::Make(table, OneOrMany(arguments["column"], arguments["columns"]),
                         {0, arguments["timestamp"].NumberOr(kLatestMillis)}, versions);
}

// A scan includes its start row and not its stop row, in either direction. If both are the same, HBase reads that row.
KeyRange ScannedRows(const std::string& start, const std::string& stop, bool reversed) {
  if (!start.empty() && start == stop) return KeyRange::Row(start);
  const auto after = [](const std::string& key) { return key.empty() ? key : key + '\0'; };
  return reversed ? KeyRange{after(stop), after(start)} : KeyRange{start, stop};
}

Scanner::NextPage PagesOf(Session& session, std::shared_ptr<const Table> table, Scan scan) {
  return [&session, table = std::move(table),
          scan = std::move(scan)](const PageWish& wish) mutable -> Result<std::optional<wire::RowPage>> {
    if (scan.cursor.done()) return std::optional<wire::RowPage>();
    if (session.is_cancelled()) return Cancelled("the client has gone, or the server stops");
    scan.rows_left = wish.max_rows;
    scan.part_cells = wish.part_cells;
    if (scan.paused) SetStep(wish.step, &*scan.paused);
    TUSK_ASSIGN(wire::RowPage page, session.router.ReadPage(*table, &scan, session.is_cancelled));
    return std::optional(std::move(page));
  };
}

// Visits those of the rows that have a selected cell, each once.
Status ReadSelected(Session& session, const ThriftValue& arguments, const std::vector<std::string_view>& keys,
                    const std::function<Status(const RowView&)>& visit) {
  TUSK_ASSIGN(const auto table, session.FindEnabledTable(arguments["tableName"].bytes));
  TUSK_ASSIGN(const Selection selection, SelectionOf(arguments, *table, arguments["numVersions"].NumberOr(1)));
  const auto add = [&](RowView row) {
    std::erase_if(row.cells, [&](const Cell& cell) { return !selection.HasColumn(cell); });
    return row.cells.empty() ? OkStatus() : visit(row);
  };
  return session.ReadRows(*table, {keys.begin(), keys.end()}, selection.VersionFilter(false), add, selection.Columns());
}

}  // namespace

Result<ThriftValue> GetCells(Session& session, const ThriftValue& arguments) {
  ThriftValue cells = ThriftValue::List(ThriftType::kStruct);
  TUSK_TRY(ReadSelected(session, arguments, {arguments["row"].bytes}, [&](const RowView& row) {
    Status fits = ReplySize(session.reserve_reply).Add(row);
    if (!fits.ok()) return fits;
    for (const Cell& cell : row.cells) cells.parts.push_back(ToCellResult(cell.value, cell.timestamp));
    return OkStatus();
  }));
  return cells;
}

// The rows are returned in the order and as often as they are asked for.
Result<ThriftValue> GetRows(Session& session, const ThriftValue& arguments) {
  const std::vector<std::string_view> keys = OneOrMany(arguments["row"], arguments["rows"]);
  std::map<std::string_view, std::vector<size_t>> places;
  for (size_t place = 0; place < keys.size(); ++place) places[keys[place]].push_back(place);
  ThriftValue rows = ThriftValue::List(ThriftType::kStruct);
  rows.parts.resize(keys.size());
  ReplySize size(session.reserve_reply);
  const auto add = [&](const RowView& row) {
    for (const size_t place : places.at(row.key)) {
      TUSK_TRY(size.Add(row));
      rows.parts[place] = ToRowResult(row.key, row.cells, false);
    }
    return OkStatus();
  };
  TUSK_TRY(ReadSelected(session, arguments, keys, add));
  std::erase_if(rows.parts, [](const ThriftValue& row) { return !row.exists(); });
  return rows;
}

Result<ThriftValue> OpenScanner(Session& session, const ThriftValue& arguments) {
  TUSK_ASSIGN(const auto table, session.FindEnabledTable(arguments["tableName"].bytes));
  const ThriftValue& scan = arguments["scan"].exists() ? arguments["scan"] : arguments;
  if (scan["cacheBlocks"].NumberOr(1) == 0)
    return Status(Code::kUnimplemented, "cacheBlocks = false is not supported; leave it out");
  const bool reversed = scan["reversed"].number != 0;
  ParsedFilter parsed;
  if (scan["filterString"].exists()) {
    TUSK_ASSIGN(parsed, ParseFilter(scan["filterString"].bytes, reversed));
  }
  TUSK_ASSIGN(Selection selection, SelectionOf(scan, *table, 1));
  const KeyRange rows = ScannedRows(scan["startRow"].bytes, scan["stopRow"].bytes, reversed)
                            .Intersect(KeyRange::Prefix(scan["startAndPrefix"].bytes))
                            .Intersect(parsed.rows);
  std::vector<KeyRange> ranges;
  if (!rows.empty()) ranges.push_back(rows);
  Scanner::NextPage pages = PagesOf(session, table,
                                    {.cursor = RangeCursor(std::move(ranges), reversed),
                                     .filter = selection.VersionFilter(parsed.filter != nullptr),
                                     .reversed = reversed,
                                     .columns = selection.Columns()});
  const int64_t max_cells = scan["batchSize"].number;
  Scanner::Options options{std::move(selection), std::move(parsed.filter),
                           max_cells > 0 ? static_cast<size_t>(max_cells) : SIZE_MAX, scan["sortColumns"].number != 0,
                           session.reserve_reply};
  return ThriftValue::Number(ThriftType::kI32,
                             session.scanners.Add(std::make_unique<Scanner>(std::move(pages), std::move(options))));
}

Result<ThriftValue> GetFromScanner(Session& session, const ThriftValue& arguments) {
  return session.scanners.Next(static_cast<int32_t>(arguments["id"].number), arguments["nbRows"].NumberOr(1));
}

Result<ThriftValue> CloseScanner(Session& session, const ThriftValue& arguments) {
  TUSK_TRY(session.scanners.Close(static_cast<int32_t>(arguments["id"].number)));
  return ThriftValue();
}

}  // namespace tusk::tablets::hbase
