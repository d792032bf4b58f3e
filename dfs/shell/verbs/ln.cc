// -ln: symlinks. Hadoop's shell has no verb for them.
#include "dfs/client/lookup.h"
#include "dfs/protocol/path.h"
#include "dfs/protocol/user_path.h"
#include "dfs/shell/make_symlink.h"
#include "dfs/shell/transfer.h"
#include "dfs/shell/verb.h"

namespace tusk::dfs::shell {
namespace {

void RunLn(Shell& shell, const Arguments& arguments) {
  if (!arguments.Has("s"))
    return shell.Fail("", Status(Code::kUnimplemented, "there are no hard links; write -ln -s TARGET LINK"));
  std::string target = arguments.words[0];
  if (!SchemeOf(target).empty()) {  // else as it is: it may begin at the link's directory
    auto absolute = AbsoluteWord(shell.fs(), target);
    if (!absolute.ok()) return shell.Fail("", absolute.status());
    target = std::move(*absolute);
  }
  std::string name = target;
  while (name.ends_with('/')) name.pop_back();
  const auto existing = shell.fs().StatLink(arguments.words[1]);
  if (!WasFound(existing.status()).ok()) return shell.Fail(arguments.words[1], existing.status());
  const bool is_link = existing.ok() && !existing->symlink.empty();  // then not the directory that it may lead to, as with ln -n
  const auto link =
      is_link ? Result<std::string>(existing->path) : DestinationFor(shell.fs(), arguments.words[1], PathName(name), 1);
  if (!link.ok()) return shell.Fail(arguments.words[1], link.status());
  const Status made = MakeSymlink(shell.fs(), target, *link, arguments.Has("f"));
  if (!made.ok()) shell.Fail(*link, made, made.code() == Code::kAlreadyExists ? "use -f to replace it" : "");
}

}  // namespace

Verb LnVerb() {
  return {.name = "ln",
          .words = "TARGET LINK",
          .summary =
              "Makes a symlink: a name that leads to TARGET, which begins at the link's directory unless it has a leading slash.",
          .examples = "  tusk dfs -ln -s 2024-06 /logs/latest\n  tusk dfs -ln -s -f /data/v2 /data/current",
          .options = {{"s", "a symlink: always to be written, there are no hard links", ""},
                      {"f", "replace a file or symlink that has the name, in one step", ""}},
          .min_words = 2,
          .max_words = 2,
          .paths = LastWord,
          .run = RunLn};
}

}  // namespace tusk::dfs::shell
