#include "dfs/shell/commands.h"

#include <glog/logging.h>

#include <iostream>

#include "common/base/clock.h"
#include "common/base/try.h"
#include "common/cli/command_line.h"
#include "common/observe/logging.h"
#include "dfs/client/admin.h"
#include "dfs/client/uri.h"
#include "dfs/protocol/settings.h"
#include "dfs/shell/erasure/command.h"
#include "dfs/shell/fsck/fsck.h"
#include "dfs/shell/settings_orders.h"
#include "dfs/shell/shell_options.h"
#include "dfs/shell/snapshot_commands.h"
#include "dfs/shell/storage_policies.h"
#include "dfs/shell/verb.h"

namespace tusk::dfs {

int RunDfs(std::vector<std::string> args, const config::Config& config) {
  observe::SetLogLevel(google::GLOG_ERROR);  // what ends well needs no word, and what does not is told as the verb's failure
  shell::Shell shell([&config] { return ConnectShell(config); }, std::cout, std::cerr, /*show_progress=*/true);
  return shell::RunVerb(shell, std::move(args));
}

std::optional<int> RunSettings(std::vector<std::string> args, const config::Config& config) {
  const auto connect = [&]() -> Result<std::shared_ptr<Admin>> {
    TUSK_ASSIGN(ClientOptions options, ShellOptions(config));
    return Admin::Connect(std::move(options));
  };
  return shell::RunSettingsOrder(std::move(args), connect, std::cout, std::cerr);
}

int RunStoragePolicies(std::vector<std::string> args, const config::Config& config) {
  return shell::StoragePolicyOrder(
      args, [&] { return ConnectShell(config); }, std::cout, std::cerr);
}

int RunErasureCoding(std::vector<std::string> args, const config::Config& config) {
  const auto connect_admin = [&]() -> Result<std::shared_ptr<Admin>> {
    TUSK_ASSIGN(ClientOptions options, ShellOptions(config));
    return Admin::Connect(std::move(options));
  };
  return shell::RunErasureCommand(args, {.connect = [&] { return ConnectShell(config); },
                                         .connect_admin = connect_admin,
                                         .rules = {config.Get(kEcMinAge), config.Get(kPackedBlockBytes)},
                                         .now_ms = Clock::System().WallMillis(),
                                         .out = std::cout,
                                         .err = std::cerr});
}

int RunFsck(std::vector<std::string> args, const config::Config& config) {
  CLI::App app(
      "Checks that every block below PATH has its replicas. Exit codes: 0 healthy, 1 no such path, 3 no NameNode, 4 damage.\n\n"
      "Examples:\n  tusk fsck /\n  tusk fsck /data -files -blocks -locations\n  tusk fsck / -list-corruptfileblocks\n"
      "  tusk fsck -blockId blk_1073741825\n  tusk fsck / --json",
      "tusk fsck");
  shell::FsckOptions fsck;
  std::string path, blocks;
  bool accepted = false;
  app.add_option("path", path, "where to begin")->type_name("PATH");
  app.add_flag("--list-corruptfileblocks", fsck.list_corrupt, "only missing and corrupt blocks, and their files");
  app.add_flag("--move", fsck.move, "copy what is left of damaged files to /lost+found");
  app.add_flag("--delete", fsck.remove, "delete damaged files");
  app.add_flag("--files", fsck.files, "every file");
  app.add_flag("--openforwrite", fsck.open_files, "files that are being written too");
  app.add_flag("--blocks", fsck.blocks, "every block");
  app.add_flag("--locations", fsck.locations, "where the replicas are (with -blocks)");
  app.add_flag("--racks", fsck.racks, "and in which rack");
  app.add_flag("--replicaDetails", fsck.replica_details, "and what each replica counts for");
  app.add_flag("--storagepolicies", fsck.storage_policies,
               "whether the replicas are stored where the storage policies want them");
  app.add_option("--blockId", blocks, "the file and the replicas of these blocks instead, with spaces between")
      ->type_name("BLOCK");
  app.add_flag("--includeSnapshots", fsck.snapshots, "the files of each snapshot too, of the directories at or below PATH");
  app.add_flag("--showprogress,--maintenance", accepted, "accepted: change nothing");
  app.add_flag("--json", fsck.json, "an object instead of text");
  const std::vector<std::string> known{"storagepolicies",
                                       "list-corruptfileblocks",
                                       "move",
                                       "delete",
                                       "files",
                                       "openforwrite",
                                       "blocks",
                                       "locations",
                                       "racks",
                                       "replicaDetails",
                                       "blockId",
                                       "includeSnapshots",
                                       "showprogress",
                                       "maintenance",
                                       "json",
                                       "help"};
  if (const auto code = cli::Parse(app, cli::AcceptSingleDash(std::move(args), known))) return *code;
  if (path.empty() == blocks.empty()) {
    std::cerr << "tusk fsck: write " << (path.empty() ? "a path to begin at, for example /" : "either a path or -blockId")
              << "; see tusk fsck --help\n";
    return cli::kExitUsage;
  }
  fsck.blocks = fsck.blocks || fsck.locations || fsck.racks || fsck.replica_details;
  auto options = ShellOptions(config);
  if (!options.ok()) return cli::Fail("fsck", options.status());
  fsck.default_replication = options->replication;
  auto admin = Admin::Connect(*options);
  if (!admin.ok()) return cli::Fail("fsck", admin.status());
  if (!blocks.empty()) return shell::FsckBlocks(**admin, blocks, fsck.json, std::cout, std::cerr);
  auto fs = FileSystem::Connect(*options);
  if (!fs.ok()) return cli::Fail("fsck", fs.status());
  const auto absolute = shell::AbsoluteWord(**fs, path);
  if (!absolute.ok()) return cli::Fail("fsck", absolute.status());
  return shell::Fsck(**fs, **admin, *absolute, fsck, std::cout, std::cerr);
}

int RunSnapshots(std::string_view command, std::vector<std::string> args, const config::Config& config) {
  return shell::RunSnapshotCommand(
      command, args, [&config] { return ConnectShell(config); }, std::cout, std::cerr);
}

}  // namespace tusk::dfs
