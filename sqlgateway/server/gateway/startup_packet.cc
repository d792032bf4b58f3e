#include "sqlgateway/server/gateway/startup_packet.h"

#include <algorithm>
#include <cctype>

#include "common/base/byte_codec.h"
#include "common/base/try.h"
#include "common/text/ascii.h"

namespace tusk::sql::gateway {
namespace {

constexpr uint32_t kTlsCode = 80877103, kGssCode = 80877104, kCancelCode = 80877102;
constexpr size_t kLengthBytes = 4, kMinStartupBytes = 8, kCancelBytes = 16;

// As a shell would, with a backslash before a blank that is meant.
std::vector<std::string> Words(std::string_view text) {
  std::vector<std::string> words;
  bool inside = false;
  for (size_t i = 0; i < text.size(); ++i) {
    if (std::isspace(static_cast<unsigned char>(text[i])) != 0) {
      inside = false;
      continue;
    }
    if (text[i] == '\\' && i + 1 < text.size()) ++i;
    if (!inside) words.emplace_back();
    inside = true;
    words.back() += text[i];
  }
  return words;
}

// The server's command line, of which `-c name=value` and `--name=value` make sense here.
Status TakeOptions(std::string_view text, StartupPacket* packet) {
  const std::vector<std::string> words = Words(text);
  for (size_t i = 0; i < words.size(); ++i) {
    std::string word = words[i];
    if (word == "-c" && i + 1 < words.size()) {
      word = words[++i];
    } else if (word.starts_with("-c") || word.starts_with("--")) {
      word.erase(0, 2);
    } else {
      return InvalidArgument("the option \"" + word + "\" is not known here; write -c NAME=VALUE");
    }
    const size_t equal = word.find('=');
    if (equal == word.npos || equal == 0)
      return InvalidArgument("the option \"" + word + "\" needs a value; write -c NAME=VALUE");
    std::string name = text::ToLower(word.substr(0, equal));
    std::replace(name.begin(), name.end(), '-', '_');
    packet->settings[name] = word.substr(equal + 1);
  }
  return OkStatus();
}

Status TakeParameters(std::string_view bytes, StartupPacket* packet) {
  std::string_view options;
  for (;;) {
    const auto next = [&bytes]() -> Result<std::string_view> {
      const size_t end = bytes.find('\0');
      if (end == bytes.npos) return InvalidArgument("the start packet ends within a name or a value");
      const std::string_view text = bytes.substr(0, end);
      bytes.remove_prefix(end + 1);
      return text;
    };
    TUSK_ASSIGN(const std::string_view name, next());
    if (name.empty()) break;
    TUSK_ASSIGN(const std::string_view value, next());
    if (name == "user") {
      packet->user = value;
    } else if (name == "database") {
      packet->database = value;
    } else if (name == "options") {
      options = value;
    } else if (name == "replication") {
      if (value != "false" && value != "off" && value != "0" && value != "no")
        return InvalidArgument("there is no replication here; connect without \"replication\"");
    } else if (name.starts_with("_pq_.")) {
      packet->unknown.emplace_back(name);
    } else {
      packet->settings[text::ToLower(name)] = value;
    }
  }
  if (!bytes.empty()) return InvalidArgument("the start packet goes on behind its end");
  if (packet->user.empty()) return InvalidArgument("the start packet names no user");
  if (packet->database.empty()) packet->database = packet->user;
  TUSK_TRY(TakeOptions(options, packet));
  for (const char* const name : {"role", "session_authorization"}) {
    const auto asked = packet->settings.find(name);
    if (asked != packet->settings.end() && asked->second != packet->user && asked->second != "none")
      return InvalidArgument("the setting " + asked->first + " is not supported; connect as \"" + asked->second + "\"");
  }
  return OkStatus();
}

}  // namespace

Result<std::optional<FirstPacket>> ReadStartupPacket(std::string_view bytes) {
  if (bytes.size() < kLengthBytes) return std::optional<FirstPacket>();
  FirstPacket first;
  first.size = BigEndian32(bytes);
  if (first.size < kMinStartupBytes || first.size > kMaxStartupBytes) {
    return InvalidArgument("this is no start packet of PostgreSQL's protocol; it has up to " + std::to_string(kMaxStartupBytes) +
                           " bytes");
  }
  if (bytes.size() < first.size) return std::optional<FirstPacket>();
  bytes = bytes.substr(0, first.size);
  const uint32_t code = BigEndian32(bytes.substr(kLengthBytes));
  StartupPacket& packet = first.packet;
  if (code == kTlsCode || code == kGssCode) {
    packet.kind = code == kTlsCode ? StartupPacket::Kind::kTls : StartupPacket::Kind::kGss;
    if (first.size != kMinStartupBytes)
      return InvalidArgument("a request for encryption has 8 bytes, not " + std::to_string(first.size));
  } else if (code == kCancelCode) {
    packet.kind = StartupPacket::Kind::kCancel;
    if (first.size != kCancelBytes) return InvalidArgument("a cancel request has 16 bytes, not " + std::to_string(first.size));
    packet.process = static_cast<int32_t>(BigEndian32(bytes.substr(8)));
    packet.key = BigEndian32(bytes.substr(12));
  } else if (code >> 16 == 3) {
    packet.minor = code & 0xFFFF;
    TUSK_TRY(TakeParameters(bytes.substr(kMinStartupBytes), &packet));
  } else {
    return InvalidArgument("version " + std::to_string(code >> 16) + "." + std::to_string(code & 0xFFFF) +
                           " of the protocol is not spoken here; use a client of PostgreSQL 7.4 or later, which has 3.0");
  }
  return std::optional(std::move(first));
}

}  // namespace tusk::sql::gateway
