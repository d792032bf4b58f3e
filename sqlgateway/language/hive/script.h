// Hive's scripts: where statements end, and the variables in them.
//
// Thread: pure functions.
#pragma once

#include <cstddef>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "common/base/result.h"

namespace tusk::sql::hive {

struct ScriptStatement {
  // The text has no comments before it and no semicolon after it. It points into the script.
  std::string_view text{};
  // This is false for a last statement that lacks its semicolon.
  bool is_terminated = false;
};
// A command that begins with "!" ends with its line.
std::vector<ScriptStatement> SplitScript(std::string_view script);

// Returns the first word of a statement in lower case, or its first symbol.
std::string FirstWord(std::string_view statement);

// Gets a name such as "hivevar:day" or "day", and returns its value if it has one.
using FindVariable = std::function<std::optional<std::string>(const std::string& name)>;
// Replaces each ${name}, also in the values. As in Hive, an undefined variable stays as it is; its name is added to `undefined`.
// Errors: kInvalidArgument if variables refer to each other without end.
Result<std::string> SubstituteVariables(std::string_view text, const FindVariable& find, std::vector<std::string>* undefined);

}  // namespace tusk::sql::hive
