// Who may do what with a znode.
//
// An ACL is kept as bytes in one form, so that equal ones are stored once; the open one (world:anyone may do all) is "".
// Source: ZooKeeper's rules: "auth" stands for whoever creates the node, "digest" is user:base64(sha1(user:password)), "ip" an
//         address or a range a.b.c.d/bits, "super" may do everything.
// Thread: values and pure functions; an AclTable belongs to its tree.
#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <unordered_map>
#include <vector>

#include "coordination/tree/types.h"

namespace tusk::coordination {

struct AclEntry {
  int32_t permissions = 0;
  Identity who;
  bool operator==(const AclEntry&) const = default;
};
using Acl = std::vector<AclEntry>;

std::string EncodeAcl(const Acl& acl);
// False for bytes that EncodeAcl does not write.
bool DecodeAcl(std::string_view bytes, Acl* acl);

// Each is looked at by every member, when it is made and with each request for its node.
inline constexpr size_t kMaxAclEntries = 1000;
// What a client gave, made to last: without repetitions, "auth" replaced by the caller's identities. kInvalidAcl: empty, too
// long, an unknown scheme, a malformed id, or "auth" of a caller who has not said who it is.
ZError ResolveAcl(std::string_view given, std::span<const Identity> caller, std::string* resolved);

// Any of the permissions suffices.
bool Allows(const Acl& acl, std::span<const Identity> caller, int32_t permissions);

// All ACLs of a tree, by number; 0 is the open one. A number is free again when nothing refers to it.
class AclTable {
 public:
  AclTable();
  uint32_t Refer(std::string_view encoded);  // DecodeAcl must take it
  void Refer(uint32_t number) { ++rows_[number].references; }
  void Release(uint32_t number);
  const Acl& Of(uint32_t number) const { return rows_[number].acl; }
  const std::string& Encoded(uint32_t number) const { return rows_[number].encoded; }
  bool Has(uint32_t number) const { return number < rows_.size() && (number == 0 || !rows_[number].encoded.empty()); }
  // For a snapshot: numbers stay as they were.
  size_t size() const { return rows_.size(); }
  bool Restore(uint32_t number, std::string_view encoded);
  void DropUnused();

 private:
  struct Row {
    std::string encoded;
    Acl acl;
    uint64_t references = 0;
  };
  std::vector<Row> rows_;
  std::vector<uint32_t> free_;
  std::unordered_map<std::string, uint32_t> numbers_;
};

}  // namespace tusk::coordination
