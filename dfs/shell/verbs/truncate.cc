// -truncate: cuts files.
#include <charconv>

#include "dfs/shell/verb.h"

namespace tusk::dfs::shell {
namespace {

void RunTruncate(Shell& shell, const Arguments& arguments) {
  const std::string& number = arguments.words[0];
  uint64_t length = 0;
  const auto [end, error] = std::from_chars(number.data(), number.data() + number.size(), length);
  if (error != std::errc() || end != number.data() + number.size()) {
    return shell.Fail("", InvalidArgument("`" + number + "' is not a number of bytes; write for example 1000"));
  }
  for (const FileStatus& file : shell.Expand({arguments.words.begin() + 1, arguments.words.end()})) {
    if (Status status = shell.fs().Truncate(file.path, length); !status.ok()) {
      shell.Fail(file.path, status);
    } else {
      shell.out << "Truncated " << shell.Shown(file.path) << " to length: " << length << '\n';
    }
  }
}

}  // namespace

Verb TruncateVerb() {
  return {.name = "truncate",
          .words = "LENGTH FILE ...",
          .summary = "Cuts files to a length in bytes; returns when they are cut.",
          .examples = "  tusk dfs -truncate 1000 /logs/all",
          .options = {{"w", "accepted: -truncate always waits", ""}},
          .min_words = 2,
          .paths = AllButFirstWord,
          .run = RunTruncate};
}

}  // namespace tusk::dfs::shell
