// -cp: copies within the DFS. A symlink that is named is followed; one that lies in a directory is copied as a symlink.
#include "common/base/try.h"
#include "dfs/protocol/path.h"
#include "dfs/shell/copy_trees.h"
#include "dfs/shell/verb.h"

namespace tusk::dfs::shell {
namespace {

// Makes the directory that a copied one becomes. By a symlink it may lie in its source, which only its inode tells.
Result<InodeId> MakeCopyOf(FileSystem& fs, const FileStatus& source, const std::string& to) {
  if (to.starts_with(source.path == "/" ? "/" : source.path + "/")) {
    return InvalidArgument("cannot copy " + source.path + " into itself at " + to + "; choose a destination outside of it");
  }
  TUSK_TRY(fs.Mkdirs(to, true));
  TUSK_ASSIGN(const FileStatus made, fs.Stat(to));
  return made.inode;
}

void RunCp(Shell& shell, const Arguments& arguments) {
  const auto how = TransferOptionsOf(arguments);
  if (!how.ok()) return shell.Fail("", how.status());
  const std::string& destination = arguments.words.back();
  const std::vector<FileStatus> sources = shell.Expand({arguments.words.begin(), arguments.words.end() - 1});
  CopyOptions options{.transfers = *how, .preserve = arguments.Has("p")};
  std::vector<Transfer> trees;
  for (const FileStatus& source : sources) {
    const auto to = DestinationFor(shell.fs(), destination, PathName(source.path), sources.size());
    if (!to.ok()) return shell.Fail(destination, to.status());
    if (*to == source.path) {
      shell.Fail(*to, InvalidArgument("`" + *to + "' and `" + source.path + "' are the same file"));
      continue;
    }
    const auto made = source.is_directory ? MakeCopyOf(shell.fs(), source, *to) : InodeId();
    if (!made.ok()) {
      shell.Fail(*to, made.status());
      continue;
    }
    if (source.is_directory) options.made.push_back(*made);
    trees.push_back({source, *to});
  }
  DfsSource from(shell.fs());
  Preserve preserve = ParsePreserve(arguments.Value("p"));
  preserve.object_record = true;
  DfsTarget to(shell.fs(), {.overwrite = arguments.Has("f"), .direct = arguments.Has("d")}, preserve);
  CopyTrees(shell, options, trees, from, to);
}

}  // namespace

Verb CpVerb() {
  return {
      .name = "cp",
      .words = "SOURCE ... DESTINATION",
      .summary = "Copies files and directories within the DFS.",
      .examples = "  tusk dfs -cp /a/file /b/file\n  tusk dfs -cp -t 4 /a /backup\n  tusk dfs -cp -ptopax /a /backup",
      .options = {{"f", "replace existing files", ""},
                  {"p", "keep times (t), ownership (o) and permission (p); -pa, -px: the ACL, extended attributes", "", "topax"},
                  {"d", "write under the final name at once, without ._COPYING_", ""},
                  {"t", "copy N files at a time", "N"},
                  {"q", "at most N files wait to be copied, the largest first (1024)", "N"}},
      .min_words = 2,
      .run = RunCp};
}

}  // namespace tusk::dfs::shell
