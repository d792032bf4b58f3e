// Resolves the names of tables, views and sequences in the catalog, as changed by the open transaction.
//
// Errors: SqlErrors as Status (sql_error.h), with the nearest name as a hint.
// Thread: one.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "sqlgateway/execution/engine/engine.h"
#include "sqlgateway/execution/warehouse/names/mention_index.h"
#include "sqlgateway/execution/warehouse/privileges/access_control.h"
#include "sqlgateway/execution/warehouse/privileges/borrowed_tables.h"
#include "sqlgateway/execution/warehouse/transactions/transaction.h"
#include "sqlgateway/language/dialect/statement.h"
#include "sqlgateway/storage/catalog/catalog.h"
#include "sqlgateway/storage/rowlog/record.h"
#include "sqlgateway/values/protocol/sql_error.h"

namespace tusk::sql::warehouse {

Status NoRelation(const dialect::Name& name);  // 42P01

// On whose behalf names are resolved. The referenced values outlive the resolver, and may change between operations.
struct Caller {
  const std::string& user;
  // The directory of the caller's temporary tables. It is empty until the resolver creates it.
  std::string& temporary_directory;
  // Returns the current value of search_path.
  std::function<std::string()> search_path;
};

// Large because each kind of name must be looked up through the same transaction's changes.
class NameResolver {
 public:
  NameResolver(engine::Engine& engine, catalog::Catalog& catalog, Caller caller, Transaction& transaction, FilesOfUser files_of)
      : engine_(engine),
        catalog_(catalog),
        caller_(std::move(caller)),
        transaction_(transaction),
        files_of_(files_of),
        borrowed_(engine, catalog, transaction, files_of),
        access_(catalog, transaction, std::move(files_of)) {}

  AccessControl& access() { return access_; }
  BorrowedTables& borrowed() { return borrowed_; }
  engine::Engine& engine() { return engine_; }
  catalog::Catalog& catalog() { return catalog_; }
  const Transaction& transaction() const { return transaction_; }
  CatalogReads& reads() { return transaction_.reads(); }
  MentionIndex& mentions() { return mentions_; }
  Result<std::shared_ptr<dfs::FileSystem>> FilesOfGateway() const { return files_of_(""); }
  // Returns the files of the gateway if it is a superuser, and otherwise the user's. Searches must not miss what the user cannot see.
  std::shared_ptr<dfs::FileSystem> FilesToSearchWith();
  const std::string& user() const { return caller_.user; }

  Result<std::optional<catalog::Relation>> Find(const dialect::Name& name);
  // These two also find what the user can reach but not read. The caller must not reveal more than its kind and column names.
  Result<std::optional<catalog::Relation>> FindEvenUnreadable(const dialect::Name& name);
  Result<tables::SnapshotPtr> SnapshotEvenUnreadable(const catalog::Relation& table);
  // 42P01 if there is none, 3F000 if the schema is none.
  Result<catalog::Relation> Get(const dialect::Name& name);
  // The same, and it is a table whose rows can be written, 42809. As in a query, a table in no schema is just no table.
  Result<catalog::Relation> GetTable(const dialect::Name& name);
  // Returns the schema of a new relation: the named one, the first existing one of the search path, or the temporary schema,
  // which is created on demand. Errors: 3F000.
  Result<std::string> SchemaForNew(const dialect::Name& name, bool temporary = false);
  // Where a relation of the schema lies until it gets its name.
  std::string PathForNew(const std::string& schema) const;
  std::vector<std::string> Path() const;  // schemas in which names without one are looked up
  // Whether the open transaction has made, renamed or redefined it.
  bool IsChangedHere(const dialect::Name& name) {
    bool dropped = false;
    return InTransaction(name.schema, name.name, &dropped).has_value();
  }
  Result<bool> SchemaExists(const std::string& name);
  // Until ForgetMarks, a name without a schema does not find this new relation, which would hide the source of its own query.
  void HideFromSearchPath(dialect::Name name) { hidden_ = std::move(name); }

  // Listings and searches for dependents skip what is gone, forbidden or damaged. If they skip something because a read has failed,
  // their result is incomplete. So the resolver keeps the first such failure, and the session fails the statement with it.
  void NoteIfReadFailure(const Status& status);
  Status TakeReadFailure() { return std::exchange(read_failure_, OkStatus()); }

