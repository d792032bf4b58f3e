#include "mapreduce/hadoop_streaming/task_setup.h"

#include <algorithm>
#include <array>
#include <filesystem>
#include <fstream>

#include "common/base/errno_code.h"
#include "common/base/try.h"
#include "mapreduce/hadoop_streaming/argument_list.h"
#include "mapreduce/hadoop_streaming/filter_process.h"
#include "mapreduce/hadoop_streaming/streaming_program.h"

namespace tusk::mr {
namespace {

namespace local = std::filesystem;
constexpr size_t kCopiedBytes = 1 << 20;

// A file, or a directory with all below it.
Status CopyToLocal(dfs::FileSystem& fs, const std::string& from, const std::string& to) {
  auto status = fs.Stat(from);
  if (status.ok() && status->is_directory) {
    std::error_code error;
    local::create_directories(to, error);
    if (error) return FromErrno(error.value(), "cannot make " + to);
    TUSK_ASSIGN(const auto children, fs.List(from));
    for (const auto& child : children) TUSK_TRY(CopyToLocal(fs, child.path, to + child.path.substr(child.path.rfind('/'))));
    return OkStatus();
  }
  auto in = fs.Open(from);
  if (!in.ok()) return in.status().WithContext("cannot open " + from + ", which was sent along with the job");
  std::ofstream out(to, std::ios::binary | std::ios::trunc);
  std::vector<std::byte> piece(kCopiedBytes);
  for (;;) {
    TUSK_ASSIGN(const size_t read, (*in)->Read(piece));
    if (read == 0) break;
    out.write(reinterpret_cast<const char*>(piece.data()), static_cast<std::streamsize>(read));
  }
  out.close();
  return out ? OkStatus() : IoError("cannot write " + to + "; is the disk full?");
}

// With the programs that everybody has for it: they know more formats, and their dangers, than we would.
Status Unpack(const local::path& archive, const local::path& directory) {
  std::error_code error;
  local::create_directories(directory, error);
  if (error) return FromErrno(error.value(), "cannot make " + directory.string());
  std::array<char, 2> magic{};
  std::ifstream(archive, std::ios::binary).read(magic.data(), magic.size());
  const bool zip = magic[0] == 'P' && magic[1] == 'K';
  FilterProcess::Options options;
  options.what = "program that unpacks an archive";
  options.words = zip ? std::vector<std::string>{"unzip", "-q", archive, "-d", directory}
                      : std::vector<std::string>{"tar", "--no-same-owner", "-xf", archive, "-C", directory};
  options.directory = directory;
  TUSK_TRY(RunToEnd(std::move(options)));
  local::remove(archive, error);
  return OkStatus();
}

// `entry`: name and path. Brought once for all tasks of the job on this machine, and linked into the task's directory.
Status Bring(dfs::FileSystem& fs, const Context& context, const std::string& entry, bool archive) {
  const local::path directory = context.task().directory;
  const local::path shared = directory.parent_path() / "files";
  const size_t slash = std::min(entry.find('/'), entry.size());
  const std::string name = entry.substr(0, slash);
  if (name.empty() || name == "." || name == "..") return InvalidArgument("the job brings a file without a name: " + entry);
  std::error_code error;
  local::create_directories(shared, error);
  const local::path file = shared / name;
  if (!local::exists(file, error)) {
    // Under a name of its own until it is whole: another task may look for it meanwhile.
    const local::path partial = shared / ("." + context.task().attempt + "-" + name);
    TUSK_TRY(CopyToLocal(fs, entry.substr(slash), partial));
    local::permissions(partial, local::perms(0755), error);
    const local::path whole = archive ? local::path(partial.string() + ".unpacked") : partial;
    if (archive) TUSK_TRY(Unpack(partial, whole).WithContext("cannot unpack " + name));
    local::rename(whole, file, error);
    // Two tasks brought it at the same time, and the other was faster: a directory with files is not replaced.
    if (error && local::is_directory(file)) {
      local::remove_all(whole, error);
      error.clear();
    }
    if (error) return FromErrno(error.value(), "cannot write " + file.string());
  }
  local::remove(directory / name, error);  // of a replay before
  local::create_symlink(file, directory / name, error);
  if (error) return FromErrno(error.value(), "cannot link " + name + " into " + directory.string());
  return OkStatus();
}

std::vector<std::string> ListOf(const Context& context, std::string_view name) {
  return EntriesOf(context.Find(name).value_or(""));
}

// Hadoop's name of a property, as it appears in the environment.
std::string VariableName(std::string name) {
  for (char& c : name) {
    if (!std::isalnum(static_cast<unsigned char>(c))) c = '_';
  }
  return name;
}

}  // namespace

Status BringFiles(dfs::FileSystem& fs, const Context& context) {
  for (const std::string& entry : ListOf(context, streaming::kFiles)) TUSK_TRY(Bring(fs, context, entry, false));
  for (const std::string& entry : ListOf(context, streaming::kArchives)) TUSK_TRY(Bring(fs, context, entry, true));
  return OkStatus();
}

std::vector<std::string> TaskEnvironmentOf(const Context& context, uint64_t input_length) {
  const Context::Task& task = context.task();
  const std::string task_id =
      task.attempt.substr(0, task.attempt.rfind('_')).replace(0, std::min<size_t>(7, task.attempt.size()), "task");
  std::vector<std::string> environment;
  const auto limit = context.GetInteger(streaming::kLongestVariable, -1);
  const size_t longest = limit.ok() && *limit >= 0 ? static_cast<size_t>(*limit) : std::string::npos;
  for (const std::string& property : ListOf(context, streaming::kProperties)) {
    const size_t equals = std::min(property.find('='), property.size());
    const std::string value = property.substr(std::min(equals + 1, property.size()), longest);
    environment.push_back(VariableName(property.substr(0, equals)) + "=" + value);
  }
  const auto add = [&environment](std::initializer_list<const char*> names, const std::string& value) {
    for (const char* name : names) environment.push_back(std::string(name) + "=" + value);
  };
  add({"mapreduce_job_id", "mapred_job_id"}, task.job);
  add({"mapreduce_task_id", "mapred_tip_id"}, task_id);
  add({"mapreduce_task_attempt_id", "mapred_task_id"}, task.attempt);
  add({"mapreduce_task_partition", "mapred_task_partition"}, std::to_string(task.index));
  add({"mapreduce_task_ismap", "mapred_task_is_map"}, task.is_map ? "true" : "false");
  add({"mapreduce_job_reduces", "mapred_reduce_tasks"}, std::to_string(task.reducers));
  add({"mapreduce_cluster_local_dir", "mapred_local_dir"}, task.directory);
  if (task.is_map) {
    add({"mapreduce_map_input_file", "map_input_file"}, task.input_path);
    add({"mapreduce_map_input_start", "map_input_start"}, std::to_string(task.input_offset));
    add({"mapreduce_map_input_length", "map_input_length"}, std::to_string(input_length));
  }
  for (const std::string& variable : ListOf(context, streaming::kEnvironment)) environment.push_back(variable);
  return environment;
}

}  // namespace tusk::mr
