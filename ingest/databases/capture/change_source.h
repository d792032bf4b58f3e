// What a subscription needs from a source database: its tables, a consistent copy of them, and the changes that follow it.
//
// CREATE SUBSCRIPTION calls Prepare. A job without a position calls TakeSnapshot, copies the tables, and continues from the snapshot's
// position. To copy one table again, it takes another snapshot, reads up to that position, and commits both together.
//
// Errors: after any error the subscription discards the source and what it has not committed, and opens another source. kNotFound
// from Start or Read says that the position is lost for good, so that all tables have to be copied again.
// Thread: one.
#pragma once

#include <chrono>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "common/base/result.h"

namespace tusk::databases::capture {

struct TableName {
  // For MySQL, the schema is the database.
  std::string schema{}, name{};
  auto operator<=>(const TableName&) const = default;
  std::string Text() const { return schema + "." + name; }
};

struct SourceColumn {
  std::string name{};
  // Tusk's type as CREATE TABLE takes it, such as numeric(10,2) or integer[].
  std::string type{};
  // If it is not 0, it stays the same when the column is renamed. It means nothing in another table of the same name.
  int64_t id = 0;
  // A column of an enum type has the type text, and these two. The labels are in their order.
  TableName enum_type{};
  std::vector<std::string> labels{};
  bool operator==(const SourceColumn&) const = default;
};

struct SourceTable {
  TableName name{};
  std::vector<SourceColumn> columns{};
  // The indexes of the columns that identify a row. Without them, an old row is whole, and stands for one of equal rows.
  std::vector<size_t> key{};
  bool operator==(const SourceTable&) const = default;
};

// Numbers the columns from 1.
inline SourceTable WithPlacesAsIds(SourceTable table) {
  for (size_t i = 0; i < table.columns.size(); ++i) table.columns[i].id = static_cast<int64_t>(i) + 1;
  return table;
}

// If a source leaves out a kind of change, such as deletions, the copy is an archive: it has rows that the source cannot give again.
struct Provenance {
  // It differs for another table of the same name. Only a source with ids of columns, or with archives, needs one.
  std::string identity{};
  bool omits_changes = false;
};

// By the name of a column, its value in the rows that are older than it. Other new columns are NULL there.
using InitialValues = std::map<std::string, std::string>;

struct ListedTable {
  TableName name{};
  // The table is copied again when this differs from the revision of its copy. A source whose log shows all changes of a table
  // leaves it empty.
  std::string revision{};
  // This is shown to the user, and stops nothing.
  std::string warning{};
  Provenance provenance{};
  // A source that gives an identity also gives the columns.
  SourceTable table{};
  // If this accepts the revision of the copy, that only needs the new columns, because the log has all changes of its rows.
  std::function<bool(const std::string& revision)> continues{};
  InitialValues initial_values{};
};

struct Value {
  // kUnchanged is for the new row of an update in a table with a key.
  enum class Kind : uint8_t { kNull, kText, kUnchanged };
  Kind kind = Kind::kNull;
  // UTF-8 that PostgreSQL would read as the column's type, without the escapes of COPY. The same key always has the same text.
  std::string_view text{};
};
// It has one value for each column, and is valid only during the call that receives it.
using Row = std::span<const Value>;

struct RenamedColumn {
  std::string from{}, to{};
  bool operator==(const RenamedColumn&) const = default;
};

// A table whose copy has all delivered changes. It is valid until the next call of the sink.
struct FollowedTable {
  const SourceTable& table;
  const std::string& revision;
};

// Each has the texts of some columns of a row, none of which is NULL.
using Tuples = std::vector<std::vector<std::string>>;

// Users see a position only up to this character.
inline constexpr char kPositionDetails = '\n';

// Receives committed transactions in the order of their commits. Its errors must be returned from Read as they are.
class ChangeSink {
 public:
  virtual ~ChangeSink() = default;

  // The time is in microseconds since 1970. It becomes valid_from and valid_to, and the lag is measured from it.
  virtual void Begin(int64_t commit_time_us) = 0;
  // Ends the transaction. Without a Begin, it says that the source has nothing of interest up to this position.
  virtual void Commit(std::string position) = 0;

  // A table that is unknown, or that has other columns than its copy, is copied again. Only the key of an old row is read. An
  // update or a deletion of a row that the copy lacks stops the table.
  virtual Status Insert(const SourceTable& table, Row row) = 0;
  // An empty `old_row` means that the key is unchanged.
  virtual Status Update(const SourceTable& table, Row old_row, Row row) = 0;
  virtual Status Delete(const SourceTable& table, Row old_row) = 0;
  // These two need a key, and may be repeated.
  virtual Status Upsert(const SourceTable& table, Row row) = 0;
  virtual Status DeleteIfExists(const SourceTable& table, Row old_row) = 0;
  virtual Status Truncate(const TableName& table) = 0;

