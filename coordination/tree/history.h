// What became of those who held something: ephemeral nodes that have ended and whose they were; and who led the group. Answers
// `tusk coord why`.
//
// The log makes it, so all members say the same, as far back as each knows: the oldest records make room for new ones, and what
// was before known_since_ms() is not known.
// Thread: the tree's.
#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <string>
#include <string_view>
#include <unordered_map>

#include "common/base/byte_codec.h"
#include "coordination/tree/command.h"
#include "coordination/tree/types.h"

namespace tusk::coordination {

enum class HoldEnd : uint8_t {
  kReleased = 0,  // its own session deleted the node
  kDeleted = 1,   // somebody else did
  kClosed = 2,    // its client ended the session
  kExpired = 3,   // its client was silent for the session's timeout
};

// An ephemeral node that has ended.
struct PastHold {
  std::string path;
  int64_t epoch = 0;  // the entry that created it
  SessionId session = 0;
  std::string address = {};  // of its client, or nothing
  int64_t created_ms = 0, ended_ms = 0;
  HoldEnd end = HoldEnd::kReleased;
  int64_t silent_ms = 0;  // expired: the session's timeout
  int64_t free_ms = 0;    // when others could have it: later than ended_ms after a lock-delay; 0: not yet
  bool operator==(const PastHold&) const = default;
};

void Encode(const PastHold& hold, ByteWriter* out);
bool Decode(ByteReader* in, PastHold* hold);

class History {
 public:
  void Attach(SessionId session, std::string_view address) { addresses_[session] = address; }
  void Detach(SessionId session) { addresses_.erase(session); }
  std::string AddressOf(SessionId session) const;

  void Add(PastHold hold);
  void Free(std::string_view path, int64_t epoch, int64_t now_ms);  // its lock-delay is over
  void Add(ElectionRecord note);

  const std::deque<PastHold>& holds() const { return holds_; }            // in the order of their ends
  const std::deque<ElectionRecord>& leaders() const { return leaders_; }  // the last one leads
  int64_t known_since_ms() const { return known_since_ms_; }
  void Forget(int64_t now_ms);  // begins anew: what was before is not known here

  void Encode(ByteWriter* out) const;
  // False for bytes that Encode does not write; then it has forgotten all.
  bool Decode(std::string_view bytes);

 private:
  void DropOldest();

  std::unordered_map<SessionId, std::string> addresses_;  // of living sessions
  std::deque<PastHold> holds_;
  size_t text_bytes_ = 0;  // of holds_
  std::deque<ElectionRecord> leaders_;
  int64_t known_since_ms_ = 0;  // 0: from the beginning
};

}  // namespace tusk::coordination
