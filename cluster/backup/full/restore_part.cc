#include "cluster/backup/full/restore_part.h"

#include <cstdio>
#include <string>
#include <vector>

#include "cluster/backup/full/side_folders.h"
#include "common/base/try.h"
#include "common/process/exit_status.h"
#include "common/process/installation.h"
#include "common/process/shell_command.h"
#include "common/process/spawn.h"
#include "common/text/qualified_name.h"
#include "common/text/sql_template.h"
#include "dfs/protocol/path.h"
#include "sqlgateway/storage/catalog/file_names.h"
#include "sqlgateway/values/protocol/settings.h"

namespace tusk::cluster::backup {
namespace {

// The name of a schema, or that and the name of a table.
using SqlObject = std::vector<std::string>;

Result<std::string> PathOfTable(const std::string& warehouse, const std::string& written) {
  const text::QualifiedTableName name = text::SplitQualifiedName(written, text::UnquotedName::kLowerCase);
  const std::string schema = name.schema.value_or("public");
  if (schema.empty() || name.table.empty()) return InvalidArgument("write a table as NAME or SCHEMA.NAME, not " + written);
  return dfs::NormalizePath(warehouse + "/" + sql::catalog::FileNameOf(schema) + "/" + sql::catalog::FileNameOf(name.table));
}

// It is empty if the path is no schema or table.
SqlObject SqlObjectAt(const std::string& warehouse, const std::string& path) {
  if (!path.starts_with(warehouse + "/")) return {};
  SqlObject names;
  const std::string below = path.substr(warehouse.size());
  for (const std::string_view component : dfs::PathComponents(below)) {
    names.push_back(sql::catalog::ObjectPrefixOf(component).empty() ? sql::catalog::NameOfFile(component) : "");
    if (names.back().empty() || names.size() > 2) return {};
  }
  return names;
}

void TellOfClosing(const RestoredFiles& restored) {
  if (restored.closed_for.empty()) return;
  std::fprintf(stderr, "Only its owner may use the copy, because %s kept others away from the original.\n",
               restored.closed_for.c_str());
}

// Restores the path as `to`, which has the name `name` in SQL or is about to get it.
Result<RestoredFiles> RestoreWithSideFolders(const Context& context, BackupId id, const Index& index,
                                             const std::vector<Entry>& parents, const std::string& to, const SqlObject& name) {
  TUSK_ASSIGN(RestoredFiles restored, RestorePath(context, id, index, parents, to));
  const bool has_definitions = name.size() == (parents.back().is_directory ? 1u : 2u);
  if (!has_definitions) return restored;
  TUSK_ASSIGN(const std::string warehouse, dfs::NormalizePath(context.config.Get(sql::kWarehouse)));
  const Result<std::vector<std::string>> lost = RestoreSideFolders(context, id, index, warehouse, to);
  TUSK_TRY(lost.status().WithContext("cannot restore the sequences and passwords of " + to + "; delete it, and start again"));
  restored.lost.insert(restored.lost.end(), lost->begin(), lost->end());
  return restored;
}

Result<process::ExitStatus> RunInGateway(const config::Config& config, const std::string& client, const Sql& statement) {
  std::vector<std::string> words{client, "-c", statement.sql()};
  for (const auto& setting : config.Show()) {
    if (setting.origin != "default" && (setting.name == sql::kGatewayAddress.name || setting.name.starts_with("security.")))
      words.insert(words.begin() + 1, {"--set", setting.name + "=" + setting.value});
  }
  TUSK_ASSIGN(const pid_t child, process::Spawn({.arguments = words, .kill_with_parent = true}));
  return process::Wait(child);
}

Status RestoreThroughGateway(const Context& context, BackupId id, const Index& index, const std::vector<Entry>& parents,
                             const std::string& to, const SqlObject& original, const SqlObject& name) {
  TUSK_ASSIGN(const bool is_taken, context.files->Exists(to));
  if (is_taken) return AlreadyExists(name.back() + " exists, and a restore replaces nothing; choose another name with --to");
  TUSK_ASSIGN(const std::string client, process::FindTuskProgram("tusk_sql"));
  const std::string unnamed = std::string(dfs::PathParent(to)) + "/.restored-" + IdText(id) + "-" +
                              std::to_string(parents.back().inode.value()) + "-" + std::string(dfs::PathName(to));
  // It has its name only once it is known to be whole.
  const std::string unchecked = unnamed + ".unchecked";
  TUSK_ASSIGN(const bool is_copied, context.files->Exists(unnamed));
  if (!is_copied) {
    TUSK_TRY(context.files->Delete(unchecked, true, dfs::Trash::kSkip));
    TUSK_ASSIGN(const RestoredFiles restored, RestoreWithSideFolders(context, id, index, parents, unchecked, name));
    if (!restored.lost.empty()) {
      TUSK_TRY(context.files->Delete(unchecked, true, dfs::Trash::kSkip));
      return Corruption("the backup " + IdText(id) + " is damaged or partial, and lacks " + restored.lost.front() +
                        "; choose another one with --backup, or restore the other files outside the warehouse with --path");
    }
    TellOfClosing(restored);
    TUSK_TRY(context.files->Rename(unchecked, unnamed, dfs::Existing::kRefuse));
  }
  const Sql statement = name.size() == 1 ? Sql("RESTORE SCHEMA {} FROM {} ORIGINALLY {}", SqlName(name[0]), SqlString(unnamed),
                                               SqlName(original[0]))
                                         : Sql("RESTORE TABLE {} FROM {}", SqlName(name[0], name[1]), SqlString(unnamed));
  TUSK_ASSIGN(const process::ExitStatus ended, RunInGateway(context.config, client, statement));
  if (ended.succeeded()) return OkStatus();
  TUSK_ASSIGN(const bool is_left, context.files->Exists(unnamed));
  if (!is_left) return Unavailable("the statement " + statement.sql() + " has failed; see whether " + name.back() + " exists");
  return FailedPrecondition(name.back() +
                            " is not restored. Its copy stays, so that the same command can go on; to give up, run " +
                            "`tusk dfs -rm -r -skipTrash " + process::QuoteForShell(unnamed) + "`");
}

}  // namespace

Result<RestoredFiles> RestorePart(const Context& context, const Backup& backup) {
  const BackupsFlags& flags = context.flags;
  const bool is_table = !flags.table.empty();
  TUSK_ASSIGN(const std::string warehouse, dfs::NormalizePath(context.config.Get(sql::kWarehouse)));
  const auto path_of = [&](const std::string& word) {
    return is_table ? PathOfTable(warehouse, word) : dfs::NormalizePath(word);
  };
  TUSK_ASSIGN(const std::string from, path_of(is_table ? flags.table : flags.path));
  TUSK_ASSIGN(const std::string to, flags.to.empty() ? Result<std::string>(from) : path_of(flags.to));
  TUSK_ASSIGN(const Index index, context.repository.ReadIndex(backup));
  const auto parents = FindWithParents(context.repository, backup.id, index, from);
  if (is_table && parents.status().code() == Code::kNotFound)
    return NotFound("the backup " + IdText(backup.id) + " has no table " + flags.table);
  TUSK_TRY(parents.status());
  const bool is_directory = parents->back().is_directory;
  if (is_table && !is_directory) {
    return InvalidArgument(flags.table + " is a view, a sequence or a table that is stored elsewhere; restore " + from +
                           " and any files of it with --path");
  }
  const SqlObject original = SqlObjectAt(warehouse, from), name = SqlObjectAt(warehouse, to);
  const bool is_renamed = is_directory && from != to && !name.empty() && name.size() == original.size();
  if (is_renamed || (is_table && name.size() == 2)) {
    TUSK_TRY(RestoreThroughGateway(context, backup.id, index, *parents, to, original, name));
    return RestoredFiles();
  }
  TUSK_ASSIGN(RestoredFiles restored, RestoreWithSideFolders(context, backup.id, index, *parents, to, name));
  TellOfClosing(restored);
  std::printf("Restored %s from the backup %s.\n", to.c_str(), IdText(backup.id).c_str());
  return restored;
}

}  // namespace tusk::cluster::backup
