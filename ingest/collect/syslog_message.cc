// <34>1 2026-12-25T18:04:05Z host app pid message_id [data] message       RFC 5424
// <34>Dec 25 18:04:05 host app[pid]: message                              RFC 3164
// Files of rsyslog have the second form without <34>, and with either kind of time.
#include "ingest/collect/syslog_message.h"

#include <algorithm>
#include <charconv>

#include "common/text/calendar.h"
#include "common/text/utf16.h"
#include "ingest/collect/format.h"
#include "ingest/collect/record_splitter.h"

namespace tusk::collect {
namespace {

constexpr std::string_view kFacilities[] = {"kern",   "user",   "mail",     "daemon", "auth",   "syslog", "lpr",    "news",
                                            "uucp",   "cron",   "authpriv", "ftp",    "ntp",    "audit",  "alert",  "clock",
                                            "local0", "local1", "local2",   "local3", "local4", "local5", "local6", "local7"};
constexpr std::string_view kSeverities[] = {"emerg", "alert", "crit", "err", "warning", "notice", "info", "debug"};

struct SyslogFields {
  std::string_view facility, severity, time, host, app, pid, message_id, data;
};

// Takes the number away from the front of `text`, and the sign behind it.
std::optional<size_t> TakeNumberBefore(char sign, std::string_view* text) {
  size_t number = 0;
  const auto [end, error] = std::from_chars(text->data(), text->data() + std::min<size_t>(text->size(), 10), number);
  const auto digits = static_cast<size_t>(end - text->data());
  if (error != std::errc() || !text->substr(digits).starts_with(sign)) return std::nullopt;
  text->remove_prefix(digits + 1);
  return number;
}

void TakePriority(std::string_view* text, SyslogFields* fields) {
  if (!text->starts_with('<')) return;
  std::string_view rest = text->substr(1);
  const auto priority = TakeNumberBefore('>', &rest);
  if (!priority || *priority / 8 >= std::size(kFacilities)) return;
  fields->facility = kFacilities[*priority / 8];
  fields->severity = kSeverities[*priority % 8];
  *text = rest;
}

// False: a bracket or quote is not closed.
bool TakeNewHeader(std::string_view* text, SyslogFields* fields) {
  for (std::string_view* field : {&fields->time, &fields->host, &fields->app, &fields->pid, &fields->message_id}) {
    *field = TakeWord(text);
  }
  size_t end = text->starts_with('-') ? 1 : 0;
  while (text->substr(end).starts_with('[')) {
    for (end = text->find_first_of("\"]", end); end != text->npos && (*text)[end] == '"'; end = text->find_first_of("\"]", end)) {
      const auto quote = ClosingQuote(text->substr(end));
      if (!quote) return false;
      end += *quote + 1;
    }
    if (end++ == text->npos) return false;
  }
  fields->data = text->substr(0, end);
  text->remove_prefix(end);
  if (text->starts_with(' ')) text->remove_prefix(1);
  if (text->starts_with(text::kUtf8ByteOrderMark)) text->remove_prefix(text::kUtf8ByteOrderMark.size());
  return true;
}

// Senders leave out any of its parts.
void TakeOldHeader(std::string_view* text, SyslogFields* fields) {
  const auto has = [text](size_t at, char c) { return at < text->size() && (*text)[at] == c; };
  if (text::MonthFromAbbreviation(text->substr(0, 3)) != 0 && has(9, ':') && has(12, ':') && has(15, ' ')) {
    fields->time = text->substr(0, 15);
    text->remove_prefix(16);
  } else if (has(4, '-') && has(7, '-') && has(10, 'T')) {
    fields->time = TakeWord(text);
  }
  const auto is_at_tag = [text] { return text->substr(0, text->find(' ')).ends_with(':'); };
  if (!fields->time.empty() && !is_at_tag()) fields->host = TakeWord(text);
  if (!is_at_tag()) return;
  fields->app = TakeWord(text);
  fields->app.remove_suffix(1);
  if (const size_t open = fields->app.find('['); open != text->npos && fields->app.ends_with(']')) {
    fields->pid = fields->app.substr(open + 1, fields->app.size() - open - 2);
    fields->app = fields->app.substr(0, open);
  }
}

}  // namespace

Status ConvertSyslog(std::string_view line, std::string* out) {
  SyslogFields fields;
  TakePriority(&line, &fields);
  if (!fields.severity.empty() && line.starts_with("1 ")) {
    line.remove_prefix(2);
    if (!TakeNewHeader(&line, &fields)) return InvalidArgument("its structured data have no end");
  } else {
    TakeOldHeader(&line, &fields);
    if (fields.severity.empty() && fields.time.empty()) return InvalidArgument("neither <priority> nor a time at its beginning");
  }
  JsonWriter(out).Object("time", TextOrNull(fields.time), "facility", TextOrNull(fields.facility), "severity",
                         TextOrNull(fields.severity), "host", TextOrNull(fields.host), "app", TextOrNull(fields.app), "pid",
                         TextOrNull(fields.pid), "message_id", TextOrNull(fields.message_id), "data", TextOrNull(fields.data),
                         "message", line);
  return OkStatus();
}

std::optional<std::string_view> TakeSyslogMessage(std::string_view* bytes, bool is_end) {
  std::string_view rest = *bytes;
  auto size = TakeNumberBefore(' ', &rest);
  if (!size || *size > kMaxRecordBytes || !rest.starts_with('<')) {
    rest = *bytes;
    size = std::min(rest.find_first_of(std::string_view("\n\0", 2)), kMaxRecordBytes - 1) + 1;
  }
  if (rest.empty() || (rest.size() < *size && !is_end)) return std::nullopt;
  const std::string_view message = rest.substr(0, *size);
  *bytes = rest.substr(message.size());
  return message;
}

}  // namespace tusk::collect
