// A table's schema: its column families with their garbage collection rules, and the changes that may be made to it.
//
// Thread: a Table does not change once it is made.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <string_view>

#include "common/base/result.h"
#include "tablets/protocol/messages.h"

namespace tusk::tablets {

enum class Aggregate { kNone, kSum, kMin, kMax };

struct Family {
  std::string name;
  uint32_t generation = 0;
  admin::GcRule gc_rule;
  Aggregate aggregate = Aggregate::kNone;

  // Whether a cell with this many newer versions has expired. All older versions have then expired too.
  bool IsGarbage(uint64_t newer_versions, int64_t timestamp, int64_t now_us) const;
};

class Table {
 public:
  Table(std::string id, wire::TableRecord record);

  const std::string& id() const { return id_; }
  const std::string& name() const { return record_.name(); }
  const wire::TableRecord& record() const { return record_; }
  // The timestamps of cells are multiples of this number of microseconds.
  int64_t granularity() const { return record_.has_microseconds() ? 1 : 1000; }
  admin::ColumnFamily::Compression compression() const;

  // Fails if the table is disabled, so that its rows may be neither read nor changed.
  Status CheckEnabled() const;
  // Fails with Bigtable's message, which clients look for, if there is no such family.
  Result<const Family*> GetFamily(std::string_view name) const;
  // Returns the family of a stored cell, or null if this schema does not have it.
  const Family* FindFamily(std::string_view name, uint32_t generation) const;
  // Whether this schema proves that the family was dropped. A family that it lacks may also be newer than the schema.
  bool WasDropped(std::string_view name, uint32_t generation) const;

 private:
  std::string id_;
  wire::TableRecord record_;
  std::map<std::string, Family, std::less<>> families_;
};

// Whether the table or one of its families may be deleted.
Status CheckDeletable(const wire::TableRecord& table);
// The change stream is left to SetChangeStream. Each interface has its own rule for the table's name, and a stricter one for
// those of families, which here are up to 127 bytes of UTF-8 without control characters, colons, slashes and backslashes.
Result<wire::TableRecord> NewTableRecord(const std::string& name, const admin::Table& definition);
// Applies all modifications in their order, or none.
Result<wire::TableRecord> ModifyFamilies(wire::TableRecord record,
                                         const Repeated<admin::ModifyColumnFamiliesRequest::Modification>& modifications);

}  // namespace tusk::tablets
