// What a transaction has learned from the catalog and relies on. Its commit checks that this is still true (catalog_conflicts.h).
//
// Thread: values.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>

#include "common/base/byte_codec.h"
#include "dfs/protocol/types.h"
#include "sqlgateway/language/dialect/name.h"

namespace tusk::sql::warehouse {

struct ObjectId {
  // All overloads of a function are one object. A schema stands for all objects in it.
  enum class Kind { kRelation, kType, kFunction, kSchema };
  Kind kind = Kind::kRelation;
  // It has a schema. That of a kSchema has nothing else.
  dialect::Name name{};
  auto operator<=>(const ObjectId&) const = default;
};

// The committed object that a name has led to.
struct NameBinding {
  dfs::InodeId inode{};
  // Whether it is the directory of a table, and not a definition.
  bool is_directory = false;
  // A hash of a view's query, or the generation of a table (transaction.h). It is 0 if it is not known.
  uint64_t shape = 0;
  // Whether the inode comes from the record of a successor (former_tables.h), which that table's writers can forge.
  bool is_hearsay = false;
};

struct CatalogReads {
  std::map<dialect::Name, NameBinding> bindings{};
  // The oids of the dependents that were found for each object that the transaction drops, renames or alters.
  std::map<ObjectId, std::set<uint32_t>> dependents{};
  // The version of CatalogPart::kReferences before the first of these searches.
  std::optional<std::string> references_version{};
  // A hash of the entries of each schema that the transaction drops.
  std::map<std::string, uint64_t> schema_contents{};

  void Write(ByteWriter* out) const;
  static CatalogReads Read(ByteReader* in);
};

}  // namespace tusk::sql::warehouse
