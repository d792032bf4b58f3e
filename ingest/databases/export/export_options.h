// The command line of `tusk sqoop export`.
//
// Errors: kInvalidArgument.
// Thread: pure functions.
#pragma once

#include "common/cli/command_tree.h"
#include "ingest/databases/sqoop/delimiters.h"
#include "ingest/databases/writing/table_writer.h"

namespace tusk::databases {

struct ExportOptions {
  Flags flags{};
  WriteTarget target{};
  Delimiters delimiters{};
  // Exactly one of these is set. The table is quoted, and `where` chooses its partitions.
  std::string directory{}, table{}, where{};
};

Result<Flags> ParseExportFlags(const std::vector<std::string>& words);
Result<ExportOptions> ParseExportOptions(const std::vector<std::string>& words);
cli::CommandTree DescribeExportTool();

}  // namespace tusk::databases
