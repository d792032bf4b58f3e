// How a table stores its CHECK constraints.
//
// For every Delta writer, delta.constraints.NAME is a condition in Spark's SQL that must be true for each row. A check that was
// made in SQL also has a note, tusk.check.NAME, with its texts in PostgreSQL's dialect and in the engine's, where NULL passes.
// Earlier releases stored the engine's text in delta.constraints.NAME, without a note.
//
// Thread: pure functions.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "sqlgateway/storage/tables/snapshot.h"

namespace tusk::sql::tables {

// Tusk sets this property in each new table. In such a table, a check without a note is another writer's.
inline constexpr const char* kChecksHaveNotesProperty = "tusk.checks_have_notes";

struct StoredCheck {
  enum class Origin { kSql, kEarlierRelease, kOtherWriter };
  std::string name{};
  Origin origin = Origin::kSql;
  // The value of delta.constraints.NAME.
  std::string condition{};
  // In the engine's dialect and in PostgreSQL's. Only Origin::kSql has them.
  std::string sql{}, text{};
  std::string comment{};
};

std::vector<StoredCheck> StoredChecksOf(const Metadata& metadata);
void PutStoredCheck(const StoredCheck& check, Metadata* metadata);
// Returns whether there was one.
bool EraseStoredCheck(const std::string& name, Metadata* metadata);

}  // namespace tusk::sql::tables
