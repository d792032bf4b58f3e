// The options of COPY FROM STDIN and COPY TO STDOUT.
//
// Source: PostgreSQL 15, COPY.
// Errors: PostgreSQL's, for an unknown or repeated option and for options that do not go together.
// Thread: values.
#pragma once

#include <memory>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "common/base/result.h"
#include "sqlgateway/values/protocol/client_encoding.h"

namespace tusk::sql {

inline constexpr std::string_view kBinaryCopySignature("PGCOPY\n\xFF\r\n\0", 11);

struct CopyColumn {
  std::string name{};
  bool force_quote = false, force_not_null = false, force_null = false;
  // A number such as -5 needs no protection from spreadsheets.
  bool is_number = false;
};

struct CopyFormat {
  enum class Kind { kText, kCsv, kBinary };
  enum class Header { kNone, kPresent, kMatch };

  Kind kind = Kind::kText;
  Header header = Header::kNone;
  char delimiter = '\t', quote = '"', escape = '"';
  // The unquoted text that stands for NULL.
  std::string null = "\\N";
  // The encoding of the data, or null for UTF-8.
  std::shared_ptr<const ClientEncoding> encoding{};
  bool freeze = false;
  // Values that a spreadsheet would run as formulas are written after an apostrophe.
  bool escape_formulas = false;
  // The columns that are copied, in the order of the data.
  std::vector<CopyColumn> columns{};
};

// Options have names in lower case. An option without a value is "true", and the items of a list are separated by line feeds.
using CopyOptions = std::vector<std::pair<std::string, std::string>>;

// `columns` are the names of the columns that are copied. `other_columns` are the table's remaining ones, for error messages.
Result<CopyFormat> ParseCopyOptions(const CopyOptions& options, bool is_copy_from, const std::vector<std::string>& columns,
                                    const std::vector<std::string>& other_columns = {});

}  // namespace tusk::sql
