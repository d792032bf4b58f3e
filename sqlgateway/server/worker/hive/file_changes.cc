#include "sqlgateway/server/worker/hive/file_changes.h"

#include <algorithm>
#include <set>

#include "common/base/try.h"
#include "dfs/client/directory_attributes.h"
#include "dfs/client/umask.h"
#include "dfs/protocol/path.h"
#include "sqlgateway/server/worker/hive/hive_table.h"
#include "sqlgateway/server/worker/marked_commit.h"
#include "sqlgateway/server/worker/nested_tables.h"
#include "sqlgateway/server/worker/session_umask.h"

namespace tusk::sql::worker {
namespace {

// The NameNode renames up to 1,000 paths in one step, and the transaction needs some for itself.
constexpr size_t kMaxFileRenames = 960;
// The catalog does not read a larger definition.
constexpr size_t kMaxHiveDefinitionBytes = 16 << 20;
// A marker needs to outlive only a commit that is already on its way.
constexpr int64_t kRevisionMarkerMillis = 600'000;

bool IsHiddenName(std::string_view name) { return name.starts_with('.') || name.starts_with('_'); }

// Hive calls a second a.txt a_copy_1.txt.
std::string TakeFreeName(const std::string& wanted, std::set<std::string>* taken) {
  const size_t dot = std::min(wanted.find('.'), wanted.size());
  std::string name = wanted;
  for (size_t copy = 1; !taken->insert(name).second; ++copy)
    name = wanted.substr(0, dot) + "_copy_" + std::to_string(copy) + wanted.substr(dot);
  return name;
}

}  // namespace

FileChanges::FileChanges(Work& work) : work_(work), has_earlier_changes_(!work.transaction.empty()) {}

// What is left in `old` may be the only copy of replaced files, if the outcome of the commit is unknown.
FileChanges::~FileChanges() {
  dfs::FileSystem& files = work_.catalog.files();
  for (const std::string& staging : stagings_) {
    (void)files.Delete(staging + "/new", true, dfs::Trash::kSkip).ok();
    (void)files.Delete(staging + "/old", false, dfs::Trash::kSkip).ok();
    (void)files.Delete(staging, false, dfs::Trash::kSkip).ok();
  }
}

Result<std::string> FileChanges::StagingOf(const std::string& root) {
  std::string staging = dfs::JoinDfsPath(root, ".hive-staging-" + work_.id);
  if (std::ranges::count(stagings_, staging) > 0) return staging;
  TUSK_ASSIGN(umask_, UmaskOfSession(work_.state));
  stagings_.push_back(staging);
  TUSK_TRY(work_.catalog.files().Mkdirs(staging + "/old", true, dfs::DirectoryModeUnder(umask_)));
  return staging;
}

Result<std::string> FileChanges::NewDirectoryIn(const std::string& root) {
  TUSK_ASSIGN(const std::string staging, StagingOf(root));
  std::string directory = staging + "/new/" + std::to_string(++names_);
  TUSK_TRY(work_.catalog.files().Mkdirs(directory));
  return directory;
}

Result<std::string> FileChanges::NewEmptyFile(const std::string& root) {
  TUSK_ASSIGN(const std::string directory, NewDirectoryIn(root));
  TUSK_TRY(dfs::WriteWholeFile(work_.catalog.files(), directory + "/empty", "", {}));
  return directory + "/empty";
}

// A file of the user keeps its attributes, as in Hive.
dfs::RenameStep FileChanges::StepFor(const NewFile& file, const std::string& path) const {
  return {.from = file.path, .to = path, .inherits = file.is_staged, .umask = umask_};
}

Status FileChanges::FillAndPlace(const std::string& fresh, const std::string& directory, const std::vector<NewFile>& files,
                                 bool replaces) {
  dfs::FileSystem& fs = work_.catalog.files();
  TUSK_TRY(fs.Mkdirs(std::string(dfs::PathParent(directory)), true, dfs::DirectoryModeUnder(umask_)));
  steps_.push_back({.from = fresh, .to = directory, .inherits = !replaces, .umask = umask_});
  std::set<std::string> taken;
  for (const NewFile& file : files) {
    const std::string name = TakeFreeName(file.name, &taken);
    if (file.is_staged) {
      TUSK_TRY(fs.RenameAll({StepFor(file, fresh + "/" + name)}));
    } else {
      steps_.push_back(StepFor(file, directory + "/" + name));
    }
  }
  return OkStatus();
}

Status FileChanges::Append(const std::string& root, const std::string& directory, const std::vector<NewFile>& files) {
  // An earlier part of the statement may already have planned to create the directory.
  const bool is_planned = std::ranges::count(steps_, directory, &dfs::RenameStep::to) > 0;
  auto entries = work_.catalog.files().List(directory);
  if (entries.status().code() == Code::kNotFound) {
    TUSK_ASSIGN(const std::string fresh, NewDirectoryIn(root));
    if (!is_planned) return FillAndPlace(fresh, directory, files, false);
    entries = std::vector<dfs::FileStatus>();
  }
  TUSK_TRY(entries.status());
  std::set<std::string> taken;
  for (const dfs::FileStatus& entry : *entries) taken.emplace(dfs::PathName(entry.path));
  for (const NewFile& file : files) steps_.push_back(StepFor(file, directory + "/" + TakeFreeName(file.name, &taken)));
  return OkStatus();
}

Status FileChanges::ReplaceDirectory(const std::string& root, const std::string& directory, const std::vector<NewFile>& files) {
  dfs::FileSystem& fs = work_.catalog.files();
  TUSK_ASSIGN(const std::string fresh, NewDirectoryIn(root));
  TUSK_ASSIGN(const bool exists, fs.Exists(directory));
  if (exists) {
    TUSK_TRY(dfs::CopyDirectoryAttributes(fs, directory, fresh));
    TUSK_TRY(Remove(root, directory));
  }
  return FillAndPlace(fresh, directory, files, exists);
}

Status FileChanges::ReplaceFiles(const std::string& directory, std::vector<NewFile> files) {
  TUSK_TRY(CheckMayEmpty(work_, directory));
  // Of two statements that fill an empty directory at once, only one can give this file its name.
  TUSK_ASSIGN(const std::string marker, NewEmptyFile(directory));
  files.push_back({marker, "_SUCCESS"});
  TUSK_ASSIGN(std::vector<dfs::FileStatus> entries, work_.catalog.files().List(directory));
  const auto is_kept = [](const dfs::FileStatus& entry) {
    return IsHiddenName(dfs::PathName(entry.path)) && dfs::PathName(entry.path) != "_SUCCESS";
  };
  const size_t kept = std::erase_if(entries, is_kept);
  for (const dfs::FileStatus& entry : entries) {
    if (!entry.is_directory || dfs::PathName(entry.path).starts_with("HIVE_UNION_SUBDIR_")) continue;
    return Refuse(sqlstate::kDependentObjects,
                  "cannot replace the files of " + directory + ", because it has the subdirectory " + entry.path,
                  "If the subdirectory should go too, delete it first.");
  }
  // The one hidden entry is this statement's staging directory, which goes with the old files.
  if (entries.size() + files.size() > kMaxFileRenames / 2 && kept == 1)
    return ReplaceDirectory(std::string(dfs::PathParent(directory)), directory, files);
  for (const dfs::FileStatus& entry : entries) TUSK_TRY(Remove(directory, entry.path));
  std::set<std::string> taken;
  for (const NewFile& file : files) steps_.push_back(StepFor(file, directory + "/" + TakeFreeName(file.name, &taken)));
  return OkStatus();
}

Status FileChanges::Remove(const std::string& root, const std::string& path) {
  if (std::ranges::count(steps_, path, &dfs::RenameStep::from) > 0)
    return Refuse(sqlstate::kNotSupported, "a statement cannot replace " + path + " twice");
  TUSK_ASSIGN(const std::string staging, StagingOf(root));
  if (std::ranges::count(with_removed_files_, staging) == 0) with_removed_files_.push_back(staging);
  steps_.push_back({path, staging + "/old/" + std::to_string(++names_) + "-" + std::string(dfs::PathName(path).substr(0, 200))});
  return OkStatus();
}

// Whoever replaces a definition also creates a marker that is named after it, so only one of two commits can succeed.
Status FileChanges::Redefine(const catalog::Relation& relation, const catalog::Definition& definition) {
  warehouse::NameChange change{warehouse::NameChange::Kind::kDefine, relation.schema, relation.name};
  change.definition = catalog::ToJson(definition);
  change.replace = true;
  change.replaced_oid = relation.oid;
  TUSK_TRY(CheckSizeOfDefinition(relation.name, change.definition));
  work_.transaction.Add(std::move(change));
  dfs::FileSystem& files = work_.catalog.files();
  const std::string schema = work_.catalog.FolderOf(relation.schema), prefix = ".transaction-revision-";
  TUSK_ASSIGN(const std::string marker, NewEmptyFile(schema));
  steps_.push_back({marker, schema + "/" + prefix + std::to_string(relation.oid)});
  TUSK_ASSIGN(const dfs::FileStatus now, files.Stat(marker));
  TUSK_ASSIGN(const dfs::ListPage page, files.ListFrom(schema, prefix, 8));
  for (const dfs::FileStatus& entry : page.entries) {
    if (dfs::PathName(entry.path).starts_with(prefix) && entry.modified_ms < now.modified_ms - kRevisionMarkerMillis)
      (void)files.Delete(entry.path, false, dfs::Trash::kSkip).ok();
  }
  return OkStatus();
}

Status FileChanges::Commit() {
  if (work_.state.transaction != 'I' || has_earlier_changes_) {
    return Refuse(sqlstate::kActiveTransaction,
                  "a statement that changes an external table or a directory cannot run inside a transaction", "Send it alone.");
  }
  if (steps_.size() > kMaxFileRenames) {
    return Refuse("54000",
                  "the statement needs " + std::to_string(steps_.size()) + " renames, and at most " +
                      std::to_string(kMaxFileRenames) + " are atomic",
                  "Nothing has changed. Write fewer partitions or files at a time, or use a table that is not EXTERNAL.");
  }
  TUSK_TRY(CommitWithMarker(work_, steps_));
  steps_.clear();
  for (const std::string& staging : std::exchange(with_removed_files_, {})) {
    const Status deleted = work_.catalog.files().Delete(staging + "/old", true, dfs::Trash::kUse).status();
    if (!deleted.ok()) work_.Notice("the replaced files stay in " + staging + ": " + deleted.message());
  }
  return OkStatus();
}

Status CheckSizeOfDefinition(const std::string& table, const std::string& json) {
  if (json.size() <= kMaxHiveDefinitionBytes) return OkStatus();
  return Refuse("54000", "the table \"" + table + "\" has too many partitions that are dropped or stored elsewhere",
                "Move their directories into the table's location, or delete them, and run MSCK REPAIR TABLE.");
}

Status CheckOutsideOfTables(Work& work, const std::string& path) {
  dfs::FileSystem& files = work.catalog.files();
  const std::string resolved = ResolveSymlinks(work, path);
  if ((resolved + "/").starts_with(ResolveSymlinks(work, work.catalog.warehouse()) + "/"))
    return Refuse(sqlstate::kInvalidParameter, "cannot change the files of " + path + ", which is in the warehouse",
                  "Choose another directory.");
  for (std::string_view directory = resolved; directory.size() > 1; directory = dfs::PathParent(directory)) {
    const Status log = files.Stat(std::string(directory) + "/_delta_log").status();
    if (IsReadFailure(log)) return log;
    if (!log.ok()) continue;
    return Refuse(sqlstate::kInvalidParameter, "cannot change the files of " + path + ", which belong to a Delta table",
                  "Choose another directory.");
  }
  return OkStatus();
}

Status CheckMayEmpty(Work& work, const std::string& directory, bool is_delta_table) {
  const std::string resolved = ResolveSymlinks(work, directory);
  TUSK_TRY(CheckOutsideOfTables(work, is_delta_table ? std::string(dfs::PathParent(resolved)) : directory));
  if (resolved != "/" && resolved != "/tmp" && dfs::PathParent(resolved) != "/user" &&
      !(ResolveSymlinks(work, work.catalog.warehouse()) + "/").starts_with(resolved + "/"))
    return OkStatus();
  return Refuse(sqlstate::kInvalidParameter, "Tusk does not delete all files of " + directory,
                "Use a subdirectory for the table or the result.");
}

}  // namespace tusk::sql::worker
