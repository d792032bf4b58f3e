// The functions that Oozie allows in every expression (section 4.2.2 of its workflow specification).
#include <re2/re2.h>

#include <memory>

#include "common/base/json_text.h"
#include "common/base/try.h"
#include "common/java/regex.h"
#include "common/text/ascii.h"
#include "common/text/hex.h"
#include "workflow/oozie/expression.h"

namespace tusk::flow::oozie {
namespace {

using Groups = std::vector<re2::StringPiece>;

// Calls `visit` with the text before each match and the match's groups, and returns the text after the last match.
// RE2 needs linear time for a search, so that no expression can hold up the scheduler.
Result<std::string_view> ForEachMatch(const std::string& text, const std::string& pattern,
                                      const std::function<Status(std::string_view, const Groups&)>& visit) {
  const std::string context = "the regular expression " + pattern + " is not supported: ";
  const auto translated = java::TranslateRegex(pattern, {.engine = java::RegexEngine::kRe2, .only_text = text});
  if (!translated.ok()) return InvalidArgument(context + translated.status().message());
  const RE2 regex(*translated, RE2::Quiet);
  if (!regex.ok()) return InvalidArgument(context + regex.error());
  Groups groups(static_cast<size_t>(regex.NumberOfCapturingGroups()) + 1);
  size_t done = 0, matches = 0;
  for (size_t from = 0; from <= text.size();) {
    if (!regex.Match(text, from, text.size(), RE2::UNANCHORED, groups.data(), static_cast<int>(groups.size()))) break;
    if (++matches > 10'000) return InvalidArgument("the regular expression " + pattern + " matches more than 10000 times");
    const auto begin = static_cast<size_t>(groups[0].data() - text.data());
    TUSK_TRY(visit(std::string_view(text).substr(done, begin - done), groups));
    from = done = begin + groups[0].size();
    if (groups[0].empty()) from += done == text.size() ? 1 : std::max<size_t>(1, Utf8SequenceLength(text.substr(done, 4)));
  }
  return std::string_view(text).substr(done);
}

Result<Value> ReplaceAll(const Arguments& arguments) {
  if (IsNull(arguments[0]) || IsNull(arguments[1])) return arguments[0];
  const std::string text = ToText(arguments[0]), replacement = ToText(arguments[2]);
  std::string out;
  const auto replace = [&](std::string_view before, const Groups& groups) -> Status {
    out += before;
    for (std::string_view unread = replacement; !unread.empty();) {
      if (out.size() > kMaxValueBytes) return InvalidArgument("the result of replaceAll is larger than 1 MiB");
      TUSK_ASSIGN(const java::ReplacementPart part, java::TakeReplacementPart(&unread, groups.size() - 1));
      out += part.literal;
      if (part.group) out.append(groups[*part.group].begin(), groups[*part.group].end());
    }
    return OkStatus();
  };
  TUSK_ASSIGN(const std::string_view rest, ForEachMatch(text, ToText(arguments[1]), replace));
  return Value(out.append(rest));
}

Result<Value> AppendAll(const Arguments& arguments) {
  if (IsNull(arguments[0]) || IsNull(arguments[2])) return arguments[0];
  const std::string text = ToText(arguments[0]), suffix = ToText(arguments[1]), delimiter = ToText(arguments[2]);
  std::vector<std::string_view> parts;
  const auto split = [&](std::string_view before, const Groups& groups) {
    // In Java's split, an empty match at the beginning gives no part.
    if (!groups[0].empty() || groups[0].data() != text.data()) parts.push_back(before);
    return OkStatus();
  };
  TUSK_ASSIGN(const std::string_view rest, ForEachMatch(text, delimiter, split));
  parts.push_back(rest);
  // Java's split drops the empty parts at the end.
  while (!text.empty() && !parts.empty() && parts.back().empty()) parts.pop_back();
  std::string out = text.starts_with(delimiter) && !parts.empty() && !parts[0].empty() ? suffix : "";
  for (size_t i = 0; i < parts.size() && out.size() <= kMaxValueBytes; ++i)
    out += (i > 0 ? delimiter : "") + std::string(parts[i]) + suffix;
  return Value(std::move(out));
}

Result<Value> UrlEncode(const Arguments& arguments) {
  std::string out;
  for (const char c : ToText(arguments[0])) {
    if (text::ToLower(c) != text::ToUpper(c) || text::IsDigit(c) || std::string_view(".-*_ ").find(c) != std::string_view::npos) {
      out += c == ' ' ? '+' : c;
    } else {
      text::AppendUpperHexEscape("%", c, &out);
    }
  }
  return Value(std::move(out));
}

std::string JsonOfMap(const Properties& map) {
  std::string entries;
  for (const auto& [name, value] : map) entries += (entries.empty() ? "" : ",") + QuoteJson(name) + ":" + QuoteJson(value);
  return "{" + entries + "}";
}

std::string PropertiesOfMap(const Properties& map) {
  std::string out;
  const auto append = [&out](std::string_view text, char end) {
    for (const char c : text) {
      if (std::string_view("\\=:#! \t\n\r").find(c) != std::string_view::npos) out += '\\';
      out += c == '\n' ? 'n' : c == '\r' ? 'r' : c == '\t' ? 't' : c;
    }
    out += end;
  };
  for (const auto& [name, value] : map) append(name, '='), append(value, '\n');
  return out;
}

Function OfMap(std::string (*write)(const Properties&)) {
  return {1, [write](const Arguments& arguments) -> Result<Value> {
            const auto* const map = std::get_if<Properties>(&arguments[0]);
            if (map == nullptr) return InvalidArgument("expected a map, such as wf:actionData returns");
            return Value(write(*map));
          }};
}

}  // namespace

Scope::Scope(const Properties& variables_in)
    : variables(variables_in),
      functions{
          {"firstNotNull", {2, [](const Arguments& given) { return given[IsNull(given[0]) ? 1 : 0]; }}},
          {"concat", {2, [](const Arguments& given) { return Value(ToText(given[0]) + ToText(given[1])); }}},
          {"trim", {1, [](const Arguments& given) { return Value(std::string(text::Trim(ToText(given[0])))); }}},
          {"replaceAll", {3, ReplaceAll}},
          {"appendAll", {3, AppendAll}},
          {"urlEncode", {1, UrlEncode}},
          {"toJsonStr", OfMap(JsonOfMap)},
          {"toPropertiesStr", OfMap(PropertiesOfMap)},
          {"toConfigurationStr", OfMap([](const Properties& map) { return WriteXml(ConfigurationOf(map)); })},
      } {}

}  // namespace tusk::flow::oozie
