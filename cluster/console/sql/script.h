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

struct ScriptStatement {
  std::string sql;
  // Where it begins in the script, in UTF-16 code units.
  size_t offset = 0;

  // Turns the position of an error, which counts the statement's characters from 1, into such a place in the script.
  size_t PlaceOf(size_t position) const;
};

// Splits as `tusk sql` does. Errors: kInvalidArgument for a backslash command, invalid text, and too many statements or none.
Result<std::vector<ScriptStatement>> SplitScript(std::string_view script);

// Returns at most so many bytes of valid UTF-8, without a part of a character.
std::string_view FirstBytes(std::string_view utf8, size_t max_bytes);

}  // namespace tusk::console
