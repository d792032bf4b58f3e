#include <sys/stat.h>

#include <cerrno>
#include <cstdio>
#include <filesystem>

#include "cluster/backup/commands.h"
#include "cluster/backup/manifest.h"
#include "cluster/backup/parts.h"
#include "common/base/clock.h"
#include "common/base/try.h"
#include "common/cli/command_line.h"
#include "common/storage/private_files.h"
#include "dfs/protocol/user_path.h"

namespace tusk::cluster {
namespace backup {
namespace {

constexpr std::string_view kBackupProgram = "tusk backup";

// The directory is created by this process, so everything in it is this backup's.
Status CreateBackupDirectory(storage::Disk& disk, const std::string& directory) {
  TUSK_TRY(disk.CreateDirectories(storage::ParentPath(directory)));
  if (::mkdir(directory.c_str(), S_IRWXU) == 0) return disk.SyncDirectory(storage::ParentPath(directory));
  if (errno == EEXIST) return AlreadyExists(directory + " exists already; name a new directory for each backup");
  return FromErrno(errno, "cannot create " + directory);
}

// Returns a line for each part.
Result<std::string> WriteBackup(storage::Disk& disk, const config::Config& config, const std::string& directory,
                                const std::vector<const Part*>& parts) {
  Manifest manifest{.created_ms = Clock::System().WallMillis(), .files = {}};
  std::string report;
  for (const Part* part : parts) {
    const std::string path = storage::JoinPath(directory, part->file);
    const Status copied = part->back_up(config, path);
    if (!copied.ok()) {
      const bool may_be_absent = cli::ExitCodeFor(copied) == cli::kExitUnreachable && parts.size() > 1;
      return Status(copied.code(), "cannot back up the " + std::string(part->role.title) + ": " + copied.message() +
                                       (may_be_absent ? "; to leave it out, name the other parts after the directory" : ""));
    }
    TUSK_ASSIGN(const std::string description, part->describe(path));
    report += std::string(part->role.name) + ": " + description + "\n";
  }
  TUSK_ASSIGN(const auto files, disk.List(directory));
  for (const storage::FileInfo& file : files) {
    TUSK_ASSIGN(ManifestFile listed, Checksum(disk, directory, file.name));
    manifest.files.push_back(std::move(listed));
  }
  TUSK_TRY(disk.SyncDirectory(directory));
  TUSK_TRY(storage::WriteFileAtomically(disk, storage::JoinPath(directory, metadata::kBackupManifest), ManifestText(manifest)));
  return report;
}

Status TakeBackup(const config::Config& config, const std::string& given, const std::vector<const Part*>& parts) {
  TUSK_ASSIGN(const std::string local, dfs::LocalPath(given));
  std::error_code error;
  std::filesystem::path path = std::filesystem::absolute(local, error).lexically_normal();
  if (error) return InvalidArgument("cannot use \"" + given + "\" as a directory: " + error.message());
  const std::string directory = path.has_filename() ? path : path.parent_path();
  storage::Disk& disk = storage::Disk::Posix();
  // A backup has every file name, every job's environment and every znode.
  storage::NarrowUmask();
  TUSK_TRY(CreateBackupDirectory(disk, directory));
  const Result<std::string> report = WriteBackup(disk, config, directory, parts);
  if (!report.ok()) {
    disk.RemoveAll(directory).ok();  // The first error is the one to report.
    return report.status();
  }
  std::printf("%sThe backup in %s is complete.\n", report->c_str(), given.c_str());
  std::fflush(stdout);
  std::fputs(
      "It has metadata only, and not the contents of files and tables, sorted tables or flows. `tusk backups create` has all.\n",
      stderr);
  return OkStatus();
}

}  // namespace
}  // namespace backup

int RunBackup(const std::vector<std::string>& arguments, const config::Config& config) {
  std::string directory;
  std::vector<std::string> names;
  CLI::App app(
      "Copies the metadata of the running NameNode, JobTracker and coordinators into a new local directory. Clients can go on "
      "writing. The contents of files stay on the DataNodes and are not copied.",
      std::string(backup::kBackupProgram));
  app.add_option("DIR", directory, "A directory that does not exist yet")->required();
  app.add_option("PART", names, "namenode, jobtracker or coordinator; default: all three");
  app.footer("Examples:\n  tusk backup /backups/monday\n  tusk backup /backups/tuesday namenode jobtracker");
  if (const auto code = cli::Parse(app, arguments)) return *code;
  const auto parts = backup::SelectParts(names);
  if (!parts.ok()) {
    cli::Fail(backup::kBackupProgram, parts.status());
    return cli::kExitUsage;
  }
  const Status taken = backup::TakeBackup(config, directory, *parts);
  return taken.ok() ? cli::kExitOk : cli::Fail(backup::kBackupProgram, taken);
}

}  // namespace tusk::cluster
