#include "sqlgateway/server/gateway/activity.h"

#include <array>
#include <chrono>
#include <cstdio>
#include <ctime>

#include "common/base/json_writer.h"
#include "sqlgateway/values/protocol/hidden_passwords.h"

namespace tusk::sql::gateway {
namespace {

constexpr int64_t kMicros = 1'000'000;
constexpr size_t kMaxCharacterBytes = 4;

std::string_view UntilZero(std::string_view text) { return text.substr(0, text.find('\0')); }

// At most so many characters of UTF-8, none of them in part.
std::string_view Shorten(std::string_view text) {
  size_t characters = 0;
  text = text.substr(0, kMaxQueryShown * kMaxCharacterBytes);  // whatever its bytes are
  for (size_t i = 0; i < text.size(); ++i) {
    const bool begins = (static_cast<uint8_t>(text[i]) & 0xC0) != 0x80;
    if (begins && ++characters > kMaxQueryShown) return text.substr(0, i);
  }
  return text;
}

}  // namespace

void Activity::OnRequest(const Message& message, int64_t now) {
  std::string_view body = message.body;
  if (message.type == 'Q') {
    query = HidePasswords(Shorten(UntilZero(body)));
    statement.clear();
  } else if (message.type == 'P') {
    const std::string_view name = UntilZero(body);
    query = HidePasswords(Shorten(UntilZero(body.substr(std::min(name.size() + 1, body.size())))));
    statement.clear();
  } else if (message.type == 'B') {
    const std::string_view portal = UntilZero(body);
    const std::string_view name = UntilZero(body.substr(std::min(portal.size() + 1, body.size())));
    if (!name.empty()) statement = name;
  }
  if (state == "active") return;
  state = "active";
  state_change = query_start = now;
  if (transaction_start == 0) transaction_start = now;
  permille = rows = 0;
}

void Activity::OnResponse(char transaction, int64_t now) {
  state = transaction == 'I' ? "idle" : transaction == 'T' ? "idle in transaction" : "idle in transaction (aborted)";
  state_change = now;
  if (transaction == 'I') transaction_start = 0;
}

Activity Activity::ForOthers() const {
  Activity known;
  known.process = process;
  known.user = user;
  known.database = database;
  known.application = application;
  known.state.clear();
  known.query = kHiddenQuery;
  return known;
}

int64_t MicrosNow() {
  return std::chrono::duration_cast<std::chrono::microseconds>(std::chrono::system_clock::now().time_since_epoch()).count();
}

std::string FormatTimestampMicros(int64_t micros) {
  if (micros == 0) return {};
  const std::time_t seconds = micros / kMicros;
  std::tm parts{};
  ::gmtime_r(&seconds, &parts);
  std::array<char, 64> text{};
  const size_t size = std::strftime(text.data(), text.size(), "%Y-%m-%dT%H:%M:%S", &parts);
  std::snprintf(text.data() + size, text.size() - size, ".%06d+00:00", static_cast<int>(micros % kMicros));
  return text.data();
}

std::string ActivityJson(const std::vector<Activity>& sessions) {
  std::string text;
  JsonWriter json(&text);
  json.Array([&] {
    for (const Activity& one : sessions) {
      const auto moment = [&json](std::string_view key, int64_t micros) {
        if (micros == 0) return json.Add(key, kJsonNull);
        json.Add(key, FormatTimestampMicros(micros));
      };
      json.Object([&] {
        json.Add("pid", one.process, "user_name", one.user, "database", one.database, "application_name", one.application,
                 "client_addr", one.address, "client_port", one.port);
        moment("backend_start", one.session_start);
        moment("xact_start", one.transaction_start);
        moment("query_start", one.query_start);
        moment("state_change", one.state_change);
        json.Add("state", one.state, "query", one.query, "progress", one.permille, "rows", one.rows);
      });
    }
  });
  return text;
}

}  // namespace tusk::sql::gateway
