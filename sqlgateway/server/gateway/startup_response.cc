#include "sqlgateway/server/gateway/startup_response.h"

#include "common/text/ascii.h"
#include "sqlgateway/server/gateway/messages.h"
#include "sqlgateway/values/protocol/initial_settings.h"
#include "sqlgateway/values/protocol/server_version.h"

namespace tusk::sql::gateway {
namespace {

// Clients want to hear "ISO, MDY", even if they have asked for "ISO".
std::string DateStyle(const std::string& asked) {
  const std::string lower = text::ToLower(asked);
  const auto has = [&lower](std::string_view word) { return lower.find(word) != lower.npos; };
  const std::string format = has("german") ? "German" : has("postgres") ? "Postgres" : has("sql") ? "SQL" : "ISO";
  if (has("ymd")) return format + ", YMD";
  if (has("mdy") || has("us") || has("noneuro")) return format + ", MDY";
  return format + (has("dmy") || has("euro") || has("german") ? ", DMY" : ", MDY");
}

}  // namespace

SessionState InitialSessionState(const StartupPacket& packet, const std::string& address, int32_t process) {
  SessionState state;
  state.user = packet.user;
  state.database = packet.database;
  state.client = address;
  state.process = process;
  state.settings = packet.settings;
  state.settings["client_encoding"] = "UTF8";  // whatever was asked for: the client hears it, and can go on with it
  RememberInitialSettings(&state);
  return state;
}

std::string StartupResponse(const SessionState& state, bool is_superuser, uint32_t key) {
  const auto setting = [&state](const std::string& name, const std::string& otherwise) {
    const auto found = state.settings.find(name);
    return found == state.settings.end() ? otherwise : found->second;
  };
  std::string out;
  const auto tell = [&out](std::string_view name, std::string_view value) { out += ParameterMessage(name, value); };
  tell("application_name", setting("application_name", ""));
  tell("client_encoding", "UTF8");
  tell("DateStyle", DateStyle(setting("datestyle", "")));
  tell("default_transaction_read_only", setting("default_transaction_read_only", "off"));
  tell("in_hot_standby", "off");
  tell("integer_datetimes", "on");
  tell("IntervalStyle", setting("intervalstyle", "postgres"));
  tell("is_superuser", is_superuser ? "on" : "off");
  tell("server_encoding", "UTF8");
  tell("server_version", kServerVersion);
  tell("session_authorization", state.user);
  tell("standard_conforming_strings", "on");
  tell("TimeZone", setting("timezone", "UTC"));
  std::string process_and_key;
  AppendBigEndian32(static_cast<uint32_t>(state.process), &process_and_key);
  AppendBigEndian32(key, &process_and_key);
  return out + EncodeMessage('K', process_and_key) + ReadyMessage(state.transaction);
}

}  // namespace tusk::sql::gateway
