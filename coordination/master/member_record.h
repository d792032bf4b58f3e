// The file group/member in a master's directory: who this master is, and what its log no longer tells (docs/developing/formats/raft.md).
//
// Durability: it is replaced atomically, and always before the log loses what it records.
// Thread:     values; Load and Save block.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "common/storage/disk.h"
#include "coordination/raft/types.h"

namespace tusk::coordination {

// A committed entry, with the members that were in force at it.
struct LogPosition {
  LogIndex index = 0;
  Term term = 0;
  raft::Configuration configuration = {};
  bool operator==(const LogPosition&) const = default;
};

struct MemberRecord {
  // It is random, so a master that has lost its directory, and with it its votes, comes back as another member.
  raft::NodeId self = raft::kNobody;
  // 0 until the master has found its group.
  uint64_t group_id = 0;
  // After a forced recovery: the group's id before it, and the term from which this member is the only voter.
  uint64_t former_group_id = 0;
  Term forced_term = 0;
  // The log up to here may be gone.
  LogPosition base = {};
  // A snapshot from the leader that may have replaced the state already. The index is 0 if there is none.
  LogPosition installing = {};
  bool operator==(const MemberRecord&) const = default;
};

std::string EncodeMemberRecord(const MemberRecord& record);
// Returns nothing if the bytes are damaged or of a later version.
std::optional<MemberRecord> DecodeMemberRecord(std::string_view bytes);

// Returns the subdirectory of a master's directory that belongs to its group.
std::string GroupDirectory(const std::string& directory);
// kNotFound, kCorruption.
Result<MemberRecord> LoadMemberRecord(storage::Disk& disk, const std::string& directory);
Status SaveMemberRecord(storage::Disk& disk, const std::string& directory, const MemberRecord& record);

// The file group/replaced says why this directory must not be used again. CheckNotMarkedReplaced returns that as
// kFailedPrecondition.
Status MarkReplaced(storage::Disk& disk, const std::string& directory, const std::string& why);
Status CheckNotMarkedReplaced(storage::Disk& disk, const std::string& directory);

}  // namespace tusk::coordination
