// Names of schemas and relations, as they lie in the DFS: WAREHOUSE/SCHEMA/NAME is a table if it is a folder with a log, else a definition. There is no
// other register: what lies there is there, for every gateway, job and tool, with the rights of the file system.
//
// Errors: as of the file system; kNotFound names the nearest one.
// Thread: one.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "common/base/result.h"
#include "dfs/client/file_system.h"
#include "sqlgateway/storage/catalog/definition.h"
#include "sqlgateway/storage/tables/table_log.h"

namespace tusk::sql::catalog {

struct Schema {
  std::string name;
  uint32_t oid = 0;  // stays when it is renamed
  std::string owner;
  uint16_t permission = 0755;
  int64_t modified_ms = 0;  // of its directory
};

struct Relation {
  std::string schema, name;
  uint32_t oid = 0;
  std::string owner;
  uint16_t permission = 0644;
  std::string folder{};                            // of a table
  std::shared_ptr<const Definition> definition{};  // of all others, and of tables elsewhere
  dfs::InodeId inode{};                            // 0 before its transaction commits
  // Whether it is a table that has lost its name since the transaction read it. It may be in the trash of its owner.
  bool is_former = false;
  bool is_table() const { return !folder.empty(); }
  bool Is(Definition::Kind kind) const { return definition && definition->kind == kind; }
};

// What a listing does with relations whose definition the user may not read; named ones have neither that nor a folder.
// A file that is not a valid definition is left out, too, but fails a listing with kNamed.
enum class Unreadable { kLeftOut, kNamed };

inline constexpr std::string_view kPublic = "public";
inline constexpr std::string_view kAuthor = "user.tusk.author";  // attribute of a definition, see Catalog::SignDefinition
inline constexpr std::string_view kTemporary =
    "pg_temp";  // the schema of a session's own relations, a folder that only its user can enter

class Catalog {
 public:
  Catalog(std::string warehouse, tables::CheckpointFormat format)
      : warehouse_(std::move(warehouse)), format_(std::move(format)) {}
  void UseFiles(std::shared_ptr<dfs::FileSystem> files) { files_ = std::move(files); }  // with the rights of the user at hand
  // Makes the warehouse, where everybody may have schemas, if it is not there.
  Status MakeWarehouse(dfs::FileSystem& superuser);

  // The folder behind kTemporary, by its name in the warehouse; empty: there is none yet.
  void UseTemporary(std::string folder) { temporary_ = std::move(folder); }
  Result<std::string> MakeTemporary();
  Status KeepTemporary();  // says that it is in use: see IsLeftOver
  Status DropTemporary();

  const std::string& warehouse() const { return warehouse_; }
  std::string FolderOf(const std::string& schema, const std::string& name = {}) const;
  Result<std::vector<Schema>> Schemas();
  // With a prefix of user_objects.h, this lists the files of such objects instead.
  Result<std::vector<Relation>> Relations(const std::string& schema, Unreadable unreadable = Unreadable::kLeftOut,
                                          std::string_view prefix = {});
  Result<std::optional<Relation>> Find(const std::string& schema, const std::string& name);
  // Returns the relation that this file or directory is, as if it were in the schema.
  Result<Relation> FromStatus(const std::string& schema, const dfs::FileStatus& status);

  // As it is now; kept, so that nothing is read twice.
  Result<tables::SnapshotPtr> Snapshot(const std::string& folder);
  // The same with all rows that `tusk ingest` has acknowledged until now. `catch_up` adds them to a table, and says whether it has changed.
  Result<tables::SnapshotPtr> CaughtUp(const std::string& folder);
  using CatchUp = std::function<Result<bool>(const std::string& folder, tables::SnapshotPtr table)>;
  void UseRowLogs(CatchUp catch_up) { catch_up_ = std::move(catch_up); }

  // That this file has the words of its owner, and was not copied or moved here: then views read with the owner's rights.
  Status SignDefinition(const std::string& path, const std::string& owner);
  bool IsSigned(const Relation& relation) const;
  Status CommentOnSchema(const std::string& name, const std::string& text);
  Result<std::string> CommentOf(const Schema& schema);  // "": none

  const tables::CheckpointFormat& format() const { return format_; }
  dfs::FileSystem& files() const { return *files_; }
  std::shared_ptr<dfs::FileSystem> shared_files() const { return files_; }
  // Returns the files with which a table is changed and its log is read. They are its owner's while a grantee changes it, so
  // never use them for a path that a user has written, and never take their success for a privilege.
  std::shared_ptr<dfs::FileSystem> FilesOfTable(const std::string& folder) const;
  // `borrowed` returns null for a table that the user at hand reaches with their own rights.
  using BorrowedFiles = std::function<std::shared_ptr<dfs::FileSystem>(const std::string& folder)>;
  void UseBorrowedFiles(BorrowedFiles borrowed) { borrowed_ = std::move(borrowed); }

 private:
  const std::string warehouse_;
  std::string temporary_;
  const tables::CheckpointFormat format_;
  std::shared_ptr<dfs::FileSystem> files_;
  CatchUp catch_up_;
  BorrowedFiles borrowed_;
  std::map<std::string, tables::SnapshotPtr> snapshots_;  // by folder
  struct Kept {
    int64_t modified_ms = 0;
    std::shared_ptr<const Definition> definition;
  };
  std::map<uint64_t, Kept> definitions_;  // by inode
};

// Where a sequence has its position; `folder` is the warehouse's, or the temporary schema's.
std::string SequenceFolder(const std::string& folder, const std::string& id);
// Folders in the warehouse that nobody has used for a week: temporary tables of gateways that were killed, and the positions of sequences and the
// passwords that are not among the `named` ones.
bool IsLeftOver(const dfs::FileStatus& folder, const std::set<std::string>& named, int64_t now_ms);

// Names are listed in the order of their bytes, so this does not read the rest of a large directory.
Result<std::vector<dfs::FileStatus>> ListWithPrefix(dfs::FileSystem& files, const std::string& folder, std::string_view prefix);

// A name as a part of a path. kInvalidArgument: it cannot be one.
Status CheckName(const std::string& name);
// Whether the file is that of a relation or, with a prefix of user_objects.h, that of such an object.
bool IsFileOf(std::string_view prefix, const std::string& file_name);

}  // namespace tusk::sql::catalog
