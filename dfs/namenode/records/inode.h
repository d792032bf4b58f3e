// I | be64(inode) -> Inode: a file, directory or symlink. X | be64(inode) -> its extended attributes (xattrs.h).
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "dfs/protocol/types.h"

namespace tusk {
class ByteReader;
class ByteWriter;
}  // namespace tusk
namespace tusk::dfs::namenode {

struct Inode {
  bool is_directory = false;
  InodeId parent;    // of the root: 0
  std::string name;  // of the root: empty
  int64_t modified_ms = 0;
  int64_t accessed_ms = 0;
  std::string owner;
  std::string group;
  uint16_t mode = 0;
  std::string acl;             // what the mode bits cannot say (acl.h); empty: nothing
  std::string symlink;         // where it leads; empty: it is no symlink. One is like a file without blocks
  bool has_xattrs = false;     // there is a record of them
  bool has_quota = false;      // as well
  uint8_t storage_policy = 0;  // its own (dfs/protocol/storage_policy.h); 0: none
  uint32_t children = 0;       // directories
  uint16_t levels = 0;         // directories: so many of them lie in each other below it, at most
  // Files:
  uint16_t replication = 0;
  uint64_t block_size = 0;
  uint64_t length = 0;  // bytes: the sum of its blocks' lengths
  uint32_t block_count = 0;
  bool under_construction = false;
  bool operator==(const Inode&) const = default;
};

std::string InodeKey(InodeId inode);
std::string XattrKey(InodeId inode);

// Appends the bytes that Encode gives.
void Write(const Inode& inode, ByteWriter* out);
std::string Encode(const Inode& inode);
std::optional<Inode> DecodeInode(std::string_view bytes);
// Makes the record of a directory that of one with `more` children, changed at this time, in place: each new name comes here.
// False: it breaks the format, or is of a file.
bool ChangeChildren(char* directory, size_t bytes, int32_t more, int64_t modified_ms);
void Read(ByteReader* in, Inode* inode);          // into a new one
bool Read(std::string_view bytes, Inode* inode);  // into a new one; false: it breaks the format
// Where an inode lies: the head of its record, for what walks up the tree.
struct InodePlace {
  InodeId parent;
  std::string_view name;       // in the record
  uint8_t storage_policy = 0;  // its own
};
bool ReadHasQuota(std::string_view inode);   // false if it breaks the format
uint32_t ReadCount(std::string_view inode);  // of a file its blocks, of a directory its children
uint16_t ReadLevels(std::string_view directory);
std::optional<InodePlace> ReadPlace(std::string_view inode);
// What the names in a directory have of it: pieces of the record.
struct Inherited {
  std::string_view group, acl;
  bool has_xattrs = false;
};
std::optional<Inherited> ReadInherited(std::string_view directory);

}  // namespace tusk::dfs::namenode
