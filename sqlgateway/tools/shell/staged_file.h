// What `tusk load` and the console's import share. Both copy a file into the temporary directory of an SQL session, which the
// gateway deletes when the connection ends, and read it there as an external table.
//
// Thread: pure functions.
#pragma once

#include <algorithm>
#include <string>
#include <string_view>
#include <utility>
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

struct StagedColumn {
  std::string name_in_file, name;
  // This is empty unless the user has chosen a type. The caller has checked that it is a type and nothing more. A line feed follows
  // it in SQL, because it may end with a comment.
  std::string type{};
};

// Returns the statement that makes the external table. It keeps the names that the file has. With the user's names, the header would
// have to be stated, and that turns off the checks for titles and totals.
inline std::string CreateStaged(std::string_view table, const std::string& path, const std::vector<StagedColumn>& columns,
                                const std::vector<std::pair<std::string, std::string>>& options) {
  std::string declared, stated;
  for (const StagedColumn& column : columns) {
    if (column.type.empty()) continue;
    declared += FormatSql("{}{} {}\n", RawSql(declared.empty() ? "" : ", "), SqlName(column.name_in_file), RawSql(column.type));
  }
  for (const auto& [name, value] : options) stated += FormatSql(", {} = {}", SqlName(name), SqlString(value));
  if (!declared.empty()) stated += ", infer_other_columns = true";
  return FormatSql("CREATE TEMPORARY TABLE {} ({}) WITH (strict_fields = true, location = {}{})", SqlName(table),
                   RawSql(declared), SqlString("dfs://" + path), RawSql(stated));
}

// Returns the query that reads a temporary table under the user's names. It goes by positions, because a name in a file can be longer
// than the 63 bytes that a statement can spell. The gateway shortens such a name here as it does in later statements.
inline std::string SelectStaged(std::string_view table, const std::vector<StagedColumn>& columns) {
  std::string selected, positions;
  for (size_t i = 0; i < columns.size(); ++i) {
    // An external table does not keep an enum or a domain.
    const Sql value = columns[i].type.empty() ? Sql("c{}", i) : Sql("CAST(c{} AS {}\n)", i, RawSql(columns[i].type));
    selected += FormatSql("{}{} AS {}", RawSql(i == 0 ? "" : ", "), value, SqlName(columns[i].name));
    positions += FormatSql("{}c{}", RawSql(i == 0 ? "" : ", "), i);
  }
  return FormatSql("SELECT {} FROM pg_temp.{} AS source ({})", RawSql(selected), SqlName(table), RawSql(positions));
}

}  // namespace tusk::sql::shell
