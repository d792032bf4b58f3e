// The uncommitted changes of a transaction: data files, new tables, names and privileges. It is a value, which moves between
// workers with its session.
//
// Isolation: READ COMMITTED. Each statement sees what was committed when it began, and the transaction's own changes. If two
// transactions change the same rows of a table, the one that has not committed fails with 40001 when it next uses the table.
// Thread: one.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "common/base/result.h"
#include "sqlgateway/execution/warehouse/transactions/catalog_reads.h"
#include "sqlgateway/storage/catalog/privileges.h"
#include "sqlgateway/storage/tables/table_log.h"

namespace tusk::sql::warehouse {

// Returns a new path in the schema's directory that no SQL name refers to. New relations are stored at such paths until their
// transaction commits, and dropped ones until they are deleted.
std::string NewHiddenPath(const std::string& schema_folder);
bool IsHiddenPath(const std::string& folder);

// Returns the error 40001.
Status ConcurrentUpdate(std::string detail);

// A commit that truncates or rewrites a table records its version under this application, so that snapshots show it.
inline constexpr const char* kReplacedRowsMark = "tusk.replaced_rows";

// Returns a number that changes with each TRUNCATE of the table, and each change of its columns or checks. It is never 0.
uint64_t GenerationOfTable(const tables::Snapshot& table);

struct TableChange {
  std::string schema, name, folder;
  int64_t base = -1;       // the version it was made from; -1: the transaction makes the table
  std::string base_shape;  // its columns and settings, to be compared
  std::vector<tables::DataFile> added;
  std::vector<std::string> removed;  // of the base
  std::optional<tables::Metadata> metadata;
  std::optional<tables::Protocol> protocol;
  std::string operation, statement;
  bool depends_on_all_rows = false;   // as in tables::Change
  tables::SnapshotPtr base_snapshot;  // if this process has read it
  // The paths in `added` whose keys have been compared with all other rows of the table at `base`. See unique_keys.h.
  std::vector<std::string> verified{};
  // As in tables::Change.
  std::vector<tables::DataFile> readded{}, change_files{};
  // The ids of the deletion vectors that the files in `removed` had, by path.
  std::map<std::string, std::string> removed_vectors{};
  // The files that no other transaction may change, with the ids of their deletion vectors. See row_locks.h.
  std::map<std::string, std::string> locked{};
  // The id in the base's metadata, by which another table in the same directory is told from it.
  std::string table_id{};
  bool replaces_rows = false;
  // See commit_origin.h.
  std::string sources{};

  // Whether the transaction has done nothing else to the table.
  bool OnlyLocks() const {
    return !locked.empty() && added.empty() && removed.empty() && !metadata && !protocol && !replaces_rows;
  }
  // Whether others' new rows can be a conflict. Only the log tells them from a compaction.
  bool NeedsLogToRebase() const { return metadata || depends_on_all_rows; }
  void Rebase(tables::SnapshotPtr newer);
};

// What the transaction knows of a committed table's rows. See table_locks.h and lock_conflicts.h.
struct TableUse {
  // These are empty and -1 until the table is read. They stop following later reads when it is locked.
  std::string table_id{};
  int64_t version = -1;
  bool is_locked = false;
  // Whether the rows leave their name, because the table is renamed, dropped or truncated.
  bool is_retired = false;
  // It changes with each ALTER TABLE and TRUNCATE of another transaction, and is 0 until rows are read.
  uint64_t generation = 0;
  // The last version that is known to have the generation that was read first.
  int64_t generation_version = -1;
  // Whether the generation has changed, or the name has led to another table.
  bool is_overtaken = false;
  bool is_truncated = false;
  // The first version that was read while the transaction had any table exclusively, or -1.
  int64_t version_under_lock = -1;

