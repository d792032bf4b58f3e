#include "sqlgateway/values/strings/regex_functions.h"

#include <algorithm>
#include <memory>
#include <utility>

#include "common/base/try.h"
#include "sqlgateway/values/protocol/sql_error.h"
#include "sqlgateway/values/strings/regex.h"
#include "sqlgateway/values/strings/utf8.h"

namespace tusk::sql::strings {
namespace {

// The result stays valid until the thread's next call.
Result<Regex*> CachedRegex(std::string_view pattern, RegexFlags flags) {
  constexpr size_t kCachedPatterns = 32;
  struct Entry {
    std::string pattern{};
    RegexFlags flags{};
    std::unique_ptr<Regex> regex{};
  };
  thread_local std::vector<Entry> cache;
  for (const Entry& entry : cache) {
    if (entry.pattern == pattern && entry.flags == flags) return entry.regex.get();
  }
  TUSK_ASSIGN(auto regex, Regex::Compile(pattern, flags));
  if (cache.size() == kCachedPatterns) cache.erase(cache.begin());
  cache.push_back({std::string(pattern), flags, std::move(regex)});
  return cache.back().regex.get();
}

Status CheckRegexParameter(std::string_view name, int32_t value, int32_t min, int32_t max = INT32_MAX) {
  if (value >= min && value <= max) return OkStatus();
  return Refuse(sqlstate::kInvalidParameter,
                "invalid value for parameter \"" + std::string(name) + "\": " + std::to_string(value));
}

// Steps through the matches of a search, which do not overlap.
class MatchCursor {
 public:
  // `function` names the caller if it does not accept the flag g, and is empty otherwise.
  static Result<MatchCursor> Open(const RegexSearch& search, std::string_view function) {
    TUSK_TRY(CheckRegexParameter("start", search.start, 1));
    TUSK_ASSIGN(const RegexFlags flags, ParseRegexFlags(search.flags));
    if (flags.is_global && !function.empty())
      return Refuse(sqlstate::kInvalidParameter, std::string(function) + "() does not support the \"global\" option");
    MatchCursor cursor;
    TUSK_ASSIGN(cursor.regex_, CachedRegex(search.pattern, flags));
    cursor.text_ = search.text;
    cursor.is_global_ = flags.is_global;
    const auto skipped = static_cast<size_t>(search.start - 1);
    if (skipped > 0) cursor.from_ = skipped > CountCharacters(search.text) ? SIZE_MAX : PrefixBytes(search.text, skipped);
    return cursor;
  }

  Result<bool> Next(bool needs_groups) {
    if (from_ > text_.size()) return false;
    TUSK_ASSIGN(const bool is_found, regex_->Find(text_, from_, needs_groups));
    if (!is_found) return false;
    from_ = match().end;
    if (match().begin == from_) from_ += std::max<size_t>(PrefixBytes(text_.substr(from_), 1), 1);
    return true;
  }

  // Returns a group of the match with the given number. If the pattern has no groups, group 1 is the whole match.
  Result<std::optional<Span>> FindGroup(int32_t occurrence, int32_t group) {
    TUSK_TRY(CheckRegexParameter("n", occurrence, 1));
    TUSK_TRY(CheckRegexParameter("subexpr", group, 0));
    for (; occurrence > 0; --occurrence) {
      TUSK_ASSIGN(const bool is_found, Next(occurrence == 1 && group > 0));
      if (!is_found) return std::optional<Span>();
    }
    return regex_->group(group == 1 && regex_->group_count() == 0 ? 0 : static_cast<size_t>(group));
  }

  bool is_global() const { return is_global_; }
  Span match() const { return *regex_->group(0); }
  std::optional<std::string_view> TextOf(std::optional<Span> span) const {
    return span ? std::optional(text_.substr(span->begin, span->end - span->begin)) : std::nullopt;
  }
  std::optional<std::string_view> GroupText(size_t number) const { return TextOf(regex_->group(number)); }
  MatchedGroups Groups() const {
    MatchedGroups groups;
    for (size_t number = regex_->group_count() == 0 ? 0 : 1; number <= regex_->group_count(); ++number)
      groups.push_back(GroupText(number));
    return groups;
  }

