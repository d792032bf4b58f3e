#include "ingest/collect/format.h"

#include <algorithm>
#include <array>

#include <boost/json/monotonic_resource.hpp>
#include <boost/json/parse.hpp>
#include "common/base/json_text.h"
#include "common/text/ascii.h"

namespace tusk::collect {
namespace {

constexpr std::pair<std::string_view, Format> kFormatNames[] = {
    {"lines", Format::kLines},      {"json", Format::kJson},    {"logfmt", Format::kLogfmt}, {"nginx", Format::kAccessLog},
    {"apache", Format::kAccessLog}, {"csv", Format::kCsv},      {"syslog", Format::kSyslog}, {"multiline", Format::kMultiline},
    {"cri", Format::kCri},          {"docker", Format::kDocker}};

}  // namespace

Result<Format> FormatNamed(std::string_view name) {
  std::string all;
  for (const auto& [known, format] : kFormatNames) {
    if (text::EqualsIgnoreCase(name, known)) return format;
    all.append(all.empty() ? "" : ", ").append(known);
  }
  return InvalidArgument("there is no format " + QuoteJson(name) + "; take one of " + all);
}

std::string_view NameOf(Format format) {
  return std::ranges::find(kFormatNames, format, &std::pair<std::string_view, Format>::second)->first;
}

Status ConvertJson(std::string_view line, std::string* out) {
  std::array<unsigned char, 8 << 10> room;  // most lines need no allocation
  boost::json::monotonic_resource memory(room.data(), room.size());
  boost::json::error_code error;
  const boost::json::value value = boost::json::parse(line, error, &memory, {.max_depth = 100});
  if (error) return InvalidArgument("not JSON: " + error.message());
  if (!value.is_object()) return InvalidArgument("JSON, but no object");
  out->append(line);
  return OkStatus();
}

void AddUniqueName(std::string_view name, std::vector<std::string>* names) {
  std::string unique(name);
  if (std::ranges::find(*names, unique) != names->end()) {
    const std::string stem = unique + "_";
    // Counting on from those that are there keeps a thousand equal names from taking a million tries.
    auto number = std::ranges::count_if(*names, [&](const std::string& other) { return other.starts_with(stem); }) + 2;
    do unique = stem + std::to_string(number++);
    while (std::ranges::find(*names, unique) != names->end());
  }
  names->push_back(std::move(unique));
}

JsonValue TextOrNull(std::string_view text) { return text.empty() || text == "-" ? JsonValue(kJsonNull) : JsonValue(text); }

std::string_view TakeWord(std::string_view* text) {
  const std::string_view word = text->substr(0, text->find(' '));
  text->remove_prefix(std::min(word.size() + 1, text->size()));
  return word;
}

std::optional<size_t> ClosingQuote(std::string_view text) {
  for (size_t at = 1; at < text.size(); at += text[at] == '\\' ? 2 : 1) {
    if (text[at] == '"') return at;
  }
  return std::nullopt;
}

}  // namespace tusk::collect
