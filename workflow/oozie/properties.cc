#include "workflow/oozie/properties.h"

#include "common/base/try.h"
#include "common/text/ascii.h"
#include "common/text/delimited.h"
#include "common/text/encoding.h"
#include "workflow/model/flow.h"

namespace tusk::flow::oozie {
namespace {

constexpr std::string_view kPropertyBlanks = " \t\f";

void SkipPropertyBlanks(std::string_view* text) {
  text->remove_prefix(std::min(text->find_first_not_of(kPropertyBlanks), text->size()));
}

Result<std::string> DecodeText(std::string_view bytes, std::string_view encoding) {
  TUSK_ASSIGN(text::TextDecoder decoder, text::TextDecoder::Make(encoding));
  std::string decoded;
  TUSK_TRY(decoder.Decode(bytes, true, &decoded));
  return decoded;
}

// Joins the lines that end with a backslash. A comment gives an empty line.
std::string TakeLogicalLine(std::string_view* text) {
  std::string joined;
  for (;;) {
    SkipPropertyBlanks(text);
    const std::string_view line = text->substr(0, text->find_first_of("\r\n"));
    text->remove_prefix(line.size());
    if (!text->empty()) text->remove_prefix(text->starts_with("\r\n") ? 2 : 1);
    if (joined.empty() && (line.starts_with('#') || line.starts_with('!'))) return "";
    const bool continues = (line.size() - (line.find_last_not_of('\\') + 1)) % 2 == 1;
    joined += line.substr(0, line.size() - (continues ? 1 : 0));
    if (!continues) return joined;
  }
}

// Takes characters up to the first of `ends` that is not escaped.
Result<std::string> TakeUnescaped(std::string_view* text, std::string_view ends) {
  std::string out;
  while (!text->empty() && ends.find(text->front()) == ends.npos) {
    // Escapes that follow each other are decoded together, because two may be a surrogate pair.
    std::string utf16;
    for (; text->starts_with("\\u"); text->remove_prefix(6)) {
      const std::string_view digits = text->substr(2, 4);
      if (digits.size() < 4 || std::ranges::any_of(digits, [](char c) { return text::HexDigitValue(c) < 0; }))
        return InvalidArgument("\\u needs four hexadecimal digits; write a backslash as \\\\");
      for (const size_t i : {0u, 2u})
        utf16 += static_cast<char>(text::HexDigitValue(digits[i]) * 16 + text::HexDigitValue(digits[i + 1]));
    }
    if (!utf16.empty()) {
      TUSK_ASSIGN(const std::string decoded, DecodeText(utf16, "UTF-16BE"));
      out += decoded;
      continue;
    }
    const bool is_escape = text->size() > 1 && text->front() == '\\';
    const char c = (*text)[is_escape ? 1 : 0];
    const size_t control = is_escape ? std::string_view("tnrf").find(c) : std::string_view::npos;
    out += control == std::string_view::npos ? c : "\t\n\r\f"[control];
    text->remove_prefix(is_escape ? 2 : 1);
  }
  return out;
}

struct PropertyExpander {
  const Properties& given;
  Properties expanded{};
  size_t bytes = 0;

  Status Expand(const std::string& name, std::string_view rest, int depth) {
    if (expanded.contains(name)) return OkStatus();
    if (depth > 20) return InvalidArgument("the property " + name + " refers to itself, or to others more than 20 deep");
    std::string value;
    for (size_t begin = rest.find("${"); begin != rest.npos; begin = rest.find("${")) {
      const size_t end = rest.find_first_of("}$ ", begin + 2);
      const auto found = end == rest.npos || rest[end] != '}' ? given.end() : given.find(rest.substr(begin + 2, end - begin - 2));
      const bool is_defined = found != given.end();
      value += rest.substr(0, is_defined ? begin : begin + 2);
      rest.remove_prefix(is_defined ? end + 1 : begin + 2);
      if (!is_defined) continue;
      TUSK_TRY(Expand(found->first, found->second, depth + 1));
      value += expanded[found->first];
      bytes += expanded[found->first].size();
      if (bytes > kMaxSourceBytes) return InvalidArgument("the properties grow beyond 4 MiB when " + name + " is expanded");
    }
    expanded[name] = value.append(rest);
    return OkStatus();
  }
};

}  // namespace

Result<Properties> ParseProperties(std::string_view bytes) {
  if (bytes.size() > kMaxSourceBytes) return InvalidArgument("the file is larger than 4 MiB");
  TUSK_ASSIGN(const std::string decoded, DecodeText(bytes, ""));
  std::string_view rest = decoded;
  if (rest.starts_with("\xEF\xBB\xBF")) rest.remove_prefix(3);
  Properties properties;
  while (!rest.empty()) {
    const std::string joined = TakeLogicalLine(&rest);
    if (joined.empty()) continue;
    std::string_view line = joined;
    TUSK_ASSIGN(const std::string name, TakeUnescaped(&line, "=: \t\f"));
    SkipPropertyBlanks(&line);
    if (line.starts_with('=') || line.starts_with(':')) line.remove_prefix(1);
    SkipPropertyBlanks(&line);
    auto value = TakeUnescaped(&line, "");
    if (!value.ok()) return value.status().WithContext(name);
    properties[name] = std::move(*value);
  }
  return properties;
}

Result<Properties> ExpandProperties(const Properties& properties) {
  PropertyExpander expander{properties};
  for (const auto& [name, value] : properties) TUSK_TRY(expander.Expand(name, value, 0));
  return std::move(expander.expanded);
}

std::string ValueOf(const Properties& properties, std::string_view name) {
  const auto found = properties.find(name);
  return found == properties.end() ? "" : std::string(text::Trim(found->second));
}

std::vector<std::string> SplitList(std::string_view list, std::string_view separators) {
  std::vector<std::string> parts;
  for (const std::string_view part : text::SplitNonEmpty(list, separators)) {
    if (!text::Trim(part).empty()) parts.emplace_back(text::Trim(part));
  }
  return parts;
}

}  // namespace tusk::flow::oozie
