// The clauses of ALTER TABLE whose effect on the stored rows follows from their text. Whatever else a clause has leads to a copy.
//
// Thread: pure functions.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "ingest/databases/binlog/tokens.h"
#include "ingest/databases/capture/change_source.h"

namespace tusk::databases::binlog {

struct ColumnEdit {
  // kRelabel defines the column as an enum. That changes no value if all are among the labels.
  enum class Kind : uint8_t { kNone, kAdd, kDrop, kRename, kRelabel };
  Kind kind = Kind::kNone;
  std::string old_name{}, name{};
  // Tusk's type.
  std::string type{};
  std::vector<std::string> labels{};
  bool is_nullable = true;
  // The value of a new column in the rows that exist.
  std::optional<std::string> initial{};
  // The column that a new one follows, or an empty name for the first place.
  std::optional<std::string> after{};
};

// The tokens are at the start of a clause.
std::optional<ColumnEdit> ParseColumnEdit(Tokens in);

struct EditedTable {
  // The ids are as ChangeSink::Alter takes them.
  capture::SourceTable table{};
  capture::InitialValues initial_values{};
};
// Returns nothing if the edits do not fit the table, or change its key.
std::optional<EditedTable> ApplyColumnEdits(const capture::SourceTable& table, const std::vector<ColumnEdit>& edits);

// Letter case does not count in the names of columns.
std::optional<size_t> FindColumn(const std::vector<capture::SourceColumn>& columns, std::string_view name);

}  // namespace tusk::databases::binlog
