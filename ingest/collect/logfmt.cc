// Pairs with spaces between them: key=value, key="a value", and a key alone, which is true. Values stay texts: whether 007 is a
// number is for who reads them to say.
#include <algorithm>
#include <cctype>

#include <boost/json/parse.hpp>
#include "ingest/collect/format.h"

namespace tusk::collect {
namespace {

// Writers escape as JSON does. Backslashes that JSON has no meaning for, as in C:\Users, stay.
std::string Unquoted(std::string_view quoted) {
  if (quoted.find('\\') != quoted.npos) {
    boost::json::error_code error;
    const boost::json::value text = boost::json::parse(quoted, error);
    if (!error) return std::string(text.get_string());
  }
  return std::string(quoted.substr(1, quoted.size() - 2));
}

}  // namespace

Status ConvertLogfmt(std::string_view line, std::string* out) {
  const auto is_blank = [](char c) { return c == ' ' || c == '\t'; };
  const auto take_until = [&line](const auto& is_end) {
    const std::string_view taken(line.begin(), std::ranges::find_if(line, is_end));
    line.remove_prefix(taken.size());
    return taken;
  };
  std::vector<std::string> keys;
  std::vector<std::optional<std::string>> values;
  for (take_until(std::not_fn(is_blank)); !line.empty(); take_until(std::not_fn(is_blank))) {
    if (keys.size() == kMaxFields) return InvalidArgument("more than " + std::to_string(kMaxFields) + " pairs");
    const std::string_view key = take_until([&](char c) { return c == '=' || is_blank(c); });
    const bool has_value = line.starts_with('=');
    if (key.empty() || key.find('"') != key.npos || (!has_value && std::isalpha(static_cast<unsigned char>(key[0])) == 0)) {
      return InvalidArgument("word " + std::to_string(keys.size() + 1) + " is no key=value");
    }
    AddUniqueName(key, &keys);
    std::optional<std::string>& value = values.emplace_back();
    if (!has_value) continue;
    line.remove_prefix(1);
    if (!line.starts_with('"')) {
      value = take_until(is_blank);
    } else if (const auto end = ClosingQuote(line)) {
      value = Unquoted(line.substr(0, *end + 1));
      line.remove_prefix(*end + 1);
    } else {
      return InvalidArgument("the value of " + keys.back() + " has no closing quote");
    }
  }
  if (std::ranges::none_of(values, &std::optional<std::string>::has_value)) return InvalidArgument("no key=value");
  JsonWriter(out).Object([&](JsonWriter& json) {
    for (size_t i = 0; i < keys.size(); ++i) json.Add(keys[i], values[i] ? JsonValue(*values[i]) : JsonValue(true));
  });
  return OkStatus();
}

}  // namespace tusk::collect
