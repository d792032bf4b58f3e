// An inode's numbers have fixed places in its record, because each create changes its parent, and does so in place.
#include "dfs/namenode/records/inode.h"

#include <bit>
#include <cstring>
#include <type_traits>

#include "dfs/namenode/records/key.h"

namespace tusk::dfs::namenode {
namespace {

constexpr uint64_t kDirectoryFlag = 1;
constexpr uint64_t kUnderConstructionFlag = 2;
constexpr uint64_t kAclFlag = 4;  // a list of access rights follows the group
constexpr uint64_t kXattrsFlag = 8;
constexpr uint64_t kQuotaFlag = 16;
constexpr uint64_t kSymlinkFlag = 32;  // where it leads follows at the end
constexpr uint64_t kLevelsFlag = 64;   // of directories: two bytes at the end
constexpr uint16_t kModeMask = 07777;
constexpr int kPolicyShift = 12;  // a storage policy has the four bits above the mode

// An inode is read and changed more often than anything else: its numbers have fixed places.
template <class Number>
struct Place {
  size_t at;
};
constexpr Place<uint8_t> kFlags{0};
constexpr Place<uint16_t> kMode{1};
constexpr Place<uint64_t> kParent{3};
constexpr Place<int64_t> kModified{11}, kAccessed{19};
constexpr Place<uint32_t> kCount{27};  // of children, or of blocks
constexpr size_t kDirectoryHead = 31;
constexpr Place<uint16_t> kReplicationField{31};
constexpr Place<uint64_t> kBlockSizeField{33}, kLength{41};
constexpr size_t kFileHead = 49;
constexpr size_t kLevelsBytes = 2;

// Least significant byte first.
static_assert(std::endian::native == std::endian::little);
template <class Number>
void Store(char* record, Place<Number> place, std::type_identity_t<Number> value) {
  std::memcpy(record + place.at, &value, sizeof value);
}
template <class Number>
Number Fetch(const char* record, Place<Number> place) {
  Number value;
  std::memcpy(&value, record + place.at, sizeof value);
  return value;
}

// The numbers at the head of an inode's record; nullptr: they are not whole.
const char* ReadHead(ByteReader* in) {
  const std::string_view bytes = in->Rest();
  const bool is_directory = !bytes.empty() && (Fetch(bytes.data(), kFlags) & kDirectoryFlag) != 0;
  return in->Skip(is_directory ? kDirectoryHead : kFileHead) ? bytes.data() : nullptr;
}

}  // namespace

std::string InodeKey(InodeId inode) { return NumberKey('I', inode.value()); }
std::string XattrKey(InodeId inode) { return NumberKey('X', inode.value()); }

void Write(const Inode& inode, ByteWriter* out) {
  char* const record = out->Extend(inode.is_directory ? kDirectoryHead : kFileHead);
  Store(record, kFlags,
        static_cast<uint8_t>((inode.is_directory ? kDirectoryFlag : 0) | (inode.under_construction ? kUnderConstructionFlag : 0) |
                             (inode.acl.empty() ? 0 : kAclFlag) | (inode.has_xattrs ? kXattrsFlag : 0) |
                             (inode.has_quota ? kQuotaFlag : 0) | (inode.symlink.empty() ? 0 : kSymlinkFlag) |
                             (inode.levels == 0 ? 0 : kLevelsFlag)));
  Store(record, kMode, static_cast<uint16_t>((inode.mode & kModeMask) | inode.storage_policy << kPolicyShift));
  Store(record, kParent, inode.parent.value());
  Store(record, kModified, inode.modified_ms);
  Store(record, kAccessed, inode.accessed_ms);
  Store(record, kCount, inode.is_directory ? inode.children : inode.block_count);
  if (!inode.is_directory) {
    Store(record, kReplicationField, inode.replication);
    Store(record, kBlockSizeField, inode.block_size);
    Store(record, kLength, inode.length);
  }
  out->Text(inode.name);
  out->Text(inode.owner);
  out->Text(inode.group);
  if (!inode.acl.empty()) out->Text(inode.acl);
  if (!inode.symlink.empty()) out->Text(inode.symlink);
  if (inode.levels != 0) Store(out->Extend(kLevelsBytes), Place<uint16_t>{0}, inode.levels);
}

void Read(ByteReader* in, Inode* inode) {
  const char* const record = ReadHead(in);
  if (record == nullptr) return;
  const uint8_t flags = Fetch(record, kFlags);
  inode->is_directory = (flags & kDirectoryFlag) != 0;
  inode->under_construction = (flags & kUnderConstructionFlag) != 0;
  inode->mode = static_cast<uint16_t>(Fetch(record, kMode) & kModeMask);
  inode->storage_policy = static_cast<uint8_t>(Fetch(record, kMode) >> kPolicyShift);
  inode->parent = InodeId(Fetch(record, kParent));
  inode->modified_ms = Fetch(record, kModified);
  inode->accessed_ms = Fetch(record, kAccessed);
  const uint32_t count = Fetch(record, kCount);
  (inode->is_directory ? inode->children : inode->block_count) = count;
  if (!inode->is_directory) {
    inode->replication = Fetch(record, kReplicationField);
    inode->block_size = Fetch(record, kBlockSizeField);
    inode->length = Fetch(record, kLength);
  }
  inode->name = in->Text();
  inode->owner = in->Text();
  inode->group = in->Text();
  if ((flags & kAclFlag) != 0) inode->acl = in->Text();
  if ((flags & kSymlinkFlag) != 0) inode->symlink = in->Text();
  if ((flags & kLevelsFlag) != 0) {
    const std::string_view levels = in->Rest();
    if (in->Skip(kLevelsBytes)) inode->levels = Fetch(levels.data(), Place<uint16_t>{0});
  }
  inode->has_xattrs = (flags & kXattrsFlag) != 0;
  inode->has_quota = (flags & kQuotaFlag) != 0;
}

std::string Encode(const Inode& inode) {
  ByteWriter out;
  Write(inode, &out);
  return out.Take();
}

bool ChangeChildren(char* directory, size_t bytes, int32_t more, int64_t modified_ms) {
  ByteReader in({directory, bytes});
  if (ReadHead(&in) == nullptr) return false;
  for (int text = (Fetch(directory, kFlags) & kAclFlag) != 0 ? 4 : 3; text > 0; --text) in.Text();
  const bool has_levels = (Fetch(directory, kFlags) & kLevelsFlag) != 0;
  if (has_levels) in.Skip(kLevelsBytes);
  if (!in.AtEnd() || (Fetch(directory, kFlags) & kDirectoryFlag) == 0) return false;
  const uint32_t children = Fetch(directory, kCount) + static_cast<uint32_t>(more);
  Store(directory, kModified, modified_ms);
  Store(directory, kCount, children);
  if (has_levels && children == 0) Store(directory, Place<uint16_t>{bytes - kLevelsBytes}, 0);
  return true;
}

bool Read(std::string_view bytes, Inode* inode) {
  ByteReader in(bytes);
  Read(&in, inode);
  return in.AtEnd();
}

bool ReadHasQuota(std::string_view inode) { return !inode.empty() && (Fetch(inode.data(), kFlags) & kQuotaFlag) != 0; }

uint32_t ReadCount(std::string_view inode) {
  ByteReader in(inode);
  const char* const record = ReadHead(&in);
  return record == nullptr ? 0 : Fetch(record, kCount);
}

uint16_t ReadLevels(std::string_view directory) {
  if (directory.size() < kDirectoryHead || (Fetch(directory.data(), kFlags) & kLevelsFlag) == 0) return 0;
  return Fetch(directory.data(), Place<uint16_t>{directory.size() - kLevelsBytes});
}

std::optional<InodePlace> ReadPlace(std::string_view inode) {
  ByteReader in(inode);
  const char* const record = ReadHead(&in);
  if (record == nullptr) return std::nullopt;
  const InodePlace place{InodeId(Fetch(record, kParent)), in.Text(), static_cast<uint8_t>(Fetch(record, kMode) >> kPolicyShift)};
  if (!in.ok()) return std::nullopt;
  return place;
}

std::optional<Inherited> ReadInherited(std::string_view directory) {
  ByteReader in(directory);
  const char* const record = ReadHead(&in);
  if (record == nullptr) return std::nullopt;
  in.Text();  // name
  in.Text();  // owner
  Inherited inherited{in.Text(), {}, (Fetch(record, kFlags) & kXattrsFlag) != 0};
  if ((Fetch(record, kFlags) & kAclFlag) != 0) inherited.acl = in.Text();
  if (!in.ok()) return std::nullopt;
  return inherited;
}

std::optional<Inode> DecodeInode(std::string_view bytes) {
  std::optional<Inode> inode(std::in_place);
  if (!Read(bytes, &*inode)) inode.reset();
  return inode;
}

}  // namespace tusk::dfs::namenode
