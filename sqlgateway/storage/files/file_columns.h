// Finds the format and the columns of files from their samples. The result for each version of a file is cached in the process.
//
// Errors: SQL errors that name the file.
// Thread: any.
#pragma once

#include <span>
#include <string>
#include <vector>

#include "common/base/result.h"
#include "sqlgateway/storage/files/file_listing.h"
#include "sqlgateway/storage/files/file_options.h"
#include "sqlgateway/storage/files/json_shape.h"
#include "sqlgateway/values/protocol/sql_error.h"

namespace tusk::sql::files {

struct FileColumns {
  FileFormat format = FileFormat::kUnknown;
  // The parts are the columns. Parquet and SequenceFiles have none here, and only undeclared columns have types.
  Shape row{.kind = Shape::Kind::kObject};
  // The names come from headers or keys, and are not made up.
  bool has_names = false;
  // These say what was assumed about the files.
  std::vector<SqlError> notices{};
};

// Returns the union of the columns of the files, in the order in which they first appear. It stops after `budget_bytes` of samples,
// but not before it has found a file with content. The scan checks the other files against the result.
Result<FileColumns> DescribeFiles(dfs::FileSystem& fs, std::span<const ListedFile> files, FileFormat format,
                                  const OptionList& options, std::span<const text::DeclaredColumn> declared,
                                  uint64_t budget_bytes);

}  // namespace tusk::sql::files
