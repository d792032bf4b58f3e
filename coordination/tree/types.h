// What the coordination tree speaks of: znodes, their stat, operations and what becomes of them. Codes and flags are ZooKeeper's.
//
// Thread: values.
#pragma once

#include <array>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "coordination/log/log.h"

namespace tusk::coordination {

using SessionId = int64_t;  // 0: none

enum class ZError : int32_t {
  kOk = 0,
  kRuntimeInconsistency = -2,  // in a failed multi: not tried, because one before failed
  kMarshalling = -5,
  kUnimplemented = -6,
  kBadArguments = -8,
  kNewConfigNoQuorum = -13,
  kNoNode = -101,
  kNoAuth = -102,
  kBadVersion = -103,
  kNoChildrenForEphemerals = -108,
  kNodeExists = -110,
  kNotEmpty = -111,
  kSessionExpired = -112,
  kInvalidAcl = -114,
  kAuthFailed = -115,
  kSessionMoved = -118,
  kNotReadOnly = -119,  // ZooKeeper's answer to a change that is sent to a read-only server
  kNoWatcher = -121,
  kReconfigDisabled = -123,
  kQuotaExceeded = -125,
  kOutOfTurn = -1001,  // not ZooKeeper's: a change of this client that came before is missing (response_cache.h)
};

struct Stat {
  int64_t czxid = 0, mzxid = 0, ctime = 0, mtime = 0;  // times in milliseconds since 1970 UTC
  int32_t version = 0, cversion = 0, aversion = 0;
  int64_t ephemeral_owner = 0;
  int32_t data_length = 0, children = 0;
  int64_t pzxid = 0;
  bool operator==(const Stat&) const = default;
};

// Who asks: "ip" 10.0.0.7, "digest" user:hash, "super".
struct Identity {
  std::string scheme, id;
  bool operator==(const Identity&) const = default;
};

enum Permission : int32_t { kRead = 1, kWrite = 2, kCreate = 4, kDelete = 8, kAdmin = 16, kAllPermissions = 31 };

enum class CreateMode : uint8_t {
  kPersistent = 0,
  kEphemeral = 1,
  kSequential = 2,
  kEphemeralSequential = 3,
  kContainer = 4,
  kTtl = 5,
  kTtlSequential = 6,
};
constexpr bool IsSequential(CreateMode mode) {
  return mode == CreateMode::kSequential || mode == CreateMode::kEphemeralSequential || mode == CreateMode::kTtlSequential;
}
constexpr bool IsEphemeral(CreateMode mode) { return mode == CreateMode::kEphemeral || mode == CreateMode::kEphemeralSequential; }
constexpr bool IsTtl(CreateMode mode) { return mode == CreateMode::kTtl || mode == CreateMode::kTtlSequential; }

// How a container and a node with a time to live show in Stat::ephemeral_owner, beside sessions.
inline constexpr int64_t kContainerOwner = INT64_MIN;
inline constexpr uint64_t kTtlOwner = 0xff00'0000'0000'0000;
inline constexpr int64_t kMaxTtlMillis = 0x00ff'ffff'ffff;
// Of a node whose session has expired and whose lock-delay is not over: a time to live that the service itself began.
inline constexpr int64_t kLockDelayBit = kMaxTtlMillis + 1;
constexpr bool IsTtlOwner(int64_t owner) { return (static_cast<uint64_t>(owner) & kTtlOwner) == kTtlOwner; }
constexpr bool IsInLockDelay(int64_t owner) { return IsTtlOwner(owner) && (owner & kLockDelayBit) != 0; }
constexpr bool IsSessionOwner(int64_t owner) { return owner != 0 && owner != kContainerOwner && !IsTtlOwner(owner); }

enum class OperationKind : uint8_t {
  kCreate = 0,
  kDelete = 1,
  kSetData = 2,
  kSetAcl = 3,
  kCheck = 4,
  kFence = 5,  // the lock at this path is held, by who got it with this epoch
  kPart = 6,   // bytes of a change that is too large for one entry (parts.cc)
};

inline constexpr int64_t kMaxLockDelayMillis = 3'600'000;
inline constexpr int64_t kMaxChangeBytes = 17 << 20;          // of a change in parts: a value of 16 MiB, and its path
inline constexpr int64_t kMaxPartialChangeBytes = 128 << 20;  // of all changes whose last part has not come

// A change that is asked for. The texts belong to the bytes that it was read from.
struct Operation {
  OperationKind kind = OperationKind::kCheck;
  std::string_view path;
  std::string_view data;
  bool has_data = true;  // null and empty differ
  int32_t version = -1;  // expected; -1: any
  int32_t mode = 0;      // create: a CreateMode, checked when it is applied
  int64_t ttl = -1;  // part: bytes of the whole change; create: milliseconds; of an ephemeral node its lock-delay: how long it
                     // stays when its session expires
  std::string_view acl;  // create, set ACL: as EncodeAcl writes it (acl.h)
  int64_t epoch = 0;     // fence; part: how many bytes came before it
};

// What became of it.
struct OperationResult {
  ZError error = ZError::kOk;
  std::string path;  // create: with the sequence number
  Stat stat = {};    // create, set data, set ACL
};

using SessionPassword = std::array<char, 16>;

enum class CloseReason : uint8_t { kByClient = 0, kExpired = 1 };

enum class ChangeKind : int32_t { kCreated = 1, kDeleted = 2, kDataChanged = 3, kChildrenChanged = 4 };

}  // namespace tusk::coordination
