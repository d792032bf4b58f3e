// -get: files and directories from the DFS to here. A symlink that is named is followed; one that lies in a directory becomes a
// symlink here.
#include <filesystem>

#include "common/storage/disk.h"
#include "dfs/protocol/path.h"
#include "dfs/shell/local_file.h"
#include "dfs/shell/local_tree.h"
#include "dfs/shell/verb.h"

namespace tusk::dfs::shell {
namespace {

void ToStandardOutput(Shell& shell, const std::vector<FileStatus>& sources) {
  for (const FileStatus& file : sources) {
    const Status status = ReadDfsFile(shell.fs(), file.path, shell.Output());
    if (!status.ok()) shell.Fail(file.path, status);
  }
}

void Fetch(Shell& shell, const Arguments& arguments, bool move) {
  const auto how = TransferOptionsOf(arguments);
  if (!how.ok()) return shell.Fail("", how.status());
  std::vector<std::string> patterns = arguments.words;
  std::string destination = ".";
  if (patterns.size() > 1) {
    destination = patterns.back();
    patterns.pop_back();
  }
  const std::vector<FileStatus> sources = shell.Expand(patterns);
  if (destination == kStandardStream) return ToStandardOutput(shell, sources);

  const auto existing = LocalTargetStatus(destination, /*follow=*/true);
  if (!existing.ok()) return shell.Fail(destination, existing.status());
  const bool into_directory = std::filesystem::is_directory(*existing);
  if (sources.size() > 1 && !into_directory) {
    return shell.Fail(destination,
                      std::filesystem::exists(*existing) ? Status(Code::kNotADirectory, destination) : NotFound(destination),
                      "several sources need an existing local directory");
  }
  std::vector<Transfer> trees;
  for (const FileStatus& source : sources) {
    trees.push_back({source, into_directory ? storage::JoinPath(destination, PathName(source.path)) : destination, move});
    const auto link = move && source.is_directory ? shell.fs().StatLink(source.path) : Result<FileStatus>(source);
    if (!link.ok()) return shell.Fail(source.path, link.status());
    trees.back().source.symlink = link->symlink;
  }
  DfsSource from(shell.fs());
  LocalTarget to(destination, {.overwrite = arguments.Has("f"), .durable = move});
  CopyTrees(shell, {.transfers = *how, .preserve = arguments.Has("p")}, trees, from, to);
}

void RunGet(Shell& shell, const Arguments& arguments) { Fetch(shell, arguments, false); }
void RunMoveToLocal(Shell& shell, const Arguments& arguments) { Fetch(shell, arguments, true); }

}  // namespace

Verb GetVerb() {
  return {.name = "get",
          .words = "PATH ... LOCAL",
          .summary = "Copies files and directories from the DFS to here; - is standard output.",
          .examples = "  tusk dfs -get /out/part-r-00000 counts.txt\n  tusk dfs -get -t 4 /out .",
          .options = {{"f", "replace existing files", ""},
                      {"p", "keep times, ownership and permission", ""},
                      {"crc", "accepted: checksums are always verified, and no .crc file is written", ""},
                      {"ignoreCrc", "the same", ""},
                      {"t", "copy N files at a time", "N"},
                      {"q", "at most N files wait to be copied, the largest first (1024)", "N"}},
          .min_words = 1,
          .paths = AllButLastWord,
          .others_are_local = true,
          .run = RunGet};
}

Verb CopyToLocalVerb() {
  Verb verb = GetVerb();
  verb.name = "copyToLocal";
  verb.summary = "The same as -get.";
  verb.examples = "";
  return verb;
}

Verb MoveToLocalVerb() {
  Verb verb = GetVerb();
  verb.name = "moveToLocal";
  verb.summary = "Copies as -get does and deletes in the DFS what has been copied.";
  verb.examples = "  tusk dfs -moveToLocal /out/report.csv .";
  verb.run = RunMoveToLocal;
  return verb;
}

}  // namespace tusk::dfs::shell
