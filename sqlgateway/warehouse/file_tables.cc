#include "sqlgateway/warehouse/file_tables.h"

#include <algorithm>
#include <iterator>
#include <utility>

#include "common/base/try.h"
#include "sqlgateway/files/view.h"
#include "sqlgateway/protocol/sql_error.h"

namespace tusk::sql::warehouse {
namespace {

constexpr std::string_view kDfsUrl = "dfs://";
// Options of read_csv that say nothing about how values and rows are written.
constexpr std::string_view kShapeless[] = {"header",      "ignore_errors", "nullstr",      "sample_size",
                                           "all_varchar", "filename",      "store_rejects"};

bool IsCompressed(std::string_view path) { return path.ends_with(".gz") || path.ends_with(".zst"); }

// "['a', 'b']"
template <class Text>
std::string ListOf(const std::vector<catalog::DefinedColumn>& columns, const Text& text) {
  std::string list;
  for (const catalog::DefinedColumn& column : columns) list += (list.empty() ? "" : ", ") + text(column);
  return list;
}

// The path in a URL.
std::string PathOf(std::string_view location) {
  if (!location.starts_with(kDfsUrl)) return std::string(location);
  const size_t slash = location.find('/', kDfsUrl.size());
  return std::string(slash == location.npos ? "/" : location.substr(slash));
}
std::string PlainUrl(std::string_view location) {
  return (location.starts_with(kDfsUrl) ? "" : std::string(kDfsUrl)) + std::string(location);
}

Result<std::string> RecordsQuery(engine::Engine& engine, dfs::FileSystem& files, const catalog::Definition& definition) {
  const std::string url = PlainUrl(definition.location);
  TUSK_ASSIGN(const auto found, engine.RunOnOwnConnection("SELECT min(file) FROM glob(" + engine::QuoteText(url) + ")", {}));
  TUSK_TRY(found->Next().status());
  const auto first = found->Text(0, 0);
  if (!first) return Refuse(sqlstate::kUndefinedFile, "there are no files " + PathOf(url));
  TUSK_ASSIGN(const files::RecordTypes types, files::TypesOfRecords(files, PathOf(*first)));
  if (definition.columns.size() > 2)
    return Refuse(sqlstate::kInvalidTableDefinition, "a SequenceFile has two columns, key and value");
  constexpr const char* kNames[] = {"key", "value"};
  std::string list;
  for (size_t i = 0; i < definition.columns.size(); ++i) {
    const catalog::DefinedColumn& column = definition.columns[i];
    list +=
        (i == 0 ? "CAST(" : ", CAST(") + std::string(kNames[i]) + " AS " + column.type + ") AS " + engine::QuoteName(column.name);
  }
  return "SELECT " + (list.empty() ? "*" : list) + " FROM read_csv(" +
         engine::QuoteText(files::UrlOf({files::ViewKind::kRecords}, url)) + ", auto_detect = false, columns = {'key': '" +
         types.key + "', 'value': '" + types.value +
         "'}, header = false, delim = ',', quote = '\"', escape = '\"', nullstr = '', allow_quoted_nulls = false, "
         "max_line_size = 16000000, buffer_size = 32000000)";
}

}  // namespace

std::string_view FormatOfName(std::string_view path) {
  constexpr std::pair<std::string_view, std::string_view> kEnds[] = {
      {".csv", "csv"},     {".tsv", "csv"},         {".json", "json"},    {".jsonl", "json"},
      {".ndjson", "json"}, {".parquet", "parquet"}, {".seq", "sequence"}, {".sequence", "sequence"}};
  for (const std::string_view packed : {".gz", ".zst"}) {
    if (path.ends_with(packed)) path.remove_suffix(packed.size());
  }
  const auto* const found = std::ranges::find_if(kEnds, [path](const auto& end) { return path.ends_with(end.first); });
  return found == std::end(kEnds) ? "" : found->second;
}

std::string TextPlace(std::string_view path, const std::string& encoding, bool as_saved, std::vector<size_t> text_columns) {
  if (IsCompressed(path)) return PlainUrl(path);
  if (!as_saved) return files::UrlOf({files::ViewKind::kText, encoding}, path);
  return files::UrlOf({files::ViewKind::kCsv, encoding, std::move(text_columns)}, path);
}

Result<std::string> QueryOfFiles(engine::Engine& engine, dfs::FileSystem& files, const catalog::Definition& definition) {
  if (definition.format == "sequence") return RecordsQuery(engine, files, definition);
  const auto& columns = definition.columns;
  const bool is_compressed = IsCompressed(definition.location);
  std::string options, encoding;
  bool as_saved = true, leaves_out = false;
  for (const auto& [name, value] : definition.options) {
    if (name == "encoding" && !is_compressed) {
      encoding = value;
      continue;
    }
    // Lines that are no UTF-8 are the engine's to leave out.
    leaves_out = leaves_out || (name == "ignore_errors" && value != "false");
    as_saved = as_saved && std::ranges::find(kShapeless, name) != std::end(kShapeless);
    options += ", " + name + " = " + engine::QuoteText(value);
  }
  std::vector<size_t> text_columns;
  for (size_t i = 0; i < columns.size(); ++i) {
    if (columns[i].type.starts_with("VARCHAR") || columns[i].type == "BLOB") text_columns.push_back(i);
  }
  const auto place = [&](bool is_sheet) {
    const bool plain = leaves_out && encoding.empty();
    return engine::QuoteText(plain ? PlainUrl(definition.location)
                                   : TextPlace(definition.location, encoding, is_sheet, text_columns));
  };
  std::string call;
  if (definition.format == "csv") {
    if (!columns.empty()) {
      options += ", names = [" + ListOf(columns, [](const auto& column) { return engine::QuoteText(column.name); }) +
                 "], types = [" + ListOf(columns, [](const auto& column) { return engine::QuoteText(column.type); }) + "]";
    }
    call = "read_csv(" + place(as_saved) + options + ", union_by_name = " + (columns.empty() ? "true" : "false") + ")";
  } else if (definition.format == "json") {
    call = "read_json(" + place(false) + options + ", union_by_name = true)";
  } else if (definition.format == "text") {
    call = "read_csv(" + place(false) +
           ", columns = {'line': 'VARCHAR'}, header = false, delim = '\\x01', quote = '', escape = '', auto_detect = false)";
  } else {
    call = "read_parquet(" + engine::QuoteText(PlainUrl(definition.location)) + options + ", union_by_name = true)";
  }
  const std::string list = ListOf(columns, [](const auto& column) {
    return "CAST(" + engine::QuoteName(column.name) + " AS " + column.type + ") AS " + engine::QuoteName(column.name);
  });
  return "SELECT " + (list.empty() || definition.format == "text" ? "*" : list) + " FROM " + call;
}

}  // namespace tusk::sql::warehouse
