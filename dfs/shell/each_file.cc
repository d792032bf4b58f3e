#include "dfs/shell/each_file.h"

namespace tusk::dfs::shell {

Status WalkPastFailures(Shell& shell, const std::string& directory, const Visit& visit) {
  return WalkTree(shell.fs(), directory, visit, nullptr, [&](const std::string& path, const Status& failure) {
    if (failure.code() == Code::kCancelled) return failure;
    shell.Fail(path, failure);
    return shell.Going();
  });
}

void ForEachFile(Shell& shell, std::span<const std::string> patterns, bool recursive,
                 const std::function<Status(const FileStatus&)>& change) {
  const auto one = [&](const FileStatus& file) {
    if (Status status = change(file); !status.ok()) shell.Fail(file.path, status);
    return shell.Going();
  };
  for (const FileStatus& file : shell.Expand({patterns.begin(), patterns.end()})) {
    const auto below = [&](const FileStatus& each) { return each.symlink.empty() ? one(each) : OkStatus(); };
    Status done = one(file);
    if (done.ok() && recursive && file.is_directory) done = WalkPastFailures(shell, file.path, below);
    if (!done.ok()) shell.Fail(file.path, done);
    if (done.code() == Code::kCancelled) return;
  }
}

}  // namespace tusk::dfs::shell
