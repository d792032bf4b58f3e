// -mkdir: makes directories.
#include "dfs/shell/verb.h"

namespace tusk::dfs::shell {
namespace {

void RunMkdir(Shell& shell, const Arguments& arguments) {
  for (const std::string& path : shell.Places(arguments.words)) {
    Status status = shell.fs().Mkdirs(path, arguments.Has("p"));
    if (status.ok()) continue;
    const auto there = status.code() == Code::kAlreadyExists ? shell.fs().Stat(path) : status;
    if (there.ok() && !there->is_directory) status = Status(Code::kNotADirectory, path);
    shell.Fail(path, status, status.code() == Code::kNotFound ? "its parent is missing, use -p to make it too" : "");
  }
}

}  // namespace

Verb MkdirVerb() {
  return {.name = "mkdir",
          .words = "PATH ...",
          .summary = "Makes directories.",
          .examples = "  tusk dfs -mkdir -p /data/2024/01",
          .options = {{"p", "missing parents too; an existing directory is no error", ""}},
          .min_words = 1,
          .run = RunMkdir};
}

}  // namespace tusk::dfs::shell
