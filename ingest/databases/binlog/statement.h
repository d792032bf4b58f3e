// Finds out what a statement in the binary log means for a subscription.
//
// This is no parser of MySQL's grammar. The server has accepted each statement, so its first words tell its kind and its tables,
// and whatever is not known to be harmless counts as a change.
// Thread: pure functions.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "ingest/databases/binlog/column_edits.h"
#include "ingest/databases/capture/change_source.h"

namespace tusk::databases::binlog {

struct Statement {
  enum class Kind {
    kHarmless,
    kBegin,
    kCommit,
    // Rows that were logged before it are taken back, unless their table has no transactions.
    kRollback,
    kRollbackToSavepoint,
    kXaStart,
    kXaEnd,
    kXaCommit,
    kXaRollback,
    // It may change the list of tables or their keys, but no row of an existing table.
    kChangesCatalog,
    // It may change the columns or rows of `tables` in any way.
    kChangesTables,
    kTruncate,
    // `tables` has one entry, without a name.
    kDropDatabase,
    // It was logged instead of its rows. `tables` has all of its names, most of which are no tables.
    kWrite,
  };

  Kind kind = Kind::kHarmless;
  std::vector<capture::TableName> tables{};
  std::string xid{};
  // These are columns of the first table.
  std::vector<capture::RenamedColumn> renamed{};
  // If it has these, the statement does nothing else to that table's columns and rows.
  std::optional<std::vector<ColumnEdit>> edits{};
};

// `database` is the session's default.
Statement ClassifyStatement(std::string_view sql, std::string_view database, bool has_backslash_escapes);

// A foreign key with CASCADE, SET NULL or SET DEFAULT, by which a change of the parent changes the child.
struct CascadingKey {
  capture::TableName parent{};
  // These are columns of the parent.
  std::vector<std::string> columns{};
  bool on_delete = false, on_update = false;
  std::vector<std::string> child_columns{};
  bool deletion_sets_null = false, update_sets_null = false;
  // Whether an update of the child changes just those columns, to NULL or the parent's values. It does not with SET DEFAULT, with
  // generated columns, or if another cascading key has one of them.
  bool has_plain_updates = true;
};

// Reads the output of SHOW CREATE TABLE. The catalog's views hide foreign keys from users who may only read.
std::vector<CascadingKey> FindCascadingKeys(std::string_view create_table, std::string_view database);

// Compares a name in a statement with one of the catalog, without knowing the client's character set or the server's rules of case.
bool MayBeSameName(std::string_view a, std::string_view b);

}  // namespace tusk::databases::binlog
