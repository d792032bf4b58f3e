// -rm: deletes files and directories, into the trash where there is one.
#include <iostream>

#include "dfs/shell/glob.h"
#include "dfs/shell/in_flight.h"
#include "dfs/shell/verb.h"

namespace tusk::dfs::shell {
namespace {

constexpr uint64_t kSafeFiles = 100;  // -safely lets so many go without a question; Hadoop's default

// Until there is an answer; the end of standard input is a no.
bool Confirmed(Shell& shell, uint64_t files) {
  for (std::string word;;) {
    shell.err << "Proceed deleting " << files << " files? (Y or N) " << std::flush;
    if (!std::getline(std::cin, word)) break;
    if (word == "y" || word == "Y" || word == "yes") return true;
    if (word == "n" || word == "N" || word == "no") break;
    shell.err << "Invalid input: " << word << '\n';
  }
  shell.err << "Delete aborted at user request.\n";
  return false;
}

class Remover {
 public:
  Remover(Shell& shell, const Arguments& arguments)
      : shell_(shell),
        recursive_(arguments.Has("r") || arguments.Has("R")),
        force_(arguments.Has("f")),
        safely_(arguments.Has("safely")),
        trash_(arguments.Has("skipTrash") ? Trash::kSkip : Trash::kUse) {}

  void RemoveAll(const std::string& pattern) {
    const auto matches = ExpandGlob(shell_.fs(), pattern, Links::kThemselves);
    if (!matches.ok()) {
      if (!force_ || matches.status().code() != Code::kNotFound) shell_.Fail(pattern, matches.status());
      return;
    }
    InFlight deletions;
    for (const FileStatus& file : *matches) {
      // Other matches may lie below a directory or a symlink.
      if (file.is_directory || !file.symlink.empty()) {
        deletions.Drain();
        Remove(file);
      } else {
        deletions.Add({file.path}, [this, &file] { return Delete(file); });
      }
    }
  }

 private:
  void Remove(const FileStatus& file) {
    if (file.is_directory && !recursive_) {
      return shell_.Fail(file.path, Status(Code::kIsADirectory, file.path), "use -r to delete it with everything below");
    }
    if (safely_ && file.is_directory) {
      const auto summary = shell_.fs().Summary(file.path);
      if (!summary.ok()) return shell_.Fail(file.path, summary.status());
      if (summary->files > kSafeFiles && !Confirmed(shell_, summary->files)) return;
    }
    Delete(file)();
  }
  InFlight::Report Delete(const FileStatus& file) {
    return [this, &file, removal = shell_.fs().Delete(file.path, recursive_, trash_)] { Tell(file, removal); };
  }
  void Tell(const FileStatus& file, const Result<Removal>& removal) {
    if (!removal.ok()) {
      shell_.Fail(file.path, removal.status());
    } else if (!removal->trash.empty()) {
      shell_.out << "Moved: '" << file.path << "' to trash at: " << removal->trash << '\n';
    } else if (removal->existed) {
      shell_.out << "Deleted " << shell_.Shown(file.path) << '\n';
    } else if (!force_) {
      shell_.Fail(file.path, NotFound(file.path));
    }
  }

  Shell& shell_;
  const bool recursive_, force_, safely_;
  const Trash trash_;
};

void RunRm(Shell& shell, const Arguments& arguments) {
  Remover remover(shell, arguments);
  for (const std::string& pattern : arguments.words) remover.RemoveAll(pattern);
}

}  // namespace

Verb RmVerb() {
  return {.name = "rm",
          .words = "PATH ...",
          .summary = "Deletes files, with -r directories: into the trash, where the cluster has one.",
          .examples = "  tusk dfs -rm /tmp/a '/tmp/part-*'\n  tusk dfs -rm -r -f -skipTrash /out",
          .options = {{"r", "directories with everything below", ""},
                      {"R", "the same", ""},
                      {"f", "what does not exist is no error", ""},
                      {"skipTrash", "permanently, bypassing the trash", ""},
                      {"safely", "ask before a directory with more than 100 files is deleted", ""}},
          .min_words = 1,
          .run = RunRm};
}

}  // namespace tusk::dfs::shell
