#include "ingest/collect/format.h"

#include <algorithm>

#include <boost/json/basic_parser_impl.hpp>
#include "common/base/json_text.h"
#include "common/text/ascii.h"

namespace tusk::collect {
namespace {

constexpr std::pair<std::string_view, Format> kFormatNames[] = {
    {"lines", Format::kLines},      {"json", Format::kJson},    {"logfmt", Format::kLogfmt}, {"nginx", Format::kAccessLog},
    {"apache", Format::kAccessLog}, {"csv", Format::kCsv},      {"syslog", Format::kSyslog}, {"multiline", Format::kMultiline},
    {"cri", Format::kCri},          {"docker", Format::kDocker}};

// The handler, with Boost.JSON's names, of a parser that only checks the syntax.
struct IgnoredJson {
  using Error = boost::json::error_code;
  using Text = boost::json::string_view;
  static constexpr size_t max_array_size = SIZE_MAX, max_object_size = SIZE_MAX, max_string_size = SIZE_MAX,
                          max_key_size = SIZE_MAX;

  static bool on_document_begin(Error&) { return true; }
  static bool on_document_end(Error&) { return true; }
  static bool on_array_begin(Error&) { return true; }
  static bool on_array_end(size_t, Error&) { return true; }
  static bool on_object_begin(Error&) { return true; }
  static bool on_object_end(size_t, Error&) { return true; }
  static bool on_string_part(Text, size_t, Error&) { return true; }
  static bool on_string(Text, size_t, Error&) { return true; }
  static bool on_key_part(Text, size_t, Error&) { return true; }
  static bool on_key(Text, size_t, Error&) { return true; }
  static bool on_number_part(Text, Error&) { return true; }
  static bool on_int64(int64_t, Text, Error&) { return true; }
  static bool on_uint64(uint64_t, Text, Error&) { return true; }
  static bool on_double(double, Text, Error&) { return true; }
  static bool on_bool(bool, Error&) { return true; }
  static bool on_null(Error&) { return true; }
  static bool on_comment_part(Text, Error&) { return true; }
  static bool on_comment(Text, Error&) { return true; }
};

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
  boost::json::basic_parser<IgnoredJson> parser(boost::json::parse_options{.max_depth = 100});
  boost::json::error_code error;
  const size_t parsed = parser.write_some(/*more=*/false, line.data(), line.size(), error);
  if (!error && parsed < line.size()) error = boost::json::error::extra_data;
  if (error) return InvalidArgument("not JSON: " + error.message());
  if (!line.starts_with('{') && !text::Trim(line).starts_with('{')) return InvalidArgument("JSON, but no object");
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

JsonValue TextOrNull(std::string_view text) { return IsAbsent(text) ? JsonValue(kJsonNull) : JsonValue(text); }

std::string_view TakeWord(std::string_view* text) {
  const std::string_view word = text->substr(0, text->find(' '));
  text->remove_prefix(std::min(word.size() + 1, text->size()));
  return word;
}

std::optional<size_t> ClosingQuote(std::string_view text) {
  for (size_t at = text.find('"', 1); at != text.npos; at = text.find('"', at + 1)) {
    size_t backslashes = 0;
    while (backslashes + 1 < at && text[at - backslashes - 1] == '\\') ++backslashes;
    if (backslashes % 2 == 0) return at;
  }
  return std::nullopt;
}

}  // namespace tusk::collect
