// What a session is between two statements, as a value. The gateway keeps it, and any worker can go on with it: so an idle connection costs no
// process, and a worker that dies takes no session with it.
//
// Thread: values.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "common/base/result.h"

namespace tusk::sql {

struct PreparedStatement {
  std::string sql;
  std::vector<uint32_t> parameter_types;  // oids the client gave; 0: not given
  bool operator==(const PreparedStatement&) const = default;
};

struct SessionState {
  std::string user{};  // in the DFS, too
  std::string database{};
  std::string client{};  // address
  int32_t process = 0;   // as in BackendKeyData, and pg_stat_activity
  // What the client has set, at the start or by SET; by name in lower case. Others have their default.
  std::map<std::string, std::string> settings{};
  std::map<std::string, PreparedStatement> statements{};  // by name
  char transaction = 'I';                                 // as in ReadyForQuery: I idle, T in a transaction, E in one that failed
  std::string changes{};                                  // of an open transaction; the workers' own format
  std::vector<std::pair<std::string, std::string>>
      savepoints{};                            // of that transaction, oldest first: name, and `changes` as they were
  std::string temporary{};                     // folder of the temporary tables, in the warehouse; empty: there are none
  std::map<std::string, int64_t> sequences{};  // what nextval gave here last, by the sequence's folder
  std::string last_sequence{};                 // lastval()'s
  bool operator==(const SessionState&) const = default;
};

std::string Encode(const SessionState& state);
// kCorruption.
Result<SessionState> DecodeSessionState(std::string_view bytes);

}  // namespace tusk::sql