  bool IsExclusive() const { return is_locked || is_truncated; }
};

// What happens to names when the tables are committed, in this order.
struct NameChange {
  enum class Kind : uint8_t { kDrop, kRename, kDefine, kCreateSchema, kDropSchema };
  Kind kind = Kind::kDrop;
  std::string schema, name;
  std::string new_schema{}, new_name{};  // of a kDefine: the renamed relation, if following it is the only change
  std::string definition{};              // JSON
  bool replace = false;
  // If this is not 0, the commit fails with 40001 unless what is replaced, renamed or dropped still has this oid.
  uint32_t replaced_oid = 0;
};

// GRANT, REVOKE and OWNER TO: what happens to files. Those of relations that the transaction makes have it before anybody sees them.
struct PrivilegeChange {
  // kRestrict is for a new relation: PUBLIC keeps at most `privileges`, and everybody else loses what was inherited.
  enum class Kind : uint8_t { kGrant, kRevoke, kOwner, kRestrict };
  Kind kind = Kind::kGrant;
  std::string schema{}, name{};  // without a name: the schema
  std::string folder{};          // of a sequence, or of a table that lies elsewhere
  std::string user{};            // "public": everybody
  catalog::Privileges privileges = 0;
  catalog::ObjectType type = catalog::ObjectType::kTable;
  // If this is not empty, the change is one of this role's default privileges for the type, in the schema or else everywhere.
  std::string defaults_of{};
};

// The owner whose rights a transaction uses for one directory. See privileges/borrowed_tables.h.
struct Lender {
  std::string owner{};
  dfs::InodeId directory{};
};

// A change of a setting, which is undone when its transaction is rolled back or, if it is local, when it ends.
struct SettingChange {
  std::string name{};
  std::optional<std::string> before{};
  bool is_local = false;
};

// What a transaction has apart from its changes of tables and names.
struct TransactionState {
  // Whether it has run a statement that reads or writes, after which its isolation level cannot change.
  bool has_queried = false;
  // With REPEATABLE READ, this is the time of the snapshot by the NameNode's clock. Otherwise it is 0.
  int64_t snapshot_ms = 0;
  // Whether the statement at hand has taken the snapshot, so that it may take a later one. This is not encoded.
  bool may_retake_snapshot = false;
  // The versions that it has read of tables to which a commit may have been on its way at that time, by folder.
  std::vector<std::pair<std::string, int64_t>> doubtful_versions{};
  // If this is not empty, it is the table for which READ COMMITTED has got a snapshot. See former_tables.h.
  std::string frozen_by{};
  // Whether the user has been told that a table was altered or truncated after the snapshot.
  bool has_warned = false;
  // The version of CatalogPart::kShapes at which all used tables were last compared.
  std::optional<std::string> shapes_version{};
  // In the order of their statements.
  std::vector<SettingChange> settings{};
};

class Transaction {
 public:
  static Result<Transaction> Decode(std::string_view bytes);
  std::string Encode() const;

  bool empty() const { return tables_.empty() && names_.empty() && rights_.empty() && remote_catalog_.empty(); }
  // Whether it changes a table or a name that is not temporary.
  bool HasLastingChanges() const;
  const std::vector<TableChange>& tables() const { return tables_; }
  const std::vector<NameChange>& names() const { return names_; }
  const std::vector<PrivilegeChange>& rights() const { return rights_; }
  void Add(NameChange change);
  void Add(PrivilegeChange change) { rights_.push_back(std::move(change)); }
  // Whether there is a schema of this name, if the transaction has made or dropped one.
  std::optional<bool> HasSchema(const std::string& name) const;
  TableChange* Find(const std::string& folder);
  // The change of a table that stands on this snapshot; made if there is none.
  TableChange& Change(const std::string& schema, const std::string& name, const std::string& folder,
                      const tables::SnapshotPtr& base);
  void Forget(const std::string& folder);
  // By folder. They are recorded only in a transaction that can have several statements.
  std::map<std::string, TableUse>& uses() { return uses_; }
  // By folder.
  std::map<std::string, Lender>& lenders() { return lenders_; }
  const std::map<std::string, Lender>& lenders() const { return lenders_; }
  CatalogReads& reads() { return reads_; }
  const CatalogReads& reads() const { return reads_; }
  void NoteRead(const std::string& folder, const tables::Snapshot& table);
  void NoteGeneration(const std::string& folder, const tables::Snapshot& committed);

  // The table as this transaction sees it. 40001: others have changed its columns, settings or the same files since this wrote to it.
  Result<tables::SnapshotPtr> See(const std::string& folder, tables::SnapshotPtr committed);
  // The servers and subscriptions (remote/remote_catalog.h) as JSON if the transaction has changed them, and otherwise empty.
  std::string& remote_catalog() { return remote_catalog_; }
  // Clear() leaves this as it is.
  TransactionState& state() { return state_; }
  void Clear();

  // For statements that are undone alone, and savepoints.
  std::string Mark() const { return Encode(); }

  // For tests, between statements.
  Status CheckInvariants() const;

 private:
  std::vector<TableChange> tables_;
  std::vector<NameChange> names_;
  std::vector<PrivilegeChange> rights_;
  std::map<std::string, TableUse> uses_;
  std::map<std::string, Lender> lenders_;
  CatalogReads reads_;
  std::string remote_catalog_;
  TransactionState state_;
};

}  // namespace tusk::sql::warehouse
