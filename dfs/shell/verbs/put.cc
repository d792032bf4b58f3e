// -put: local files and directories into the DFS.
#include <filesystem>

#include "dfs/shell/local_file.h"
#include "dfs/shell/local_tree.h"
#include "dfs/shell/verb.h"

namespace tusk::dfs::shell {
namespace {

namespace stdfs = std::filesystem;

// What the copy of a local path is called: of ".", "..", "a/." and the like, what the directory is called.
std::string LocalName(const std::string& given) {
  std::string path = given.substr(0, given.find_last_not_of('/') + 1);
  const std::string last = stdfs::path(path).filename().string();
  if (last == "." || last == "..") {
    std::error_code error;
    const auto real = stdfs::canonical(path, error);
    if (!error) path = real.string();  // of one that is not there: told when it is read
  }
  return path.substr(path.rfind('/') + 1);
}

void Send(Shell& shell, const Arguments& arguments, bool move) {
  const auto how = TransferOptionsOf(arguments);
  if (!how.ok()) return shell.Fail("", how.status());
  std::vector<std::string> sources = arguments.words;
  std::string destination = shell.fs().HomeDirectory() + "/";
  if (sources.size() > 1) {
    destination = sources.back();
    sources.pop_back();
  }
  std::vector<Transfer> trees;
  for (std::string& source : sources) {
    auto to = DestinationFor(shell.fs(), destination, LocalName(source), sources.size());
    if (!to.ok()) {
      const bool lacks_directory = sources.size() > 1 && to.status().code() != Code::kInvalidArgument;
      return shell.Fail(destination, to.status(),
                        lacks_directory               ? "several sources need an existing directory"
                        : arguments.words.size() == 1 ? "the destination is missing and there is no home directory; name one"
                                                      : "");
    }
    while (source.size() > 1 && source.ends_with('/')) source.pop_back();  // else a symlink would be taken for its directory
    auto file = LocalStatus(source);
    if (file.ok()) {
      trees.push_back({std::move(*file), std::move(*to), move});
    } else {
      shell.Fail("", file.status());
    }
  }
  LocalSource from(shell);
  DfsTarget to(shell.fs(),
               {.overwrite = arguments.Has("f"),
                .direct = arguments.Has("d"),
                .replication = static_cast<uint16_t>(arguments.Has("l") ? 1 : 0)},
               ParsePreserve(""));
  CopyTrees(shell, {.transfers = *how, .preserve = arguments.Has("p")}, trees, from, to);
}

void RunPut(Shell& shell, const Arguments& arguments) { Send(shell, arguments, false); }
void RunMoveFromLocal(Shell& shell, const Arguments& arguments) { Send(shell, arguments, true); }

}  // namespace

Verb PutVerb() {
  return {
      .name = "put",
      .words = "LOCAL ... [DESTINATION]",
      .summary = "Copies local files and directories into the DFS, by default to the home directory; - is standard input.",
      .examples = "  tusk dfs -put book.txt /in/book.txt\n  tusk dfs -put -t 4 /usr/share/doc /in\n  date | tusk dfs -put - /now",
      .options = {{"f", "replace existing files", ""},
                  {"p", "keep times, ownership and permission", ""},
                  {"l", "one replica only", ""},
                  {"d", "write under the final name at once, without ._COPYING_", ""},
                  {"t", "copy N files at a time", "N"},
                  {"q", "at most N files wait to be copied, the largest first (1024)", "N"}},
      .min_words = 1,
      .paths = LastOfSeveral,
      .others_are_local = true,
      .run = RunPut};
}

Verb CopyFromLocalVerb() {
  Verb verb = PutVerb();
  verb.name = "copyFromLocal";
  verb.summary = "The same as -put.";
  verb.examples = "";
  return verb;
}

Verb MoveFromLocalVerb() {
  Verb verb = PutVerb();
  verb.name = "moveFromLocal";
  verb.summary = "Copies as -put does and removes here what has been copied.";
  verb.examples = "  tusk dfs -moveFromLocal today.log /logs";
  verb.run = RunMoveFromLocal;
  return verb;
}

}  // namespace tusk::dfs::shell
