#include "mapreduce/datastream/connectors/program_files.h"

#include <cstdlib>
#include <filesystem>

#include "common/base/try.h"
#include "mapreduce/hadoop_streaming/send_files.h"
#include "mapreduce/hadoop_streaming/task_setup.h"

namespace tusk::stream {
namespace {

namespace local = std::filesystem;

// How the programs call it: the last part of its path, also of `models/`.
std::string NameOf(const std::string& file) {
  const local::path path = local::path(file).lexically_normal();
  return (path.has_filename() ? path : path.parent_path()).filename().string();
}

}  // namespace

Result<SentFiles> SendProgramFiles(dfs::FileSystem& fs, const std::string& staging, const std::vector<std::string>& files) {
  mr::StreamingCommand sent;
  for (const std::string& file : files) sent.files.push_back({NameOf(file), file});
  TUSK_TRY(mr::SendFiles(fs, staging, &sent));
  return SentFiles(sent.options.begin(), sent.options.end());
}

// Beside what several tasks of a machine would share.
Status LinkedFiles::MakeFolder() {
  TUSK_ASSIGN(parent_, storage::TemporaryDirectory::Make("tusk-stream-"));
  folder_ = parent_.path() + "/task";
  std::error_code error;
  local::create_directory(folder_, error);
  return error ? FromErrno(error.value(), "cannot make " + folder_) : OkStatus();
}

Result<LinkedFiles> LinkedFiles::Bring(dfs::FileSystem& fs, const SentFiles& sent) {
  LinkedFiles linked;
  if (sent.empty()) return linked;
  TUSK_TRY(linked.MakeFolder());
  TUSK_TRY(mr::BringFiles(fs, mr::Context({.job = "", .attempt = "", .input_path = "", .directory = linked.folder_}, sent)));
  return linked;
}

Result<LinkedFiles> LinkedFiles::Make(const std::vector<std::string>& files) {
  LinkedFiles linked;
  if (files.empty()) return linked;
  TUSK_TRY(linked.MakeFolder());
  for (const std::string& file : files) {
    std::error_code error;
    if (!local::exists(file, error)) return NotFound(file + ", which a program of the stream needs, does not exist");
    const local::path link = local::path(linked.folder_) / NameOf(file);
    if (!local::is_symlink(link, error)) local::create_symlink(local::absolute(file), link, error);
    if (error) return FromErrno(error.value(), "cannot link " + file + " into " + linked.folder_);
  }
  return linked;
}

}  // namespace tusk::stream
