// Decides what becomes of a table's stored rows when the source's columns change.
//
// Thread: pure functions.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "ingest/databases/capture/change_source.h"
#include "sqlgateway/storage/tables/snapshot.h"

namespace tusk::databases::capture {

// An enum counts as text.
bool HaveSameType(const sql::tables::Field& a, const sql::tables::Field& b);

struct TableColumns {
  // Before a change, these only tell the names that the ids had. After it, there is one for each field.
  const std::vector<SourceColumn>& of_source;
  const std::vector<sql::tables::Field>& fields;
};

struct ColumnChanges {
  // A column whose type stays keeps its properties, such as a comment.
  std::vector<sql::tables::Field> fields{};
  // For each field, its value in a stored row `r`, and whether that was of another enum type or of none.
  std::vector<std::string> values{};
  std::vector<bool> changes_enum_type{};
  std::map<std::string, std::string> new_names{};
  // The files stay valid if the only change is a new column that is NULL.
  bool needs_rewrite = false;
};

// Columns are matched by id, or else by name. The rows that meet the condition `is_current` get the initial values.
ColumnChanges PlanColumnChanges(TableColumns before, TableColumns after, const InitialValues& initial,
                                const std::string& is_current);

}  // namespace tusk::databases::capture
