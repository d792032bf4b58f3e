// Finds where statements end: at semicolons that stand outside of quotes, comments, parentheses and bodies of functions; and the
// backslash commands between them.
//
// It takes a script line by line, so that a statement runs before the next line is read: what follows may be data for it.
// Thread: one.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "common/text/sql_span.h"

namespace tusk::sql::shell {

struct ScriptPart {
  enum class Kind { kStatement, kCommand };
  Kind kind = Kind::kStatement;
  std::string text;  // a statement with its semicolon, or a command from its backslash on
  size_t line = 1;   // in which it begins
  bool operator==(const ScriptPart&) const = default;
};

class ScriptScanner {
 public:
  // Whole ones; the last of a script may lack its "\n". `number`: of the first of them, when others than this have taken lines; else 0.
  void Add(std::string_view lines, size_t number = 0);
  std::optional<ScriptPart> Next();  // nothing: needs another line

  // The statement that has no semicolon yet; nothing if it is of blanks and comments only. Takes it away.
  std::optional<ScriptPart> TakeOpen();
  const std::string& open() const { return statement_.text; }
  // What the open statement waits for: ' " or $ for the end of a quote, * of a comment, ( of a parenthesis, - for a semicolon; = when
  // there is none.
  char WaitsFor() const;

 private:
  char At(size_t ahead) const { return at_ + ahead < input_.size() ? input_[at_ + ahead] : '\0'; }
  void Take(size_t size);  // into the statement
  void Drop(size_t size);
  // Takes the string, name or comment that begins or goes on here, and returns whether there is one.
  bool TakeSpan();
  void ScanWord();
  std::optional<ScriptPart> ScanCommand();
  bool EndsStatement() const { return parentheses_ == 0 && bodies_ == 0; }
  void CloseStatement();

  std::string input_;  // from at_ on not looked at yet
  size_t at_ = 0, line_ = 1;
  ScriptPart statement_;
  bool has_words_ = false;  // more than blanks and comments
  // The last string, name or comment, which may go on in the next line.
  text::SqlSpan span_;
  size_t parentheses_ = 0, bodies_ = 0;
  std::vector<std::string> first_words_;  // up to four
};

}  // namespace tusk::sql::shell
