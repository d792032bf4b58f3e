// [VHOST:PORT] CLIENT IDENT USER [25/Dec/2026:18:04:05 +0100] "GET /a HTTP/1.1" 200 512 ["REFERER" "AGENT"] [more]
// Source: Apache's mod_log_config and nginx's ngx_http_log_module.
#include <algorithm>
#include <array>
#include <charconv>
#include <cstring>

#include "common/base/json_text.h"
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

using IsoText = std::array<char, 25>;

// As ISO 8601 has it, which SQL reads.
std::optional<IsoText> IsoTime(std::string_view time) {
  constexpr std::string_view kShape = "00/___/0000:00:00:00 _0000";
  if (time.size() != kShape.size() || (time[21] != '+' && time[21] != '-')) return std::nullopt;
#pragma GCC unroll 26
  for (size_t at = 0; at < kShape.size(); ++at) {
    if (kShape[at] != '_' && (kShape[at] == '0' ? !text::IsDigit(time[at]) : time[at] != kShape[at])) return std::nullopt;
  }
  const int month = text::MonthFromAbbreviation(time.substr(3, 3));
  if (month == 0) return std::nullopt;
  IsoText iso;
  std::memcpy(iso.data(), "YYYY-MM-DDThh:mm:ss+hh:mm", iso.size());
  const auto copy = [&](size_t to, size_t from, size_t bytes) { std::memcpy(&iso[to], &time[from], bytes); };
  copy(0, 7, 4);
  copy(8, 0, 2);
  copy(11, 12, 8);
  copy(19, 21, 3);
  copy(23, 24, 2);
  iso[5] = static_cast<char>('0' + month / 10);
  iso[6] = static_cast<char>('0' + month % 10);
  return iso;
}

// Whether the line is printable ASCII without a backslash, as nearly all lines are. The fixed lanes let the compiler use SIMD.
bool IsPlainLine(std::string_view line) {
  std::array<uint8_t, 16> odd{}, bytes;
  if (line.size() < bytes.size()) return false;
  for (size_t at = 0; at < line.size(); at += bytes.size()) {
    std::memcpy(bytes.data(), &line[std::min(at, line.size() - bytes.size())], bytes.size());
    for (size_t i = 0; i < bytes.size(); ++i) {
      odd[i] |= static_cast<uint8_t>(static_cast<uint8_t>(bytes[i] - ' ') > '~' - ' ') | static_cast<uint8_t>(bytes[i] == '\\');
    }
  }
  return odd == decltype(odd){};
}

// Both servers write \xHH; Apache also the escapes of C. Bytes that are no text, such as a TLS handshake at a plain port, stay so.
// The result points into `text` or into `plain`, which must be empty.
std::string_view Unescaped(std::string_view text, std::string& plain) {
  std::string_view rest = text;
  for (size_t at = rest.find('\\'); at != rest.npos && at + 1 < rest.size(); at = rest.find('\\')) {
    plain += rest.substr(0, at);
    rest.remove_prefix(at);
    const auto byte = rest[1] == 'x' && rest.size() >= 4 ? WholeNumber(rest.substr(2, 2), 16) : std::nullopt;
    const size_t letter = std::string_view(R"("\bnrtv)").find(rest[1]);
    plain += byte ? static_cast<char>(*byte) : letter != rest.npos ? "\"\\\b\n\r\t\v"[letter] : '\\';
    rest.remove_prefix(byte ? 4 : letter != rest.npos ? 2 : 1);
  }
  if (rest.size() == text.size()) return text;
  plain += rest;
  return IsUtf8(plain) ? std::string_view(plain) : text;
}

// Takes it away, with the space behind it.
std::optional<std::string_view> TakeQuoted(std::string_view* text) {
  const auto end = text->starts_with('"') ? ClosingQuote(*text) : std::nullopt;
  if (!end) return std::nullopt;
  const std::string_view inner = text->substr(1, *end - 1);
  text->remove_prefix(*end + 1);
  if (text->starts_with(' ')) text->remove_prefix(1);
  return inner;
}

// Appends `before` and the text as a JSON value. A plain text has nothing that JSON escapes.
void AppendAccessText(std::string_view before, std::string_view text, bool is_plain, std::string* out) {
  out->append(before);
  if (!is_plain) return AppendQuotedJson(text, out);
  out->push_back('"');
  out->append(text).push_back('"');
}

void AppendAccessNumber(std::string_view before, uint64_t number, std::string* out) {
  std::array<char, 20> digits;
  const char* const end = std::to_chars(digits.data(), digits.data() + digits.size(), number).ptr;
  out->append(before).append(digits.data(), static_cast<size_t>(end - digits.data()));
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
  const std::string_view referer = TakeQuoted(&rest).value_or(""), agent = TakeQuoted(&rest).value_or("");

  const bool is_plain = IsPlainLine(line);
  std::array<std::string, 4> buffers;
  const auto unescaped = [&](std::string_view text, size_t buffer) { return is_plain ? text : Unescaped(text, buffers[buffer]); };

  // What is no request of HTTP stays whole, as its path.
  std::string_view method, path = unescaped(*request, 0), protocol;
  if (const size_t last = path.rfind(" HTTP/"); last != path.npos && path.find(' ') < last) {
    protocol = path.substr(last + 1);
    path = path.substr(0, last);
    method = TakeWord(&path);
  }

  // JsonWriter would escape the same twelve keys for each line, which takes longer than parsing it.
  const auto append = [out](std::string_view before, std::string_view text, bool is_plain_text) {
    IsAbsent(text) ? void(out->append(before).append(kJsonNull.text)) : AppendAccessText(before, text, is_plain_text, out);
  };
  // A plain line can have quotes only in the fields that do not stand between quotes.
  const bool is_front_plain = is_plain && line.find('"') > open;
  AppendAccessText(R"({"time":)", {time->data(), time->size()}, true, out);
  AppendAccessText(R"(,"client":)", client, is_front_plain, out);
  append(R"(,"user":)", unescaped(who, 1), is_front_plain);
  append(R"(,"method":)", method, is_plain);
  append(R"(,"path":)", path, is_plain);
  append(R"(,"protocol":)", protocol, is_plain);
  AppendAccessNumber(R"(,"status":)", *status, out);
  AppendAccessNumber(R"(,"bytes":)", *bytes, out);
  append(R"(,"referer":)", unescaped(referer, 2), is_plain);
  append(R"(,"user_agent":)", unescaped(agent, 3), is_plain);
  append(R"(,"vhost":)", vhost, is_front_plain);
  append(R"(,"more":)", rest, false);
  out->push_back('}');
  return OkStatus();
}

}  // namespace tusk::collect