  // Creates the table without rows, or changes its columns without the source's help: they are matched by id or else by name,
  // and new ones are NULL. It does nothing if the table is like this already.
  virtual Status Define(const SourceTable& table) = 0;
  // Takes a listing that is newer than the last one. Returns whether the copy now has its revision and columns.
  virtual Result<bool> Revise(const ListedTable&) { return false; }
  virtual std::optional<FollowedTable> Followed(const TableName&) const { return std::nullopt; }
  // These three are for a followed table of a source whose columns have no ids. Here, a column's id is its former place, from 1,
  // and higher for a new one. Returns false if the table has to be copied instead.
  virtual Result<bool> Alter(const SourceTable&, const InitialValues&) { return false; }
  // Returns whether the column has no other values than these.
  virtual Result<bool> HasOnly(const TableName&, size_t /*column*/, Row /*values*/) { return false; }
  // Returns the keys of the rows that have one of the tuples in these columns, or nothing if a copy is cheaper than finding them.
  virtual Result<std::optional<Tuples>> FindKeys(const TableName&, const std::vector<size_t>& /*columns*/, const Tuples&) {
    return std::optional<Tuples>();
  }
  // The table's further changes are ignored, and it is copied before the next commit.
  virtual void CopyAgain(const TableName& table) = 0;
  // A source whose columns have no ids tells the renames of one statement before Alter or CopyAgain, so that the history keeps
  // their values. Letter case does not count in the old names.
  virtual void RenameColumns(const TableName&, const std::vector<RenamedColumn>&) {}
  // Before CopyAgain, this says that some delivered changes were rolled back, so that they must not enter the history.
  virtual void RetractChanges(const TableName&) {}
  // The table keeps its committed rows, and the others go on. The reason names the column, the key and the remedy.
  virtual void Fail(const TableName& table, std::string reason) = 0;
};

// The tables at one position. An error with kFailedPrecondition or kPermissionDenied stops only that table.
class SourceSnapshot {
 public:
  struct Table {
    SourceTable table{};
    std::string revision{};
    Provenance provenance{};
  };

  virtual ~SourceSnapshot() = default;
  // It is not before anything that the source has delivered. A source that cannot copy returns the position it has reached.
  virtual std::string position() const = 0;
  // Fails with kNotFound if the table is gone. The copy replaces the table's rows, so this must fail if there can be none.
  virtual Result<Table> Describe(const TableName& table) = 0;
  // Errors of `take` are returned as they are. Other tables can be copied afterwards.
  virtual Status Copy(const SourceTable& table, const std::function<Status(Row)>& take) = 0;
};

struct ReadLimit {
  // Read waits for changes until then, and returns at the first end of a transaction afterwards.
  std::chrono::steady_clock::time_point deadline{};
  // If this is a snapshot's position, Read delivers no transaction that the snapshot lacks.
  std::string position{};
};

class ChangeSource {
 public:
  virtual ~ChangeSource() = default;

  // Creates what the source needs for keeping changes, such as a slot or triggers.
  virtual Status Prepare() = 0;
  // Removes that for DROP SUBSCRIPTION, and before a Prepare that follows a lost position. It may be gone already.
  virtual Status Drop() = 0;

  // Returns the tables as they are now. This is called before each commit, and before Read follows Start or a copy. A new one is
  // copied, and one that is missing is no longer followed. A source that learns of its tables from their changes returns nothing,
  // and calls Define.
  virtual Result<std::optional<std::vector<ListedTable>>> ListTables() = 0;
  // It may be called between two calls of Read, and Read may be called while the snapshot exists.
  virtual Result<std::unique_ptr<SourceSnapshot>> TakeSnapshot(const std::vector<TableName>& tables) = 0;
  // If a snapshot would have to wait, or a table is large, the other tables go on meanwhile. Another thread uses the snapshot of
  // a large table.
  virtual Result<bool> CanTakeSnapshotAtOnce() { return true; }
  virtual Result<bool> IsLarge(const TableName&) { return false; }

  // Read continues after this position. Minutes may pass between two calls of Read.
  virtual Status Start(const std::string& position) = 0;
  // Delivers whole transactions. Returns true as soon as all that the limit's position includes has been delivered.
  virtual Result<bool> Read(ChangeSink& sink, const ReadLimit& limit) = 0;
  // The changes up to the position are committed, and the source may forget them. A crash may prevent this call.
  virtual Status Confirm(const std::string& position) = 0;

  // Returns how many bytes of its log the source keeps for the subscription, if it can tell.
  virtual Result<std::optional<int64_t>> RetainedLogBytes() = 0;
  // Returns when RetainedLogBytes saw an end of the log that Read has not reached yet.
  virtual std::optional<std::chrono::steady_clock::time_point> BehindSince() const { return std::nullopt; }
};

}  // namespace tusk::databases::capture
