// Turns files that are there already into a query of the engine, for external tables, paths in FROM, and COPY.
//
// Errors: SQL errors.
// Thread: one.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "common/base/result.h"
#include "sqlgateway/execution/engine/engine.h"
#include "sqlgateway/execution/engine/formats/text_table.h"
#include "sqlgateway/storage/catalog/definition.h"
#include "sqlgateway/storage/files/file_listing.h"

namespace tusk::sql::warehouse {

struct FileQuery {
  // A path or a glob pattern, and what stands before paths in the engine's URLs (engine::TableData::source).
  std::string path;
  std::string source = "dfs://";
  // The files' content decides if this is kUnknown.
  files::FileFormat format = files::FileFormat::kUnknown;
  files::OptionList options{};
  // They are inferred if there are none.
  std::vector<engine::TextColumn> columns{};
  // The rows go into a table. The query then leaves out the columns that the files do not have, so that they get their defaults.
  bool is_load = false;
  // A stream watches the location. It may not exist yet, and files that are still being written are left out.
  bool is_followed = false;
  // If there are any, these files are read instead of those that `path` names.
  std::vector<files::ListedFile> listed{};
};

struct PlannedFileQuery {
  std::string sql;
  // For each column of `sql`, its index in FileQuery::columns. It is empty if the columns were inferred.
  std::vector<size_t> columns{};
  // What has been found: the declared or inferred columns, the names of those whose values are in the paths, and the files.
  std::vector<engine::TextColumn> shown{};
  std::vector<std::string> path_columns{};
  files::FileFormat format = files::FileFormat::kUnknown;
  std::vector<files::ListedFile> files{};
};

// Returns a quoted name for the data, which queries can use as that of a table.
using MarkTable = std::function<std::string(engine::TableData data)>;

Result<PlannedFileQuery> PlanFileQuery(engine::Engine& engine, dfs::FileSystem& fs, const FileQuery& query,
                                       const MarkTable& mark);

// Adds a column to the definition of an external table. An option keeps what the engine's type cannot say, such as a length.
void DeclareFileColumn(const std::string& name, const std::string& engine_type, const types::Type& type,
                       catalog::Definition* definition);
types::Type TypeOfDefinedColumn(const catalog::Definition& definition, const catalog::DefinedColumn& column);

// `url` is the definition's location with the source that it is read from.
FileQuery FileQueryOf(const catalog::Definition& definition, const std::string& url);

// Returns the path that a statement or a definition names, without trailing slashes.
// Errors: 0A000 for another cluster or file system, and 22023 for a relative path.
Result<std::string> PathOfLocation(const dfs::FileSystem& fs, std::string_view location);
// Does the same without any check, for a URL that Tusk has built from such a path.
std::string PathOfDfsUrl(std::string_view url);

}  // namespace tusk::sql::warehouse
