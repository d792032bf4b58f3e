// Changes the files of external tables and directories in one step of the NameNode, together with the transaction.
//
// New files are written to a hidden staging directory. The commit renames them into place, and the files that they replace into
// the staging directory. Those are deleted only after a commit that is known to have succeeded.
// New files get the attributes of files that are created in their final directory, which may differ from those of the table's.
//
// Errors: 40001 if somebody else has changed the same files, 54000 if the commit needs too many renames.
// Recovery: a worker that is killed leaves a staging directory, which readers skip.
// Thread: that of the session.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "sqlgateway/server/worker/work.h"

namespace tusk::sql::worker {

struct NewFile {
  std::string path{}, name{};
  // A file that is not in a staging directory belongs to the user, and stays where it is until the commit.
  bool is_staged = true;
};

class FileChanges {
 public:
  explicit FileChanges(Work& work);
  FileChanges(const FileChanges&) = delete;
  ~FileChanges();

  // Creates a directory for new files in the staging directory of `root`, which is created too.
  Result<std::string> NewDirectoryIn(const std::string& root);

  // These plan changes of `directory`, for which they use the staging directory of `root`. A file whose name is taken gets another.
  Status Append(const std::string& root, const std::string& directory, const std::vector<NewFile>& files);
  // Replaces a partition's directory as a whole, or creates it.
  Status ReplaceDirectory(const std::string& root, const std::string& directory, const std::vector<NewFile>& files);
  // Replaces the files in a directory, which keeps its quota and its snapshots. Refuses one that has subdirectories.
  Status ReplaceFiles(const std::string& directory, std::vector<NewFile> files);
  Status Remove(const std::string& root, const std::string& path);
  void Move(const std::string& from, const std::string& to) { steps_.push_back({from, to}); }

  // Replaces the definition of a relation. The commit fails if somebody else has replaced it since it was read.
  Status Redefine(const catalog::Relation& relation, const catalog::Definition& definition);

  bool empty() const { return steps_.empty(); }
  // Commits the transaction with these changes. Errors: 25001 if other statements belong to the transaction.
  Status Commit();

 private:
  dfs::RenameStep StepFor(const NewFile& file, const std::string& path) const;
  // `replaces` says that `fresh` already has the attributes of an existing `directory`.
  Status FillAndPlace(const std::string& fresh, const std::string& directory, const std::vector<NewFile>& files, bool replaces);
  Result<std::string> StagingOf(const std::string& root);
  Result<std::string> NewEmptyFile(const std::string& root);

  Work& work_;
  const bool has_earlier_changes_;
  // It is read before anything is staged. If the session has set none, the gateway's applies.
  std::optional<uint16_t> umask_;
  std::vector<std::string> stagings_, with_removed_files_;
  std::vector<dfs::RenameStep> steps_;
  size_t names_ = 0;
};

Status CheckSizeOfDefinition(const std::string& table, const std::string& json);
// Refuses a path in the warehouse or in a Delta table, whose files only their own statements may change.
Status CheckOutsideOfTables(Work& work, const std::string& path);
// Also refuses a directory that is too important to lose its files by a slip: a home directory, or one above the warehouse.
Status CheckMayEmpty(Work& work, const std::string& directory, bool is_delta_table = false);

}  // namespace tusk::sql::worker
