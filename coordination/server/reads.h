// Requests that the state here answers, without the log: what is there, and who wants to hear of changes.
//
// Source: ZooKeeper's FinalRequestProcessor; the order of checks is the same.
// Thread: the tree's.
#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <string_view>

#include "coordination/server/requests.h"
#include "coordination/tree/tree.h"
#include "coordination/tree/watches.h"

namespace tusk::coordination {

struct Reader {
  const Tree& tree;
  Watches& watches;
  int64_t zxid = 0;  // that the state here has reached
  WatcherId watcher = 0;
  SessionId session = 0;
  std::span<const Identity> caller;
  size_t max_bytes = SIZE_MAX;  // of a node: a longer answer would end the connections of clients that do not take it
};

// Appends the answer to `out`; that of setWatches comes behind the events that were missed. Tells its error.
ZError AnswerRead(const Reader& reader, int32_t xid, OpCode code, std::string_view body, std::string* out);

}  // namespace tusk::coordination
