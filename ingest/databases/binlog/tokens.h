// Cuts a statement of MySQL into words, names, strings and single signs. Comments are dropped, except that the contents of
// /*! ... */ and /*M! ... */ count.
//
// Thread: a value. Tokens are read as they are needed, so a long statement costs no memory.
#pragma once

#include <initializer_list>
#include <string>
#include <string_view>

namespace tusk::databases::binlog {

class Tokens {
 public:
  Tokens(std::string_view sql, bool has_backslash_escapes) : rest_(sql), has_backslash_escapes_(has_backslash_escapes) { Take(); }

  bool at_end() const { return kind_ == Kind::kEnd; }
  // Text in double quotes counts as a name, which it is under ANSI_QUOTES.
  bool at_name() const { return kind_ == Kind::kWord || kind_ == Kind::kQuotedName; }
  bool at_word() const { return kind_ == Kind::kWord; }
  bool at_string() const { return kind_ == Kind::kString; }
  // Returns whether the current token is one of these keywords or signs.
  bool At(std::initializer_list<std::string_view> words) const;
  // Skips the current token if At says so.
  bool Skip(std::initializer_list<std::string_view> words);
  // Returns the current token without its quotes, and moves on.
  std::string Take();

 private:
  enum class Kind { kEnd, kWord, kQuotedName, kString, kSign };

  void SkipSpaceAndComments();
  void ReadQuoted();

  std::string_view rest_;
  bool has_backslash_escapes_;
  bool in_executable_comment_ = false;
  Kind kind_ = Kind::kEnd;
  std::string text_;
};

}  // namespace tusk::databases::binlog
