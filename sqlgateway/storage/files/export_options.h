// The options with which COPY writes files. docs/ingest/loading.md describes them.
//
// Errors: 42601 for an unknown option, and 22023 for an invalid value or an option that does not apply to the format.
// Thread: pure functions.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "common/base/result.h"
#include "common/text/csv_record.h"
#include "sqlgateway/storage/files/file_options.h"

namespace tusk::sql::files {

struct ExportOptions {
  FileFormat format = FileFormat::kUnknown;
  // A name of common/compress/format.h for text, and one of the format's own codecs otherwise. It is empty for the default.
  std::string compression{};
  std::vector<std::string> partition_by{};
  // The rest is only for CSV.
  text::CsvDialect dialect{};
  std::string null{};
  bool header = false;
  bool escape_formulas = false;
  // The names of the columns whose values are always quoted, or "*".
  std::vector<std::string> force_quote{};
};

// The extensions of `path` decide the format and the compression unless an option does.
Result<ExportOptions> ParseExportOptions(const OptionList& list, std::string_view path);

// Returns the extension for the files of a directory, such as csv.gz.
std::string ExtensionOf(const ExportOptions& options);

}  // namespace tusk::sql::files
