// [VHOST:PORT] CLIENT IDENT USER [25/Dec/2026:18:04:05 +0100] "GET /a HTTP/1.1" 200 512 ["REFERER" "AGENT"] [more]
// Source: Apache's mod_log_config and nginx's ngx_http_log_module.
#include <algorithm>
#include <array>
#include <charconv>

#include "common/base/utf8.h"
#include "common/text/ascii.h"
#include "common/text/calendar.h"
#include "ingest/collect/format.h"

namespace tusk::collect {
namespace {

std::optional<uint64_t> WholeNumber(std::string_view text, int base = 10) {
  uint64_t number = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), number, base);
  return error == std::errc() && end == text.data() + text.size() ? std::optional(number) : std::nullopt;
}

// As ISO 8601 has it, which SQL reads.
std::optional<std::string> IsoTime(std::string_view time) {
  constexpr std::string_view kShape = "00/___/0000:00:00:00 _0000";
  const auto fits = [](char c, char shape) { return shape == '_' || (shape == '0' ? text::IsDigit(c) : c == shape); };
  if (!std::ranges::equal(time, kShape, fits) || (time[21] != '+' && time[21] != '-')) return std::nullopt;
  const int month = text::MonthFromAbbreviation(time.substr(3, 3));
  if (month == 0) return std::nullopt;
  std::string iso = "YYYY-MM-DDThh:mm:ss+hh:mm";
  for (const auto [to, from, bytes] : {std::array<size_t, 3>{0, 7, 4}, {8, 0, 2}, {11, 12, 8}, {19, 21, 3}, {23, 24, 2}}) {
    time.copy(&iso[to], bytes, from);
  }
  iso[5] = static_cast<char>('0' + month / 10);
  iso[6] = static_cast<char>('0' + month % 10);
  return iso;
}

// Both servers write \xHH; Apache also the escapes of C. Bytes that are no text, such as a TLS handshake at a plain port, stay so.
std::string Unescaped(std::string_view text) {
  std::string plain;
  std::string_view rest = text;
  for (size_t at = rest.find('\\'); at != rest.npos && at + 1 < rest.size(); at = rest.find('\\')) {
    plain += rest.substr(0, at);
    rest.remove_prefix(at);
    const auto byte = rest[1] == 'x' && rest.size() >= 4 ? WholeNumber(rest.substr(2, 2), 16) : std::nullopt;
    const size_t letter = std::string_view(R"("\bnrtv)").find(rest[1]);
    plain += byte ? static_cast<char>(*byte) : letter != rest.npos ? "\"\\\b\n\r\t\v"[letter] : '\\';
    rest.remove_prefix(byte ? 4 : letter != rest.npos ? 2 : 1);
  }
  if (rest.size() == text.size()) return std::string(text);
  plain += rest;
  return IsUtf8(plain) ? plain : std::string(text);
}

// Takes it away, with the space behind it.
std::optional<std::string> TakeQuoted(std::string_view* text) {
  const auto end = text->starts_with('"') ? ClosingQuote(*text) : std::nullopt;
  if (!end) return std::nullopt;
  std::string inner = Unescaped(text->substr(1, *end - 1));
  text->remove_prefix(*end + 1);
  if (text->starts_with(' ')) text->remove_prefix(1);
  return inner;
}

}  // namespace

Status ConvertAccessLog(std::string_view line, std::string* out) {
  const size_t open = line.find(" ["), close = line.find("] ", open);
  const auto time = close == line.npos ? std::nullopt : IsoTime(line.substr(open + 2, close - open - 2));
  if (!time) return InvalidArgument("no time such as [25/Dec/2026:18:04:05 +0100]");
  std::string_view who = line.substr(0, open), rest = line.substr(close + 2);
  // An address of IPv6 has several colons, and a user's name may have spaces.
  const bool has_vhost = std::ranges::count(who, ' ') >= 3 && std::ranges::count(who.substr(0, who.find(' ')), ':') == 1;
  const std::string_view vhost = has_vhost ? TakeWord(&who) : "", client = TakeWord(&who);
  TakeWord(&who);  // identd's answer, which nobody asks for
  const auto request = TakeQuoted(&rest);
  if (!request) return InvalidArgument("no request in quotes behind the time");
  const auto status = WholeNumber(TakeWord(&rest));
  const std::string_view size = TakeWord(&rest);
  const auto bytes = size == "-" ? std::optional<uint64_t>(0) : WholeNumber(size);
  if (!status || !bytes) return InvalidArgument("no status and size behind the request");
  const std::string referer = TakeQuoted(&rest).value_or(""), agent = TakeQuoted(&rest).value_or("");

  // What is no request of HTTP stays whole, as its path.
  std::string_view method, path = *request, protocol;
  if (const size_t last = path.rfind(" HTTP/"); last != path.npos && path.find(' ') < last) {
    protocol = path.substr(last + 1);
    path = path.substr(0, last);
    method = TakeWord(&path);
  }
  JsonWriter(out).Object("time", *time, "client", client, "user", TextOrNull(Unescaped(who)), "method", TextOrNull(method),
                         "path", TextOrNull(path), "protocol", TextOrNull(protocol), "status", *status, "bytes", *bytes,
                         "referer", TextOrNull(referer), "user_agent", TextOrNull(agent), "vhost", TextOrNull(vhost), "more",
                         TextOrNull(rest));
  return OkStatus();
}

}  // namespace tusk::collect
