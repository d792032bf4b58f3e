#include "cluster/backup/full/restore.h"

#include <cstdio>
#include <utility>

#include "cluster/backup/full/lines.h"
#include "cluster/backup/full/surroundings.h"
#include "cluster/backup/restore_target.h"
#include "common/base/clock.h"
#include "common/base/field_codec.h"
#include "common/base/try.h"
#include "common/cli/terminal_output.h"
#include "common/process/shell_command.h"
#include "common/storage/temporary_files.h"
#include "coordination/command/backup.h"
#include "coordination/protocol/settings.h"
#include "ingest/protocol/settings.h"
#include "sqlgateway/values/protocol/settings.h"
#include "tablets/protocol/settings.h"
#include "workflow/command/restore.h"
#include "workflow/protocol/directory.h"
#include "workflow/protocol/settings.h"

namespace tusk::cluster::backup {
namespace {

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

Status RestoreZnodes(const Context& /*context*/, const std::string& bytes, const std::string& directory, bool /*is_trial*/) {
  TUSK_ASSIGN(const auto scratch, storage::TemporaryDirectory::Make("tusk-backup-"));
  const std::string path = scratch.path() + "/coordinator.snapshot";
  TUSK_TRY(storage::WriteFileAtomically(storage::Disk::Posix(), path, bytes));
  return coordination::RestoreCoordinator(path, directory, Clock::System().WallMillis());
}

Status RestoreFlows(const Context& context, const std::string& bytes, const std::string& directory, bool is_trial) {
  auto flows = DecodeFields<flow::ExportedFlows>(bytes);
  if (!flows) return Corruption("the flows of the backup are malformed");
  if (is_trial) {
    TUSK_ASSIGN(PausedWork work, ReadPausedWork(*context.files));
    TUSK_ASSIGN(work.flows, flow::PauseAllFlows(&*flows));
    TUSK_TRY(WritePausedWork(*context.files, dfs::kTrialRestoreFile, work));
  }
  return flow::RestoreScheduler(*flows, directory);
}

struct MasterPart {
  metadata::Role role;
  std::string directory, addresses;
  Status (*restore)(const Context& context, const std::string& bytes, const std::string& directory, bool is_trial);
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
    TUSK_ASSIGN(master.bytes, context.repository.ReadPart(backup, std::string(master.role.name)));
    TUSK_ASSIGN(master.directory, FindRestoreTarget(master.role, master.directory, master.addresses));
  }
  return masters;
}

// The parts of a cluster may be restored by several commands, and a newer backup may appear between them.
Result<Backup> ChooseLikeOtherParts(const Context& context, const RootMarks& marks) {
  TUSK_ASSIGN(const std::vector<Backup> backups, context.repository.List());
  std::string earlier = marks.restoring;
  if (!context.Wants("files") && !marks.restored.empty()) {
    const Backup* const restored = FindRestoredBackup(backups, marks.restored);
    earlier = restored != nullptr ? IdText(restored->id) : "of " + marks.restored.substr(0, marks.restored.find('\n')) + " UTC";
  }
  if (earlier.empty()) return ChooseForRestore(context);
  const std::string others = "the other parts of this cluster are from the backup " + earlier;
  Result<Backup> backup = context.repository.Choose(context.flags.backup.empty() ? earlier : context.flags.backup);
  TUSK_TRY(backup.status().WithContext(others));
  if (IdText(backup->id) != earlier)
    std::fprintf(stderr, "tusk backups: warning: %s, so sorted tables and flows may not fit the files\n", others.c_str());
  return backup;
}

// Only its owner can start a stream, because that runs the owner's program.
std::string StreamsText(const std::vector<RunningStream>& streams) {
  std::string text;
  for (const auto& [name, user] : streams) {
    text += "The stream " + cli::ListedName(name) + " was running. Start it as " + cli::ListedName(user) +
            ": tusk stream restart " + cli::ListedName(process::QuoteForShell(name)) + "\n";
  }
  return text;
}

Result<RestoredFiles> RestoreFilesPart(const Context& context, const Backup& backup) {
  TUSK_ASSIGN(const Index index, context.repository.ReadIndex(backup));
  const std::string streams = StreamsText(index.streams);
  std::optional<PausedWork> trial;
  if (context.flags.is_trial) trial = PausedWork{.streams = streams};
  bool is_secured = true;
  // Nobody who was revoked may read the files, but a cluster that is refused must stay as it is.
  const auto revoke = [&]() -> Status {
    TUSK_ASSIGN(is_secured, RevokeAgain(context.config, index.revoked));
    return OkStatus();
  };
  TUSK_ASSIGN(RestoredFiles restored, RestoreAllFiles(context, backup.id, index, {trial, revoke}));
  std::printf("Restored the files of the backup %s.\n%s", IdText(backup.id).c_str(), trial ? "" : streams.c_str());
  if (!is_secured && !index.revoked.empty()) std::puts("This cluster is not secured, so it admits the users who were revoked.");
  return restored;
}

}  // namespace

