// The text of a script from the editor: its statements, places in it, and what of it may be kept.
//
// Thread: pure functions.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

#include "common/base/result.h"

namespace tusk::console {

inline constexpr size_t kMaxScriptStatements = 1000;

enum class Dialect { kPostgres, kHive };

// The names are the values of the setting tusk.dialect. Errors: kInvalidArgument.
Result<Dialect> ParseDialect(std::string_view name);
std::string_view DialectName(Dialect dialect);

struct ScriptStatement {
  std::string sql;
  // Where it begins in the script, in UTF-16 code units.
  size_t offset = 0;

  // Turns the position of an error, which counts the statement's characters from 1, into such a place in the script.
  size_t PlaceOf(size_t position) const;
};

// Splits as `tusk sql` or `tusk hive` does.
// Errors: kInvalidArgument for a backslash command, invalid text, and too many statements or none.
Result<std::vector<ScriptStatement>> SplitScript(std::string_view script, Dialect dialect);

// Returns the statement that has the cursor, which counts UTF-16 code units; else one in the cursor's line; else the one before it, if
// only blank lines follow that. Errors: as above, and if there is none, as in a line that is commented out.
Result<ScriptStatement> StatementAtCursor(std::string_view script, Dialect dialect, size_t cursor);

// Returns at most so many bytes of valid UTF-8, without a part of a character.
std::string_view FirstBytes(std::string_view utf8, size_t max_bytes);

}  // namespace tusk::console
