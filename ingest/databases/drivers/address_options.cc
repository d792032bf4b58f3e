#include "ingest/databases/drivers/address_options.h"

#include <algorithm>

#include "common/text/ascii.h"

namespace tusk::databases {
namespace {

struct KnownOption {
  std::string_view name;
  bool is_harmless, is_for_mysql;
};

constexpr KnownOption kKnownOptions[] = {
    {"sslmode", true, true},           {"connect_timeout", true, true},      {"application_name", true, false},
    {"options", true, false},          {"channel_binding", true, false},     {"target_session_attrs", true, false},
    {"keepalives_idle", true, false},  {"keepalives_interval", true, false}, {"keepalives_count", true, false},
    {"tcp_user_timeout", true, false}, {"sslrootcert", false, true},         {"sslcert", false, true},
    {"sslkey", false, true},           {"sslpassword", false, false},        {"sslcrl", false, false},
    {"passfile", false, false},        {"hostaddr", false, false},           {"gssencmode", false, false},
    {"krbsrvname", false, false},      {kSearchPathOption, true, false},
};

constexpr std::string_view kSslModes[] = {"disable", "allow", "prefer", "require", "verify-ca", "verify-full"};

// Parameters of JDBC in lower case, and the sslmode that each stands for. Those without one ask for what the driver does anyway.
constexpr std::pair<std::string_view, std::string_view> kJdbcParameters[] = {
    {"ssl=true", "verify-full"},
    {"ssl=false", "disable"},
    {"usessl=true", "require"},
    {"usessl=false", "disable"},
    {"requiressl=true", "require"},
    {"verifyservercertificate=true", "verify-full"},
    {"sslmode=disabled", "disable"},
    {"sslmode=preferred", "prefer"},
    {"sslmode=required", "require"},
    {"sslmode=verify_ca", "verify-ca"},
    {"sslmode=verify_identity", "verify-full"},
    {"verifyservercertificate=false", ""},
    {"allowpublickeyretrieval=true", ""},
    {"useunicode=true", ""},
    {"stringtype=unspecified", ""},
    {"tcpkeepalive=true", ""},
    {"rewritebatchedinserts=true", ""},
    {"rewritebatchedstatements=true", ""},
    {"characterencoding=utf8", ""},
    {"characterencoding=utf-8", ""},
    {"servertimezone=utc", ""},
    {"tinyint1isbit=false", ""},
    {"zerodatetimebehavior=converttonull", ""},
    {"zerodatetimebehavior=convert_to_null", ""},
};

bool IsTimeLimit(std::string_view value) {
  return !value.empty() && value.size() <= 6 && std::ranges::all_of(value, text::IsDigit);
}

}  // namespace

Status SetAddressOption(Address& address, std::string_view name, std::string_view value) {
  std::string option = text::ToLower(name);
  for (const auto& [parameter, mode] : kJdbcParameters) {
    if (parameter != option + "=" + text::ToLower(value)) continue;
    if (mode.empty()) return OkStatus();
    // Of several parameters, the strictest counts.
    std::string& chosen = address.options["sslmode"];
    if (chosen.empty() || std::ranges::find(kSslModes, mode) > std::ranges::find(kSslModes, chosen)) chosen = mode;
    return OkStatus();
  }
  if (option == "applicationname") option = "application_name";
  if (option == "connecttimeout") {
    if (!IsTimeLimit(value)) return InvalidArgument("connectTimeout must be a number of up to six digits");
    // MySQL's driver counts milliseconds.
    const int number = std::stoi(std::string(value));
    return SetAddressOption(address, "connect_timeout",
                            std::to_string(address.driver == Driver::kMysql ? (number + 999) / 1000 : number));
  }
  const auto* const known = std::ranges::find(kKnownOptions, option, &KnownOption::name);
  if (known == std::end(kKnownOptions) || (address.driver == Driver::kMysql && !known->is_for_mysql)) {
    // What follows a password may be a part of it.
    return InvalidArgument((address.password.empty() ? "the parameter " + std::string(name) : "a parameter after the password") +
                           " is not supported, or not with this value; remove it from the address");
  }
  if (option == "sslmode" && std::ranges::count(kSslModes, value) == 0)
    return InvalidArgument("sslmode must be disable, allow, prefer, require, verify-ca or verify-full");
  if (option == "connect_timeout" && !IsTimeLimit(value)) return InvalidArgument("connect_timeout must be a number of seconds");
  address.options[option] = value;
  return OkStatus();
}

bool IsHarmlessOption(std::string_view name) {
  return std::ranges::any_of(kKnownOptions, [&](const KnownOption& known) { return known.name == name && known.is_harmless; });
}

}  // namespace tusk::databases
