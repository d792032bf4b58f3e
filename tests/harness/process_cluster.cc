#include "tests/harness/process_cluster.h"

#include <fcntl.h>
#include <signal.h>
#include <unistd.h>

#include <cerrno>
#include <cstdlib>
#include <filesystem>
#include <thread>

#include "cluster/launcher/control_client.h"
#include "cluster/launcher/readiness.h"
#include "common/base/try.h"
#include "common/process/exit_status.h"
#include "common/process/spawn.h"
#include "dfs/protocol/settings.h"
#include "mapreduce/protocol/settings.h"

namespace tusk::testing {
namespace {

ProcessCluster::RunResult RunProgram(const std::string& path, const std::vector<std::string>& arguments,
                                     const std::string& config_file) {
  ProcessCluster::RunResult result;
  int pipe_fds[2];
  if (::pipe2(pipe_fds, O_CLOEXEC) != 0) return result;
  std::vector<std::string> environment = process::CurrentEnvironment();
  std::erase_if(environment, [](const std::string& variable) { return variable.starts_with("TUSK_CONF="); });
  if (!config_file.empty()) environment.push_back("TUSK_CONF=" + config_file);
  process::SpawnOptions options{
      .arguments = {path},
      .environment = std::move(environment),
      .descriptors = {{STDIN_FILENO, process::kNullInput}, {STDOUT_FILENO, pipe_fds[1]}, {STDERR_FILENO, pipe_fds[1]}}};
  options.arguments.insert(options.arguments.end(), arguments.begin(), arguments.end());
  const auto pid = process::Spawn(options);
  ::close(pipe_fds[1]);
  char buffer[8192];
  for (ssize_t got; (got = ::read(pipe_fds[0], buffer, sizeof(buffer))) > 0 || (got < 0 && errno == EINTR);) {
    if (got > 0) result.output.append(buffer, static_cast<size_t>(got));
  }
  ::close(pipe_fds[0]);
  const auto end = pid.ok() ? process::Wait(*pid) : Result<process::ExitStatus>(pid.status());
  // As a shell does, this reports a program that cannot be run with the code 127.
  result.exit_code = end.ok() ? end->shell_code() : 127;
  if (!end.ok()) result.output += end.status().message() + "\n";
  return result;
}

std::string SubnetOfThisProcess() {
  const int pid = ::getpid();
  return "127." + std::to_string(100 + pid / 250 % 100) + "." + std::to_string(1 + pid % 250);
}

}  // namespace

std::string BinDirectory() {
  std::error_code error;
  return std::filesystem::read_symlink("/proc/self/exe", error).parent_path().string();
}

ProcessCluster::ProcessCluster(Options options)
    : options_(std::move(options)), directory_(options_.directory.empty() ? temporary_.emplace().path() : options_.directory) {
  if (options_.subnet.empty()) options_.subnet = SubnetOfThisProcess();
}

std::string ProcessCluster::BinPath(const std::string& program) const {
  return program == "tusk" && !options_.binary.empty() ? options_.binary : BinDirectory() + "/" + program;
}

Result<std::unique_ptr<ProcessCluster>> ProcessCluster::Start(Options options) {
  std::unique_ptr<ProcessCluster> cluster(new ProcessCluster(std::move(options)));
  std::vector<std::string> arguments = {"cluster",   "start",
                                        "--dir",     cluster->directory_,
                                        "--nodes",   std::to_string(cluster->options_.nodes),
                                        "--racks",   std::to_string(cluster->options_.racks),
                                        "--folders", std::to_string(cluster->options_.folders),
                                        "--subnet",  cluster->options_.subnet};
  for (const auto& [name, value] : cluster->options_.settings) {
    arguments.push_back("--set");
    arguments.push_back(name + "=" + value);
  }
  // The programs of a release do not know the flag.
  if (cluster->options_.masters > 1) arguments.insert(arguments.end(), {"--masters", std::to_string(cluster->options_.masters)});
  if (cluster->options_.secure) arguments.push_back("--secure");
  const RunResult started = RunProgram(cluster->BinPath("tusk"), arguments, "");
  if (started.exit_code != 0) return FailedPrecondition("the test cluster did not start: " + started.output);
  return cluster;
}

ProcessCluster::~ProcessCluster() { (void)Stop(); }  // nothing is left to tell it to

Result<config::Config> ProcessCluster::LoadConfig() const {
  return config::Config::Load({dfs::kDfsSettings, mr::kMapReduceSettings},
                              {.file = config_file(), .use_environment = false, .allow_unknown_sections = true});
}

Result<std::shared_ptr<dfs::FileSystem>> ProcessCluster::Connect(std::chrono::milliseconds timeout) const {
  TUSK_ASSIGN(const auto config, LoadConfig());
  TUSK_ASSIGN(auto client, dfs::ClientOptions::FromConfig(config));
  client.timeout = timeout;
  return dfs::FileSystem::Connect(client);
}

Status ProcessCluster::Kill(const std::string& name) {
  return cluster::AskSupervisor(directory_, cluster::Control::kKill, name).status();
}
Status ProcessCluster::Restart(const std::string& name) {
  return cluster::AskSupervisor(directory_, cluster::Control::kRestart, name).status();
}
Status ProcessCluster::Pause(const std::string& name) {
  return cluster::AskSupervisor(directory_, cluster::Control::kPause, name).status();
}
Status ProcessCluster::Resume(const std::string& name) {
  return cluster::AskSupervisor(directory_, cluster::Control::kResume, name).status();
}
Status ProcessCluster::Stop() { return cluster::AskSupervisor(directory_, cluster::Control::kStop).status(); }

Result<std::string> ProcessCluster::Leader(const std::string& role, std::chrono::milliseconds timeout) const {
  const auto deadline = std::chrono::steady_clock::now() + timeout;
  do {
    TUSK_ASSIGN(const auto processes, cluster::AskSupervisor(directory_, cluster::Control::kStatus));
    for (const cluster::ProcessStatus& process : processes) {
      if (process.role != role || !process.running) continue;
      TUSK_ASSIGN(const net::Endpoint pages, net::ParseEndpoint(process.url.substr(process.url.find("//") + 2)));
      if (cluster::HttpGet(pages, "/isActive", std::chrono::milliseconds(500)).ok()) return process.name;
    }
    std::this_thread::sleep_for(std::chrono::milliseconds(20));
  } while (std::chrono::steady_clock::now() < deadline);
  return DeadlineExceeded("no " + role + " is active");
}

Status ProcessCluster::KillAll() { return Kill("all"); }
Status ProcessCluster::RestartAll() { return Restart("down"); }

ProcessCluster::RunResult ProcessCluster::Run(const std::string& program, const std::vector<std::string>& arguments) const {
  return RunProgram(BinPath(program), arguments, config_file());
}

}  // namespace tusk::testing
