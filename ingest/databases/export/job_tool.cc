#include "ingest/databases/export/job_tool.h"

#include <iostream>

#include "common/base/random.h"
#include "common/base/try.h"
#include "ingest/databases/export/export_tool.h"
#include "ingest/databases/import/import_tool.h"

namespace tusk::databases {
namespace {

Status CreateJob(dfs::FileSystem& files, const std::string& directory, const JobCommand& command) {
  const std::vector<std::string> flags(command.words.begin() + 1, command.words.end());
  const std::string& tool = command.words[0];
  if (tool != "import" && tool != "import-all-tables" && tool != "export")
    return InvalidArgument("a job's tool is import, import-all-tables or export");
  TUSK_TRY(tool == "export" ? ParseExportOptions(flags).status() : CheckImportWords(flags, tool != "import"));
  TUSK_TRY(CheckNoPassword(flags));
  // Directories that the file created itself would be as private as it is, even /user.
  TUSK_TRY(files.Mkdirs(directory));
  const Status written =
      dfs::WriteWholeFile(files, directory + "/." + std::to_string(SecureRandom64()), EncodeJob(command.words),
                          {.durable = true, .mode = dfs::NewMode{0600, 0600}, .becomes = directory + "/" + command.name});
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

Result<cli::ExitCode> ShowOrRunJob(dfs::FileSystem& files, const std::string& path, const JobCommand& command,
                                   const config::Config& config) {
  constexpr uint64_t kMaxJobBytes = 16 << 20;
  TUSK_ASSIGN(const std::string bytes, dfs::ReadWholeFile(files, path, kMaxJobBytes));
  TUSK_ASSIGN(std::vector<std::string> words, DecodeJob(bytes));
  const std::string tool = words.front();
  words.erase(words.begin());
  if (command.action == "show") {
    std::cout << "Job: " << command.name << "\nTool: " << tool << "\nOptions:";
    for (const std::string& word : words) std::cout << (word.starts_with('-') ? "\n  " : " ") << ShellWord(word);
    std::cout << '\n';
    return cli::kExitOk;
  }
  words.insert(words.end(), command.words.begin(), command.words.end());
  if (tool == "export") return RunExport(words, config);
  return tool == "import" ? RunImport(words, config) : RunImportAllTables(words, config);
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
  if (command.action != "delete") return ShowOrRunJob(*files, path, command, config);
  TUSK_TRY(files->Delete(path, false).status());
  return cli::kExitOk;
}

}  // namespace tusk::databases
