// The options with which external tables and COPY read files. docs/ingest/reference.md describes them.
//
// Errors: 22023 for an unknown option, an invalid value, or an option that does not apply to the format.
// Thread: pure functions.
#pragma once

#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "common/base/result.h"
#include "common/text/csv_layout.h"
#include "sqlgateway/storage/files/file_format.h"

namespace tusk::sql::files {

// An option whose name has this prefix holds the type of a column, and is not for the reader.
inline constexpr std::string_view kColumnTypePrefix = "tusk.type.";

using OptionList = std::vector<std::pair<std::string, std::string>>;

enum class ColumnMatch : uint8_t { kDetected, kByName, kByPosition };

struct FileOptions {
  FileFormat format = FileFormat::kUnknown;
  // Both are detected if they are empty.
  std::string encoding{}, compression{};
  text::CsvOptions csv{};
  text::Spelling spelling{};
  std::string date_format{}, timestamp_format{};
  // The delimiters inside arrays, structs and maps, as in Hive. If they are 0, such values have PostgreSQL's text form.
  char collection_delimiter = 0, map_key_delimiter = 0;
  ColumnMatch match = ColumnMatch::kDetected;
  // A missing or unreadable value is NULL and extra fields are ignored, as in Hive.
  bool lenient = false;
  // A row that cannot be read is skipped.
  bool ignore_errors = false;
  // Fields that are missing at the end of a row are NULL.
  bool null_padding = false;
  // The text that stands for NULL does so in quotes too.
  bool allow_quoted_nulls = false;
  // A quote inside a field, or a space beside its quotes, is an error, and no spaces are padding. PostgreSQL reads these otherwise.
  bool strict_quotes = false;
  // Columns that are not declared are text.
  bool all_text = false;
  // Names from a header become lower case, with underscores in place of spaces and punctuation.
  bool normalize_names = false;
  // Parquet's byte arrays without an annotation are text.
  bool binary_as_string = false;
  // The number of lines at the end of each file that are no data. Empty lines after them do not count.
  size_t skip_footer = 0;
  // There is a column `filename`.
  bool filename = false;
  // The reader's schema of Avro files, as JSON. Without one, each file is read with its own schema, and `avro_defaults` is a later
  // schema that supplies the defaults of added fields and the aliases of renamed ones.
  std::string avro_schema{}, avro_defaults{};
  // If this is nullopt, the partition columns are found in the paths.
  std::optional<std::vector<std::string>> partition_columns{};
  // The name or number of a workbook's sheet.
  std::string sheet{};
  // Whether other files are refused.
  bool workbook = false;
  // The lines are the values of a SequenceFile, as in Hive.
  bool sequence_values = false;
  // The fields of a line are the groups of this regular expression, in Java's syntax.
  std::string line_pattern{};
  bool is_hive_table = false;
};

// Options whose names begin with "hive." belong to Hive's statements, and are passed over.
Result<FileOptions> ParseFileOptions(FileFormat format, const OptionList& list);

// An option without a value is true.
Result<bool> ParseBooleanOption(const std::string& name, const std::string& value);
// Returns 0 for an empty value.
Result<char> ParseCharacterOption(const std::string& name, const std::string& value);
// Splits a list such as "a, b", or one whose items are on lines.
std::vector<std::string> ParseNameList(std::string_view value);

}  // namespace tusk::sql::files
