// Finds the placeholders ${...} of a script, and writes values into their places so that they stay text, whatever they contain.
//
// A shell never sees a value in its script: it gets a reference to an environment variable. So a mistake about the quotes around a
// placeholder cannot execute a value.
//
// Errors: kInvalidArgument.
// Thread: pure functions.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "common/base/result.h"
#include "workflow/model/run.h"

namespace tusk::flow {

enum class Language { kText, kPath, kForeignSql, kShell, kSql, kHive, kPig };

enum class Quoting {
  kDollar,  // This is no placeholder, but the first $ of $${, which is dropped.
  kNone,
  kPath,
  kShellWord,
  kShellDoubleQuotes,
  kShellSingleQuotes,
  kShellArithmetic,
  kSqlValue,
  kSqlString,
  kSqlEscapeString,
  kSqlName,
  kJavaValue,  // Hive and Pig have Java's escapes.
  kJavaString,
};

struct Slot {
  size_t begin = 0, end = 0;
  Quoting quoting = Quoting::kNone;
  // The text is read as code once more, by rules that are not known here, so only plain words and numbers may be put in.
  bool is_code = false;
};

// Placeholders in comments are left out.
Result<std::vector<Slot>> FindSlots(std::string_view text, Language language);

// Returns what replaces the slot. A shell's values are added to `environment`.
Result<std::string> QuoteValue(const Slot& slot, const std::string& value, bool is_number, Properties* environment);

// Accepts 12, -0.5 and 1e+20.
bool IsNumberText(std::string_view text);

// What the scanners of all languages share.
struct SlotScanner {
  std::string_view text;
  size_t at = 0;
  std::vector<Slot> slots{};
  Status error{};
  // Unless it is before `at`, this is the position of the next $. It saves a search for each string.
  size_t next_dollar = 0;

  bool AtEnd() const { return at >= text.size() || !error.ok(); }
  char Peek(size_t ahead = 0) const { return at + ahead < text.size() ? text[at + ahead] : '\0'; }
  bool Sees(std::string_view word) const { return at < text.size() && text.substr(at).starts_with(word); }
  void SkipLine() { at = std::min(text.find('\n', at), text.size()); }
  // If a placeholder or $${ begins here, this records it and moves past it.
  bool TakeSlot(Quoting quoting, bool is_code = false);
  // Sets the error, which is about the last slot.
  void Refuse(const std::string& reason);
};

void ScanShell(SlotScanner& scanner);
void ScanSql(SlotScanner& scanner);
void ScanHiveOrPig(SlotScanner& scanner, Language language);

bool IsNameCharacter(char c);

}  // namespace tusk::flow
