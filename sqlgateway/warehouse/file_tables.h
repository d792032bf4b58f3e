// Files that are there already, as a query of the engine: external tables, and paths in FROM.
//
// Errors: SqlErrors as Status. Thread: one.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "common/base/result.h"
#include "sqlgateway/catalog/definition.h"
#include "sqlgateway/engine/engine.h"

namespace tusk::sql::warehouse {

// "csv", "json", "parquet" or "sequence", by the end of a name, which may be a pattern; "": the name does not tell.
std::string_view FormatOfName(std::string_view path);

// What the engine reads for a path with text in it: compressed files it opens itself. With `as_saved`, the file is CSV whose dialect
// and value formats are detected, except in `text_columns`.
std::string TextPlace(std::string_view path, const std::string& encoding, bool as_saved, std::vector<size_t> text_columns);

Result<std::string> QueryOfFiles(engine::Engine& engine, dfs::FileSystem& files, const catalog::Definition& definition);

}  // namespace tusk::sql::warehouse
