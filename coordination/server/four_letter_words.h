// ZooKeeper's commands of four letters, which monitoring sends in the place of a request.
//
// Source: the texts are those of ZooKeeper 3.8; clients and monitors parse them.
// Thread: pure functions.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "coordination/server/traffic.h"
#include "coordination/tree/types.h"

namespace tusk::coordination {

struct ConnectionStats {
  std::string address;  // and port
  SessionId session = 0;
  int32_t timeout_ms = 0;
  int64_t connected_ms = 0;  // since 1970
  size_t waiting = 0;
  Traffic traffic;
};

struct LeaderStats {
  size_t voters = 0, observers = 0;  // that it hears, without itself
  size_t pending_syncs = 0;
  int64_t leads_ms = 0;  // for how long
  MinMaxLast proposal_bytes;
};

struct ServerStats {
  std::string mode;  // standalone, leader, follower; empty: it hears no majority, and serves nobody
  std::string built;
  int64_t zxid = 0;
  int64_t uptime_ms = 0;
  Traffic traffic;
  size_t connections = 0, outstanding = 0;
  size_t nodes = 0, data_bytes = 0, ephemerals = 0, sessions = 0;
  size_t watches = 0, watched_paths = 0, watchers = 0;
  size_t members = 1;  // that vote
  std::optional<LeaderStats> leader;
  std::function<size_t()> open_files;  // asked for when it is printed: it takes as long as there are files
  uint64_t max_open_files = 0;
  std::string client_address, directory;
  int32_t min_timeout_ms = 0, max_timeout_ms = 0;
  std::function<std::vector<ConnectionStats>()> clients = {};
  // What each session owns and watches, as lines.
  std::function<std::string()> dump = {}, watches_by_session = {}, watches_by_path = {};
};

// Nothing: these are no four letters of ours, but the length of a frame. `allowed`: "ruok,srvr", or "*".
std::optional<std::string> AnswerFourLetters(std::string_view word, std::string_view allowed, const ServerStats& stats);
bool IsFourLetters(std::string_view word);

}  // namespace tusk::coordination
