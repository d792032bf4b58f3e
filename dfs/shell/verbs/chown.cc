// -chown, -chgrp: owners and groups.
#include <algorithm>
#include <cctype>

#include "dfs/shell/each_file.h"
#include "dfs/shell/verb.h"

namespace tusk::dfs::shell {
namespace {

struct Ownership {
  std::string owner, group;  // empty: unchanged
};

// Letters of any language, digits, and what names of accounts have; the rest is a mistake, as in Hadoop.
bool IsName(std::string_view name) {
  return std::all_of(name.begin(), name.end(), [](unsigned char c) {
    return std::isalnum(c) != 0 || c >= 0x80 ||
           std::string_view("-+_./@$\\").find(static_cast<char>(c)) != std::string_view::npos;
  });
}

void Change(Shell& shell, const Arguments& arguments, const Ownership& to) {
  ForEachFile(shell, std::span(arguments.words).subspan(1), arguments.Has("R"), [&](const FileStatus& file) -> Status {
    const bool same = (to.owner.empty() || to.owner == file.owner) && (to.group.empty() || to.group == file.group);
    return same ? OkStatus() : shell.fs().SetOwner(file.path, to.owner, to.group);
  });
}

// "ann", "ann:staff", ":staff".
void RunChown(Shell& shell, const Arguments& arguments) {
  const std::string& text = arguments.words[0];
  const size_t colon = text.find(':');
  const Ownership to{text.substr(0, colon), colon == std::string::npos ? "" : text.substr(colon + 1)};
  if ((to.owner.empty() && to.group.empty()) || !IsName(to.owner) || !IsName(to.group)) {
    return shell.Fail("", InvalidArgument("`" + text + "' does not match the expected pattern for [owner][:group]"));
  }
  Change(shell, arguments, to);
}

void RunChgrp(Shell& shell, const Arguments& arguments) {
  const std::string& group = arguments.words[0];
  if (group.empty() || !IsName(group)) {
    return shell.Fail("", InvalidArgument("`" + group + "' does not match the expected pattern for group"));
  }
  Change(shell, arguments, {"", group});
}

}  // namespace

Verb ChownVerb() {
  return {.name = "chown",
          .words = "[OWNER][:[GROUP]] PATH ...",
          .summary = "Changes the owner (superuser only) and the group.",
          .examples = "  tusk dfs -chown -R ann:staff /data",
          .options = {{"R", "everything below directories too", ""}},
          .min_words = 2,
          .paths = AllButFirstWord,
          .run = RunChown};
}

Verb ChgrpVerb() {
  return {.name = "chgrp",
          .words = "GROUP PATH ...",
          .summary = "Changes the group; the owner may, to a group of their own.",
          .examples = "  tusk dfs -chgrp -R staff /data",
          .options = {{"R", "everything below directories too", ""}},
          .min_words = 2,
          .paths = AllButFirstWord,
          .run = RunChgrp};
}

}  // namespace tusk::dfs::shell
