#include "cluster/cli/tusk.h"

#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstdio>
#include <cstdlib>
#include <iostream>
#include <optional>
#include <string>
#include <vector>

#include "cluster/backup/commands.h"
#include "cluster/cli/command.h"
#include "cluster/cli/command_trees.h"
#include "cluster/cli/console_link.h"
#include "cluster/cli/generic_options.h"
#include "cluster/cli/getconf.h"
#include "cluster/cli/hadoop_files.h"
#include "cluster/cli/hadoop_service_ids.h"
#include "cluster/cli/help.h"
#include "cluster/cli/java_command.h"
#include "cluster/cli/load_config.h"
#include "cluster/cli/login_command.h"
#include "cluster/cli/own_address.h"
#include "cluster/cli/security_command.h"
#include "cluster/cli/self_description.h"
#include "cluster/doctor/command.h"
#include "cluster/doctor/health.h"
#include "cluster/doctor/support_bundle.h"
#include "cluster/haadmin/command.h"
#include "cluster/launcher/commands.h"
#include "cluster/logs/commands.h"
#include "cluster/logs/page.h"
#include "cluster/net/commands.h"
#include "cluster/net/pages.h"
#include "cluster/trace/commands.h"
#include "common/base/json_writer.h"
#include "common/base/try.h"
#include "common/base/version.h"
#include "common/cli/command_line.h"
#include "common/cli/command_tree.h"
#include "common/cli/finish_output.h"
#include "common/cli/terminal_output.h"
#include "common/cli/tree_json.h"
#include "common/config/config.h"
#include "common/config/usual_file.h"
#include "common/http/common_pages.h"
#include "common/login/web_login.h"
#include "common/net/wire_security.h"
#include "common/observe/daemon_settings.h"
#include "common/observe/daily_log.h"
#include "common/observe/draining.h"
#include "common/observe/logging.h"
#include "common/process/installation.h"
#include "common/process/spawn.h"
#include "common/security/client_credentials.h"
#include "common/security/token_follower.h"
#include "common/security/use_security.h"
#include "common/text/ascii.h"
#include "common/trace/trace.h"
#include "coordination/command/commands.h"
#include "dfs/client/file_system.h"
#include "dfs/command/commands.h"
#include "dfs/protocol/settings.h"
#include "dfs/protocol/undo_settings.h"
#include "dfs/shell/commands.h"
#include "ingest/collect/command.h"
#include "mapreduce/client/commands.h"
#include "mapreduce/client/run_binary.h"
#include "mapreduce/command/commands.h"
#include "mapreduce/datastream/command/stream_commands.h"
#include "mapreduce/distcp/options.h"
#include "sqlgateway/server/command/commands.h"
#include "sqlgateway/tools/shell/hive_flags.h"
#include "sqlgateway/tools/shell/load_flags.h"
#include "sqlgateway/values/protocol/settings.h"

