// The command line of `tusk sqoop import`, in the spelling of Sqoop 1.4.7.
//
// Errors: kInvalidArgument. A message never repeats a value, because any value may be a misplaced password.
// Thread: pure functions.
#pragma once

#include <string>
#include <utility>
#include <vector>

#include "common/base/result.h"

namespace tusk::databases {

// Keywords and values of libpq. Of two with the same keyword, the later one counts.
using ConnectionParameters = std::vector<std::pair<std::string, std::string>>;

struct ImportOptions {
  std::string connect, username, password, password_file;
  bool asks_password = false;
  std::string table, schema, columns, where, query;
  std::string split_by, mappers = "4";
  bool hive_import = false, overwrite = false, must_create = false;
  std::string hive_table, hive_database, column_types;
  std::string incremental, check_column, last_value;

  // These are derived from the flags above.
  ConnectionParameters source;
  int connections = 0;
  std::vector<std::string> text_columns;
  std::vector<std::string> flags_without_effect;
};

// `arguments` are the words after `import`.
Result<ImportOptions> ParseImportOptions(const std::vector<std::string>& arguments);
std::string ImportHelp();

// Splits at `separator`, and trims the parts. An empty text has no parts.
std::vector<std::string> SplitList(const std::string& list, char separator = ',');

}  // namespace tusk::databases
