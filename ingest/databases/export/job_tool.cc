#include "ingest/databases/export/job_tool.h"

#include <iostream>

#include "common/base/random.h"
#include "common/base/try.h"
#include "ingest/databases/export/export_tool.h"
#include "ingest/databases/import/import_tool.h"

namespace tusk::databases {
namespace {

constexpr uint64_t kMaxJobBytes = 16 << 20;

// No job's name begins with a point.
std::string PositionPathOf(const std::string& directory, const JobCommand& command) {
  return directory + "/.position-" + command.name;
}

Status WriteJobFile(dfs::FileSystem& files, const std::string& directory, const std::string& path, const std::string& bytes,
                    bool overwrites) {
  return dfs::WriteWholeFile(files, directory + "/." + std::to_string(SecureRandom64()), bytes,
                             {.overwrite = overwrites, .durable = true, .mode = dfs::NewMode{0600, 0600}, .becomes = path});
}

Status CreateJob(dfs::FileSystem& files, const std::string& directory, const JobCommand& command) {
  const std::vector<std::string> flags(command.words.begin() + 1, command.words.end());
  const std::string& tool = command.words[0];
  if (tool != "import" && tool != "import-all-tables" && tool != "export")
    return InvalidArgument("a job's tool is import, import-all-tables or export");
  TUSK_TRY(tool == "export" ? ParseExportOptions(flags).status() : CheckImportWords(flags, tool != "import"));
  TUSK_TRY(CheckNoPassword(flags));
  // Directories that the file created itself would be as private as it is, even /user.
  TUSK_TRY(files.Mkdirs(directory));
  const std::string path = directory + "/" + command.name;
  TUSK_ASSIGN(const bool exists, files.Exists(path));
  // A deleted job of this name may have left its position.
  if (!exists) TUSK_TRY(files.Delete(PositionPathOf(directory, command), false, dfs::Trash::kSkip));
  const Status written = WriteJobFile(files, directory, path, EncodeJob(command.words), false);
  return written.code() == Code::kAlreadyExists ? AlreadyExists("the job " + command.name + " exists; --delete it first")
                                                : written;
}

Status ListJobs(dfs::FileSystem& files, const std::string& directory) {
  auto entries = files.List(directory);
  if (entries.status().code() == Code::kNotFound) entries = std::vector<dfs::FileStatus>();
  TUSK_TRY(entries.status());
  std::cout << "Available jobs:\n";
  for (const dfs::FileStatus& entry : *entries)
    if (const std::string name = entry.path.substr(entry.path.rfind('/') + 1); !name.starts_with('.'))
      std::cout << "  " << name << '\n';
  return OkStatus();
}

Result<std::optional<Position>> ReadJobPosition(dfs::FileSystem& files, const std::string& path) {
  const auto word = dfs::ReadWholeFile(files, path, kMaxJobBytes);
  if (word.status().code() == Code::kNotFound) return std::optional<Position>();
  TUSK_TRY(word.status());
  auto position = ParsePosition(*word);
  if (!position) return Corruption(path + " is not the position of a job; delete it to go on from the target's position");
  return position;
}

Result<cli::ExitCode> RunSavedImport(dfs::FileSystem& files, const std::string& directory, const JobCommand& command,
                                     const std::vector<std::string>& words, const config::Config& config) {
  const std::string path = PositionPathOf(directory, command);
  TUSK_ASSIGN(const auto before, ReadJobPosition(files, path));
  TUSK_ASSIGN(const Flags of_this_run, ParseImportFlags(command.words, false));
  auto position = of_this_run.Has("last-value") ? std::nullopt : before;
  TUSK_ASSIGN(const cli::ExitCode code, RunImportOfJob(words, config, position));
  if (position && !position->value.empty() && position != before) {
    TUSK_TRY(
        WriteJobFile(files, directory, path, FormatPosition(*position), true)
            .WithContext("the rows are imported, but the job's position is not saved; run the job again before you move them"));
  }
  return code;
}

Result<cli::ExitCode> ShowOrRunJob(dfs::FileSystem& files, const std::string& directory, const JobCommand& command,
                                   const config::Config& config) {
  TUSK_ASSIGN(const std::string bytes, dfs::ReadWholeFile(files, directory + "/" + command.name, kMaxJobBytes));
  TUSK_ASSIGN(std::vector<std::string> words, DecodeJob(bytes));
  const std::string tool = words.front();
  words.erase(words.begin());
  if (command.action == "show") {
    std::cout << "Job: " << command.name << "\nTool: " << tool << "\nOptions:";
    for (const std::string& word : words) std::cout << (word.starts_with('-') ? "\n  " : " ") << ShellWord(word);
    std::cout << '\n';
    TUSK_ASSIGN(const auto position, ReadJobPosition(files, PositionPathOf(directory, command)));
    if (position) std::cout << "incremental.last.value = " << position->value << '\n';
    return cli::kExitOk;
  }
  words.insert(words.end(), command.words.begin(), command.words.end());
  if (tool == "export") return RunExport(words, config);
  return tool == "import" ? RunSavedImport(files, directory, command, words, config) : RunImportAllTables(words, config);
}

}  // namespace

Result<cli::ExitCode> RunJob(const std::vector<std::string>& words, const config::Config& config) {
  TUSK_ASSIGN(const JobCommand command, ParseJobCommand(words));
  TUSK_ASSIGN(const auto files, ConnectToFiles(config));
  const std::string directory = files->HomeDirectory() + "/.sqoop/" + command.directory, path = directory + "/" + command.name;
  if (command.action == "create" || command.action == "list") {
    TUSK_TRY(command.action == "create" ? CreateJob(*files, directory, command) : ListJobs(*files, directory));
    return cli::kExitOk;
  }
  TUSK_ASSIGN(const bool exists, files->Exists(path));
  if (!exists)
    return NotFound("there is no job " + command.name + " in " + directory +
                    "; --list names yours, and each address of --meta-connect has its own");
  if (command.action != "delete") return ShowOrRunJob(*files, directory, command, config);
  TUSK_TRY(files->Delete(path, false).status());
  TUSK_TRY(files->Delete(PositionPathOf(directory, command), false).status());
  return cli::kExitOk;
}

}  // namespace tusk::databases
