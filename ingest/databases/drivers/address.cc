#include "ingest/databases/drivers/address.h"

#include <algorithm>
#include <charconv>

#include "common/base/try.h"
#include "common/text/ascii.h"
#include "ingest/databases/drivers/address_options.h"

namespace tusk::databases {
namespace {

constexpr uint16_t kPostgresPort = 5432, kMysqlPort = 3306;

Status MalformedAddress() {
  return InvalidArgument(
      "the address is not understood; write jdbc:postgresql://HOST[:PORT]/DATABASE, jdbc:mysql://HOST[:PORT]/DATABASE, or "
      "odbc:DATA_SOURCE for other databases");
}

bool RemovePrefix(std::string_view& text, std::string_view prefix) {
  if (!text.starts_with(prefix)) return false;
  text.remove_prefix(prefix.size());
  return true;
}

// Removes and returns what precedes the separator, which is removed too.
std::string_view TakeUntil(std::string_view& text, char separator) {
  const std::string_view taken = text.substr(0, text.find(separator));
  text.remove_prefix(std::min(taken.size() + 1, text.size()));
  return taken;
}

bool IsNetworkHost(std::string_view host) {
  return !host.empty() && text::ToLower(host).find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789.-_:") == std::string::npos;
}

struct HostAndPort {
  std::string_view host, port;
};

HostAndPort SplitHostAndPort(std::string_view text) {
  const size_t colon = text.rfind(':');
  if (colon == text.npos || text.ends_with(']')) return {text::Trim(text, "[]"), ""};
  return {text::Trim(text.substr(0, colon), "[]"), text.substr(colon + 1)};
}

Status SetEncodedPart(Address& address, std::string_view name, std::string_view encoded) {
  std::string value;
  for (size_t at = 0; at < encoded.size(); ++at) {
    if (encoded[at] != '%') {
      value += encoded[at];
      continue;
    }
    if (at + 2 >= encoded.size() || text::HexDigitValue(encoded[at + 1]) < 0 || text::HexDigitValue(encoded[at + 2]) < 0)
      return InvalidArgument("the address has a % without two hexadecimal digits; write %25 for the sign itself");
    value += static_cast<char>(text::HexDigitValue(encoded[at + 1]) * 16 + text::HexDigitValue(encoded[at + 2]));
    at += 2;
  }
  return SetAddressPart(address, name, value);
}

Status ParseUri(std::string_view text, Address& address) {
  // A password with a bare / or ? would otherwise be taken for a host, and appear in messages.
  if (const size_t at = text.find('@'); at != text.npos && at > text.find_first_of("/?") && text.find('=') > at)
    return InvalidArgument("the address has an @ after its host; write %40 for @, %2F for / and %3F for ?");
  std::string_view path = TakeUntil(text, '?');
  std::string_view authority = TakeUntil(path, '/');
  if (const size_t at = authority.rfind('@'); at != authority.npos) {
    std::string_view login = authority.substr(0, at);
    TUSK_TRY(SetEncodedPart(address, "user", TakeUntil(login, ':')));
    TUSK_TRY(SetEncodedPart(address, "password", login));
    authority.remove_prefix(at + 1);
  }
  const auto [host, port] = SplitHostAndPort(authority);
  TUSK_TRY(SetEncodedPart(address, "host", host));
  if (!port.empty()) TUSK_TRY(SetAddressPart(address, "port", port));
  TUSK_TRY(SetEncodedPart(address, "dbname", path));
  while (!text.empty()) {
    std::string_view value = TakeUntil(text, '&');
    if (value.find('=') == value.npos) return InvalidArgument("a parameter of the address has no =");
    const std::string_view name = TakeUntil(value, '=');
    TUSK_TRY(SetEncodedPart(address, name, value));
  }
  return OkStatus();
}

// PostgreSQL 15, "Keyword/Value Connection Strings".
Status ParseKeywords(std::string_view text, Address& address) {
  const auto skip_space = [&] { text.remove_prefix(std::min(text.find_first_not_of(text::kWhitespace), text.size())); };
  for (skip_space(); !text.empty(); skip_space()) {
    if (text.find('=') == text.npos) return MalformedAddress();
    const std::string_view name = text::Trim(TakeUntil(text, '='));
    if (!IsNetworkHost(name) || name.find(':') != name.npos) return MalformedAddress();
    skip_space();
    const bool is_quoted = RemovePrefix(text, "'");
    std::string value;
    for (; !text.empty() && (is_quoted ? text[0] != '\'' : text::kWhitespace.find(text[0]) == text.npos); text.remove_prefix(1)) {
      if (text[0] == '\\' && text.size() > 1) text.remove_prefix(1);
      value += text[0];
    }
    if (is_quoted && !RemovePrefix(text, "'")) return InvalidArgument("a quote in the address is not closed");
    TUSK_TRY(SetAddressPart(address, name, value));
  }
  return OkStatus();
}

// A value in braces may contain semicolons, and }} stands for a brace.
Status ParseOdbc(std::string_view text, Address& address) {
  if (text.find('=') == text.npos) return text.empty() ? MalformedAddress() : SetAddressPart(address, "DSN", text);
  while (!text::Trim(text).empty()) {
    if (text.find('=') >= text.find(';')) return InvalidArgument("an attribute of the ODBC address has no =");
    const std::string_view name = text::Trim(TakeUntil(text, '='));
    std::string value;
    if (RemovePrefix(text, "{")) {
      for (; text.starts_with("}}") || !text.starts_with('}'); text.remove_prefix(text.starts_with('}') ? 2 : 1)) {
        if (text.empty()) return InvalidArgument("a brace in the ODBC address is not closed");
        value += text[0];
      }
      if (text::Trim(TakeUntil(text, ';')) != "}") return InvalidArgument("a value of the ODBC address goes on after its brace");
    } else {
      value = TakeUntil(text, ';');
    }
    TUSK_TRY(SetAddressPart(address, name, value));
  }
  return OkStatus();
}

bool IsAllowedBy(const Address& address, std::string_view entry) {
  if (RemovePrefix(entry, "odbc:")) return address.driver == Driver::kOdbc && entry == address.host;
  if (address.driver == Driver::kOdbc) return false;
  const auto [host, port] = SplitHostAndPort(entry);
  if (entry.ends_with(':') || (!port.empty() && port != std::to_string(address.port))) return false;
  return host.starts_with("*.") ? text::EndsWithIgnoreCase(address.host, host.substr(1))
                                : text::EqualsIgnoreCase(address.host, host);
}

}  // namespace

Status SetAddressPart(Address& address, std::string_view name, std::string_view value) {
  if (value.find('\0') != value.npos) return InvalidArgument("the address has a zero byte");
  const bool is_odbc = address.driver == Driver::kOdbc;
  const std::string part = text::ToLower(name);
  if (part == "user" || (is_odbc && part == "uid")) {
    address.user = value;
  } else if (part == "password" || (is_odbc && part == "pwd")) {
    address.password = value;
  } else if (is_odbc) {
    if (name.empty() || name.find_first_of(";={}") != name.npos) return MalformedAddress();
    (part == "dsn" ? address.host : address.options[text::ToUpper(name)]) = value;
  } else if (part == "host") {
    if (value.find(',') != value.npos) return InvalidArgument("the address has several hosts; name one");
    if (!value.empty() && !value.starts_with('/') && !IsNetworkHost(value)) return MalformedAddress();
    address.host = value;
  } else if (part == "port") {
    const auto [end, error] = std::from_chars(value.data(), value.data() + value.size(), address.port);
    if (error != std::errc() || end != value.data() + value.size() || address.port == 0)
      return InvalidArgument("the address's port must be a number from 1 to 65535");
  } else if (part == "dbname") {
    address.database = value;
  } else {
    return SetAddressOption(address, name, value);
  }
  return OkStatus();
}

Result<Address> ParseAddress(std::string_view text) {
  Address address;
  const bool is_jdbc = RemovePrefix(text, "jdbc:");
  if (RemovePrefix(text, "odbc:")) {
    address.driver = Driver::kOdbc;
    TUSK_TRY(ParseOdbc(text, address));
  } else if (RemovePrefix(text, "mysql://") || RemovePrefix(text, "mariadb://")) {
    address.driver = Driver::kMysql;
    address.port = kMysqlPort;
    TUSK_TRY(ParseUri(text, address));
  } else {
    address.port = kPostgresPort;
    const bool is_uri = RemovePrefix(text, "postgresql://") || RemovePrefix(text, "postgres://");
    if (!is_uri && (is_jdbc || text::Trim(text).empty())) return MalformedAddress();
    TUSK_TRY(is_uri ? ParseUri(text, address) : ParseKeywords(text, address));
  }
  return address;
}

std::string DisplayName(const Address& address) {
  if (address.driver == Driver::kOdbc) return "odbc:" + address.host;
  const std::string host = address.host.find(':') == std::string::npos ? address.host : "[" + address.host + "]";
  return (address.driver == Driver::kMysql ? "mysql://" : "postgresql://") + host + ":" + std::to_string(address.port) + "/" +
         address.database;
}

Result<Address> RestrictAddress(Address address, std::string_view allowed) {
  const auto refuse = [](const std::string& reason) { return Status(Code::kPermissionDenied, reason); };
  const bool is_odbc = address.driver == Driver::kOdbc;
  if (is_odbc && (address.host.empty() || !address.options.empty()))
    return refuse("an ODBC address may only name a data source and a login here; write odbc:DATA_SOURCE");
  if (!is_odbc && !IsNetworkHost(address.host)) return refuse("Unix sockets are not allowed here; name a host");
  for (const auto& [name, value] : address.options) {
    if (!IsHarmlessOption(name))
      return refuse("the option " + name + " is not allowed here, because it uses the server's own files, identity or network");
  }
  while (!allowed.empty()) {
    if (!IsAllowedBy(address, text::Trim(TakeUntil(allowed, ',')))) continue;
    address.is_restricted = true;
    return address;
  }
  return refuse(DisplayName(address) + " is not among the allowed hosts");
}

}  // namespace tusk::databases
