// -find: what lies below directories and fits an expression. Symlinks are found and not followed, as find(1) has it.
#include "common/base/clock.h"
#include "dfs/shell/each_file.h"
#include "dfs/shell/find_expression.h"
#include "dfs/shell/verb.h"

namespace tusk::dfs::shell {
namespace {

// The paths come first; the expression begins with the first word that can be none.
size_t PathsIn(const std::vector<std::string>& words) {
  size_t count = 0;
  while (count < words.size() && !words[count].starts_with('-') && words[count] != "(" && words[count] != "!") ++count;
  return count;
}

void RunFind(Shell& shell, const Arguments& arguments) {
  const std::span<const std::string> words(arguments.words);
  const size_t count = PathsIn(arguments.words);
  const auto expression = FindExpression::Parse(words.subspan(count), Clock::System().WallMillis());
  if (!expression.ok()) return shell.Fail("", expression.status());
  const auto print = [&](const FileStatus& file, char end) { shell.out << shell.Shown(file.path) << end; };
  const auto visit = [&](const FileStatus& file) {
    expression->Apply(file, print);
    return shell.OutputState();
  };
  for (const FileStatus& top :
       shell.Expand(std::vector(words.begin(), words.begin() + static_cast<ptrdiff_t>(count)), Links::kThemselves)) {
    Status status = visit(top);
    if (status.ok() && top.is_directory) status = WalkPastFailures(shell, top.path, visit);
    if (!status.ok()) shell.Fail(top.path, status);
  }
}

}  // namespace

Verb FindVerb() {
  return {.name = "find",
          .words = "[PATH ...] [EXPRESSION]",
          .summary =
              "Prints the paths below each PATH, itself too, for which the expression holds. Tests follow each other or are "
              "joined by -a, -o, ! and ( ). A number N may be +N (more) or -N (less).",
          .examples =
              "  tusk dfs -find /logs -name '*.gz' -mtime +30\n  tusk dfs -find /data -size +1g -o -user ann\n"
              "  tusk dfs -find / -iname 'readme*' -print0 | xargs -0 -n1 echo",
          .options = {{"name", "its name matches, as in a path", "PATTERN"},
                      {"iname", "the same, capitals and small letters alike", "PATTERN"},
                      {"path", "its whole path matches", "PATTERN"},
                      {"type", "it is a file (f), a directory (d) or a symlink (l)", "f|d|l"},
                      {"size", "a file of so many bytes, for example +10m", "N"},
                      {"mtime", "changed so many days ago", "N"},
                      {"user", "it belongs to this user", "NAME"},
                      {"group", "it belongs to this group", "NAME"},
                      {"replication", "a file with so many replicas wanted", "N"},
                      {"empty", "a file without bytes, a directory without entries", ""},
                      {"print", "print its path; needless unless another action is there", ""},
                      {"print0", "print its path and a zero byte instead of a newline", ""},
                      {"a", "both hold; also -and, or nothing", ""},
                      {"o", "one of them holds; also -or", ""},
                      {"not", "it does not hold; also !", ""}},
          .paths = [](size_t index, const std::vector<std::string>& words) { return index < PathsIn(words); },
          .begins_at_home = true,
          .takes_expression = true,
          .run = RunFind};
}

}  // namespace tusk::dfs::shell
