// -cat: files to standard output.
#include "dfs/shell/transfer.h"
#include "dfs/shell/verb.h"

namespace tusk::dfs::shell {
namespace {

void RunCat(Shell& shell, const Arguments& arguments) {
  for (const FileStatus& file : shell.Expand(arguments.words)) {
    const Status status = file.is_directory ? Status(Code::kIsADirectory, file.path + " is a directory")
                                            : ReadDfsFile(shell.fs(), file.path, shell.Output());
    if (!status.ok()) shell.Fail(file.path, status);
    if (!shell.out.good()) return;
  }
}

}  // namespace

Verb CatVerb() {
  return {.name = "cat",
          .words = "PATH ...",
          .summary = "Writes files to standard output.",
          .examples = "  tusk dfs -cat /out/part-r-00000 | head",
          .options = {{"ignoreCrc", "accepted: checksums are always verified", ""}},
          .min_words = 1,
          .run = RunCat};
}

}  // namespace tusk::dfs::shell
