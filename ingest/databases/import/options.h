// The flags of `tusk sqoop import` and `import-all-tables`.
//
// Errors: kInvalidArgument.
// Thread: pure functions.
#pragma once

#include <optional>

#include "common/cli/command_tree.h"
#include "common/compress/format.h"
#include "ingest/databases/sqoop/delimiters.h"

namespace tusk::databases {

enum class FileFormat { kText, kAvro, kParquet };
enum class Increment { kNone, kAppend, kLastModified };

struct ImportOptions {
  bool is_into_table = false;

  std::string table, schema, where, query, split_by, boundary_query;
  std::vector<std::string> columns, text_columns, excluded_tables;
  int connections = 0;
  bool validates = false;
  // This replaces the characters that end fields and lines in Hive.
  std::optional<std::string> delimiter_replacement;

  std::string hive_table, hive_database, partition_key, partition_value;
  bool must_create = false;

  std::string target_dir, warehouse_dir;
  FileFormat format = FileFormat::kText;
  Delimiters delimiters;
  const compress::Format* compression = nullptr;

  // `appends` is only about directories, because a table takes more rows unless they replace its own.
  bool replaces = false, appends = false;
  Increment increment = Increment::kNone;
  std::string check_column, last_value;
  std::vector<std::string> merge_key;

  // For the user: flags that have no effect in this import.
  std::vector<std::string> notes;
};

Result<Flags> ParseImportFlags(const std::vector<std::string>& words, bool is_all_tables);
cli::CommandTree DescribeImportFlags(bool is_all_tables);
Result<ImportOptions> MakeImportOptions(const Flags& flags, bool is_all_tables);

}  // namespace tusk::databases
