// -du: space used.
#include "common/base/json_writer.h"
#include "common/base/try.h"
#include "dfs/shell/columns.h"
#include "dfs/shell/format.h"
#include "dfs/shell/tree.h"
#include "dfs/shell/verb.h"

namespace tusk::dfs::shell {
namespace {

constexpr size_t kRowsAtOnce = 1000;

class DiskUsage {
 public:
  DiskUsage(Shell& shell, const Arguments& arguments)
      : shell_(shell), human_(arguments.Has("h")), json_(arguments.Has("json") ? &shell.out : nullptr, JsonKeys::kAlsoCamelCase) {
    if (arguments.Has("v") && !json_) table_.Add({"SIZE", "DISK_SPACE_CONSUMED_WITH_ALL_REPLICAS", "FULL_PATH_NAME"});
  }

  Status Add(const FileStatus& file) {
    ContentSummary summary{.length = file.length, .files = 1, .space_consumed = file.length * file.replication};
    if (file.is_directory) {
      auto of_tree = shell_.fs().Summary(file.path);
      if (!of_tree.ok()) return shell_.Fail(file.path, of_tree.status()), OkStatus();
      summary = *of_tree;
    }
    if (json_) {
      json_.Next().Object("path", file.path, "length", summary.length, "space_consumed", summary.space_consumed, "files",
                          summary.files, "directories", summary.directories);
    } else {
      table_.Add({SizeText(summary.length, human_), SizeText(summary.space_consumed, human_), shell_.Shown(file.path)});
      if (table_.rows() >= kRowsAtOnce) shell_.out << table_.Take();
    }
    return shell_.OutputState();
  }

  void End() { shell_.out << table_.Take(); }

 private:
  Shell& shell_;
  const bool human_;
  JsonLines json_;
  Columns table_{{Align::kLeft, Align::kLeft, Align::kLeft}, "  "};
};

void RunDu(Shell& shell, const Arguments& arguments) {
  DiskUsage usage(shell, arguments);
  const auto add = [&](const FileStatus& file) { return usage.Add(file); };
  for (const FileStatus& file : shell.Expand(arguments.words)) {
    const bool sum = !file.is_directory || arguments.Has("s");
    if (Status status = sum ? add(file) : ForEachChild(shell.fs(), file.path, add); !status.ok()) shell.Fail(file.path, status);
  }
  usage.End();
}

}  // namespace

Verb DuVerb() {
  return {.name = "du",
          .words = "[PATH ...]",
          .summary = "Shows the bytes of files, then with all their replicas, then the path.",
          .examples = "  tusk dfs -du -h /\n  tusk dfs -du -s /logs",
          .options = {{"s", "one sum for each PATH", ""},
                      {"h", "sizes as 1.5 K, 128 M", ""},
                      {"v", "with a header line", ""},
                      {"x", "accepted: what only snapshots hold is never counted", ""},
                      {"json", "an array of objects", ""}},
          .begins_at_home = true,
          .run = RunDu};
}

}  // namespace tusk::dfs::shell