Result<Backup> ChooseForRestore(const Context& context) {
  TUSK_ASSIGN(Backup chosen, context.repository.Choose(context.flags.backup));
  if (!context.flags.backup.empty()) return chosen;
  TUSK_ASSIGN(const std::vector<Backup> backups, context.repository.List());
  if (std::ranges::any_of(
          backups, [&](const Backup& other) { return other.is_restorable() && other.origin.line != chosen.origin.line; })) {
    std::fprintf(stderr,
                 "tusk backups: warning: the repository has backups of several clusters, and this restores the newest, %s\n",
                 IdText(chosen.id).c_str());
  }
  return chosen;
}

Result<RestoredFiles> RestoreCluster(const Context& context) {
  const bool has_files = context.Wants("files");
  const Result<RootMarks> found = ReadRootMarks(*context.files);
  if (has_files || context.flags.is_trial) TUSK_TRY(found.status());
  if (!found.ok())
    std::fprintf(stderr, "tusk backups: warning: cannot tell from which backup the files are: %s\n",
                 found.status().message().c_str());
  const RootMarks marks = found.ok() ? *found : RootMarks();
  if (context.flags.is_trial && !has_files && !marks.is_trial)
    return FailedPrecondition("a trial begins with the files; restore that part with --trial first");
  if (context.flags.is_trial && has_files && !marks.restoring.empty())
    return FailedPrecondition("a trial begins with the files, but other parts are restored already; start with a new cluster");
  TUSK_ASSIGN(const Backup backup, ChooseLikeOtherParts(context, marks));
  if (Clock::System().WallMillis() < backup.id)
    return FailedPrecondition(
        "this machine's clock is before the time of the backup, and new ids are derived from it; set it first");
  if (has_files) TUSK_TRY(CheckServicesStopped(context.config));
  TUSK_ASSIGN(const std::vector<MasterPart> masters, PrepareMasters(context, backup));
  RestoredFiles restored;
  if (has_files) {
    TUSK_ASSIGN(restored, RestoreFilesPart(context, backup));
    if (!marks.restoring.empty()) TUSK_TRY(context.files->RemoveXattr("/", dfs::kRestoringMark));
  } else if (found.ok() && marks.restored.empty()) {
    TUSK_TRY(context.files->SetXattr("/", {dfs::kRestoringMark, IdText(backup.id)}, dfs::XattrWrite::kAny));
  }
  // A backup of a trial is one too.
  TUSK_ASSIGN(const bool is_trial, found.ok() ? context.files->Exists(dfs::kTrialRestoreFile) : Result<bool>(false));
  for (const MasterPart& master : masters) {
    const std::string title(master.role.title);
    TUSK_TRY(master.restore(context, master.bytes, master.directory, is_trial).WithContext("cannot restore the " + title));
    std::printf("Restored the %s into %s.\n", title.c_str(), master.directory.c_str());
  }
  if (context.flags.parts.empty() && !backup.manifest.Has(metadata::kCoordinatorRole.name))
    std::puts("This backup has no znodes, and therefore no sorted tables.");
  if (context.flags.parts.empty() && !backup.manifest.Has(flow::kSchedulerRole.name)) std::puts("This backup has no flows.");
  if (is_trial) std::puts("This is a trial: flows, streams and subscriptions are paused until `tusk backups resume`.");
  return restored;
}

Status ResumeAfterTrial(const config::Config& config, dfs::FileSystem& files) {
  const Result<PausedWork> work = ReadPausedWork(files);
  if (work.status().code() == Code::kNotFound)
    return FailedPrecondition("this cluster is no trial restore, so nothing is paused");
  TUSK_TRY(work.status());
  for (const std::string& name : work->flows) {
    TUSK_ASSIGN(const auto scheduler, flow::Client::Connect(config));
    const Status resumed = scheduler->Pause(name, false);
    if (resumed.code() == Code::kNotFound) continue;
    TUSK_TRY(resumed.WithContext("cannot resume the flow " + name));
    std::printf("Resumed the flow %s.\n", cli::ListedName(name).c_str());
  }
  TUSK_TRY(files.Delete(dfs::kTrialRestoreFile, false, dfs::Trash::kSkip));
  std::printf("Subscriptions run again.\n%s", work->streams.c_str());
  return OkStatus();
}

}  // namespace tusk::cluster::backup