  // As this session sees it.
  Result<tables::SnapshotPtr> Snapshot(const catalog::Relation& relation);
  // The same for the catalogue, which shows a table also to who holds any privilege on it or on its columns.
  Result<tables::SnapshotPtr> Described(const catalog::Relation& relation);
  // Like Snapshot, but all tables of a statement are read as of one moment. If a table changes before the next one is read, the
  // statement fails and moved() is true. Running it again then succeeds.
  Result<tables::SnapshotPtr> ConsistentSnapshot(const catalog::Relation& relation);
  // What ConsistentSnapshot has returned in the last statement, by folder.
  const std::map<std::string, tables::SnapshotPtr>& seen() const { return seen_; }
  // The tables, also external and foreign ones, that the statement's queries have read by name or through views, with their folders.
  const std::map<dialect::Name, std::string>& read_relations() const { return read_relations_; }
  void BeginStatement();  // until ForgetMarks
  // Until it ends, ConsistentSnapshot gives each table as it was first seen, whatever the statement has changed since.
  void KeepSnapshots() { keeps_ = true; }
  uint64_t statement_number() const { return statement_number_; }
  bool moved() const { return moved_; }
  // Returns the error with which the statement begins again, because a definition that it has read is no longer stored.
  Status NoteMovedDefinition();
  uint64_t bytes() const;  // of the tables that the engine has asked for in this statement
  // Returns the relations of all schemas that can be read or, with a prefix of catalog/user_objects.h, the files of such objects.
  std::vector<catalog::Relation> All(std::string_view prefix = {});
  // Committed, and not dropped by this transaction.
  Result<std::vector<catalog::Relation>> Stored(const std::string& schema,
                                                catalog::Unreadable unreadable = catalog::Unreadable::kLeftOut,
                                                std::string_view prefix = {});
  std::vector<catalog::Schema> Schemas();
  std::string CommentOf(const catalog::Schema& schema);

  // Returns a quoted name under which the engine finds these files until ForgetMarks.
  std::string Mark(engine::TableData data);
  void ForgetMarks();

  // What the analyzer needs of a name in a query. A path has neither member. An earlier version of a table has the current ones.
  struct Shape {
    std::optional<catalog::Relation> relation{};
    tables::SnapshotPtr snapshot{};
  };
  Result<Shape> ShapeOf(const dialect::Name& name);
  // Returns a mark for this statement. Before the schema of a name, it says that the name stands in the view's query.
  std::string MarkView(const catalog::Relation& view);
  // Calls `look` so that it finds names as the marked view does: by its search path and, if the user's rights do not suffice, with
  // those of its owner. With an empty mark, it just calls it.
  Status InView(const std::string& mark, const std::function<Status()>& look);
  // For a query that only the engine's parser accepts, whose names get no mark: they are also looked up in the view's path.
  void UsePathOfView(const std::string& mark);

  Result<engine::Found> ForEngine(const std::string& schema, const std::string& name);
  // `query` returns the engine's query for a foreign table, which is read with the user mapping of `user`.
  using QueryOfForeignTable = std::function<Result<std::string>(const catalog::Relation& table, const std::string& user)>;
  void UseForeignTables(QueryOfForeignTable query) { query_of_foreign_table_ = std::move(query); }

