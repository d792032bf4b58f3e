#include "cluster/backup/full/restore.h"

#include <cstdio>
#include <utility>

#include "cluster/backup/full/restore_files.h"
#include "cluster/backup/restore_target.h"
#include "common/base/clock.h"
#include "common/base/field_codec.h"
#include "common/base/try.h"
#include "common/process/installation.h"
#include "common/process/spawn.h"
#include "common/storage/temporary_files.h"
#include "common/text/qualified_name.h"
#include "common/text/sql_template.h"
#include "coordination/command/backup.h"
#include "coordination/protocol/settings.h"
#include "dfs/protocol/path.h"
#include "ingest/protocol/settings.h"
#include "sqlgateway/storage/catalog/file_names.h"
#include "sqlgateway/values/protocol/settings.h"
#include "tablets/protocol/settings.h"
#include "workflow/command/restore.h"
#include "workflow/protocol/directory.h"
#include "workflow/protocol/settings.h"

namespace tusk::cluster::backup {
namespace {

Result<text::QualifiedTableName> ParseTable(const std::string& written) {
  text::QualifiedTableName name = text::SplitQualifiedName(written, text::UnquotedName::kLowerCase);
  name.schema = name.schema.value_or("public");
  if (name.schema->empty() || name.table.empty()) return InvalidArgument("write a table as NAME or SCHEMA.NAME, not " + written);
  return name;
}

Result<std::string> PathInSchema(const Context& context, const text::QualifiedTableName& name, const std::string& prefix = "") {
  return dfs::NormalizePath(context.config.Get(sql::kWarehouse) + "/" + sql::catalog::FileNameOf(*name.schema) + "/" + prefix +
                            sql::catalog::FileNameOf(name.table));
}

// The files go to a place that has no SQL name. Only the gateway can tell what the table refers to, so this process then becomes
// its client.
Status RestoreTable(const Context& context, const Backup& backup) {
  TUSK_ASSIGN(const auto name, ParseTable(context.flags.table));
  TUSK_ASSIGN(const auto new_name, context.flags.to.empty() ? name : ParseTable(context.flags.to));
  TUSK_ASSIGN(const std::string from, PathInSchema(context, name));
  TUSK_ASSIGN(const std::string to, PathInSchema(context, new_name));
  TUSK_ASSIGN(const bool is_taken, context.files->Exists(to));
  if (is_taken) return AlreadyExists(new_name.table + " exists, and a restore replaces nothing; choose another name with --to");
  TUSK_ASSIGN(const std::string client, process::FindTuskProgram("tusk_sql"));
  TUSK_ASSIGN(Index index, context.repository.ReadIndex(backup));
  const auto entry = std::ranges::find(index.entries, from, &Entry::path);
  if (entry == index.entries.end())
    return NotFound("the backup " + IdText(backup.id) + " has no table " + *name.schema + "." + name.table);
  if (!entry->is_directory)
    return InvalidArgument(name.table + " is a view, a sequence or a table that is stored elsewhere; restore " + from +
                           " and any files of it with --path");
  TUSK_ASSIGN(
      const std::string unnamed,
      PathInSchema(context, new_name, ".restored-" + IdText(backup.id) + "-" + std::to_string(entry->inode.value()) + "-"));
  TUSK_ASSIGN(const bool is_copied, context.files->Exists(unnamed));
  if (!is_copied) TUSK_TRY(RestorePath(context, backup.id, std::move(index), from, unnamed));
  const std::string statement =
      FormatSql("RESTORE TABLE {}.{} FROM {}", SqlName(*new_name.schema), SqlName(new_name.table), SqlString(unnamed));
  std::vector<std::string> words{client, "-c", statement};
  for (const auto& setting : context.config.Show()) {
    if (setting.origin != "default" && (setting.name == sql::kGatewayAddress.name || setting.name.starts_with("security.")))
      words.insert(words.begin() + 1, {"--set", setting.name + "=" + setting.value});
  }
  return process::ReplaceProcess(words, process::Lookup::kExactPath, client);
}

Status RestoreDirectory(const Context& context, const Backup& backup) {
  TUSK_ASSIGN(const std::string from, dfs::NormalizePath(context.flags.path));
  TUSK_ASSIGN(const std::string to, context.flags.to.empty() ? from : dfs::NormalizePath(context.flags.to));
  TUSK_ASSIGN(Index index, context.repository.ReadIndex(backup));
  TUSK_TRY(RestorePath(context, backup.id, std::move(index), from, to));
  // The next DROP indexes what the restored views depend on.
  if (const std::string warehouse = context.config.Get(sql::kWarehouse); to.starts_with(warehouse))
    TUSK_TRY(context.files->Delete(warehouse + "/.dependencies", true, dfs::Trash::kSkip));
  std::printf("Restored %s from the backup %s.\n", to.c_str(), IdText(backup.id).c_str());
  return OkStatus();
}

// They would take the inodes of restored files for those of files that they remember.
Status CheckServicesStopped(const config::Config& config) {
  for (const auto* setting : {&sql::kGatewayAddress, &sql::kIngestAddress, &tablets::kTabletServers, &flow::kSchedulerAddress}) {
    TUSK_ASSIGN(const auto running, FindListener(config.Get(*setting)));
    if (!running) continue;
    return FailedPrecondition(
        "a daemon is running at " + running->ToString() + " (" + std::string(setting->name) +
        "); a whole backup needs a new cluster in which only the DFS and the trackers run, but --path and --table do not");
  }
  return OkStatus();
}

Status RestoreZnodes(const std::string& bytes, const std::string& directory) {
  TUSK_ASSIGN(const auto scratch, storage::TemporaryDirectory::Make("tusk-backup-"));
  const std::string path = scratch.path() + "/coordinator.snapshot";
  TUSK_TRY(storage::WriteFileAtomically(storage::Disk::Posix(), path, bytes));
  return coordination::RestoreCoordinator(path, directory, Clock::System().WallMillis());
}

Status RestoreFlows(const std::string& bytes, const std::string& directory) {
  const auto flows = DecodeFields<flow::ExportedFlows>(bytes);
  return flows ? flow::RestoreScheduler(*flows, directory) : Corruption("the flows of the backup are malformed");
}

struct MasterPart {
  metadata::Role role;
  std::string directory, addresses;
  Status (*restore)(const std::string& bytes, const std::string& directory);
  std::string bytes{};
};

Result<std::vector<MasterPart>> PrepareMasters(const Context& context, const Backup& backup) {
  const config::Config& config = context.config;
  std::vector<MasterPart> masters{
      {metadata::kCoordinatorRole, config.Get(coordination::kCoordinatorDir), config.Get(coordination::kCoordinationService),
       RestoreZnodes},
      {flow::kSchedulerRole, config.Get(flow::kSchedulerDir), config.Get(flow::kSchedulerAddress), RestoreFlows}};
  std::erase_if(masters, [&](const MasterPart& master) {
    return context.flags.parts.empty() ? !backup.manifest.Has(master.role.name) : !context.Wants(std::string(master.role.name));
  });
  for (MasterPart& master : masters) {
    TUSK_ASSIGN(master.bytes, context.repository.Read(backup, std::string(master.role.name)));
    TUSK_ASSIGN(master.directory, FindRestoreTarget(master.role, master.directory, master.addresses));
  }
  return masters;
}

}  // namespace

Status RestoreBackup(const Context& context) {
  TUSK_ASSIGN(const Backup backup, context.repository.Choose(context.flags.backup));
  if (!context.flags.path.empty()) return RestoreDirectory(context, backup);
  if (!context.flags.table.empty()) return RestoreTable(context, backup);
  if (!context.flags.to.empty()) return InvalidArgument("--to needs --path or --table");
  if (Clock::System().WallMillis() < backup.id)
    return FailedPrecondition(
        "this machine's clock is before the time of the backup, and new ids are derived from it; set it first");
  if (context.Wants("files")) TUSK_TRY(CheckServicesStopped(context.config));
  TUSK_ASSIGN(const std::vector<MasterPart> masters, PrepareMasters(context, backup));
  if (context.Wants("files")) {
    TUSK_ASSIGN(Index index, context.repository.ReadIndex(backup));
    TUSK_TRY(RestoreAllFiles(context, backup.id, std::move(index)));
    std::printf("Restored the files of the backup %s.\n", IdText(backup.id).c_str());
  }
  for (const MasterPart& master : masters) {
    const std::string title(master.role.title);
    TUSK_TRY(master.restore(master.bytes, master.directory).WithContext("cannot restore the " + title));
    std::printf("Restored the %s into %s.\n", title.c_str(), master.directory.c_str());
  }
  if (context.flags.parts.empty() && !backup.manifest.Has(metadata::kCoordinatorRole.name))
    std::puts("This backup has no znodes, and therefore no sorted tables.");
  if (context.flags.parts.empty() && !backup.manifest.Has(flow::kSchedulerRole.name)) std::puts("This backup has no flows.");
  return OkStatus();
}

}  // namespace tusk::cluster::backup
