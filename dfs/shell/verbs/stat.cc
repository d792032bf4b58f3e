// -stat: what is known of a file, in a format of choice.
#include "dfs/shell/each_file.h"
#include "dfs/shell/format.h"
#include "dfs/shell/verb.h"

namespace tusk::dfs::shell {
namespace {

// "%n %b" before the paths.
bool HasFormat(const std::vector<std::string>& words) {
  return words.front().find('%') != std::string::npos && !words.front().starts_with('/');
}

void RunStat(Shell& shell, const Arguments& arguments) {
  std::vector<std::string> paths = arguments.words;
  std::string format = "%y";
  if (HasFormat(paths)) {
    format = paths.front();
    paths.erase(paths.begin());
    if (paths.empty()) return shell.Fail("", InvalidArgument("a format but no path; write -stat FORMAT PATH ..."));
  }
  JsonLines json(arguments.Has("json") ? &shell.out : nullptr, JsonKeys::kAlsoCamelCase);
  const auto show = [&](const FileStatus& file) {
    if (json) {
      ToJson(file, json.Next());
    } else {
      shell.out << FormatStat(format, file) << '\n';
    }
    return shell.Going();
  };
  for (const FileStatus& file : shell.Expand(paths, Links::kThemselves)) {
    Status status = show(file);
    if (status.ok() && file.is_directory && arguments.Has("R")) status = WalkPastFailures(shell, file.path, show);
    if (!status.ok()) shell.Fail(file.path, status);
  }
}

}  // namespace

Verb StatVerb() {
  return {.name = "stat",
          .words = "[FORMAT] PATH ...",
          .summary =
              "Prints a file's properties: %n name, %b bytes, %F type, %o block size, %r replication, %u owner, %g group, "
              "%a and %A permissions, %y and %Y time modified, %x and %X accessed (UTC; capitals: milliseconds).",
          .examples = "  tusk dfs -stat '%n %b %r' '/data/*'\n  tusk dfs -stat --json /data",
          .options = {{"R", "also of everything below directories", ""}, {"json", "an array of objects", ""}},
          .min_words = 1,
          .paths = [](size_t index, const std::vector<std::string>& words) { return index > 0 || !HasFormat(words); },
          .run = RunStat};
}

}  // namespace tusk::dfs::shell
