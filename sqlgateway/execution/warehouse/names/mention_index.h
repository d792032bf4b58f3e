// Which committed objects mention a name, so that the dependents of a relation are found without parsing the whole catalog.
// An object mentions the relations in its texts, and each part of its location.
//
// The index is a cache in one process, and is compared with the catalog before it is used: a schema is listed again if its
// directory has changed, and a definition is read again if it is another file. So it also has what was put into the warehouse as
// files. Tables are found by their markers (catalog::kDependentFile), and are read again when the references of any table change.
// Errors: those of the file system. Thread: that of the NameResolver.
#pragma once

#include <chrono>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "sqlgateway/execution/engine/engine.h"
#include "sqlgateway/language/dialect/name.h"
#include "sqlgateway/storage/catalog/catalog.h"

namespace tusk::sql::warehouse {

class MentionIndex {
 public:
  // Compares the index with what the catalog's user can read. Other calls for the same statement do nothing.
  Status Refresh(engine::Engine& engine, catalog::Catalog& catalog, uint64_t statement_number);
  // Makes the next Refresh compare, whatever its statement.
  void Invalidate() { statement_number_.reset(); }
  // The names have the prefixes of catalog/user_objects.h.
  std::set<dialect::Name> ObjectsMentioning(const std::string& name) const;

 private:
  struct Object {
    std::string name;
    // The definition or the marker that the mentions were read for.
    std::shared_ptr<const catalog::Definition> definition;
    std::set<std::string> mentions;
    // What has had the name of a marker's table, because a marker can outlive its table.
    dfs::InodeId table{};
  };
  struct Schema {
    uint32_t oid = 0;
    int64_t modified_ms = 0;
    // A change in the same millisecond as the last one leaves the time as it is. So only a listing that is made well after this
    // point in time is known to be complete.
    std::chrono::steady_clock::time_point first_listed{};
    bool is_complete = false;
    std::map<dfs::InodeId, Object> objects{};
  };
  Status RefreshSchema(engine::Engine& engine, catalog::Catalog& catalog, const catalog::Schema& stored,
                       bool have_tables_changed);

  std::map<std::string, Schema> schemas_;
  std::optional<std::string> tables_version_;
  std::optional<uint64_t> statement_number_;
  // With whose rights the schemas were read.
  std::string home_;
};

}  // namespace tusk::sql::warehouse
