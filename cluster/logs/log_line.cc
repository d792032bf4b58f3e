#include "cluster/logs/log_line.h"

#include <charconv>
#include <cstdlib>
#include <ctime>

#include "common/text/json_fields.h"

namespace tusk::cluster {
namespace {

constexpr size_t kTimeLength = std::string_view("2026-03-01T12:00:00.123456Z").size();

std::optional<LogLine> ParseJsonLine(std::string_view text) {
  const auto document = text::ParseJson(text);
  const auto& json = text::ObjectOf(&document);
  const auto micros = ParseUtcMicros(text::TextOf(json, "ts"));
  const std::string level = text::TextOf(json, "level");
  if (!micros || level.empty() || kLogLevels.find(level[0]) == std::string_view::npos) return std::nullopt;
  LogLine line{*micros, level[0], text::TextOf(json, "component"), text::TextOf(json, "node"), {}, text::TextOf(json, "message")};
  line.json = true;
  line.source = text::TextOf(json, "file") + ":" + std::to_string(text::WholeOf(json, "line"));
  for (const auto& field : json) {
    const std::string_view name = field.key();
    static constexpr std::string_view kOwn[] = {"ts", "level", "component", "node", "file", "line", "message"};
    if (std::ranges::find(kOwn, name) != std::end(kOwn) || !field.value().is_string()) continue;
    line.message += " " + std::string(name) + "=" + text::TextOf(json, name);
  }
  return line;
}

bool IsWordOfNames(char c) { return std::isalnum(static_cast<unsigned char>(c)) != 0 || c == '_'; }

}  // namespace

std::optional<int64_t> ParseUtcMicros(std::string_view text) {
  if (text.size() != kTimeLength || text.back() != 'Z' || text[10] != 'T' || text[19] != '.') return std::nullopt;
  const auto number = [&](size_t at, size_t length) {
    int value = -1;
    const auto [end, error] = std::from_chars(text.data() + at, text.data() + at + length, value);
    return error == std::errc() && end == text.data() + at + length ? value : -1;
  };
  std::tm parts{};
  parts.tm_year = number(0, 4) - 1900;
  parts.tm_mon = number(5, 2) - 1;
  parts.tm_mday = number(8, 2);
  parts.tm_hour = number(11, 2);
  parts.tm_min = number(14, 2);
  parts.tm_sec = number(17, 2);
  const int micros = number(20, 6);
  if (parts.tm_year < 70 || parts.tm_mon < 0 || parts.tm_mon > 11 || parts.tm_mday < 1 || parts.tm_mday > 31 ||
      parts.tm_hour < 0 || parts.tm_hour > 23 || parts.tm_min < 0 || parts.tm_min > 59 || parts.tm_sec < 0 || parts.tm_sec > 60 ||
      micros < 0) {
    return std::nullopt;
  }
  return int64_t{::timegm(&parts)} * 1'000'000 + micros;
}

std::optional<LogLine> ParseLogLine(std::string_view text) {
  if (text.starts_with('{')) return ParseJsonLine(text);
  if (text.size() < kTimeLength + 3) return std::nullopt;
  const auto micros = ParseUtcMicros(text.substr(0, kTimeLength));
  const char level = text[kTimeLength + 1];
  const size_t end = text.find("] ");
  if (!micros || text[kTimeLength] != ' ' || kLogLevels.find(level) == std::string_view::npos || end == std::string_view::npos ||
      end < kTimeLength + 2) {
    return std::nullopt;
  }
  LogLine line{*micros, level, {}, {}, {}, std::string(text.substr(end + 2))};
  // " component node file:line": the first two may be missing.
  std::string_view names = text.substr(kTimeLength + 2, end - kTimeLength - 2);
  const size_t last = names.rfind(' ');
  line.source = names.substr(last == std::string_view::npos ? 0 : last + 1);
  names = names.substr(0, last == std::string_view::npos ? 0 : last);
  if (names.starts_with(' ')) names.remove_prefix(1);
  const size_t space = names.find(' ');
  line.component = names.substr(0, space);
  line.node = space == std::string_view::npos ? line.component : std::string(names.substr(space + 1));
  return line;
}

std::string KindOf(std::string_view message) {
  std::string kind;
  for (size_t i = 0; i < message.size();) {
    const char c = message[i];
    if (c == '/' && (i == 0 || !IsWordOfNames(message[i - 1]))) {  // a path
      while (i < message.size() && message[i] != ' ' && message[i] != ',' && message[i] != ';') ++i;
      kind += "/...";
      continue;
    }
    if (!IsWordOfNames(c)) {
      kind += c;
      ++i;
      continue;
    }
    const size_t begin = i;
    bool digits = false;
    while (i < message.size() && IsWordOfNames(message[i])) digits = (message[i] >= '0' && message[i] <= '9') || digits, ++i;
    if (!digits) {
      kind += message.substr(begin, i - begin);
    } else if (!kind.ends_with("#.") && !kind.ends_with("#:")) {  // an address is one #
      kind += '#';
    } else {
      kind.pop_back();
    }
  }
  return kind;
}

}  // namespace tusk::cluster
