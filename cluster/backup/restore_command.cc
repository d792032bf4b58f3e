// Everything that can refuse a restore is checked for all parts before the first byte is written.
#include <sys/stat.h>

#include <algorithm>
#include <cstdio>

#include "cluster/backup/commands.h"
#include "cluster/backup/manifest.h"
#include "cluster/backup/parts.h"
#include "cluster/backup/restore_target.h"
#include "common/base/clock.h"
#include "common/base/time_text.h"
#include "common/base/try.h"
#include "common/cli/command_line.h"
#include "common/storage/private_files.h"
#include "dfs/protocol/user_path.h"

namespace tusk::cluster {
namespace backup {
namespace {

constexpr std::string_view kRestoreProgram = "tusk restore";

struct VerifiedPart {
  const Part* part = nullptr;
  std::string path, description;
  metadata::SmallFiles small_files = {};
  std::string directory = {};
};

struct VerifiedBackup {
  std::vector<VerifiedPart> parts;
  int64_t created_ms = 0;  // 0: unknown
};

Result<VerifiedBackup> VerifyLoneImage(const std::string& path, const std::vector<std::string>& names) {
  TUSK_ASSIGN(const auto parts, SelectParts({std::string(metadata::kNameNodeRole.name)}));
  if (std::ranges::any_of(names, [](const std::string& name) { return name != metadata::kNameNodeRole.name; })) {
    return InvalidArgument(path + " is a file, and only a NameNode is restored from one; name the directory of a backup");
  }
  TUSK_ASSIGN(std::string description, parts.front()->describe(path));
  return VerifiedBackup{.parts = {{parts.front(), path, std::move(description)}}};
}

Result<VerifiedBackup> VerifyBackup(storage::Disk& disk, const std::string& given, const std::vector<std::string>& names) {
  TUSK_ASSIGN(const std::string source, dfs::LocalPath(given));
  TUSK_ASSIGN(const storage::FileInfo info, disk.Stat(source));
  if (!info.is_directory) return VerifyLoneImage(source, names);
  const std::string manifest_path = storage::JoinPath(source, metadata::kBackupManifest);
  const auto text = storage::ReadFile(disk, manifest_path, kMaxManifestBytes);
  if (text.status().code() == Code::kNotFound) {
    return FailedPrecondition(source + " is not a complete backup: it has no " + std::string(metadata::kBackupManifest) +
                              "; name a directory that `tusk backup` has finished, or one fsimage file");
  }
  TUSK_TRY(text.status());
  TUSK_ASSIGN(const Manifest manifest, ParseManifest(*text, manifest_path));
  TUSK_ASSIGN(const auto parts, SelectParts(names));
  VerifiedBackup verified{.parts = {}, .created_ms = manifest.created_ms};
  for (const Part* part : parts) {
    const std::string name(part->role.name), path = storage::JoinPath(source, part->file);
    if (!manifest.Has(part->file)) {
      if (names.empty()) continue;
      return NotFound("the backup in " + source + " has no part " + name + "; `tusk restore --verify` lists its parts");
    }
    metadata::SmallFiles small_files;
    // Damage to one part must not keep the others from being restored.
    for (const ManifestFile& file : manifest.files) {
      if (!file.name.starts_with(name + ".")) continue;
      TUSK_TRY(Verify(disk, source, file));
      if (file.name == part->file) continue;
      TUSK_ASSIGN(small_files[file.name.substr(name.size() + 1)], storage::ReadFile(disk, storage::JoinPath(source, file.name)));
    }
    TUSK_ASSIGN(std::string description, part->describe(path));
    verified.parts.push_back({part, path, std::move(description), std::move(small_files)});
  }
  if (verified.parts.empty()) return Corruption("the backup in " + source + " has no part that this version knows");
  return verified;
}

Status RestoreVerified(const config::Config& config, VerifiedBackup verified) {
  const int64_t now_ms = Clock::System().WallMillis();
  if (now_ms < verified.created_ms) {
    return FailedPrecondition("this machine's clock (" + TimeText(now_ms) + ") is before the time of the backup (" +
                              TimeText(verified.created_ms) + "), and new ids are derived from it; set the clock first");
  }
  for (VerifiedPart& one : verified.parts) {
    TUSK_ASSIGN(one.directory, FindRestoreTarget(one.part->role, one.part->directory(config), one.part->addresses(config)));
  }
  storage::NarrowUmask();
  for (const VerifiedPart& one : verified.parts) {
    const std::string title(one.part->role.title);
    TUSK_TRY(one.part->restore(one.path, one.small_files, one.directory, now_ms).WithContext("cannot restore the " + title));
    std::printf("Restored the %s into %s.\n", title.c_str(), one.directory.c_str());
  }
  return OkStatus();
}

}  // namespace
}  // namespace backup

int RunRestore(const std::vector<std::string>& arguments, const config::Config& config) {
  std::string source;
  std::vector<std::string> names;
  bool only_verify = false;
  CLI::App app(
      "Verifies a backup and builds the directories of stopped masters from it: dfs.namenode_dir, mapreduce.jobtracker_dir and "
      "coordination.dir. They must be empty or missing. Run it on the master's machine, as the user of the daemon.",
      std::string(backup::kRestoreProgram));
  app.add_option("BACKUP", source, "A directory written by `tusk backup`, or one fsimage file")->required();
  app.add_option("PART", names, "namenode, jobtracker or coordinator; default: all that the backup has");
  app.add_flag("--verify", only_verify, "Only check the backup and say what it holds; exit code 4 if it is damaged");
  app.footer(
      "Examples:\n  tusk restore /backups/monday --verify\n  tusk restore /backups/monday namenode\n"
      "  tusk restore --set dfs.namenode_dir=/data/new /backups/monday namenode");
  if (const auto code = cli::Parse(app, arguments)) return *code;
  if (const Status known = backup::SelectParts(names).status(); !known.ok()) {
    cli::Fail(backup::kRestoreProgram, known);
    return cli::kExitUsage;
  }
  storage::Disk& disk = storage::Disk::Posix();
  auto verified = backup::VerifyBackup(disk, source, names);
  if (!verified.ok()) {
    const int code = cli::Fail(backup::kRestoreProgram, verified.status());
    return only_verify && verified.status().code() == Code::kCorruption ? cli::kExitFindings : code;
  }
  for (const auto& one : verified->parts)
    std::printf("%s: %s\n", std::string(one.part->role.name).c_str(), one.description.c_str());
  const std::string taken = verified->created_ms == 0 ? "" : " of " + TimeText(verified->created_ms);
  std::printf("The backup%s is intact.\n", taken.c_str());
  std::fflush(stdout);
  if (only_verify) return cli::kExitOk;
  const Status restored = backup::RestoreVerified(config, *std::move(verified));
  return restored.ok() ? cli::kExitOk : cli::Fail(backup::kRestoreProgram, restored);
}

}  // namespace tusk::cluster
