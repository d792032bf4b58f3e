// A file of the DFS as text that the engine's readers take: what a path in a query stands for beside its bytes.
//
//   dfs+sheet:///-/a/x.csv         dfs:///a/x.csv, a table as people save it, as plain CSV (common/text/csv_normalize.h)
//   dfs+sheet:///1.3=-/a/x.csv     the same, where columns 1 and 3 (counted from 0) are declared as text
//   dfs+text:///latin-1/a/x.csv    text in any encoding, as UTF-8 (common/text/encoding.h); with "-" the encoding is found out
//   dfs+records:///-/a/x.seq       a SequenceFile, as CSV of key and value
// Files that are plain already, and large ones whose beginning is, are read as they are.
//
// Errors: as those; messages begin with the path.
// Thread: a stream has one reader, which goes forward, or begins anew.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "common/base/result.h"
#include "dfs/client/file_system.h"

namespace tusk::sql::files {

enum class ViewKind : uint8_t { kCsv, kText, kRecords };
inline constexpr std::string_view kViewSchemes[] = {"dfs+sheet://", "dfs+text://", "dfs+records://"};  // in the order of ViewKind

struct View {
  ViewKind kind = ViewKind::kText;
  std::string encoding{};
  std::vector<size_t> text_columns{};  // only for kCsv
  bool operator==(const View&) const = default;
};

// `place`: a path or a URL, perhaps a pattern.
std::string UrlOf(const View& view, std::string_view place);
struct ViewedPlace {
  View view;
  std::string url;  // dfs://HOST/a/x.csv
};
// Nothing: it is no such URL.
std::optional<ViewedPlace> ParseViewUrl(std::string_view url);

struct ViewedFile {
  std::unique_ptr<dfs::InputStream> in;
  bool can_seek = true;
};
Result<ViewedFile> Open(dfs::FileSystem& fs, const std::string& path, const View& view);

// DuckDB's types for key and value of a SequenceFile. kInvalidArgument: it is none; kUnimplemented: of a class that is not known here.
struct RecordTypes {
  std::string key, value;
};
Result<RecordTypes> TypesOfRecords(dfs::FileSystem& fs, const std::string& path);

}  // namespace tusk::sql::files
