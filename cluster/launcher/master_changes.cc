#include "cluster/launcher/master_changes.h"

#include <unistd.h>

#include <algorithm>
#include <cstdio>
#include <filesystem>
#include <thread>

#include "cluster/launcher/control_client.h"
#include "cluster/launcher/process.h"
#include "cluster/launcher/readiness.h"
#include "common/base/try.h"
#include "common/net/socket.h"
#include "common/process/exit_status.h"
#include "common/process/spawn.h"

namespace tusk::cluster {
namespace {

constexpr std::chrono::seconds kNewMasterTimeout{60};

bool PathExists(const std::string& path) {
  std::error_code error;
  return std::filesystem::exists(path, error);
}

// Returns 0 for a new cluster. The count is right even if the directory of some master has been lost.
int CountStoredMasters(const std::string& directory) {
  const auto has = [&](const std::string& suffix) {
    return PathExists(directory + "/data/namenode" + suffix) || PathExists(directory + "/data/jobtracker" + suffix);
  };
  if (has("4") || has("5")) return 5;
  if (has("1") || has("2") || has("3")) return 3;
  return has("") ? 1 : 0;
}

Status RunMemberCommand(const std::string& directory, const std::string& verb, const ProcessStatus& master) {
  std::error_code error;
  const std::string program = std::filesystem::read_symlink("/proc/self/exe", error).string();
  process::SpawnOptions options{.arguments = {program, "--conf", directory + "/tusk.toml", "haadmin"}};
  options.arguments.insert(options.arguments.end(), {"--" + master.role, "member", verb, master.master_address, "--quiet"});
  std::fflush(nullptr);
  TUSK_ASSIGN(const pid_t pid, process::Spawn(options));
  TUSK_ASSIGN(const process::ExitStatus end, process::Wait(pid));
  if (end.shell_code() == 0) return OkStatus();
  return FailedPrecondition("could not " + verb + " the member " + master.name +
                            "; when the cause above is gone, run this command again");
}

Status AwaitMasterReady(const ProcessStatus& master) {
  TUSK_ASSIGN(const net::Endpoint pages, net::ParseEndpoint(master.url.substr(master.url.find("//") + 2)));
  const auto deadline = std::chrono::steady_clock::now() + kNewMasterTimeout;
  for (;; std::this_thread::sleep_for(std::chrono::milliseconds(20))) {
    const auto answer = HttpGet(pages, "/readyz", std::chrono::seconds(2));
    if (HasStarted(answer)) return OkStatus();
    if (std::chrono::steady_clock::now() < deadline) continue;
    return DeadlineExceeded(master.name + " is not ready: " + answer.status().message() + "; the end of its log " + master.log +
                            " says:\n" + LogTail(master.log, 5));
  }
}

Status JoinGroup(const std::string& directory, const ProcessStatus& master) {
  TUSK_ASSIGN(const net::Endpoint address, net::ParseEndpoint(master.master_address));
  // A process that has just been started needs a moment to listen. If it never does, `member add` says so.
  const auto deadline = std::chrono::steady_clock::now() + kNewMasterTimeout;
  while (!net::Socket::Connect(address, std::chrono::seconds(1), {.foreign = true}).ok() &&
         std::chrono::steady_clock::now() < deadline) {
    std::this_thread::sleep_for(std::chrono::milliseconds(20));
  }
  TUSK_TRY(RunMemberCommand(directory, "add", master));
  TUSK_TRY(AwaitMasterReady(master));
  std::printf("  %-12s %s\n", master.name.c_str(), master.url.c_str());
  return OkStatus();
}

Status SetDirectoryAside(const std::string& path) {
  std::error_code error;
  if (PathExists(path)) {
    std::string aside = path + ".replaced";
    for (int number = 2; PathExists(aside); ++number) aside = path + ".replaced" + std::to_string(number);
    std::filesystem::rename(path, aside, error);
    if (error) return IoError("cannot rename " + path + " to " + aside + ": " + error.message());
    std::printf("its old directory is now %s, and may be deleted\n", aside.c_str());
  }
  std::filesystem::create_directories(path, error);
  return error ? IoError("cannot make the directory " + path + ": " + error.message()) : OkStatus();
}

}  // namespace

Status ChooseMasters(const std::string& directory, int wanted, ClusterOptions* options) {
  const int stored = CountStoredMasters(directory);
  options->masters = wanted != 0 ? wanted : std::max(stored, 1);
  for (const char* const role : {"namenode", "jobtracker"}) {
    // A new cluster with one master will have this directory by the time it grows.
    if (options->masters == 1 || PathExists(directory + "/data/" + role)) options->grown_roles.insert(role);
  }
  // Further masters join by themselves, because the leader starts with a list that names them.
  if (stored <= options->masters) return OkStatus();
  return FailedPrecondition("the cluster in " + directory + " has " + std::to_string(stored) +
                            " masters, and cannot start with " + std::to_string(wanted) + "; start it without --masters");
}

Status GrowMasters(const std::string& directory, int masters) {
  TUSK_ASSIGN(const auto processes, AskSupervisor(directory, Control::kGrow, std::to_string(masters)));
  if (std::ranges::count(processes, "namenode", &ProcessStatus::role) != masters) {
    return FailedPrecondition("an older version of Tusk started the cluster in " + directory +
                              "; stop it, start it with this version, and then run this command again");
  }
  for (const ProcessStatus& master : processes) {
    if (master.master_address.empty()) continue;
    if (!master.running) {
      return FailedPrecondition(master.name + " does not run; run `tusk cluster restart " + master.name +
                                "`, and then this command again");
    }
    TUSK_TRY(JoinGroup(directory, master));
  }
  // The console knows only the masters that the configuration named at its start.
  const auto console = std::ranges::find(processes, "console", &ProcessStatus::role);
  if (console != processes.end() && console->running)
    TUSK_TRY(AskSupervisor(directory, Control::kRestart, console->name).status());
  std::printf("the cluster in %s has %d NameNodes and %d JobTrackers\n", directory.c_str(), masters, masters);
  std::printf(
      "daemons that ran before may not find the successor of a master that crashes; `tusk doctor` names those to restart\n");
  return OkStatus();
}

Status ReplaceMaster(const std::string& directory, const std::string& name) {
  TUSK_ASSIGN(const auto processes, AskSupervisor(directory, Control::kStatus));
  const auto master = std::ranges::find(processes, name, &ProcessStatus::name);
  if (master == processes.end() || master->master_address.empty()) {
    return NotFound("there is no master \"" + name +
                    "\" in this cluster; name one such as namenode2, as `tusk cluster status` lists them");
  }
  if (master->name == master->role) {
    return FailedPrecondition(
        name + " is the only one of its kind, so there is nobody to copy from; `tusk restore` rebuilds it from a backup");
  }
  TUSK_TRY(RunMemberCommand(directory, "remove", *master));
  TUSK_TRY(AskSupervisor(directory, Control::kKill, name).status());
  TUSK_TRY(SetDirectoryAside(master->directory));
  TUSK_TRY(AskSupervisor(directory, Control::kLaunch, name).status());
  TUSK_TRY(JoinGroup(directory, *master));
  std::printf("%s is replaced\n", name.c_str());
  return OkStatus();
}

}  // namespace tusk::cluster