 private:
  std::vector<std::string> CallerPath() const;
  std::optional<catalog::Relation> InTransaction(const std::string& schema, const std::string& name, bool* dropped);
  enum class Ingested { kFlushedOnly, kAll };  // rows of the table's row log
  void NoteShape(const catalog::Relation& relation, const tables::Snapshot& committed, Ingested ingested);
  Result<tables::SnapshotPtr> Committed(const catalog::Relation& relation, Ingested ingested = Ingested::kFlushedOnly);
  Result<tables::SnapshotPtr> InTransaction(const catalog::Relation& relation, Ingested ingested);
  // Like Transaction::See, but it also finds the conflicts that only the log shows.
  Result<tables::SnapshotPtr> WithOwnChanges(const std::string& folder, const tables::SnapshotPtr& committed);
  // Returns the table as it was when the transaction took its snapshot. This is defined in repeatable_read.cc.
  Result<tables::SnapshotPtr> AtTransactionSnapshot(const std::string& folder, Ingested ingested);
  // These are defined in former_tables.cc. Bind takes what the name leads to now, and returns what it means to the transaction.
  Result<std::optional<catalog::Relation>> Bind(const dialect::Name& name, std::optional<catalog::Relation> found);
  Result<std::optional<catalog::Relation>> FormerTable(const dialect::Name& name, const NameBinding& binding);
  // If the transaction gets a snapshot, the statement fails, and moved() is true.
  Status FreezeIfOvertaken();
  Status CompareUsedTables();
  Result<int64_t> TimeOfOvertaking(const std::string& folder, const TableUse& use);
  bool LacksUsage(const std::string& schema);
  Result<tables::SnapshotPtr> ReadConsistently(const catalog::Relation& relation, Ingested ingested = Ingested::kAll);
  // These are defined in name_binding.cc.
  Status RequireSelect(const Securable& object) { return access_.Require(object, reader(), catalog::privilege::kSelect); }
  struct View {
    std::string owner;
    std::vector<std::string> path;  // where names without a schema are looked up
  };
  const std::string& reader() const { return reader_.empty() ? caller_.user : reader_; }
  Result<engine::Found> Resolve(const std::string& schema, const std::string& name);
  Result<engine::Found> Look(const std::string& schema, const std::string& name);
  Result<engine::Found> RowsOf(const catalog::Relation& table);
  Result<engine::Found> RowsOfPartitions(const tables::SnapshotPtr& table, const std::string& folder);
  // Returns the table's rows including those of its row log, which could not be flushed for the reason `no_space`.
  Result<engine::Found> RowsWithUnflushed(const catalog::Relation& table, const Status& no_space);
  // `more_rows` is a query whose rows are added to those of the data files.
  Result<engine::Found> RowsAt(tables::SnapshotPtr snapshot, const std::string& folder, const std::string& name,
                               const std::string& more_rows = "");
  View ViewOf(const catalog::Relation& view) const;
  Result<engine::Found> TextOf(const catalog::Relation& view);
  // Reads as the table's owner the columns that the reader at hand may read; `denied`: why the files cannot be read without that.
  template <class T>
  Result<T> ByColumns(const catalog::Relation& table, const Status& denied, const std::function<Result<T>()>& read);
  // What stands before paths below this folder, so that they are read with the reader's rights.
  Result<std::string> SourceOf(const std::string& folder);
  Result<engine::Found> Earlier(const std::string& schema, const std::string& name);
  Result<engine::Found> FilesOf(const catalog::Definition& definition);
  Result<engine::Found> RowsOfForeignTable(const catalog::Relation& table);
  Result<std::string> UrlOf(const std::string& location);
  Result<engine::Found> RowsInFile(const std::string& path);
  Result<engine::Found> ByPath(const std::string& path);

  engine::Engine& engine_;
  catalog::Catalog& catalog_;
  const Caller caller_;
  Transaction& transaction_;
  std::map<std::string, engine::TableData> marks_;
  struct Seen {
    tables::SnapshotPtr snapshot;
    std::shared_ptr<dfs::FileSystem> files;  // with whose rights
  };
  std::map<std::pair<std::string, std::string>, Seen>
      together_;  // by folder and reader: what the statement at hand sees of others
  // By folder: the end of the row log that the statement at hand reads, for tables whose rows could not be flushed.
  std::map<std::string, rowlog::Position> unflushed_ends_;
  // By folder: the tables as they were at `pinned_ms_`, the time of a transaction's snapshot.
  std::map<std::string, tables::SnapshotPtr> pinned_;
  int64_t pinned_ms_ = 0;
  std::map<std::string, uint64_t> read_;  // by folder: bytes
  bool in_statement_ = false, moved_ = false, keeps_ = false, reads_scales_ = false;
  std::map<std::string, tables::SnapshotPtr> seen_;  // by folder
  std::map<dialect::Name, std::string> read_relations_;
  const FilesOfUser files_of_;
  BorrowedTables borrowed_;
  AccessControl access_;
  MentionIndex mentions_;
  std::optional<bool> is_gateway_superuser_;
  QueryOfForeignTable query_of_foreign_table_;
  std::optional<dialect::Name> hidden_;
  Status read_failure_;
  uint64_t statement_number_ = 0;
  std::map<std::string, View> views_;             // in the statement at hand, by what stands before the schemas in their text
  const View* view_ = nullptr;                    // whose text names what is looked up now
  std::string reader_;                            // with whose rights that is; empty: the user's
  std::optional<std::set<std::string>> granted_;  // the columns that may be read; nothing: all
  std::set<std::string> lent_;                    // what SourceOf has given
  std::vector<std::string> view_path_;            // of views with texts that only the engine understands
};

}  // namespace tusk::sql::warehouse
