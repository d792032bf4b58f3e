// -safemode, -saveNamespace, -listOpenFiles, -metasave: the NameNode itself.
#include <algorithm>
#include <array>
#include <chrono>
#include <cstdio>
#include <thread>

#include "common/base/json_writer.h"
#include "common/base/nearest.h"
#include "dfs/shell/admin/verbs.h"
#include "dfs/shell/dfsadmin.h"
#include "dfs/shell/local_file.h"

namespace tusk::dfs::shell {
namespace {

constexpr std::chrono::milliseconds kSafeModePoll{500};

void RunSafeMode(Shell& shell, const Arguments& arguments) {
  using Action = Admin::SafeModeAction;
  const std::vector<std::string> actions{"get", "enter", "leave", "wait", "forceExit"};
  const std::string& action = arguments.words[0];
  if (std::find(actions.begin(), actions.end(), action) == actions.end()) {
    const auto nearest = Nearest(action, actions);
    return shell.Fail("", InvalidArgument("`" + action + "' is no action; write get, enter, leave, wait or forceExit" +
                                          (nearest ? "; did you mean " + *nearest + "?" : "")));
  }
  auto state = shell.admin().SafeMode(action == "enter"       ? Action::kEnter
                                      : action == "leave"     ? Action::kLeave
                                      : action == "forceExit" ? Action::kForceExit
                                                              : Action::kGet);
  while (state.ok() && state->on && action == "wait") {
    std::this_thread::sleep_for(kSafeModePoll);
    state = shell.admin().SafeMode(Action::kGet);
  }
  if (!state.ok()) return shell.Fail("", state.status());
  if (arguments.Has("json")) {
    shell.out << JsonObject(JsonKeys::kAlsoCamelCase, "safe_mode", state->on, "reason", state->reason) << '\n';
  } else {
    shell.out << SafeModeText(state->on) << (state->on && !state->reason.empty() ? ": " + state->reason : "") << '\n';
  }
}

void RunSave(Shell& shell, const Arguments& arguments) {
  const auto saved = shell.admin().SaveNamespace();
  if (!saved.ok()) return shell.Fail("", saved.status());
  if (arguments.Has("json")) {
    shell.out << JsonObject("index", saved->index, "bytes", saved->bytes) << '\n';
  } else {
    shell.out << "Save namespace successful: " << saved->bytes << " bytes, at log entry " << saved->index << '\n';
  }
}

// Whether a node that is being taken out of service holds a part of a file; one that was closed or deleted meanwhile is held by
// none.
Result<bool> HoldsPart(FileSystem& fs, const std::vector<DataNodeId>& leaving, const OpenFile& file) {
  const auto located = leaving.empty() ? Result<LocatedFile>(LocatedFile()) : fs.Locate(file.path);
  if (located.status().code() == Code::kNotFound) return false;
  if (!located.ok()) return located.status();
  return std::any_of(located->blocks.begin(), located->blocks.end(), [&](const LocatedBlock& block) {
    return std::any_of(block.locations.begin(), block.locations.end(), [&](const DataNodeInfo& node) {
      return std::find(leaving.begin(), leaving.end(), node.id) != leaving.end();
    });
  });
}

void RunOpenFiles(Shell& shell, const Arguments& arguments) {
  const auto below = AbsoluteWord(shell.fs(), arguments.Value("path", "/"));
  if (!below.ok()) return shell.Fail("", below.status());
  const bool only_blocking = arguments.Has("blockingDecommission");
  std::vector<DataNodeId> leaving;
  if (only_blocking) {
    const auto report = shell.admin().Report();
    if (!report.ok()) return shell.Fail("", report.status());
    for (const NodeReport& node : report->nodes) {
      if (node.admin == NodeAdminState::kDecommissioning) leaving.push_back(node.node.id);
    }
  }
  JsonLines json(arguments.Has("json") ? &shell.out : nullptr);
  const auto line = [&](const std::string& host, const std::string& client, const std::string& path) {
    std::array<char, 128> columns{};
    std::snprintf(columns.data(), columns.size(), "%-20s\t%-20s\t", host.c_str(), client.c_str());
    shell.out << columns.data() << path << '\n';
  };
  if (!json) line("Client Host", "Client Name", "Open File Path");
  for (OpenFilePage page{{}, true, InodeId()}; page.more;) {
    auto next = shell.admin().OpenFiles(*below, page.last);
    if (!next.ok()) return shell.Fail("", next.status());
    page = std::move(*next);
    for (const OpenFile& file : page.files) {
      const auto is_held = HoldsPart(shell.fs(), leaving, file);
      if (!is_held.ok()) return shell.Fail(file.path, is_held.status());
      if (only_blocking && !*is_held) continue;
      if (json) {
        json.Next().Object("path", file.path, "user", file.user, "host", file.host, "client", file.client);
      } else {
        line(file.host.empty() ? "unknown" : file.host, file.user.empty() ? file.client : file.user + "@" + file.client,
             file.path);
      }
    }
  }
}

void RunMetasave(Shell& shell, const Arguments& arguments) {
  const std::string& file = arguments.words[0];
  const auto text = shell.admin().MetaSave();
  if (!text.ok()) return shell.Fail("", text.status());
  if (file == kStandardStream) {
    shell.out << *text;
    return;
  }
  const Status written = WriteLocalFile(file, [&](const Sink& sink) { return sink(std::as_bytes(std::span(*text))); });
  if (!written.ok()) return shell.Fail(file, written);
  shell.out << "Created metasave file " << file << '\n';
}

}  // namespace

Verb SafemodeVerb() {
  return {.name = "safemode",
          .words = "get|enter|leave|wait|forceExit",
          .summary = "Shows or changes safe mode, in which nothing can be changed; wait: until it is off.",
          .examples = "  tusk dfsadmin -safemode get\n  tusk dfsadmin -safemode wait && start-jobs",
          .options = {kJsonOption},
          .min_words = 1,
          .max_words = 1,
          .paths = NoWord,
          .run = RunSafeMode};
}

Verb SaveNamespaceVerb() {
  return {.name = "saveNamespace",
          .summary = "Has the NameNode write a snapshot of the namespace now; requests go on meanwhile.",
          .examples = "  tusk dfsadmin -saveNamespace",
          .options = {{"beforeShutdown", "accepted: it is always written", ""}, kJsonOption},
          .max_words = 0,
          .run = RunSave};
}

Verb ListOpenFilesVerb() {
  return {.name = "listOpenFiles",
          .summary = "Lists the files that are being written, and who writes them.",
          .examples = "  tusk dfsadmin -listOpenFiles\n  tusk dfsadmin -listOpenFiles -path /logs",
          .options = {{"path", "only this file, or those below this directory", "PATH"},
                      {"blockingDecommission", "only those that a node which is being decommissioned waits for", ""},
                      kJsonOption},
          .max_words = 0,
          .run = RunOpenFiles};
}

Verb MetasaveVerb() {
  return {
      .name = "metasave",
      .words = "FILE",
      .summary = "Writes what the NameNode knows of nodes and of blocks that need work into a local file; - is standard output.",
      .examples = "  tusk dfsadmin -metasave blocks.txt",
      .min_words = 1,
      .max_words = 1,
      .paths = NoWord,
      .run = RunMetasave};
}

}  // namespace tusk::dfs::shell
