// What the log of a coordination group carries: changes of the tree and of its sessions, with all that applying them must not
// look up: the time, who asks, random numbers.
//
// Format: docs/developing/formats/coordination.md. Reading is bounded; what is read points into the bytes.
// Thread: values.
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <string_view>
#include <vector>

#include "common/base/byte_codec.h"
#include "coordination/tree/types.h"

namespace tusk::coordination {

enum class CommandKind : uint8_t {
  kChange = 1,         // one operation
  kMulti = 2,          // all operations or none
  kOpenSession = 3,    // id, password, timeout
  kAttachSession = 4,  // the same: its client is connected to another server now
  kCloseSession = 5,
  kReap = 6,  // containers that have become empty, nodes whose time to live is over: each operation's path, if it is still so
  kNoteLeader = 7,  // who leads now, and why
  kNoteState = 8,   // what a member's state was: for the others to compare, the tree stays as it is
};

enum class LeaderReason : uint8_t {
  kFirst = 0,       // it has not heard of any leader since it started
  kSilence = 1,     // the last one was silent
  kHandedOver = 2,  // the last one asked it to
  kAlone = 3,       // it is the only voter
};
struct ElectionRecord {
  uint64_t term = 0;
  std::string leader, previous;  // addresses; of the last one known there, or nothing
  LeaderReason reason = LeaderReason::kFirst;
  int64_t silent_ms = 0;
  int64_t time_ms = 0;  // not in the command, which has a time
  bool operator==(const ElectionRecord&) const = default;
};

struct DigestReport {
  uint64_t version = 0;  // of the digest's rules: others are not to be compared
  uint64_t member = 0;
  LogIndex index = 0;   // behind this entry
  uint64_t digest = 0;  // Tree::digest
  bool operator==(const DigestReport&) const = default;
};

struct Command {
  int64_t time_ms = 0;  // since 1970 UTC; the leader's, see StampTime
  CommandKind kind = CommandKind::kChange;
  SessionId session = 0;  // 0: of the servers themselves
  // Where the answer is awaited.
  uint64_t server = 0;
  uint64_t request = 0;
  std::vector<Identity> caller;  // of a session: where its client is, if it is known
  std::vector<Operation> operations;
  uint64_t number = 0, acknowledged = 0;  // of clients that number their changes (response_cache.h); 0: it does not
  SessionPassword password = {};
  int32_t timeout_ms = 0;
  CloseReason reason = CloseReason::kByClient;
  ElectionRecord note;
  DigestReport state;
};

void Encode(const ElectionRecord& note, ByteWriter* out);
bool Decode(ByteReader* in, ElectionRecord* note);
// Their number, then each.
void Encode(std::span<const Operation> operations, ByteWriter* out);
bool Decode(ByteReader* in, std::vector<Operation>* operations);
void Encode(const Command& command, ByteWriter* out);
// False for bytes that Encode does not write. `command` keeps its memory from call to call.
bool Decode(std::string_view bytes, Command* command);
// Sets the time in an encoded command.
void StampTime(int64_t time_ms, std::span<std::byte> encoded);

}  // namespace tusk::coordination
