// The delimiters of Sqoop's text files, as its flags spell them.
//
// Thread: pure functions.
#pragma once

#include <string>
#include <string_view>

#include "ingest/databases/sqoop/flags.h"

namespace tusk::databases {

inline constexpr Flag kDelimiterFlags[] = {
    {"fields-terminated-by", "CHAR", "Default: a comma"},
    {"lines-terminated-by", "CHAR", "Default: \\n"},
    {"enclosed-by", "CHAR", "Encloses every field"},
    {"optionally-enclosed-by", "CHAR", "Encloses fields that contain a delimiter"},
    {"escaped-by", "CHAR", "Escapes itself and the enclosing character, or else the delimiters"},
    {"mysql-delimiters", "", "Comma, \\n, escaped by \\ and optionally enclosed by '"},
    {"null-string", "TEXT", "Stands for NULL in text columns; default: null"},
    {"null-non-string", "TEXT", "Stands for NULL in other columns; default: null"},
};

struct Delimiters {
  char field = ',', line = '\n';
  // Zero means none.
  char enclose = 0, escape = 0;
  bool always_encloses = false;
  std::string null_string = "null", null_non_string = "null";
};

// Sqoop puts the values of some flags into Java source, where backslashes are escapes.
Result<std::string> ParseJavaLiteral(const std::string& flag, std::string_view text);

// Reads the flags of kDelimiterFlags with `prefix` before their names, such as input-. Those that are missing stay as in `start`.
Result<Delimiters> ParseDelimiters(const Flags& flags, const std::string& prefix = "", Delimiters start = {});

}  // namespace tusk::databases
