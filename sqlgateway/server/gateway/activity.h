// What a session does, as pg_stat_activity and the pages tell it.
//
// Thread: values.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "sqlgateway/server/gateway/messages.h"

namespace tusk::sql::gateway {

inline constexpr size_t kMaxQueryShown = 1024;                                // characters
inline constexpr std::string_view kHiddenQuery = "<insufficient privilege>";  // PostgreSQL's words

struct Activity {
  int32_t process = 0;
  std::string user, database, application, address;
  uint16_t port = 0;
  // Microseconds since 1970; 0: not yet, or not now.
  int64_t session_start = 0, transaction_start = 0, query_start = 0, state_change = 0;
  // As PostgreSQL has it: active, idle, idle in transaction, idle in transaction (aborted); empty: not told.
  std::string state = "idle";
  std::string query;
  std::string statement;  // name of a prepared one that the query is
  uint64_t permille = 0, rows = 0;
  bool failed = false;  // an answer to the query was an error

  void OnRequest(const Message& message, int64_t now);
  void OnResponse(char transaction, int64_t now);  // ReadyForQuery
  Activity ForOthers() const;                      // what other users may know of it, as in PostgreSQL
};

int64_t MicrosNow();
std::string FormatTimestampMicros(int64_t micros);  // "2026-03-01T12:00:00.123456+00:00"; empty for 0

// An array of objects with the names of pg_stat_activity's columns.
std::string ActivityJson(const std::vector<Activity>& sessions);

}  // namespace tusk::sql::gateway
