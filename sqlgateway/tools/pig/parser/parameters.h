// Pig's preprocessor: parameters from -p, -param_file, %declare and %default, which are replaced as text.
//
// Errors: kInvalidArgument with line and column.
// Thread: one.
#pragma once

#include <functional>
#include <map>
#include <string>
#include <string_view>

#include "common/base/result.h"
#include "sqlgateway/tools/pig/parser/source_text.h"

namespace tusk::sql::pig {

// The limit for a file, and for a text after its parameters have been replaced.
inline constexpr size_t kMaxScriptBytes = 4 << 20;

// Runs a command that stood in back quotes, and returns its output.
using CommandOutput = std::function<Result<std::string>(const std::string& command)>;

class Parameters {
 public:
  explicit Parameters(CommandOutput run) : run_(std::move(run)) {}

  void Set(const std::string& name, std::string value) { values_[name] = std::move(value); }
  // Reads lines of the form name=value.
  Status ReadAssignments(const SourceText& source);
  // Obeys and removes %declare and %default, and replaces $name and ${name} outside of comments and definitions of macros.
  Result<SourceText> Substitute(const SourceText& source);

 private:
  // The position in a text that is being read.
  struct Cursor;
  Status Replace(const SourceText& source, size_t begin, size_t end, SourceText* out) const;
  Status TakeValue(Cursor* cursor, bool is_directive, const std::string& name, bool overwrite);
  Status TakeDirective(Cursor* cursor);

  CommandOutput run_;
  std::map<std::string, std::string, std::less<>> values_;
};

// Returns whether a statement that begins with this word, in lower case, ends with its line.
bool IsShellVerb(std::string_view word);

}  // namespace tusk::sql::pig
