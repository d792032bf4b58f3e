// What `tusk load` and the console's import share. Both copy a file into the temporary directory of an SQL session, which the
// gateway deletes when the connection ends, and read it there as an external table.
//
// Thread: pure functions.
#pragma once

#include <algorithm>
#include <string>
#include <string_view>
#include <vector>

#include "common/text/ascii.h"
#include "common/text/sql_template.h"

namespace tusk::sql::shell {

// The first temporary table makes the session's directory. The query then returns the directory to make for the file.
inline constexpr char kCreateStagingAnchor[] = "CREATE TEMPORARY TABLE tusk_staging_anchor (x integer)";
inline constexpr char kFindStagingDirectory[] =
    "SELECT substring(reloptions[1] FROM '^location=(.*/)[^/]+$') || 'files' FROM pg_catalog.pg_class "
    "WHERE oid = 'pg_temp.tusk_staging_anchor'::regclass";

// Only the extensions of the user's name matter, and other characters could make the path a pattern.
inline std::string StagedPath(const std::string& directory, std::string_view name) {
  std::string path = directory + "/upload-";
  for (const char c : text::ToLower(name.substr(name.size() - std::min<size_t>(name.size(), 32))))
    path += (c >= 'a' && c <= 'z') || text::IsDigit(c) || c == '.' ? c : '_';
  return path;
}

// Returns the query that reads a temporary table under these names. It goes by positions, because a name in a file can be longer
// than the 63 bytes that a statement can spell. The gateway shortens such a name here as it does in later statements.
inline std::string SelectStaged(std::string_view table, const std::vector<std::string>& names) {
  std::string selected, positions;
  for (size_t i = 0; i < names.size(); ++i) {
    selected += FormatSql("{}c{} AS {}", RawSql(i == 0 ? "" : ", "), i, SqlName(names[i]));
    positions += FormatSql("{}c{}", RawSql(i == 0 ? "" : ", "), i);
  }
  return FormatSql("SELECT {} FROM pg_temp.{} AS source ({})", RawSql(selected), SqlName(table), RawSql(positions));
}

}  // namespace tusk::sql::shell