 private:
  Regex* regex_ = nullptr;
  std::string_view text_;
  size_t from_ = 0;
  bool is_global_ = false;
};

// In the replacement, \1 to \9 stand for groups, \& for the match and \\ for a backslash. Any other backslash is an ordinary character.
void AppendRegexReplacement(const MatchCursor& cursor, std::string_view replacement, std::string* out) {
  for (size_t i = 0; i < replacement.size(); ++i) {
    const char escaped = replacement[i] == '\\' && i + 1 < replacement.size() ? replacement[i + 1] : '\0';
    if (escaped == '&' || (escaped >= '1' && escaped <= '9')) {
      out->append(cursor.GroupText(escaped == '&' ? 0 : static_cast<size_t>(escaped - '0')).value_or(""));
      ++i;
    } else {
      out->push_back(replacement[i]);
      if (escaped == '\\') ++i;
    }
  }
}

}  // namespace

Result<bool> RegexpLike(const RegexSearch& search) {
  TUSK_ASSIGN(MatchCursor cursor, MatchCursor::Open(search, "regexp_like"));
  return cursor.Next(false);
}

Result<int32_t> RegexpCount(const RegexSearch& search) {
  TUSK_ASSIGN(MatchCursor cursor, MatchCursor::Open(search, "regexp_count"));
  for (int32_t count = 0;; ++count) {
    TUSK_ASSIGN(const bool is_found, cursor.Next(false));
    if (!is_found) return count;
  }
}

Result<int32_t> RegexpInstr(const RegexSearch& search, int32_t occurrence, int32_t end_option, int32_t group) {
  TUSK_TRY(CheckRegexParameter("endoption", end_option, 0, 1));
  TUSK_ASSIGN(MatchCursor cursor, MatchCursor::Open(search, "regexp_instr"));
  TUSK_ASSIGN(const std::optional<Span> span, cursor.FindGroup(occurrence, group));
  return span ? static_cast<int32_t>(CountCharacters(search.text.substr(0, end_option == 1 ? span->end : span->begin)) + 1) : 0;
}

Result<std::optional<std::string_view>> RegexpSubstr(const RegexSearch& search, int32_t occurrence, int32_t group) {
  TUSK_ASSIGN(MatchCursor cursor, MatchCursor::Open(search, "regexp_substr"));
  TUSK_ASSIGN(const std::optional<Span> span, cursor.FindGroup(occurrence, group));
  return cursor.TextOf(span);
}

Result<std::optional<std::string_view>> RegexpSubstring(const RegexSearch& search) { return RegexpSubstr(search, 1, 1); }

Result<std::optional<MatchedGroups>> RegexpMatch(const RegexSearch& search) {
  TUSK_ASSIGN(MatchCursor cursor, MatchCursor::Open(search, "regexp_match"));
  TUSK_ASSIGN(const bool is_found, cursor.Next(true));
  return is_found ? std::optional(cursor.Groups()) : std::nullopt;
}

Result<std::vector<MatchedGroups>> RegexpMatches(const RegexSearch& search) {
  TUSK_ASSIGN(MatchCursor cursor, MatchCursor::Open(search, ""));
  std::vector<MatchedGroups> matches;
  do {
    TUSK_ASSIGN(const bool is_found, cursor.Next(true));
    if (!is_found) break;
    matches.push_back(cursor.Groups());
  } while (cursor.is_global());
  return matches;
}

Result<std::string> RegexpReplace(const RegexSearch& search, std::string_view replacement, std::optional<int32_t> occurrence) {
  TUSK_ASSIGN(MatchCursor cursor, MatchCursor::Open(search, ""));
  const int32_t wanted = occurrence.value_or(cursor.is_global() ? 0 : 1);
  TUSK_TRY(CheckRegexParameter("n", wanted, 0));
  const bool needs_groups = replacement.find('\\') != replacement.npos;
  std::string replaced;
  size_t copied = 0;
  for (int64_t count = 1; wanted == 0 || count <= wanted; ++count) {
    TUSK_ASSIGN(const bool is_found, cursor.Next(needs_groups));
    if (!is_found) break;
    if (count < wanted) continue;
    replaced.append(search.text.substr(copied, cursor.match().begin - copied));
    AppendRegexReplacement(cursor, replacement, &replaced);
    TUSK_TRY(CheckValueSize(replaced.size()));
    copied = cursor.match().end;
  }
  replaced.append(search.text.substr(copied));
  return replaced;
}

Result<std::vector<std::string_view>> RegexpSplit(const RegexSearch& search) {
  TUSK_ASSIGN(MatchCursor cursor, MatchCursor::Open(search, "regexp_split_to_array"));
  std::vector<std::string_view> fields;
  size_t field_begin = 0;
  while (true) {
    TUSK_ASSIGN(const bool is_found, cursor.Next(false));
    if (!is_found) break;
    // An empty match at either end of the text, or right after another match, does not split.
    if (cursor.match().begin == search.text.size() || cursor.match().end == field_begin) continue;
    fields.push_back(search.text.substr(field_begin, cursor.match().begin - field_begin));
    field_begin = cursor.match().end;
  }
  fields.push_back(search.text.substr(field_begin));
  return fields;
}

}  // namespace tusk::sql::strings
