#include "ingest/collect/joined_lines.h"

#include <regex.h>

#include <algorithm>
#include <array>
#include <memory>
#include <optional>

#include <boost/json/parse.hpp>

#include "common/base/utf8.h"
#include "common/text/encoding.h"

namespace tusk::collect {
namespace {

// Only the beginning of a line is matched, which bounds the time that a pattern can take.
constexpr size_t kMatchedLineBytes = 1024;

struct ContainerLine {
  std::string time{}, stream{}, message{};
  bool is_partial = false;
};

// For example "2026-12-25T10:00:00.000000000Z stdout F the text". The tag P marks a line that goes on.
std::optional<ContainerLine> ParseCriLine(std::string_view line) {
  const std::string_view time = TakeWord(&line), stream = TakeWord(&line), tags = TakeWord(&line);
  const std::string_view tag = tags.substr(0, tags.find_first_of(":\r"));
  // A long line is split at any byte, so a CR at the end of a part belongs to the message.
  if (tag == "F" && line.ends_with('\r')) line.remove_suffix(1);
  if (time.find('T') == time.npos || !IsUtf8(time) || (stream != "stdout" && stream != "stderr") || (tag != "F" && tag != "P"))
    return std::nullopt;
  return ContainerLine{std::string(time), std::string(stream), std::string(line), tag == "P"};
}

// For example {"log":"the text\n","stream":"stdout","time":"2026-12-25T10:00:00Z"}. Without the line feed, the line goes on.
std::optional<ContainerLine> ParseDockerLine(std::string_view line) {
  boost::json::error_code error;
  const boost::json::value value = boost::json::parse(line, error);
  if (error || !value.is_object()) return std::nullopt;
  ContainerLine parsed;
  for (const auto& [name, to] : {std::pair("time", &parsed.time), {"stream", &parsed.stream}, {"log", &parsed.message}}) {
    const boost::json::value* const member = value.get_object().if_contains(name);
    if (member == nullptr || !member->is_string()) return std::nullopt;
    to->assign(member->get_string().data(), member->get_string().size());
  }
  parsed.is_partial = !parsed.message.ends_with('\n');
  if (!parsed.is_partial) parsed.message.pop_back();
  return parsed;
}

std::optional<ContainerLine> ParseContainerLine(Format format, std::string_view line) {
  return format == Format::kCri ? ParseCriLine(line) : ParseDockerLine(line);
}

bool ContinuesMultiline(const StartsRecord& starts, std::string_view line) {
  if (line.ends_with('\r')) line.remove_suffix(1);
  if (starts) return !starts(line);
  return line.starts_with(' ') || line.starts_with('\t') || line.starts_with("Caused by:");
}

}  // namespace

Result<StartsRecord> MatchRecordStart(const std::string& pattern) {
  auto compiled = std::make_unique<regex_t>();
  if (const int error = ::regcomp(compiled.get(), pattern.c_str(), REG_EXTENDED | REG_NOSUB); error != 0) {
    std::array<char, 200> why{};
    ::regerror(error, compiled.get(), why.data(), why.size());
    return InvalidArgument(std::string("is no regular expression: ") + why.data());
  }
  const std::shared_ptr<regex_t> regex(compiled.release(), [](regex_t* owned) {
    ::regfree(owned);
    delete owned;
  });
  if (pattern.find("\\d") != pattern.npos) return InvalidArgument("is a POSIX expression, which has no \\d; write [0-9]");
  return StartsRecord([regex](std::string_view line) {
    return ::regexec(regex.get(), std::string(line.substr(0, kMatchedLineBytes)).c_str(), 0, nullptr, 0) == 0;
  });
}

size_t JoinedRecordBytes(Format format, const StartsRecord& starts, std::string_view text, bool is_end) {
  size_t end = text.find('\n') + 1;
  std::optional<ContainerLine> last;
  if (format != Format::kMultiline) last = ParseContainerLine(format, text.substr(0, end - 1));
  while (format == Format::kMultiline || (last && last->is_partial)) {
    const size_t next_end = text.find('\n', end);
    if (next_end == text.npos) return is_end ? end : 0;
    const std::string_view line = text.substr(end, next_end - end);
    if (format == Format::kMultiline) {
      if (!ContinuesMultiline(starts, line)) break;
    } else {
      std::optional<ContainerLine> next = ParseContainerLine(format, line);
      if (!next || next->stream != last->stream) break;
      last = std::move(next);
    }
    end = next_end + 1;
  }
  return end;
}

Status ConvertJoined(Format format, std::string_view record, std::string* out) {
  if (format == Format::kMultiline) {
    std::string message;
    for (size_t at; (at = record.find("\r\n")) != record.npos; record.remove_prefix(at + 1)) message += record.substr(0, at);
    JsonWriter(out).Object("message", message.append(record));
    return OkStatus();
  }
  std::optional<ContainerLine> whole;
  for (size_t begin = 0, end = 0; begin < record.size(); begin = end + 1) {
    end = std::min(record.find('\n', begin), record.size());
    std::optional<ContainerLine> line = ParseContainerLine(format, record.substr(begin, end - begin));
    if (!line)
      return InvalidArgument(format == Format::kCri ? "not TIME STREAM TAG MESSAGE" : "no object with log, stream and time");
    if (whole) {
      whole->message += line->message;
      whole->is_partial = line->is_partial;
    } else {
      whole = std::move(line);
    }
  }
  if (!whole) return InvalidArgument("an empty record");
  if (!IsUtf8(whole->message)) whole->message = text::RepairUtf8(whole->message);
  JsonWriter(out).Object([&](JsonWriter& json) {
    json.Add("time", whole->time, "stream", whole->stream, "message", whole->message);
    if (whole->is_partial) json.Add("partial", true);
  });
  return OkStatus();
}

}  // namespace tusk::collect
