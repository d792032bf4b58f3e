// Finds the columns of Avro and ORC files while a query is planned.
//
// Errors: SQL errors that name the file.
// Thread: any.
#pragma once

#include <span>
#include <vector>

#include "sqlgateway/execution/engine/formats/text_table.h"
#include "sqlgateway/storage/files/file_listing.h"

namespace tusk::sql::engine {

// Replaces a schema option that is a path by the content of that file. If the options have no schema, the most recently modified
// file supplies `avro_defaults`.
Status CompleteAvroOptions(dfs::FileSystem& fs, std::span<const files::ListedFile> listed, files::FileOptions* options);

struct TypedColumns {
  std::vector<TextColumn> columns{};
  // There are files, and all of them have real names for their fields.
  bool has_names = false;
};

// Returns the union of the fields of all files, in the order in which they first appear. If `needs_types`, each gets a type that
// holds its values in all files, and it is an error if there is none.
Result<TypedColumns> DescribeTypedColumns(dfs::FileSystem& fs, std::span<const files::ListedFile> listed,
                                          const files::FileOptions& options, bool needs_types);

}  // namespace tusk::sql::engine
