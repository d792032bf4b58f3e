#include "sqlgateway/tools/shell/script_scanner.h"

#include <algorithm>
#include <array>

#include "common/text/ascii.h"

namespace tusk::sql::shell {
namespace {

bool IsBlank(char c) { return c == ' ' || (c >= '\t' && c <= '\r'); }
bool BeginsName(char c) {
  return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || c == '_' || static_cast<uint8_t>(c) >= 0x80;
}

// Their arguments go to the end of the line, whatever backslashes are in them.
bool TakesWholeLine(std::string_view command) {
  static constexpr std::array<std::string_view, 4> kCommands = {"\\copy", "\\!", "\\h", "\\help"};
  return std::find(kCommands.begin(), kCommands.end(), command.substr(0, command.find_first_of(" \t\n"))) != kCommands.end();
}

// CREATE [OR REPLACE] FUNCTION or PROCEDURE, whose body may be BEGIN ATOMIC ... END with semicolons in it.
bool CreatesRoutine(const std::vector<std::string>& words) {
  if (words.size() < 2 || words[0] != "create") return false;
  const size_t at = words[1] == "or" ? 3 : 1;
  return at < words.size() && (words[at] == "function" || words[at] == "procedure");
}

}  // namespace

void ScriptScanner::Add(std::string_view lines, size_t number) {
  input_.erase(0, at_);
  at_ = 0;
  const auto left = static_cast<size_t>(std::count(input_.begin(), input_.end(), '\n'));
  if (number != 0) line_ = number - left;
  input_.append(lines);
}

void ScriptScanner::Drop(size_t size) {
  size = std::min(size, input_.size() - at_);
  line_ += static_cast<size_t>(
      std::count(input_.begin() + static_cast<ptrdiff_t>(at_), input_.begin() + static_cast<ptrdiff_t>(at_ + size), '\n'));
  at_ += size;
}

void ScriptScanner::Take(size_t size) {
  if (statement_.text.empty()) statement_.line = line_;
  statement_.text.append(input_, at_, size);
  Drop(size);
}

void ScriptScanner::CloseStatement() {
  statement_ = {};
  has_words_ = false;
  span_ = {};
  parentheses_ = bodies_ = 0;
  first_words_.clear();
}

std::optional<ScriptPart> ScriptScanner::TakeOpen() {
  std::optional<ScriptPart> part;
  if (has_words_) part = std::move(statement_);
  CloseStatement();
  return part;
}

char ScriptScanner::WaitsFor() const {
  if (span_.is_open()) return span_.closer.front();
  if (parentheses_ > 0) return '(';
  return statement_.text.empty() ? '=' : '-';
}

bool ScriptScanner::TakeSpan() {
  if (span_.is_open()) {
    text::ContinueSqlSpan(input_, at_, &span_);
  } else {
    span_ = text::ScanSqlSpan(input_, at_, text::kPostgresSyntax);
  }
  if (span_.kind == text::SqlSpan::Kind::kNone) return false;
  if (!span_.is_comment()) has_words_ = true;
  Take(span_.end - at_);
  return true;
}

void ScriptScanner::ScanWord() {
  size_t size = 1;
  while (BeginsName(At(size)) || text::IsDigit(At(size)) || At(size) == '$') ++size;
  std::string word = input_.substr(at_, size);
  word = text::ToLower(word);
  Take(size);
  has_words_ = true;
  if (parentheses_ > 0) return;
  if (first_words_.size() < 4) first_words_.push_back(word);
  if (!CreatesRoutine(first_words_)) return;
  if (word == "begin" || (word == "case" && bodies_ > 0)) ++bodies_;
  if (word == "end" && bodies_ > 0) --bodies_;
}

std::optional<ScriptPart> ScriptScanner::ScanCommand() {
  if (At(1) == '\\') return Drop(2), std::nullopt;  // ends a command's arguments
  if (At(1) == ';') {                               // a semicolon that does not send
    Drop(1);
    Take(1);
    return std::nullopt;
  }
  ScriptPart part{ScriptPart::Kind::kCommand, {}, line_};
  const bool whole_line = TakesWholeLine(std::string_view(input_).substr(at_));
  size_t size = 1;
  char quote = '\0';
  for (; at_ + size < input_.size() && At(size) != '\n'; ++size) {
    const char c = At(size);
    if (whole_line) continue;
    if (quote != '\0') {
      if (c == '\\' && quote == '\'' && At(size + 1) != '\n' && At(size + 1) != '\0') {
        ++size;
      } else if (c == quote) {
        quote = '\0';
      }
    } else if (c == '\'' || c == '"') {
      quote = c;
    } else if (c == '\\' && size > 1) {
      break;
    }
  }
  part.text = input_.substr(at_, size);
  while (part.text.size() > 1 && IsBlank(part.text.back())) part.text.pop_back();
  Drop(At(size) == '\n' ? size + 1 : size);
  return part;
}

std::optional<ScriptPart> ScriptScanner::Next() {
  while (at_ < input_.size()) {
    if (TakeSpan()) continue;
    const char c = At(0);
    if (IsBlank(c)) {
      statement_.text.empty() ? Drop(1) : Take(1);
    } else if (BeginsName(c)) {
      ScanWord();
    } else if (c == '\\') {
      if (auto command = ScanCommand()) return command;
    } else if (c == ';' && EndsStatement()) {
      Take(1);
      if (auto statement = TakeOpen()) return statement;
    } else {
      has_words_ = true;
      if (c == '(') ++parentheses_;
      if (c == ')' && parentheses_ > 0) --parentheses_;
      size_t size = 1;
      // 1e5 is no name, and what follows a number is no dollar quote.
      if (text::IsDigit(c)) {
        while (text::IsDigit(At(size)) || BeginsName(At(size))) ++size;
      }
      Take(size);
    }
  }
  return std::nullopt;
}

}  // namespace tusk::sql::shell
