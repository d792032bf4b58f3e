// The oids of objects that have no inode to number them. They are hashes of names, so all workers agree on them.
//
// Thread: pure functions.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

namespace tusk::sql::warehouse {

// PostgreSQL keeps smaller oids for built-in objects.
inline constexpr uint32_t kFirstUserOid = 16'384;
inline constexpr uint32_t kFirstOidOfName = 1'100'000'000;

// The hash is FNV-1a.
inline uint32_t HashOfName(std::string_view name) {
  uint32_t hash = 2166136261u;
  for (const char c : name) hash = (hash ^ static_cast<uint8_t>(c)) * 16777619u;
  return hash;
}

// Returns an even number that a signed integer can hold, and that only inodes beyond the first billion share.
// `kind` tells apart objects of the same name, such as a constraint and its index.
inline uint32_t OidOfName(std::string_view kind, const std::string& owner, const std::string& name) {
  return kFirstOidOfName + HashOfName(std::string(kind) + '\0' + owner + '\0' + name) % 500'000'000u * 2;
}

inline bool IsOidOfName(uint32_t oid) { return oid >= kFirstOidOfName && oid % 2 == 0; }

// Returns the oid of an enum type or a domain. That of its array type is greater by one.
inline uint32_t TypeOid(const std::string& schema, const std::string& name) { return OidOfName("type", schema, name); }

}  // namespace tusk::sql::warehouse