namespace tusk::cluster {
namespace {

int ShowConfig(const Arguments& arguments, const config::Config& config) {
  if (const auto code = dfs::RunSettings(arguments, config)) return *code;
  bool wants_json = false;
  std::vector<std::string> names;
  CLI::App app(
      "Shows every setting, its value and where the value comes from, as a command or daemon that starts now would have it.\n\n"
      "On the running NameNode: get NAME, set NAME VALUE, unset NAME, show [--origin] [NAME...], history, rollback VERSION.",
      "tusk config");
  app.add_option("NAME", names, "Only these settings");
  app.add_flag("--json", wants_json, "For programs");
  app.footer(
      "Examples:\n  tusk config\n  tusk config dfs.replication\n  tusk --set dfs.replication=2 config dfs.replication\n"
      "  tusk config set dfs.balance_bandwidth 50m\n  tusk config show --origin\n  tusk config rollback 3");
  if (const auto code = cli::Parse(app, arguments)) return *code;
  JsonLines json(wants_json ? &std::cout : nullptr);
  size_t shown = 0;
  for (const auto& setting : config.Show()) {
    if (!names.empty() && std::find(names.begin(), names.end(), setting.name) == names.end()) continue;
    ++shown;
    if (json) {
      json.Next().Object("name", setting.name, "value", setting.value, "origin", setting.origin, "live", setting.live, "help",
                         setting.help);
    } else {
      std::printf("%-36s %-20s %-24s %s\n", setting.name.c_str(), setting.value.c_str(), setting.origin.c_str(),
                  std::string(setting.help).c_str());
    }
  }
  return shown == 0 ? cli::Fail("tusk config", NotFound("no such setting; `tusk config` lists all")) : cli::kExitOk;
}

int RunJobCommand(const Arguments& arguments, const config::Config& config) {
  const auto words = WithPropertiesOfFiles(arguments);
  return words.ok() ? mr::RunJob(*words, config) : cli::Fail("tusk job", words.status());
}

int RunDistCp(const Arguments& arguments, const config::Config& config) {
  if (cli::IsAskedForTree()) {
    cli::ShowTree(mr::distcp::DescribeCommand());
    return cli::kExitOk;
  }
  const auto binary = process::FindTuskProgram("tusk_distcp");
  if (!binary.ok()) return cli::Fail("tusk distcp", binary.status());
  Arguments words;
  for (const auto& setting : config.Show()) {
    if (setting.name.starts_with("s3.") && setting.origin != "default")
      words.insert(words.end(), {"--set", setting.name + "=" + setting.value});
  }
  words.insert(words.end(), arguments.begin(), arguments.end());
  return mr::RunBinary("tusk distcp", *binary, words, config);
}

// Becomes a program beside this one; comes back only if it cannot.
Status HandOver(const std::string& name, Arguments words) {
  TUSK_ASSIGN(const std::string program, process::FindTuskProgram(name));
  words.insert(words.begin(), program);
  return process::ReplaceProcess(words, process::Lookup::kExactPath, program);
}

// `all_words`: of this program.
std::vector<Command> Commands(const Arguments& all_words, const LinkedParts& parts) {
  const auto ingest = [all_words, parts](const Arguments& arguments, const config::Config& config) {
    sql::IngestFlags flags;
    if (const auto code = sql::ParseIngestFlags(arguments, &flags)) return *code;
    return parts.run_ingest != nullptr ? parts.run_ingest(flags, config)
                                       : cli::Fail("tusk ingest", HandOver("tusk_ingest", all_words));
  };
  const auto collect = [all_words, parts](const Arguments& arguments, const config::Config& config) {
    return collect::RunCollect(arguments, config, [&](const sql::IngestOptions& options) {
      return parts.connect != nullptr ? parts.connect(options) : HandOver("tusk_ingest", all_words);
    });
  };
  const auto tablet_server = [all_words, parts](const Arguments&, const config::Config& config) {
    return parts.run_tablet_server != nullptr ? parts.run_tablet_server(config)
                                              : cli::Fail("tusk tabletserver", HandOver("tusk_tablets", all_words));
  };
  const auto tablet_shell = [all_words, parts](const Arguments& arguments, const config::Config& config) {
    tablets::ShellFlags flags;
    if (const auto code = tablets::ParseShellFlags(arguments, &flags)) return *code;
    return parts.run_tablet_shell != nullptr ? parts.run_tablet_shell(flags, config)
                                             : cli::Fail("tusk tablets", HandOver("tusk_tablets", all_words));
  };
  const auto scheduler = [all_words, parts](const Arguments&, const config::Config& config) {
    return parts.run_scheduler != nullptr ? parts.run_scheduler(config)
                                          : cli::Fail("tusk scheduler", HandOver("tusk_flow", all_words));
  };
  const auto console = [all_words, parts](const Arguments&, const config::Config& config) {
    return parts.run_console != nullptr ? parts.run_console(config)
                                        : cli::Fail("tusk console", HandOver("tusk_console", all_words));
  };
  const auto s3_gateway = [all_words, parts](const Arguments&, const config::Config& config) {
    return parts.run_s3_gateway != nullptr ? parts.run_s3_gateway(config)
                                           : cli::Fail("tusk s3gateway", HandOver("tusk_s3gateway", all_words));
  };
  const auto backups = [all_words, parts](const Arguments& arguments, const config::Config& config) {
    backup::BackupsFlags flags;
    if (const auto code = backup::ParseBackupsFlags(arguments, &flags)) return *code;
    return parts.run_backups != nullptr ? parts.run_backups(flags, config)
                                        : cli::Fail("tusk backups", HandOver("tusk_backups", all_words));
  };
  const auto of_workflows = [all_words](const char* name, decltype(parts.run_flow) run) {
    return [all_words, name, run](const Arguments& arguments, const config::Config& config) -> int {
      if (run != nullptr) return run(arguments, config);
      return cli::IsAskedForTree() ? cli::kExitOk : cli::Fail(name, HandOver("tusk_flow", all_words));
    };
  };
  const auto daemon = [](int (*run)(const config::Config&)) {
    return [run](const Arguments&, const config::Config& config) { return run(config); };  // ParseDaemon left no arguments
  };
  const auto snapshots = [](std::string_view command) {
    return [command](const Arguments& arguments, const config::Config& config) {
      return dfs::RunSnapshots(command, arguments, config);
    };
  };
  std::vector<Command> commands;
  const auto add = [&commands](const char* task, std::initializer_list<Command> group) {
    for (const Command& command : group) commands.emplace_back(command).task = task;
  };
  add("Work with files",
      {{"dfs", "Files: -ls -put -get -cat -mkdir -rm ... (as `hdfs dfs`)", dfs::RunDfs},
       {"fs", "The same (as `hadoop fs`)", dfs::RunDfs},
       {"distcp", "Copies trees within a cluster, between clusters, or from and to HDFS (as `hadoop distcp`)", RunDistCp},
       {"mount", "The DFS as a folder of this machine (FUSE)", dfs::RunMount},
       {"lsSnapshottableDir", "The directories that allow snapshots", snapshots("lsSnapshottableDir")},
       {"lsSnapshot", "The snapshots of a directory", snapshots("lsSnapshot")},
       {"snapshotDiff", "What changed between two snapshots of a directory, or since one", snapshots("snapshotDiff")}});
  add("Query and change data",
      {{"sql", "SQL statements, as psql", nullptr},
       {"hive", "Statements and scripts in Hive's language, as hive and beeline", nullptr},
       {"tablets", "Sorted tables: create, put, get, scan, count ... (the verbs of HBase's shell)", tablet_shell},
       {"coord", "Locks and configuration: ls, get, set, create, delete, watch, lock ...", coordination::RunCoord}});
  add("Load and check data",
      {{"load", "Makes a table from a local file of CSV, JSON, Excel, Parquet, Avro or ORC", nullptr},
       {"collect", "Sends log files, the journal and syslog into the DFS or tables, exactly once", collect},
       {"ingest", "Daemon: rows into tables for BigQuery's clients; its verbs load files and retry dead letters", ingest},
       {"sqoop", "Imports from and exports to other databases, with Sqoop's flags", nullptr},
       {"profile", "NULLs, distinct values, ranges, repeated keys and rule violations of a table or query", nullptr},
       {"verify", "Proves that tables equal their source database, and names the rows that differ", nullptr}});
  add("Run jobs, streams and workflows",
      {{"job", "Jobs: submit, list, status, wait, kill, counters, logs, history, diff, diagnose", RunJobCommand},
       {"stream", "Streams: submit, list, status, stop, logs", mr::RunStream},
       {"flow",
        "Workflows: check, plan, run, add, status, why, logs, rerun, backfill, pause, kill ...",
        of_workflows("tusk flow", parts.run_flow),
        false,
        {},
        true},
       {"oozie", "Oozie's workflows and coordinators, as oozie", of_workflows("tusk oozie", parts.run_oozie)},
       {"pig", "Scripts in Pig Latin, as pig", nullptr},
       {"mahout", "Similar items and recommendations from text files, as mahout", nullptr},
       {"java", "Runs a Java class with Hadoop's jars on this cluster's files", RunJava}});
  add("Run a cluster",
      {{"cluster", "A local cluster: start, status, stop, kill, restart, grow, logs", nullptr},
       {"config",
        "Settings, their values and origins; get, set, history ... while the NameNode runs",
        ShowConfig,
        false,
        {},
        true},
       {"getconf", "Settings by Hadoop's names: -confKey dfs.blocksize, -namenodes ... (as `hdfs getconf`)", RunGetConf},
       {"dfsadmin", "The state of the DFS and of its nodes: -report, -safemode, -decommission ...", dfs::RunDfsAdmin},
       {"haadmin", "Standby NameNodes and JobTrackers: status, -failover, member add ... (as `hdfs haadmin`)", RunHaAdmin},
       {"balancer", "Moves replicas from full DataNodes to empty ones: status, start, pause", dfs::RunBalancer},
       {"storagepolicies", "Which files are stored on SSD, disk or archive: -setStoragePolicy ...", dfs::RunStoragePolicies},
       {"ec", "Erasure coding stores cold files in half the space: set, unset, get, list, status", dfs::RunErasureCoding},
       {"version", "The version of this program", nullptr}});
  add("Find and fix problems",
      {{"doctor", "Everything that is wrong with the cluster, each with its cause and the command to run", RunDoctor},
       {"health", "Uses each service once, as a client does, and reports how long it took", RunHealth},
       {"logs", "What all daemons log, in order: --follow, --since 10m, --level error, --kinds, --summary", RunLogs},
       {"trace", "The trace of a request through all daemons, as a waterfall; the slowest recent requests", RunTrace},
       {"net", "The network: check, matrix, connections, pools, test, monitor, tune, haproxy, nginx", RunNet},
       {"fsck", "Whether every block has its replicas", dfs::RunFsck},
       {"debug", "recoverLease: takes a file from its writer and closes it", dfs::RunDebug},
       {"support-bundle", "Status, settings, metrics, logs and facts about machines in one file, to send with a support request",
        RunSupportBundle}});
  add("Back up and restore",
      {{"backups", "Backups of everything, to a directory, S3 or another cluster: create, list, verify, restore, expire",
        backups},
       {"backup", "Copies only the metadata of the running NameNode, JobTracker and coordinators into a directory", RunBackup},
       {"restore", "Verifies a backup and builds the directories of stopped masters from it", RunRestore}});
  add("Manage users and security",
      {{"login", "Gets a token for a Kerberos ticket, a password or a JWT", RunLogin},
       {"security", "TLS between all processes: init, token, certificate, show", RunSecurity},
       {"sqlpassword", "A line for the users' file of the SQL gateway", sql::RunSqlPassword},
       {"owned", "What a user owns in all services; --give-to hands it over", of_workflows("tusk owned", parts.run_owned)}});
  add("Start a daemon",
      {{"namenode", "Daemon: the namespace of the DFS", daemon(dfs::RunNameNode), true,
        " --set dfs.namenode_dir=/data/tusk-name"},
       {"datanode", "Daemon: stores blocks", daemon(dfs::RunDataNode), true,
        " --set dfs.datanode_dir=/data/tusk --set dfs.datanode_host=10.0.0.7"},
       {"jobtracker", "Daemon: schedules jobs", daemon(mr::RunJobTracker), true,
        " --set mapreduce.jobtracker_dir=/data/tusk-jobs"},
       {"tasktracker", "Daemon: runs tasks", daemon(mr::RunTaskTracker), true,
        " --set mapreduce.tasktracker_dir=/data/tusk-tasks --set mapreduce.tasktracker_host=10.0.0.7"},
       {"scheduler", "Daemon: runs workflows", scheduler, true, " --set scheduler.dir=/data/tusk-flows"},
       {"coordinator", "Daemon: locks, membership and configuration for ZooKeeper clients", daemon(coordination::RunCoordinator),
        true, " --set coordination.dir=/data/tusk-coordination"},
       {"tabletserver", "Daemon: sorted tables for Bigtable's clients", tablet_server, true,
        " --set tablets.address=10.0.0.7:8086"},
       {"sqlgateway", "Daemon: SQL for PostgreSQL clients", daemon(sql::RunSqlGateway), true, " --set sql.address=0.0.0.0:5432"},
       {"s3gateway", "Daemon: the DFS for S3's clients", s3_gateway, true, " --set s3gateway.address=0.0.0.0:9878"},
       {"console", "Daemon: one web site for the whole cluster, with an SQL editor", console, true,
        " --set console.address=0.0.0.0:8888"}});
  return commands;
}

bool IsDatabaseTool(const std::string& command) { return command == "sqoop" || command == "profile" || command == "verify"; }

int RunSqlClient(const std::string& command, const GenericOptions& before, const Arguments& arguments) {
  Arguments words;
  if (command == "load") words.emplace_back(sql::shell::kLoadModeFlag);
  if (command == "hive") words.emplace_back(sql::shell::kHiveModeFlag);
  if (!before.config_file.empty()) ::setenv("TUSK_CONF", before.config_file.c_str(), 1);
  for (const auto& [name, value] : before.settings) words.insert(words.end(), {"--set", name + "=" + value});
  if (IsDatabaseTool(command) && command != "sqoop") words.push_back(command);
  words.insert(words.end(), arguments.begin(), arguments.end());
  if (!IsDatabaseTool(command)) return cli::Fail("tusk " + command, HandOver("tusk_sql", std::move(words)));
  // A word may be a password, which `ps` would show while the next program loads its libraries.
  const auto variable = [](size_t number) { return "TUSK_SQOOP_WORD_" + std::to_string(number); };
  for (size_t i = 0; i < words.size(); ++i) ::setenv(variable(i).c_str(), words[i].c_str(), 1);
  ::unsetenv(variable(words.size()).c_str());
  return cli::Fail("tusk " + command, HandOver("tusk_sqoop", {}));
}

// These programs have flags of their own, so the options before the command reach them in the environment.
int RunOwnProgram(const std::string& command, const GenericOptions& before, Arguments arguments) {
  if (!before.config_file.empty()) ::setenv("TUSK_CONF", before.config_file.c_str(), 1);
  const auto defaults = config::Config::Defaults(AllSettings());
  for (const auto& [name, value] : before.settings) {
    if (const Status known = config::Config(defaults).Set(name, value); !known.ok())
      return cli::Fail("tusk " + command, known), cli::kExitUsage;
    std::string variable = "TUSK_" + name;
    for (char& c : variable) c = c == '.' ? '_' : text::ToUpper(c);
    ::setenv(variable.c_str(), value.c_str(), 1);
  }
  return cli::Fail("tusk " + command, HandOver("tusk_" + command, std::move(arguments)));
}

// What the process of every daemon has, whichever it is.
Status PrepareDaemon(const std::string& role, config::Config* config) {
  const auto* const security = net::WireSecurity::InUse();
  if (security != nullptr && !security->self().daemon()) {
    return InvalidArgument("a daemon needs security.secret_file or a daemon's certificate, and no " + security->self().user +
                           "'s; see `tusk config show --origin`");
  }
  TUSK_TRY(FindOwnAddresses(config));
  TUSK_TRY(UseLogins(*config));
  if (role == "namenode" && config->Get(dfs::kUndoWarehouse).empty())
    TUSK_TRY(config->Set(dfs::kUndoWarehouse.name, config->Get(sql::kWarehouse)));
  // It works for the requests that it gets, and so do its tasks, not for the one that it was started in.
  ::unsetenv("TRACEPARENT");
  trace::UseEnvironment();
  observe::SetDrainTime(config->Get(observe::kDrainTime));
  if (config->Get(observe::kLogDebug)) observe::SetLogDebug(true);  // GLOG_v may have done so
  observe::SetLogKeeping({config->Get(observe::kLogDays), config->Get(observe::kLogBytes)});
  http::SetCommonPages([role, config = *config](http::HttpServer& server) {
    AddNetworkPages(server, role, config);
    AddLogPage(server, role, config);
    AddTracePage(server, config);
    AddConsoleLink(server, config);
    if (role == "namenode") server.Route("POST", login::kTokenPath, login::GiveToken);
  });
  return OkStatus();
}

// The NameNode has the list of revoked tokens itself, and the JobTracker starts a follower that also reports its jobs.
Result<std::unique_ptr<security::TokenFollower>> FollowRevokedTokens(const Command& command, const config::Config& config) {
  if (!command.daemon || net::WireSecurity::InUse() == nullptr || command.name == "namenode" || command.name == "jobtracker")
    return std::unique_ptr<security::TokenFollower>();
  TUSK_ASSIGN(const auto dfs, dfs::ClientOptions::FromConfig(config));
  return security::TokenFollower::Start({.namenodes = dfs.NameNodes(), .needs_namenode = command.name != "coordinator"});
}

int Run(Command command, GenericOptions options, const std::vector<std::string>& hadoop_files) {
  if (command.name == "ingest") command.daemon = options.rest.empty();  // without a verb
  if (command.name == "version") {
    if (options.rest == Arguments{"--help"})
      return std::printf("%s\n\nusage: tusk version [--json]\n", command.help.c_str()), cli::kExitOk;
    const std::string version(Version());
    std::printf("%s\n", (options.rest == Arguments{"--json"} ? JsonObject("version", version) : "tusk " + version).c_str());
    return cli::kExitOk;
  }
  if (command.name == "cluster") return RunCluster(options.rest, options.config_file);
  if (command.daemon) {
    if (const auto code = ParseDaemon(command, options.rest)) return *code;
  }
  if (options.config_file.empty()) options.config_file = config::UsualFile();
  // Job binaries and tools started below find the same cluster.
  if (!options.config_file.empty()) ::setenv("TUSK_CONF", options.config_file.c_str(), 1);
  auto config =
      LoadConfig(AllSettings(), options, {.command = command.name, .daemon = command.daemon, .hadoop_files = hadoop_files});
  if (!config.ok()) {
    std::fprintf(stderr, "tusk %s: %s\n", command.name.c_str(), config.status().message().c_str());
    return cli::kExitUsage;
  }
  if (!command.daemon) observe::InitLogging({.component = command.name});
  security::ChooseCredentialsExplicitly();
  const bool connects = command.name != "security" && command.name != "login";
  if (const Status secured = connects ? security::Use(*config) : OkStatus(); !secured.ok()) {
    // What is wrong with the settings is seen with those that show them.
    if (command.daemon || !command.works_without_cluster) return cli::Fail("tusk " + command.name, secured);
    std::fprintf(stderr, "tusk %s: %s\n", command.name.c_str(), secured.message().c_str());
  }
  if (const Status prepared = command.daemon ? PrepareDaemon(command.name, &*config) : OkStatus(); !prepared.ok()) {
    return cli::Fail("tusk " + command.name, prepared);
  }
  const auto follower = FollowRevokedTokens(command, *config);
  if (!follower.ok()) return cli::Fail("tusk " + command.name, follower.status());
  options.hadoop_files.insert(options.hadoop_files.begin(), hadoop_files.begin(), hadoop_files.end());
  if (command.name == "getconf" && options.rest.size() == 2 && options.rest[0].ends_with("-confKey")) {
    if (const auto value = ServiceIdProperty(options.rest[1], options.hadoop_files)) {
      std::printf("%s\n", value->c_str());
      return cli::kExitOk;
    }
  }
  if (command.name == "haadmin") {
    options.rest = WithAddressesOfServiceIds(std::move(options.rest), config->Get(dfs::kNameService), options.hadoop_files);
  }
  if (command.name == "distcp") {
    Arguments properties;
    for (const auto& [name, value] : options.properties) {
      if (mr::distcp::IsOwnProperty(name)) properties.insert(properties.end(), {"-D", name + "=" + value});
    }
    options.rest.insert(options.rest.begin(), properties.begin(), properties.end());
  }
  return command.run(options.rest, *config);
}

// `options` are those before the command's name, with which their `rest` begins. This adds those after the name, and removes it.
Result<GenericOptions> WithOptionsOfCommand(const Command& command, GenericOptions options) {
  options.rest.erase(options.rest.begin());
  if (TakesGenericOptions(command.name)) {
    TUSK_ASSIGN(GenericOptions after, TakeGenericOptions(options.rest, options.config_file.c_str()));
    const auto prepend = [](auto& to, const auto& from) { to.insert(to.begin(), from.begin(), from.end()); };
    prepend(after.settings, options.settings);
    prepend(after.properties, options.properties);
    prepend(after.hadoop_files, options.hadoop_files);
    options = std::move(after);
  }
  // The programs of these two read --conf themselves.
  if (command.name == "pig" || command.name == "distcp" || std::ranges::none_of(options.rest, IsConfFlag)) return options;
  TUSK_ASSIGN(const auto file, TakeConfFlag(LinkedTreeOf(command), &options.rest));
  if (file) options.config_file = *file;
  return options;
}

}  // namespace

int RunTusk(const std::vector<std::string>& arguments, const std::vector<std::string>& hadoop_files, const LinkedParts& parts) {
  cli::EscapeTerminalOutput();
  const std::vector<Command> commands = Commands(arguments, parts);
  auto before = TakeGenericOptions(arguments, std::getenv("TUSK_CONF"));
  if (!before.ok()) return std::fprintf(stderr, "tusk: %s\n", before.status().message().c_str()), cli::kExitUsage;
  if (before->rest.empty()) return RunHelp(commands, {}, nullptr), cli::kExitUsage;
  const bool describes = cli::AsksToDescribe(arguments);
  const std::string name = describes ? arguments[1] : before->rest[0] == "--version" ? "version" : before->rest[0];
  const Arguments rest(before->rest.begin() + 1, before->rest.end());
  if (name == "help" || name == "--help" || name == "-h" || name == "-help")
    return RunHelp(commands, rest, [&](const Arguments& words) { return RunTusk(words, hadoop_files, parts); });
  if (name == "complete") return ShowCompletions(commands, rest);
  if (name == "manual") return WriteManual(commands, rest);
  const auto command = std::ranges::find(commands, name, &Command::name);
  if (command == commands.end()) return RefuseUnknownCommand(commands, name);
  if (describes) return cli::PrintTree(LinkedTreeOf(*command));
  const auto options = WithOptionsOfCommand(*command, *before);
  if (!options.ok()) return cli::Fail("tusk", options.status()), cli::kExitUsage;
  if (name == "sql" || name == "hive" || name == "load" || IsDatabaseTool(name))
    return RunSqlClient(name, *options, options->rest);
  if (name == "pig" || name == "mahout") return RunOwnProgram(name, *options, options->rest);
  return cli::FinishOutput("tusk " + name, Run(*command, *options, hadoop_files));
}

}  // namespace tusk::cluster
