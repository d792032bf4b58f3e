#include "mapreduce/submit/sent_files.h"

#include <fcntl.h>
#include <unistd.h>

#include <algorithm>
#include <filesystem>

#include "common/base/try.h"
#include "common/storage/disk.h"
#include "common/storage/temporary_files.h"
#include "dfs/client/uri.h"
#include "mapreduce/client/upload.h"
#include "mapreduce/protocol/sent_file.h"
#include "mapreduce/records/context.h"

namespace tusk::mr {
namespace {

struct FileFlag {
  std::string path, name;
  bool is_in_dfs = false;
};

Result<FileFlag> ParseFileFlag(const std::string& flag) {
  const size_t mark = flag.rfind('#');
  FileFlag file;
  file.path = flag.substr(0, mark);
  file.name = mark != std::string::npos ? flag.substr(mark + 1) : flag.substr(flag.rfind('/') + 1);
  const std::string_view scheme = dfs::SchemeOf(file.path);
  file.is_in_dfs = !scheme.empty() && scheme != "file";
  TUSK_TRY(CheckSentFileName(file.name));
  if (file.is_in_dfs) return file;
  TUSK_ASSIGN(file.path, dfs::LocalPath(file.path));
  return file;
}

// Makes an argument of each flag. `place` returns its value.
Result<JobArguments> ArgumentsOfFileFlags(const std::vector<std::string>& flags, std::string_view prefix,
                                          const std::function<Result<std::string>(const FileFlag&)>& place) {
  JobArguments arguments;
  const auto add = [&](const std::string& flag) -> Status {
    TUSK_ASSIGN(const FileFlag file, ParseFileFlag(flag));
    const std::string key = std::string(prefix) + file.name;
    if (std::ranges::find(arguments, key, &JobArguments::value_type::first) != arguments.end()) {
      return InvalidArgument("another file has the name " + file.name + " already; write PATH#NAME to give it another one");
    }
    TUSK_ASSIGN(std::string value, place(file));
    arguments.emplace_back(key, std::move(value));
    return OkStatus();
  };
  for (const std::string& flag : flags) TUSK_TRY(add(flag).WithContext("--file " + flag));
  return arguments;
}

Result<std::string> PathOfLocalSideFile(const std::string& path) {
  std::error_code error;
  const auto status = std::filesystem::status(path, error);
  if (error) return FromErrno(error.value(), "cannot open " + path);
  if (!std::filesystem::is_regular_file(status)) return NotAFileToSend(path);
  return std::filesystem::absolute(path).string();
}

// Its descriptor stays open until the process ends.
Result<std::string> MakeUnnamedFile() {
  TUSK_ASSIGN(const int fd, storage::OpenUnnamedFile());
  return "/proc/" + std::to_string(::getpid()) + "/fd/" + std::to_string(fd);
}

}  // namespace

Result<JobArguments> SendFiles(dfs::FileSystem& fs, const std::string& staging, const std::vector<std::string>& file_flags) {
  const auto upload = [&](const FileFlag& file) -> Result<std::string> {
    TUSK_ASSIGN(const std::string path, file.is_in_dfs ? dfs::AbsolutePath(fs, file.path) : Result<std::string>(file.path));
    TUSK_ASSIGN(UploadedBinary sent, file.is_in_dfs ? UploadDfsFile(fs, path, staging) : UploadFile(fs, path, staging));
    return std::move(sent.path);
  };
  return ArgumentsOfFileFlags(file_flags, kSentFileArgumentPrefix, upload);
}

Result<JobArguments> LocalFileArguments(const std::vector<std::string>& file_flags, dfs::FileSystem* fs) {
  return ArgumentsOfFileFlags(file_flags, Context::kSideFileArgumentPrefix, [fs](const FileFlag& file) -> Result<std::string> {
    if (!file.is_in_dfs) return PathOfLocalSideFile(file.path);
    if (fs == nullptr) return InvalidArgument("the file is in the DFS, and this run has no cluster; name a local file");
    TUSK_ASSIGN(const std::string path, dfs::AbsolutePath(*fs, file.path));
    TUSK_ASSIGN(std::string copy, MakeUnnamedFile());
    TUSK_TRY(DownloadFile(*fs, path, copy));
    return copy;
  });
}

Result<JobArguments> FetchSentFiles(dfs::FileSystem& fs, const JobArguments& of_job, const std::string& directory) {
  TUSK_ASSIGN(const std::vector<SentJobFile> files, SentFilesOf(of_job));
  JobArguments arguments;
  for (const SentJobFile& file : files) {
    if (file.is_library) continue;
    const std::string copy = file.PathIn(directory);
    TUSK_TRY(storage::Disk::Posix().CreateDirectories(storage::ParentPath(copy)));
    TUSK_TRY(DownloadFile(fs, file.dfs_path, copy).WithContext("cannot fetch the job's side file " + file.name));
    arguments.emplace_back(std::string(Context::kSideFileArgumentPrefix) + file.name, copy);
  }
  return arguments;
}

}  // namespace tusk::mr
