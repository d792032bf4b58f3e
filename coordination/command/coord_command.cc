#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstdio>
#include <functional>
#include <iostream>

#include "common/base/json_writer.h"
#include "common/base/time_text.h"
#include "common/base/try.h"
#include "common/cli/command_line.h"
#include "common/cli/terminal_output.h"
#include "coordination/client/client.h"
#include "coordination/client/native_client.h"
#include "coordination/command/backup_command.h"
#include "coordination/command/commands.h"
#include "coordination/command/lock_command.h"
#include "coordination/command/log_command.h"
#include "coordination/command/member_command.h"
#include "coordination/protocol/settings.h"

namespace tusk::coordination {
namespace {

constexpr char kCoordProgram[] = "tusk coord";
constexpr std::chrono::minutes kLong{1};
constexpr size_t kLargeData = 1'000'000;  // ZooKeeper's protocol ends a connection that sends more than 1 MiB

struct CoordFlags {
  std::string servers, auth, path, data, file, fence;
  int version = -1;
  int64_t since = INT64_MIN;  // not asked for
  bool recursive = false, sequential = false, container = false, json = false;
};

void PrintStat(const Stat& stat) {
  const auto number = [](const char* name, int64_t value) { std::printf("%-16s %lld\n", name, static_cast<long long>(value)); };
  std::printf("%-16s %s\n%-16s %s\n", "created", TimeText(stat.ctime).c_str(), "changed", TimeText(stat.mtime).c_str());
  number("version", stat.version);
  number("bytes", stat.data_length);
  number("children", stat.children);
  number("created by zxid", stat.czxid);
  number("changed by zxid", stat.mzxid);
  number("children's zxid", stat.pzxid);
  if (stat.ephemeral_owner != 0) {
    std::printf("%-16s session 0x%llx\n", "owner", static_cast<unsigned long long>(stat.ephemeral_owner));
  }
}

Status ReadData(CoordFlags* flags) {
  if (flags->file.empty()) return OkStatus();
  std::FILE* const file = flags->file == "-" ? stdin : std::fopen(flags->file.c_str(), "rb");
  if (file == nullptr) return FromErrno(errno, "cannot read " + flags->file);
  std::array<char, 64 << 10> piece;  // NOLINT: fread fills it
  while (const size_t size = std::fread(piece.data(), 1, piece.size(), file)) {
    flags->data.append(piece.data(), size);
    if (flags->data.size() > static_cast<size_t>(kMaxChangeBytes)) break;  // the client says that it is too large
  }
  const bool failed = std::ferror(file) != 0;
  if (file != stdin) std::fclose(file);
  return failed ? Status(Code::kIoError, "cannot read " + flags->file) : OkStatus();
}

bool NeedsNative(const CoordFlags& flags) { return !flags.fence.empty() || flags.data.size() > kLargeData; }

// What is too large for ZooKeeper's protocol comes from the coordinators themselves.
Result<Znode> GetNode(Client& client, const CoordFlags& flags) {
  Result<Znode> node = client.Get(flags.path);
  if (node.status().code() != Code::kResourceExhausted) return node;
  TUSK_ASSIGN(const auto native, ConnectNative(client, flags.auth));
  return native->Get(flags.path);
}

Status DeleteTree(Client& client, const std::string& path) {
  TUSK_ASSIGN(const auto names, client.Children(path));
  for (const std::string& name : names) TUSK_TRY(DeleteTree(client, path + "/" + name));
  return client.Delete(path);
}

Status PrintEvents(Client& client, const CoordFlags& flags) {
  static constexpr const char* kNames[] = {"", "created", "deleted", "changed", "children"};
  TUSK_TRY(client.Watch(flags.path, flags.recursive));
  for (;;) {
    TUSK_ASSIGN(const auto event, client.Wait(kLong));
    if (!event) continue;
    const auto kind = static_cast<size_t>(event->kind);
    std::printf("%-9s %s\n", kind < std::size(kNames) ? kNames[kind] : "", event->path.c_str());
    std::fflush(stdout);
  }
}

}  // namespace

int RunCoord(const std::vector<std::string>& arguments, const config::Config& config) {
  CoordFlags flags;
  flags.servers = config.Get(kCoordinationService);
  if (!IsZooKeeper(flags.servers)) flags.servers = config.Get(kClientAddress);
  CLI::App app("Znodes of the coordination service, or of a ZooKeeper.", kCoordProgram);
  app.add_option("--server", flags.servers,
                 "host:port, several with commas, of a ZooKeeper with zookeeper:// in front;\ndefault: coordination.service if "
                 "that is one, or else "
                 "coordination.client_address");
  app.add_option("--auth", flags.auth, "user:password, for nodes with ACLs");
  app.require_subcommand(1);
  app.fallthrough();  // these two may stand behind the command, too
  CoordAction run;
  const auto add = [&](const char* name, const char* help, CoordAction action) {
    CLI::App* const command = app.add_subcommand(name, help);
    command->add_option("PATH", flags.path, "Of a znode, from /")->required();
    command->callback([&run, action = std::move(action)] { run = action; });
    return command;
  };
  add("ls", "The names of a node's children", [&](Client& client) -> Result<int> {
    TUSK_ASSIGN(const auto names, client.Children(flags.path));
    JsonLines json(flags.json ? &std::cout : nullptr);
    for (const std::string& name : names) {
      if (json) {
        json.Next().Object("name", name);
      } else {
        std::printf("%s\n", name.c_str());
      }
    }
    return 0;
  })->add_flag("--json", flags.json, "For programs");
  add("get", "A node's data, as it is", [&](Client& client) -> Result<int> {
    TUSK_ASSIGN(const Znode node, GetNode(client, flags));
    cli::PrintContentUnescaped();
    std::fwrite(node.data.data(), 1, node.data.size(), stdout);
    if (::isatty(STDOUT_FILENO) != 0) std::printf("\n");
    return 0;
  });
  add("stat", "Versions, times, owner", [&](Client& client) -> Result<int> {
    TUSK_ASSIGN(const std::optional<Stat> stat, client.Exists(flags.path));
    if (!stat) return NotFound(flags.path + " does not exist");
    PrintStat(*stat);
    return 0;
  });
  CLI::App* const set = add("set", "New data", [&](Client& client) -> Result<int> {
    TUSK_TRY(ReadData(&flags));
    const Operation change = ToSet(flags.path, flags.data, flags.version);
    TUSK_TRY(NeedsNative(flags) ? ChangeNatively(client, flags.auth, flags.fence, change).status()
                                : client.Set(flags.path, flags.data, flags.version).status());
    return 0;
  });
  const auto add_data = [&](CLI::App* command) {
    CLI::Option_group* const data = command->add_option_group("data");
    data->add_option("DATA", flags.data);
    data->add_option("--file", flags.file, "The data is in this file, -: comes from standard input; up to 16 MiB");
    return data;
  };
  add_data(set)->require_option(1);
  set->add_option("--version", flags.version, "Only if the znode has this version");
  set->add_option("--fence", flags.fence, "Only while this lock is held: PATH@EPOCH, as `lock` gives it in $TUSK_FENCE");
  CLI::App* const create = add("create", "A new node; prints its path", [&](Client& client) -> Result<int> {
    const CreateMode mode = flags.sequential  ? CreateMode::kSequential
                            : flags.container ? CreateMode::kContainer
                                              : CreateMode::kPersistent;
    TUSK_TRY(ReadData(&flags));
    std::string path;
    if (NeedsNative(flags)) {
      const Operation change = ToCreate(flags.path, flags.data, mode);
      TUSK_ASSIGN(const OperationResult made, ChangeNatively(client, flags.auth, flags.fence, change));
      path = made.path;
    } else {
      TUSK_ASSIGN(path, client.Create(flags.path, flags.data, mode));
    }
    std::printf("%s\n", path.c_str());
    return 0;
  });
  add_data(create)->require_option(0, 1);
  create->add_flag("--sequential", flags.sequential, "Append the next sequence number to the name");
  create->add_flag("--container", flags.container, "Delete the znode when its last child is deleted");
  create->add_option("--fence", flags.fence, "As of `set`");
  CLI::App* const remove = add("delete", "Deletes a node", [&](Client& client) -> Result<int> {
    if (!flags.fence.empty() && flags.recursive) return InvalidArgument("a fence guards one change; delete without -r");
    if (flags.version != -1 && flags.recursive) return InvalidArgument("a version is that of one node; delete without -r");
    TUSK_TRY(!flags.fence.empty() ? ChangeNatively(client, flags.auth, flags.fence, ToDelete(flags.path, flags.version)).status()
             : flags.recursive    ? DeleteTree(client, flags.path)
                                  : client.Delete(flags.path, flags.version));
    return 0;
  });
  remove->add_flag("-r,--recursive", flags.recursive, "With all below it");
  remove->add_option("--version", flags.version, "Only if the znode has this version");
  remove->add_option("--fence", flags.fence, "As of `set`");
  CLI::App* const watch =
      add("watch", "Prints each change of a znode, until it is interrupted", [&](Client& client) -> Result<int> {
        TUSK_TRY(flags.since < -1 ? PrintEvents(client, flags)
                                  : PrintChangesSince(client, flags.auth, flags.path, flags.recursive, flags.since));
        return 0;
      });
  watch->add_flag("-r,--recursive", flags.recursive, "And to all below it");
  watch
      ->add_option("--since", flags.since,
                   "Start after this zxid (-1: now), without a gap when coordinators fail; each line ends with its own zxid")
      ->check(CLI::Range(int64_t{-1}, INT64_MAX));
  AddLockCommands(app, flags.auth, [&run](CoordAction action) { run = std::move(action); });
  AddLogCommand(app, flags.auth, [&run](CoordAction action) { run = std::move(action); });
  AddMemberCommands(app, config.Get(kGroupSecret), [&run](CoordAction action) { run = std::move(action); });
  std::function<Result<int>()> run_alone;
  AddBackupCommands(
      app, config.Get(kGroupSecret), [&run](CoordAction action) { run = std::move(action); },
      [&run_alone](std::function<Result<int>()> action) { run_alone = std::move(action); });
  app.footer(
      "Examples:\n  tusk coord create /config/limit 10\n  tusk coord get /config/limit\n  tusk coord watch -r /config\n"
      "  tusk coord lock /locks/backup -- ./backup --full\n  tusk coord why /locks/backup\n  tusk coord member add "
      "10.0.0.2:2888");
  if (const auto code = cli::Parse(app, arguments)) return *code;
  if (run_alone) {
    const Result<int> done = run_alone();
    return done.ok() ? *done : cli::Fail(kCoordProgram, done.status());
  }
  auto client = Client::Connect({.servers = flags.servers, .user_and_password = flags.auth});
  if (!client.ok()) return cli::Fail(kCoordProgram, client.status());
  const Result<int> done = run(**client);
  return done.ok() ? *done : cli::Fail(kCoordProgram, done.status());
}

}  // namespace tusk::coordination
