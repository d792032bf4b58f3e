// -concat: the blocks of files at the end of another.
#include "dfs/shell/verb.h"

namespace tusk::dfs::shell {
namespace {

void RunConcat(Shell& shell, const Arguments& arguments) {
  std::vector<std::string> paths;  // the target first
  for (const FileStatus& file : shell.Expand(arguments.words)) paths.push_back(file.path);
  if (shell.failed()) return;
  const Status status = shell.fs().Concat(paths.front(), {paths.begin() + 1, paths.end()});
  if (!status.ok()) shell.Fail(paths.front(), status);
}

}  // namespace

Verb ConcatVerb() {
  return {.name = "concat",
          .words = "TARGET SOURCE ...",
          .summary = "Moves the blocks of the sources to the end of the target and removes the sources; no byte is copied.",
          .examples = "  tusk dfs -concat /logs/all /logs/monday /logs/tuesday",
          .min_words = 2,
          .run = RunConcat};
}

}  // namespace tusk::dfs::shell
