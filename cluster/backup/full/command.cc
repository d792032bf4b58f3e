#include "cluster/backup/full/command.h"

#include <cstdio>
#include <iostream>

#include "cluster/backup/full/create.h"
#include "cluster/backup/full/expiry.h"
#include "cluster/backup/full/listing.h"
#include "cluster/backup/full/restore.h"
#include "cluster/backup/full/restore_part.h"
#include "cluster/backup/full/surroundings.h"
#include "cluster/backup/full/verify.h"
#include "cluster/backup/settings.h"
#include "common/base/clock.h"
#include "common/base/json_writer.h"
#include "common/base/time_text.h"
#include "common/base/try.h"
#include "common/cli/exit_code.h"
#include "common/cli/terminal_output.h"
#include "coordination/protocol/settings.h"
#include "dfs/protocol/path.h"

namespace tusk::cluster::backup {
namespace {

// The work is done, except for the files that it has named.
constexpr int kExitPartial = 5;

void PrintFinding(const char* kind, const std::string& name) { std::printf("%s: %s\n", kind, cli::ListedName(name).c_str()); }

void WarnOfBackups(const std::string& text) {
  std::fflush(stdout);
  std::fprintf(stderr, "tusk backups: %s\n", text.c_str());
}

Result<int> CreateVerb(const Context& context) {
  // This fails first for a user who may take no backup.
  TUSK_TRY(context.calls.Prepare());
  CreateOptions options{.max_age_ms = context.config.Get(kBackupMaxAge).count()};
  TUSK_ASSIGN(options.revoked, FetchRevoked(context.config));
  auto streams = FetchRunningStreams(context.config, context.files);
  if (!streams.ok()) WarnOfBackups("a restore will not name the running streams: " + streams.status().message());
  if (streams.ok()) options.streams = *std::move(streams);
  int code = cli::kExitOk;
  options.lost = [](const std::string& path) { PrintFinding("lost", path); };
  options.finished = [&code](const FinishedBackup& backup) {
    std::printf("%s\n", backup.summary.c_str());
    if (!backup.is_partial) return static_cast<void>(std::printf("The backup %s is complete.\n", IdText(backup.id).c_str()));
    WarnOfBackups(
        "the backup " + IdText(backup.id) +
        " is partial: it has all but the lost files, which no DataNode could read (see `tusk fsck /`), or which are symlinks to "
        "themselves since a restore; restore them from an older backup, or delete them");
    code = kExitPartial;
  };
  TUSK_TRY(CreateBackup(context, options));
  return code;
}

Result<int> ListVerb(const Context& context) {
  TUSK_ASSIGN(const std::vector<ListedBackup> backups, ListRepository(context.repository, context.flags.repository));
  JsonLines json(context.flags.json ? &std::cout : nullptr);
  for (const ListedBackup& one : backups) {
    if (json) {
      json.Next().Object("id", IdText(one.id), "begun_ms", one.id, "state", one.state, "summary", one.summary, "cluster",
                         std::to_string(one.cluster_id), "verified", one.is_verified, "encrypted", one.is_encrypted);
      continue;
    }
    std::string notes = std::string(one.is_encrypted ? ", encrypted" : "") + (one.is_verified ? ", verified" : "");
    if (one.line != backups.back().line) notes += ", of another cluster";
    std::printf("%s  %-10s  %s%s\n", IdText(one.id).c_str(), one.state.c_str(), one.summary.c_str(),
                one.summary.empty() ? "" : notes.c_str());
  }
  return cli::kExitOk;
}

Result<int> FilesVerb(const Context& context) {
  TUSK_ASSIGN(const Backup backup, context.repository.Choose(context.flags.backup));
  TUSK_ASSIGN(const Index index, context.repository.ReadIndex(backup));
  TUSK_ASSIGN(const std::string top, dfs::NormalizePath(context.flags.path.empty() ? "/" : context.flags.path));
  TUSK_TRY(FindWithParents(context.repository, backup.id, index, top));
  JsonLines json(context.flags.json ? &std::cout : nullptr);
  for (uint64_t number = 0; number < index.segments; ++number) {
    TUSK_ASSIGN(const Segment segment, context.repository.ReadSegment(backup.id, index, number));
    for (const Entry& entry : segment) {
      if (top != "/" && entry.path != top && !entry.path.starts_with(top + "/")) continue;
      const char* const kind = entry.is_lost           ? "lost"
                               : entry.is_directory    ? "directory"
                               : entry.symlink.empty() ? "file"
                                                       : "symlink";
      if (json) {
        json.Next().Object("path", entry.path, "kind", kind, "bytes", entry.length, "owner", entry.owner, "modified_ms",
                           entry.modified_ms);
        continue;
      }
      std::printf("%-9s  %-10s  %12s  %s  %s\n", kind, cli::ListedName(entry.owner).c_str(), std::to_string(entry.length).c_str(),
                  TimeText(entry.modified_ms, "%F %R", false).c_str(), cli::ListedName(entry.path).c_str());
    }
  }
  return cli::kExitOk;
}

Result<int> VerifyVerb(const Context& context) {
  TUSK_ASSIGN(const Backup backup, context.repository.Choose(context.flags.backup));
  TUSK_ASSIGN(const Verification found, VerifyBackup(context, backup, PrintFinding));
  const std::string name = "the backup " + IdText(backup.id);
  if (!found.recorded.ok()) WarnOfBackups("later backups and `expire` will not know this result: " + found.recorded.message());
  if (found.is_damaged() || backup.check == Backup::Check::kDamaged)
    TellClusterOfCheck(context.config, backup.id, found.is_damaged() ? "damaged" : found.lost_files > 0 ? "partial" : "complete");
  if (found.is_damaged()) {
    return Corruption(name + " is damaged, and other backups may share that data; take a new one" +
                      (found.recorded.ok() ? ", which copies those files again" : " with --full"));
  }
  if (found.lost_files > 0) {
    WarnOfBackups(name + " is partial: it has never had the lost files, and all others are intact");
    return kExitPartial;
  }
  std::printf("The backup %s is intact.\n", IdText(backup.id).c_str());
  return cli::kExitOk;
}

Result<int> RestoreVerb(const Context& context) {
  const BackupsFlags& flags = context.flags;
  const bool is_part = !flags.path.empty() || !flags.table.empty();
  if (!is_part && !flags.to.empty()) return InvalidArgument("--to needs --path or --table");
  const auto restore_part = [&]() -> Result<RestoredFiles> {
    TUSK_ASSIGN(const Backup backup, ChooseForRestore(context));
    return RestorePart(context, backup);
  };
  TUSK_ASSIGN(const RestoredFiles restored, is_part ? restore_part() : RestoreCluster(context));
  if (restored.lost.empty()) return cli::kExitOk;
  for (const std::string& path : restored.lost) PrintFinding("lost", path);
  WarnOfBackups(
      "the backup is damaged or partial, and all but the lost files are restored. Each of those is a symlink to itself, so "
      "that reading it fails; delete it, and restore the file from an older backup if one has it");
  return kExitPartial;
}

Result<int> ExpireVerb(const Context& context) {
  TUSK_ASSIGN(const ExpiryChoice choice, BackupsToExpire(context.repository, context.flags, Clock::System().WallMillis()));
  TUSK_ASSIGN(const uint64_t bytes, Expire(context.repository, choice.expired));
  for (const BackupId id : choice.expired) std::printf("expired: %s\n", IdText(id).c_str());
  for (const auto& [id, reason] : choice.spared)
    std::printf("kept: %s, %s\n", IdText(id).c_str(), cli::ListedName(reason).c_str());
  std::printf("Deleted %s bytes.\n", std::to_string(bytes).c_str());
  return cli::kExitOk;
}

Result<int> RunVerb(const Context& context) {
  TUSK_ASSIGN(const int created, CreateVerb(context));
  TUSK_ASSIGN(const int verified, context.flags.verifies ? VerifyVerb(context) : Result<int>(cli::kExitOk));
  if (context.flags.keep > 0) TUSK_TRY(ExpireVerb(context));
  return std::max(created, verified);
}

Result<int> RunBackupsVerb(BackupsFlags flags, config::Config config) {
  // Only a cluster with tablet servers has to set it.
  if (config.Get(coordination::kCoordinationService) == coordination::kCoordinationService.default_text) {
    const std::string members = config.Get(coordination::kMembers);
    TUSK_TRY(config.Set(coordination::kCoordinationService.name,
                        members.empty() ? config.Get(coordination::kMemberAddress) : members));
  }
  TUSK_ASSIGN(const auto options, dfs::ClientOptions::FromConfig(config));
  TUSK_ASSIGN(const auto files, dfs::FileSystem::Connect(options));
  if (flags.verb == "resume") {
    TUSK_TRY(ResumeAfterTrial(config, *files));
    return cli::kExitOk;
  }
  if (flags.verb == "run") {
    flags.repository = config.Get(kBackupRepository);
    flags.keep = static_cast<uint32_t>(config.Get(kBackupKeep));
    if (flags.repository.empty()) return InvalidArgument("backup.repository is not set; name a directory or a URL there");
  }
  TUSK_ASSIGN(Place place, ParsePlace(flags.repository, config, *files));
  TUSK_ASSIGN(place.login, LoadWebHdfsLogin(flags, place));
  TUSK_ASSIGN(const auto objects, OpenObjects(place, files));
  TUSK_ASSIGN(Key key, flags.verb == "list" ? Result<Key>(Key()) : LoadKey(flags, config));
  dfs::BackupCalls calls(options);
  Repository repository(*objects, std::move(key));
  const Context context{flags, config, files, calls, place, repository};
  const std::map<std::string, Result<int> (*)(const Context&)> verbs{
      {"create", CreateVerb},   {"list", ListVerb},     {"files", FilesVerb}, {"verify", VerifyVerb},
      {"restore", RestoreVerb}, {"expire", ExpireVerb}, {"run", RunVerb}};
  return verbs.at(flags.verb)(context);
}

}  // namespace

int RunBackups(const BackupsFlags& flags, const config::Config& config) {
  const Result<int> done = RunBackupsVerb(flags, config);
  if (done.ok()) return *done;
  std::fflush(stdout);
  const int code = cli::Fail("tusk backups " + flags.verb, done.status());
  const bool has_verified = flags.verb == "verify" || flags.verifies;
  return has_verified && done.status().code() == Code::kCorruption ? cli::kExitFindings : code;
}

}  // namespace tusk::cluster::backup
