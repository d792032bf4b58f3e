// `tusk debug`, which closes a file whose writer is gone.
#include <chrono>
#include <functional>
#include <iostream>
#include <thread>

#include "common/base/try.h"
#include "common/cli/command_line.h"
#include "dfs/client/remote_file_system.h"
#include "dfs/client/uri.h"
#include "dfs/shell/commands.h"
#include "dfs/shell/shell_options.h"

namespace tusk::dfs {
namespace {

// A recovery that loses nothing gets this chance first.
constexpr uint32_t kRetriesBeforeForce = 3;

Result<bool> AskUntilClosed(uint32_t retries, const std::function<Result<bool>()>& ask) {
  for (uint32_t done = 0;; ++done) {
    TUSK_ASSIGN(const bool closed, ask());
    if (closed || done == retries) return closed;
    std::this_thread::sleep_for(std::chrono::seconds(1));
  }
}

Status CloseAbandonedFile(RemoteFileSystem& fs, const std::string& path, uint32_t retries, bool force) {
  TUSK_ASSIGN(const bool closed, AskUntilClosed(force ? kRetriesBeforeForce : retries, [&] { return fs.RecoverLease(path); }));
  if (closed) return OkStatus();
  const Status obstacle = fs.Open(path).status();
  const std::string still_open = "the last block of " + path + " is still being recovered";
  if (!force && obstacle.ok()) return FailedPrecondition(still_open + "; ask again, and see `tusk fsck " + path + "`");
  if (!force) return FailedPrecondition(still_open + ": " + obstacle.message());
  if (!obstacle.ok()) std::cout << obstacle.message() << '\n';
  TUSK_ASSIGN(const bool was_forced, AskUntilClosed(retries, [&] { return fs.ForceRecovery(path); }));
  if (!was_forced) return FailedPrecondition(still_open + "; ask again, and see the NameNode's log");
  TUSK_ASSIGN(const FileStatus file, fs.Stat(path));
  TUSK_ASSIGN(const LocatedFile located, fs.Locate(path, file.length - std::min<uint64_t>(file.length, 1), 1));
  const std::vector<LocatedBlock>& end = located.blocks;
  const bool is_end_lost = !end.empty() && end.back().locations.empty() && end.back().decoders.empty();
  std::cout << "recovery was forced: " << path << " keeps its first " << (is_end_lost ? end.back().offset : file.length)
            << " bytes, and any after them are lost\n";
  if (is_end_lost)
    std::cout << "reads of them fail; cut them off with `tusk dfs -truncate " << end.back().offset << " " << path << "`\n";
  return OkStatus();
}

}  // namespace

int RunDebug(std::vector<std::string> args, const config::Config& config) {
  CLI::App app(
      "Tools for repairs. recoverLease takes a file's lease from its writer, and closes the file with every byte that was "
      "synced. "
      "If no replica that answers is known to have them all, it waits, unless -force accepts the loss.\n\nExamples:\n"
      "  tusk debug recoverLease -path /logs/today\n  tusk debug recoverLease -path /logs/today -retries 30",
      "tusk debug");
  app.require_subcommand(1);
  CLI::App* recover = app.add_subcommand("recoverLease", "take a file from its writer and close it");
  std::string path;
  uint32_t retries = 10;
  bool force = false;
  recover->add_option("--path", path, "the file")->required()->type_name("PATH");
  recover->add_option("--retries", retries, "how often to ask again, once a second, until it is closed");
  recover->add_flag("--force", force, "keep the intact bytes and give up the rest, also what absent DataNodes have");
  const std::vector<std::string> known{"path", "retries", "force", "help"};
  if (const auto code = cli::Parse(app, cli::AcceptSingleDash(std::move(args), known))) return *code;
  auto options = ShellOptions(config);
  if (!options.ok()) return cli::Fail("debug", options.status());
  const auto fs = FileSystem::Connect(*options);
  if (!fs.ok()) return cli::Fail("debug", fs.status());
  const auto absolute = AbsolutePath(**fs, path);
  if (!absolute.ok()) return cli::Fail("debug", absolute.status());
  const Status closed = CloseAbandonedFile(dynamic_cast<RemoteFileSystem&>(**fs), *absolute, retries, force);
  if (!closed.ok()) return cli::Fail("debug", closed);
  std::cout << "recoverLease SUCCEEDED on " << path << '\n';
  return cli::kExitOk;
}

}  // namespace tusk::dfs
