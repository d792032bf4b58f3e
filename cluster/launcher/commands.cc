#include "cluster/launcher/commands.h"

#include <fcntl.h>
#include <poll.h>
#include <signal.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <cstdio>
#include <cstdlib>
#include <filesystem>
#include <iostream>
#include <optional>
#include <thread>
#include <tuple>

#include "cluster/console/protocol/settings.h"
#include "cluster/launcher/control_client.h"
#include "cluster/launcher/earlier_settings.h"
#include "cluster/launcher/layout.h"
#include "cluster/launcher/master_changes.h"
#include "cluster/launcher/monitoring.h"
#include "cluster/launcher/process.h"
#include "cluster/launcher/supervisor.h"
#include "common/base/json_writer.h"
#include "common/base/login_name.h"
#include "common/base/try.h"
#include "common/base/units.h"
#include "common/cli/command_line.h"
#include "common/cli/duration_flag.h"
#include "common/net/socket.h"
#include "common/net/token.h"
#include "common/process/exit_status.h"
#include "common/process/installation.h"
#include "common/process/spawn.h"
#include "common/security/make_files.h"
#include "common/storage/private_files.h"
#include "dfs/protocol/user_path.h"

namespace tusk::cluster {
namespace {

constexpr std::string_view kProgram = "tusk cluster";

struct Flags {
  std::string directory;
  int nodes = 3;
  int masters = 0;  // 0 means as many as the directory has, or one.
  int racks = 1;
  int folders = 1;
  std::string subnet = "127.0.1";
  std::vector<std::string> settings;
  std::string name;
  bool foreground = false;
  bool secure = false;
  bool ingest = false;
  bool tablets = false;
  bool flows = false;
  bool s3 = false;
  bool no_console = false, for_restore = false;
  bool json = false;
  bool follow = false;
  size_t lines = 20;
  int ready_timeout_s = 60;
  bool monitoring = false;
  std::string alerts_to;
};

Result<ClusterOptions> ToOptions(const Flags& flags) {
  ClusterOptions options;
  options.nodes = flags.nodes;
  TUSK_TRY(ChooseMasters(flags.directory, flags.masters, &options));
  options.racks = flags.racks;
  options.folders = flags.folders;
  options.directory = flags.directory;
  options.subnet = flags.subnet;
  options.ingest = flags.ingest;
  options.tablets = flags.tablets;
  options.s3 = flags.s3;
  options.schedulers = flags.flows ? options.masters : 0;
  options.cpus = static_cast<int>(std::thread::hardware_concurrency());
  for (const std::string& setting : flags.settings) {
    const auto equals = setting.find('=');
    if (equals == std::string::npos) return InvalidArgument("--set wants section.key=value, not \"" + setting + "\"");
    options.settings.emplace_back(setting.substr(0, equals), setting.substr(equals + 1));
  }
  if (!flags.secure) return options;
  // A cluster that is started again keeps its files, and the tokens that were given out.
  const std::string folder = flags.directory + "/security";
  // Browsers, curl and gRPC's clients compare the address of a daemon with its certificate.
  // It also names the masters that the cluster may get while it runs.
  ClusterOptions largest = options;
  if (options.nodes <= kMaxNodesWithSeveralMasters) largest.masters = kMaxMasters;
  TUSK_ASSIGN(const Layout layout, PlanCluster(largest));
  std::vector<std::string> hosts = {"localhost", flags.subnet + ".254"};
  for (const ProcessSpec& process : layout.processes) {
    if (std::find(hosts.begin(), hosts.end(), process.address) == hosts.end()) hosts.push_back(process.address);
  }
  auto files = security::MakeFiles(folder, hosts);
  if (!files.ok() && files.status().code() != Code::kAlreadyExists) return files.status();
  if (const Status added = security::AddDaemonHosts(folder, hosts); !added.ok())
    std::fprintf(stderr, "the certificate lacks addresses of this cluster: %s\n", added.message().c_str());
  for (auto& setting : files.ok() ? *files : security::SettingsOfFiles(folder)) options.settings.push_back(std::move(setting));
  return options;
}

// Whether a program has the port on all addresses: no process of a cluster listens at this one.
bool IsTaken(const std::string& subnet, uint16_t port) {
  return net::Listener::Listen({subnet + ".255", port}).status().code() == Code::kAlreadyExists;
}

// Debian starts Prometheus and Alertmanager as services when it installs them: then these have the usual ports of all addresses.
uint16_t FreePort(const std::string& subnet, uint16_t usual) {
  constexpr uint16_t kStep = 100, kTries = 10;
  for (uint16_t port = usual; port < usual + kTries * kStep; port = static_cast<uint16_t>(port + kStep)) {
    if (!IsTaken(subnet, port)) return port;
  }
  return usual;
}

bool HasSetting(const ClusterOptions& options, std::string_view name) {
  return std::ranges::any_of(options.settings, [name](const auto& setting) { return setting.first == name; });
}

bool HasCertificatesAlone(const ClusterOptions& options) {
  return HasSetting(options, "security.authorities") && !HasSetting(options, "security.secret_file");
}

// It needs its workers' program, a way to verify users, and a port that no PostgreSQL of this machine holds on all addresses.
bool CanHaveSqlGateway(const ClusterOptions& options) {
  if (!process::FindTuskProgram("tusk_sqlworker").ok()) return false;
  if (HasCertificatesAlone(options) && !HasSetting(options, "sql.authentication")) {
    std::fprintf(stderr,
                 "%s: with certificates alone SQL could not verify a user, so this cluster has no SQL gateway; set "
                 "security.secret_file, or sql.authentication=scram-sha-256 and sql.users_file\n",
                 std::string(kProgram).c_str());
    return false;
  }
  if (!IsTaken(options.subnet, kSqlPort)) return true;
  std::fprintf(stderr, "%s: another program has port %d on all addresses, so this cluster has no SQL gateway\n",
               std::string(kProgram).c_str(), kSqlPort);
  return false;
}

// A cluster has a console if its program was built. Jupyter has the same usual port.
void ChooseConsole(ClusterOptions* options) {
  if (!process::FindTuskProgram("tusk_console").ok()) return;
  // The console acts with its users' tokens, and a cluster with certificates alone has none.
  if (HasCertificatesAlone(*options)) return;
  options->console_port = FreePort(options->subnet, console::kConsolePort);
  if (!HasSetting(*options, console::kConsoleDefaultUser.name) && net::CheckUserName(LoginName()).ok())
    options->console_user = LoginName();
}

// Returns where the first tablet server takes HBase's Thrift calls, if anywhere. Their usual port is also that of Prometheus.
std::string ChooseThriftAddress(ClusterOptions* options) {
  constexpr uint16_t kUsualPort = 9090;
  const std::string first_node = options->subnet + ".1";
  std::string given;
  for (const auto& [name, value] : options->settings) {
    if (name == "security.secret_file") return "";
    if (name == "tablets.thrift_address") given = value;
  }
  if (!options->tablets || given == "off") return "";
  if (!given.empty()) return given.starts_with(':') ? first_node + given : given;
  const uint16_t port = FreePort(options->subnet, kUsualPort);
  if (port != kUsualPort) options->settings.emplace_back("tablets.thrift_address", ":" + std::to_string(port));
  return first_node + ":" + std::to_string(port);
}

void PrintStarted(const Flags& flags, const Layout& layout, const std::string& thrift_address) {
  if (flags.json) {
    std::printf("%s\n", ToJson(flags.directory, layout).c_str());
    std::fflush(stdout);
    return;
  }
  std::printf("cluster of %d nodes in %d rack%s is ready in %s\n", flags.nodes, flags.racks, flags.racks == 1 ? "" : "s",
              flags.directory.c_str());
  for (const ProcessSpec& process : layout.processes) {
    if (process.node == process.name) std::printf("  %-12s http://%s\n", process.name.c_str(), process.pages.ToString().c_str());
  }
  if (!thrift_address.empty()) std::printf("  %-12s %s\n", "HBase Thrift", thrift_address.c_str());
  std::printf("export TUSK_CONF=%s\n", layout.config_file.c_str());
  std::fflush(stdout);
}

Result<Layout> PlanWithMonitoring(const ClusterOptions& options, const std::optional<Monitoring>& monitoring) {
  TUSK_ASSIGN(Layout layout, PlanCluster(options));
  if (monitoring) TUSK_TRY(AddMonitoring(*monitoring, options.directory, &layout));
  return layout;
}

// It reads the file again, because a command that fails may or may not have written it.
void ReportLostSettings(const std::string& directory, const StoredSettings& earlier, const std::vector<std::string>& asked_for) {
  const auto now = ReadStoredSettings(directory);
  const StoredSettings lost = LostSettings(earlier, now.ok() ? *now : StoredSettings(), asked_for);
  if (lost.empty()) return;
  std::fprintf(stderr, "%s: tusk.toml was written anew, without these settings; to keep one, start the cluster with its flag:\n",
               std::string(kProgram).c_str());
  for (const auto& [name, value] : lost) std::fprintf(stderr, "  --set %s=%s\n", name.c_str(), value.c_str());
}

// The supervisor is a grandchild in a session of its own; it tells through a pipe when the cluster is ready, or why it is not.
int Start(const Flags& flags) {
  auto options = ToOptions(flags);
  if (!options.ok()) return cli::Fail(kProgram, options.status());
  const auto earlier = ReadStoredSettings(flags.directory);
  if (!earlier.ok()) return cli::Fail(kProgram, earlier.status());
  const auto kept = KeepAccess(*earlier, &*options);
  if (!kept.ok()) return cli::Fail(kProgram, kept.status());
  for (const auto& [name, value] : *kept)
    std::fprintf(stderr, "%s: keeping %s=%s from tusk.toml\n", std::string(kProgram).c_str(), name.c_str(), value.c_str());
  std::vector<std::string> given;
  for (const auto& setting : options->settings) given.push_back(setting.first);
  std::error_code error;
  const std::string binary = std::filesystem::read_symlink("/proc/self/exe", error).string();
  if (error) return cli::Fail(kProgram, IoError("cannot find out which program this is: " + error.message()));
  auto layout = PlanCluster(*options);
  if (!layout.ok()) return cli::Fail(kProgram, layout.status());
  for (const auto& [is_wanted, name, file] :
       {std::tuple(flags.ingest, "ingest", "tusk_ingest"), std::tuple(flags.tablets, "tablets", "tusk_tablets"),
        std::tuple(flags.flows, "flows", "tusk_flow"), std::tuple(flags.s3, "s3", "tusk_s3gateway")}) {
    if (!is_wanted) continue;
    const auto program = process::FindTuskProgram(file);
    if (!program.ok())
      return cli::Fail(kProgram, FailedPrecondition(std::string("--") + name + ": " + program.status().message()));
  }
  options->sql = CanHaveSqlGateway(*options);
  const auto is_console_address = [](const auto& setting) { return setting.first == console::kConsoleAddress.name; };
  // With an address of the user's choice, the user starts the console.
  if (!flags.no_console && std::ranges::none_of(options->settings, is_console_address)) ChooseConsole(&*options);
  const std::string thrift_address = ChooseThriftAddress(&*options);
  std::optional<Monitoring> monitoring;
  if (flags.monitoring || !flags.alerts_to.empty()) {
    const char* const path = std::getenv("PATH");
    auto found = FindMonitoring(path == nullptr ? "/usr/bin" : path);
    if (!found.ok()) return cli::Fail(kProgram, found.status());
    monitoring = *std::move(found);
    monitoring->alerts_to = flags.alerts_to;
    monitoring->prometheus_port = FreePort(flags.subnet, monitoring->prometheus_port);
    monitoring->alertmanager_port = FreePort(flags.subnet, monitoring->alertmanager_port);
  }
  layout = PlanWithMonitoring(*options, monitoring);
  if (!layout.ok()) return cli::Fail(kProgram, layout.status());
  if (flags.for_restore) {
    std::erase_if(layout->processes, [](const ProcessSpec& process) {
      return process.role != "namenode" && process.role != "datanode" && process.role != "jobtracker" &&
             process.role != "tasktracker";
    });
  }
  // Whoever could change the configuration could run programs as the cluster's owner.
  storage::NarrowUmask(S_IWGRP | S_IWOTH);
  std::filesystem::create_directories(flags.directory, error);
  if (error) return cli::Fail(kProgram, IoError("cannot make the folder " + flags.directory + ": " + error.message()));
  const auto plan_growth = [&](int masters) -> Result<Layout> {
    ClusterOptions grown = *options;
    // The owner may have edited the file since the start.
    std::erase_if(grown.settings, [](const auto& setting) { return setting.first.starts_with("access."); });
    TUSK_ASSIGN(const StoredSettings stored, ReadStoredSettings(flags.directory));
    TUSK_TRY(KeepAccess(stored, &grown).status());
    grown.masters = masters;
    if (grown.schedulers > 0) grown.schedulers = masters;
    return PlanWithMonitoring(grown, monitoring);
  };
  const SupervisorOptions supervisor{binary, flags.directory, std::chrono::seconds(flags.ready_timeout_s), plan_growth};

  if (flags.foreground) {
    const Status status = RunSupervisor(supervisor, *layout, [&](const Status& ready) {
      ReportLostSettings(flags.directory, *earlier, given);
      if (ready.ok()) PrintStarted(flags, *layout, thrift_address);
      if (ready.code() == Code::kSafeMode) std::fprintf(stderr, "%s\n", ready.message().c_str());
    });
    return status.ok() ? cli::kExitOk : cli::Fail(kProgram, status);
  }

  int pipe_fds[2];
  if (::pipe2(pipe_fds, O_CLOEXEC) != 0) return cli::Fail(kProgram, FromErrno(errno, "cannot make a pipe"));
  std::fflush(nullptr);
  const pid_t child = ::fork();
  if (child < 0) return cli::Fail(kProgram, FromErrno(errno, "cannot start the supervisor"));
  if (child == 0) {
    ::close(pipe_fds[0]);
    ::setsid();
    if (const pid_t supervisor_pid = ::fork(); supervisor_pid != 0) ::_exit(supervisor_pid < 0 ? 1 : 0);
    const int null = ::open("/dev/null", O_RDWR);
    const int log = ::open((flags.directory + "/supervisor.log").c_str(), O_WRONLY | O_CREAT | O_APPEND, 0600);
    ::dup2(null, STDIN_FILENO);
    ::dup2(log >= 0 ? log : null, STDOUT_FILENO);
    const Status status = RunSupervisor(supervisor, *layout, [&](const Status& ready) {
      ::dup2(log >= 0 ? log : null, STDERR_FILENO);  // until now the caller hears what is waited for
      const std::string text = ready.ok() ? "ok" : ready.message();
      [[maybe_unused]] const ssize_t written = ::write(pipe_fds[1], text.data(), text.size());
      ::close(pipe_fds[1]);
    });
    ::_exit(status.ok() ? 0 : 1);
  }
  ::close(pipe_fds[1]);
  (void)process::Wait(child);
  std::string answer;
  char buffer[4096];
  for (ssize_t got; (got = ::read(pipe_fds[0], buffer, sizeof(buffer))) > 0;) answer.append(buffer, static_cast<size_t>(got));
  ::close(pipe_fds[0]);
  ReportLostSettings(flags.directory, *earlier, given);
  if (answer != "ok") {
    return cli::Fail(kProgram, FailedPrecondition(answer.empty() ? "the supervisor ended while starting; see " + flags.directory +
                                                                       "/supervisor.log"
                                                                 : answer));
  }
  PrintStarted(flags, *layout, thrift_address);
  return cli::kExitOk;
}

int Grow(const Flags& flags) {
  const auto earlier = ReadStoredSettings(flags.directory);
  const Status grown = GrowMasters(flags.directory, flags.masters);
  if (earlier.ok())
    ReportLostSettings(flags.directory, *earlier, {"ha.namenode_address", "ha.jobtracker_address", "scheduler.address"});
  return grown.ok() ? cli::kExitOk : cli::Fail(kProgram, grown);
}

void PrintProcesses(const std::vector<ProcessStatus>& processes, bool json) {
  if (json) {
    JsonLines list(&std::cout);
    for (const ProcessStatus& p : processes) {
      list.Next().Object("name", p.name, "node", p.node, "role", p.role, "pid", p.pid, "running", p.running, "address", p.address,
                         "url", p.url, "log", p.log, "ended", p.ended);
    }
    return;
  }
  for (const ProcessStatus& p : processes) {
    const std::string state = p.running ? "running, pid " + std::to_string(p.pid) : "down, " + p.ended;
    std::printf("%-20s %-28s %s\n", p.name.c_str(), p.url.c_str(), state.c_str());
  }
}

int Ask(const Flags& flags, Control what, const char* done) {
  auto processes = AskSupervisor(flags.directory, what, flags.name);
  if (!processes.ok()) {
    if (what == Control::kStop && processes.status().code() == Code::kUnavailable) {
      std::printf("no cluster is running in %s\n", flags.directory.c_str());
      return cli::kExitOk;  // what was wanted is so
    }
    return cli::Fail(kProgram, processes.status());
  }
  if (what == Control::kStatus) {
    PrintProcesses(*processes, flags.json);
    for (const ProcessStatus& p : *processes) {
      if (!p.running) return cli::kExitFindings;
    }
  } else {
    std::printf(done, flags.name.empty() ? flags.directory.c_str() : flags.name.c_str());
  }
  return cli::kExitOk;
}

int Logs(const Flags& flags) {
  auto processes = AskSupervisor(flags.directory, Control::kStatus);
  std::vector<std::string> files;
  if (processes.ok()) {
    for (const ProcessStatus& p : *processes) {
      const bool all_of_kind = !p.master_address.empty() && p.role == flags.name;
      if (all_of_kind || p.node == flags.name || p.name == flags.name) files.push_back(p.log);
    }
  } else {  // the logs of a cluster that has stopped
    std::string stem = flags.name;
    for (char& c : stem) c = c == '/' ? '-' : c;
    std::error_code error;
    for (const auto& entry : std::filesystem::directory_iterator(flags.directory + "/logs", error)) {
      const std::string file = entry.path().stem().string();
      const bool all_of_kind = (stem == "namenode" || stem == "jobtracker" || stem == "scheduler") && file.starts_with(stem);
      if (all_of_kind || file == stem || file.starts_with(stem + "-")) files.push_back(entry.path().string());
    }
    std::ranges::sort(files);
  }
  if (files.empty()) {
    if (processes.status().code() == Code::kPermissionDenied) return cli::Fail(kProgram, processes.status());
    return cli::Fail(kProgram, NotFound("there are no logs of \"" + flags.name + "\" in " + flags.directory +
                                        "/logs; `tusk cluster status` lists the nodes"));
  }
  if (flags.follow) {
    std::vector<std::string> arguments = {"tail", "-n", std::to_string(flags.lines), "-F"};
    arguments.insert(arguments.end(), files.begin(), files.end());
    return cli::Fail(kProgram, process::ReplaceProcess(arguments, process::Lookup::kLikeShell, "tail to follow the logs"));
  }
  for (const std::string& file : files) {
    std::printf("==> %s <==\n%s", file.c_str(), LogTail(file, flags.lines).c_str());
  }
  return cli::kExitOk;
}

}  // namespace

int RunCluster(const std::vector<std::string>& arguments, const std::string& config_file) {
  Flags flags;
  CLI::App app("Runs a local cluster of real processes, each node on a loopback address of its own.", std::string(kProgram));
  app.require_subcommand(1);
  app.footer(
      "Examples:\n"
      "  tusk cluster start --nodes 5 --racks 2 --dir /tmp/tusk\n"
      "  export TUSK_CONF=/tmp/tusk/tusk.toml\n"
      "  tusk cluster status\n"
      "  tusk cluster kill node3\n"
      "  tusk cluster restart node3/datanode\n"
      "  tusk cluster logs namenode -f\n"
      "  tusk cluster stop");
  const std::string default_directory = config_file.empty() ? "" : std::filesystem::path(config_file).parent_path().string();
  const auto with_directory = [&](CLI::App* command) {
    command->add_option("--dir", flags.directory, "Folder of the cluster; default: that of TUSK_CONF");
    return command;
  };
  const auto with_name = [&](CLI::App* command) {
    with_directory(command)
        ->add_option("NODE", flags.name,
                     "node1, namenode2, namenode or jobtracker (all of them), one process (node1/datanode), or all; restart also "
                     "knows down")
        ->required();
    return command;
  };
  CLI::App* start = with_directory(app.add_subcommand("start", "Start a cluster, wait until it is ready, print how to reach it"));
  start->add_option("--nodes", flags.nodes, "Nodes with a DataNode and a TaskTracker each")->capture_default_str();
  start->add_option("--masters", flags.masters, "NameNodes, and JobTrackers: 1, 3 or 5; default: as many as DIR has, or 1")
      ->check(CLI::PositiveNumber);
  start->add_option("--racks", flags.racks, "Racks the nodes are spread over")->capture_default_str();
  start->add_option("--folders", flags.folders, "Data folders of each DataNode")->capture_default_str();
  start->add_option("--subnet", flags.subnet, "First three numbers of the loopback addresses")->capture_default_str();
  start->add_option("--set", flags.settings, "A setting for the cluster's tusk.toml: section.key=value");
  cli::AddDuration(*start, "--ready-timeout", flags.ready_timeout_s, cli::kInSeconds, "How long to wait for readiness")
      ->capture_default_str();
  start->add_flag("--monitoring", flags.monitoring, "Also Prometheus and Alertmanager, with Tusk's rules (Debian's packages)");
  start->add_option("--alerts-to", flags.alerts_to, "With --monitoring: a URL to which alerts are posted");
  start->add_flag("--ingest", flags.ingest, "Also `tusk ingest`, which takes rows for tables at SUBNET.254:9060");
  start->add_flag("--tablets", flags.tablets, "Also a tablet server on each node, for Bigtable's clients at SUBNET.1:8086");
  start->add_flag("--flows", flags.flows, "Also a scheduler of workflows beside each JobTracker, for `tusk flow` and `oozie`");
  start->add_flag("--s3", flags.s3, "Also the S3 gateway, at SUBNET.254:9878");
  start->add_flag("--no-console", flags.no_console, "Without the console, which is otherwise at SUBNET.254:8888");
  start->add_flag("--secure", flags.secure, "TLS between all processes, with files made in DIR/security");
  start->add_flag("--for-restore", flags.for_restore, "Only the DFS and the trackers, for `tusk backups restore`");
  start->add_flag("--foreground", flags.foreground, "Stay in the foreground until interrupted");
  start->add_flag("--json", flags.json, "For programs");
  CLI::App* status = with_directory(app.add_subcommand("status", "Show the processes; exit code 4 if one is down"));
  status->add_flag("--json", flags.json, "For programs");
  CLI::App* stop = with_directory(app.add_subcommand("stop", "End all processes; the data stays"));
  CLI::App* kill = with_name(app.add_subcommand("kill", "SIGKILL a node or one of its processes"));
  CLI::App* restart = with_name(app.add_subcommand("restart", "Start a node or process again, killing it first if it runs"));
  CLI::App* pause = with_name(app.add_subcommand("pause", "SIGSTOP: a process that hangs"));
  CLI::App* resume = with_name(app.add_subcommand("resume", "SIGCONT"));
  CLI::App* grow = with_directory(app.add_subcommand("grow", "Add NameNodes and JobTrackers while the cluster runs"));
  grow->add_option("--masters", flags.masters, "How many of each there shall be: 3 or 5")
      ->required()
      ->check(CLI::IsMember({3, 5}));
  CLI::App* replace = with_directory(app.add_subcommand("replace", "Replace a master with an empty one that copies the others"));
  replace->add_option("MASTER", flags.name, "namenode2, jobtracker3 ...; its old directory is set aside")->required();
  CLI::App* logs = with_name(app.add_subcommand("logs", "Show the end of a node's logs"));
  logs->add_flag("-f,--follow", flags.follow, "Go on showing new lines");
  logs->add_option("-n,--lines", flags.lines, "Lines of each log")->capture_default_str();

  start->footer(
      "Examples:\n  tusk cluster start --nodes 5 --racks 2 --dir /tmp/tusk\n  tusk cluster start --dir /tmp/tusk --set "
      "dfs.replication=2\n  tusk cluster start --dir /tmp/tusk --monitoring\n  tusk cluster start --dir /tmp/tusk --masters 3");
  grow->footer("Example: tusk cluster grow --masters 3");
  replace->footer("Example: tusk cluster replace namenode2");
  status->footer("Example: tusk cluster status --dir /tmp/tusk");
  stop->footer("Example: tusk cluster stop --dir /tmp/tusk");
  kill->footer("Examples:\n  tusk cluster kill node3\n  tusk cluster kill node3/datanode");
  restart->footer("Examples:\n  tusk cluster restart node3/datanode\n  tusk cluster restart down");
  pause->footer("Example: tusk cluster pause node3/tasktracker");
  resume->footer("Example: tusk cluster resume node3/tasktracker");
  logs->footer("Examples:\n  tusk cluster logs node3/datanode -n 100\n  tusk cluster logs namenode -f");

  if (const auto code = cli::Parse(app, arguments)) return *code;
  if (flags.directory.empty()) flags.directory = default_directory;
  if (flags.directory.empty()) {
    std::fprintf(stderr, "%s: which cluster? give --dir DIR, or export TUSK_CONF=DIR/tusk.toml\n", std::string(kProgram).c_str());
    return cli::kExitUsage;
  }
  const auto directory = dfs::LocalPath(flags.directory);
  if (!directory.ok()) return cli::Fail(kProgram, directory.status());
  flags.directory = std::filesystem::absolute(*directory).lexically_normal().string();
  while (flags.directory.size() > 1 && flags.directory.back() == '/') flags.directory.pop_back();

  if (start->parsed()) return Start(flags);
  if (status->parsed()) return Ask(flags, Control::kStatus, "");
  if (stop->parsed()) return Ask(flags, Control::kStop, "cluster in %s has stopped\n");
  if (kill->parsed()) return Ask(flags, Control::kKill, "killed %s\n");
  if (restart->parsed()) return Ask(flags, Control::kRestart, "%s is running again\n");
  if (pause->parsed()) return Ask(flags, Control::kPause, "paused %s\n");
  if (resume->parsed()) return Ask(flags, Control::kResume, "resumed %s\n");
  if (grow->parsed()) return Grow(flags);
  if (replace->parsed()) {
    const Status changed = ReplaceMaster(flags.directory, flags.name);
    return changed.ok() ? cli::kExitOk : cli::Fail(kProgram, changed);
  }
  if (logs->parsed()) return Logs(flags);
  return cli::kExitUsage;
}

}  // namespace tusk::cluster
