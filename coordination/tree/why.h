// Who holds something, since when, and how those before lost it: of a node that a session has, or of what is below a path. Where
// all of those nodes have sequence numbers, as in a lock or an election, the first has it and the others wait.
//
// Thread: pure functions; the tree's.
#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "common/base/byte_codec.h"
#include "coordination/tree/tree.h"

namespace tusk::coordination {

struct Holder {
  std::string path;
  int64_t epoch = 0;
  SessionId session = 0;  // 0: it has expired, and nobody may have it before free_ms
  std::string address = {};
  std::string data = {};  // its beginning, if the caller may read it
  int64_t since_ms = 0, free_ms = 0;
};

struct Explanation {
  std::vector<Holder> holders;
  uint64_t waiting = 0;
  std::vector<PastHold> past = {};           // the last ones first; created_ms is when each got it
  std::vector<ElectionRecord> leaders = {};  // the last ones first
  int64_t known_since_ms = 0;                // of `past`; 0: from the beginning
};

Explanation Explain(const Tree& tree, std::string_view path, std::span<const Identity> caller);

void Encode(const Explanation& explanation, ByteWriter* out);
bool Decode(std::string_view bytes, Explanation* explanation);

}  // namespace tusk::coordination
