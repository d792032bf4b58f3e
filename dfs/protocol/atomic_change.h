// What the NameNode can check and change in the same log entry as some renames. dfs/client/atomic_change.h sends such a change.
//
// Thread: values.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>

#include "common/base/status.h"
#include "dfs/protocol/acl.h"
#include "dfs/protocol/types.h"
#include "dfs/protocol/xattr.h"

namespace tusk::dfs {

// These bound the work of one entry. The last one counts every visit of a file or directory in a tree.
inline constexpr size_t kMaxConditions = 100'000, kMaxAttributeChanges = 20'000, kMaxAttributeVisits = 100'000;
inline constexpr size_t kMaxJoinedFiles = 10'000, kMaxRemovals = 1000, kMaxNewDirectories = 1000;

// A symbolic link at the end of the path is not followed. The caller needs the rights to read what the condition compares.
struct PathCondition {
  std::string path{};
  bool exists = true;
  std::optional<InodeId> inode{};
  std::optional<uint32_t> children{};
  // An attribute that is not set counts as empty.
  std::optional<Xattr> xattr{};
  // As dfs/client/versioned_listing.h returns it. Empty means any.
  std::string version{};

  static PathCondition Absent(std::string path) { return {.path = std::move(path), .exists = false}; }
  bool operator==(const PathCondition&) const = default;
};

// Returns the error of a change whose condition on `path` does not hold. Nothing has been changed then.
inline Status FailedCondition(const std::string& path) {
  return {Code::kAborted, Reason::kNone, path + " has changed since it was read; read it again", path};
}
inline bool IsFailedCondition(const Status& status) { return status.code() == Code::kAborted && !status.subject().empty(); }

// Each needs the same rights as the request that makes this change alone.
struct AttributeChange {
  enum class Kind : uint8_t {
    kModifyAcl,
    kRemoveAclEntries,
    kWriteXattr,
    // Appends the time of the change to the value, in milliseconds and decimal digits.
    kStampXattr,
    // Accepts that the attribute is not set.
    kRemoveXattr,
    kChangeMode,
    kChangeOwner,
    // Appends the version of the file or directory to the value, so that a reader can tell whether the attribute is outdated.
    kVersionXattr,
  };
  // kDirectories and kFiles mean those of the whole tree at `path`, including its top. Symbolic links are skipped.
  enum class Scope : uint8_t { kItself, kDirectories, kFiles };

  Kind kind = Kind::kModifyAcl;
  Scope scope = Scope::kItself;
  std::string path{};
  // The name of a child of `path` whose tree is left out.
  std::string except{};
  AclEntries entries{};
  Xattr xattr{};
  uint16_t mode = 0;
  std::string owner{};
  // Names the file that the one at `path` is about to replace. After the change, the file at `path` gets the group, mode and ACL
  // which that file has at this moment, or those of a new file if there is none. NameNodes up to 0.3.0 leave this out.
  std::string replaces{};

  bool Covers(bool is_directory) const { return scope != (is_directory ? Scope::kFiles : Scope::kDirectories); }
  bool operator==(const AttributeChange&) const = default;
};

}  // namespace tusk::dfs
