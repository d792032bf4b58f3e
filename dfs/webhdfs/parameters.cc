#include "dfs/webhdfs/parameters.h"

#include <algorithm>
#include <boost/algorithm/string.hpp>
#include <cctype>
#include <charconv>

#include "common/base/try.h"
#include "common/text/ascii.h"

namespace tusk::dfs::webhdfs {
namespace {

constexpr size_t kMaxUserBytes = 255;
constexpr size_t kShownBytes = 100;

template <class T>
std::optional<T> Parse(const std::string& text, int base) {
  T value{};
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), value, base);
  if (error != std::errc() || end != text.data() + text.size()) return std::nullopt;
  return value;
}

}  // namespace

Status InvalidParameter(std::string_view name, std::string_view value, std::string_view why) {
  return InvalidArgument("Invalid value for webhdfs parameter \"" + std::string(name) + "\": \"" +
                         std::string(value.substr(0, kShownBytes)) + "\" " + std::string(why));
}

Parameters::Parameters(const Query& query) {
  for (const auto& [name, value] : query) query_.emplace(text::ToLower(name), value);
}

std::string Parameters::Text(std::string_view name, std::string_view otherwise) const {
  const auto [first, end] = query_.equal_range(std::string(name));
  const std::string& last = first == end ? std::string() : std::prev(end)->second;
  return last.empty() ? std::string(otherwise) : last;
}

std::vector<std::string> Parameters::All(std::string_view name) const {
  std::vector<std::string> values;
  const auto [first, end] = query_.equal_range(std::string(name));
  for (auto at = first; at != end; ++at) values.push_back(at->second);
  return values;
}

Result<bool> Parameters::Flag(std::string_view name, bool otherwise) const {
  const std::string text = text::ToLower(Text(name, otherwise ? "true" : "false"));
  if (text != "true" && text != "false") return InvalidParameter(name, text, "is neither true nor false");
  return text == "true";
}

Result<uint32_t> Parameters::Words(std::string_view name, std::span<const std::string_view> known) const {
  const std::string text = Text(name);
  if (text.empty()) return 0;
  std::vector<std::string> words;
  boost::algorithm::split(words, text, boost::algorithm::is_any_of(","));
  uint32_t found = 0;
  for (std::string& word : words) {
    word = text::ToUpper(text::Trim(word));
    const auto at = std::find(known.begin(), known.end(), word);
    if (at == known.end()) {
      std::string allowed;
      for (const std::string_view allowed_word : known) (allowed += ' ') += allowed_word;
      return InvalidParameter(name, text, "is not made of these words, separated by commas:" + allowed);
    }
    found |= 1U << (at - known.begin());
  }
  return found;
}

std::string Parameters::Given(std::string_view name, std::string_view otherwise) const {
  const std::string text = Text(name);
  return text.empty() || text == "null" ? std::string(otherwise) : text;
}

Result<uint64_t> Parameters::Number(std::string_view name, uint64_t otherwise, uint64_t most) const {
  const std::string text = Given(name);
  if (text.empty()) return otherwise;
  const auto value = Parse<uint64_t>(text, 10);
  if (!value || *value > most) return InvalidParameter(name, text, "is not a number from 0 to " + std::to_string(most));
  return *value;
}

Result<int64_t> Parameters::Time(std::string_view name) const {
  const std::string text = Given(name, "-1");
  const auto value = Parse<int64_t>(text, 10);
  if (!value || *value < -1) return InvalidParameter(name, text, "is not a time in milliseconds since 1970");
  return *value;
}

Result<std::optional<uint16_t>> Parameters::Permission(std::string_view name) const {
  const std::string text = Given(name);
  if (text.empty()) return std::optional<uint16_t>();
  const auto value = Parse<uint16_t>(text, 8);
  if (!value || *value > 01777) return InvalidParameter(name, text, "is not an octal number from 0 to 1777");
  return value;
}

Result<std::optional<NewMode>> Parameters::Mode(uint16_t otherwise) const {
  TUSK_ASSIGN(const auto mode, Permission("permission"));
  TUSK_ASSIGN(const auto unmasked, Permission("unmaskedpermission"));
  if (!mode && !unmasked) return std::optional<NewMode>();
  const uint16_t masked = mode.value_or(otherwise);
  return std::optional<NewMode>(NewMode{masked, unmasked.value_or(masked)});
}

Result<std::string> Parameters::User(std::string_view otherwise) const {
  std::string user = Text("user.name", otherwise);
  const auto allowed = [](unsigned char c) { return std::isalnum(c) || c == '_' || c == '.' || c == '-' || c == '$'; };
  if (user.size() > kMaxUserBytes || !std::all_of(user.begin(), user.end(), allowed) || user.starts_with('-') ||
      user.starts_with('.')) {
    return InvalidParameter("user.name", user, "is not a user name");
  }
  return user;
}

}  // namespace tusk::dfs::webhdfs
