#include "sqlgateway/tools/shell/hive_files.h"

#include <fcntl.h>
#include <glob.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <fstream>

#include "common/base/try.h"
#include "dfs/protocol/user_path.h"
#include "sqlgateway/language/hive/upload.h"
#include "sqlgateway/tools/shell/connection.h"
#include "sqlgateway/tools/shell/interrupt.h"

namespace tusk::sql::shell {
namespace {

namespace fs = std::filesystem;

constexpr char kLocalResultName[] = "000000_0";

Result<std::string> LocalPathOf(const std::string& written) {
  if (written.find("${") != std::string::npos)
    return InvalidArgument("the path " + written + " has an undefined variable; give it with --hivevar");
  // The form file:NAME is relative to the working directory.
  if (written.starts_with("file:") && dfs::SchemeOf(written).empty()) return written.substr(written.find(':') + 1);
  auto path = dfs::LocalPath(written);
  if (!path.ok()) return InvalidArgument(path.status().message() + ", or leave out LOCAL");
  return path;
}

Result<std::vector<fs::path>> EntriesOfDirectory(const fs::path& directory) {
  std::vector<fs::path> entries;
  std::error_code error;
  for (fs::directory_iterator at(directory, error), end; !error && at != end; at.increment(error)) entries.push_back(at->path());
  if (error) return FromErrno(error.value(), "cannot list " + directory.string());
  std::ranges::sort(entries);
  return entries;
}

// Hive writes files such as 000001_0 and their checksums, such as .000001_0.crc.
bool IsNameOfResult(std::string name) {
  if (name.starts_with('.')) name.erase(0, 1);
  return name.starts_with("_SUCCESS") || (name.find_first_not_of("0123456789") == 6 && name[6] == '_');
}

}  // namespace

Result<std::vector<fs::path>> FindFilesToLoad(const std::string& path) {
  TUSK_ASSIGN(const std::string pattern, LocalPathOf(path));
  std::error_code error;
  std::vector<fs::path> matches{pattern}, files;
  if (!fs::exists(pattern, error)) {
    glob_t found{};
    ::glob(pattern.c_str(), GLOB_BRACE, nullptr, &found);
    matches.assign(found.gl_pathv, found.gl_pathv + found.gl_pathc);
    ::globfree(&found);
  }
  for (const fs::path& match : matches) {
    TUSK_ASSIGN(const std::vector<fs::path> entries,
                fs::is_directory(match, error) ? EntriesOfDirectory(match) : std::vector{match});
    for (const fs::path& entry : entries) {
      if (entry.filename().string().find_first_of("._") == 0) continue;
      if (fs::is_directory(entry, error))
        return InvalidArgument("cannot load the subdirectory " + entry.string() + "; load each directory by itself");
      files.push_back(entry);
    }
  }
  if (files.empty()) return NotFound("no files match the path " + path);
  return files;
}

Status SendFilesToLoad(PGconn* connection, const std::vector<fs::path>& files) {
  const auto send = [connection](std::string_view message) {
    if (PQputCopyData(connection, message.data(), static_cast<int>(message.size())) != 1)
      return Unavailable(pq::ErrorMessage(connection));
    return TakeInterrupt() ? Cancelled("interrupted") : OkStatus();
  };
  std::string buffer(256 << 10, hive::kUploadBytes);
  for (const fs::path& path : files) {
    std::ifstream in(path, std::ios::binary);
    if (!in) return FromErrno(errno, "cannot open " + path.string());
    TUSK_TRY(send(hive::kUploadName + path.filename().string()));
    while (in.read(buffer.data() + 1, static_cast<std::streamsize>(buffer.size() - 1)).gcount() > 0)
      TUSK_TRY(send({buffer.data(), static_cast<size_t>(in.gcount()) + 1}));
    if (in.bad()) return FromErrno(errno, "cannot read " + path.string());
  }
  return OkStatus();
}

LocalResult::~LocalResult() {
  if (file_ != nullptr) std::fclose(file_);
  if (!temporary_.empty()) ::unlink(temporary_.c_str());
}

Status LocalResult::Open(const std::string& path) {
  TUSK_ASSIGN(directory_, LocalPathOf(path));
  std::error_code error;
  fs::create_directories(directory_, error);
  if (error) return FromErrno(error.value(), "cannot create " + directory_.string());
  TUSK_ASSIGN(earlier_, EntriesOfDirectory(directory_));
  for (const fs::path& entry : earlier_) {
    if (IsNameOfResult(entry.filename()) && !fs::is_directory(entry, error)) continue;
    return FailedPrecondition("cannot replace the files of " + directory_.string() + ", because " + entry.filename().string() +
                              " is not an earlier result; choose a new or empty directory");
  }
  temporary_ = directory_ / (std::string(".") + kLocalResultName + "." + std::to_string(::getpid()));
  file_ = std::fopen(temporary_.c_str(), "we");
  return file_ == nullptr ? FromErrno(errno, "cannot create " + temporary_.string()) : OkStatus();
}

Status LocalResult::Write(std::string_view bytes) {
  return std::fwrite(bytes.data(), 1, bytes.size(), file_) == bytes.size()
             ? OkStatus()
             : FromErrno(errno, "cannot write " + temporary_.string());
}

Status LocalResult::Publish() {
  const fs::path result = directory_ / kLocalResultName;
  if (std::fflush(file_) != 0 || ::fsync(::fileno(file_)) != 0 || ::rename(temporary_.c_str(), result.c_str()) != 0)
    return FromErrno(errno, "cannot write " + result.string());
  for (const fs::path& entry : earlier_) {
    if (entry != result && ::unlink(entry.c_str()) != 0 && errno != ENOENT)
      return FromErrno(errno, "cannot delete " + entry.string());
  }
  const int directory = ::open(directory_.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC);
  const Status synced =
      directory >= 0 && ::fsync(directory) == 0 ? OkStatus() : FromErrno(errno, "cannot sync " + directory_.string());
  if (directory >= 0) ::close(directory);
  return synced;
}

}  // namespace tusk::sql::shell
