#include "cluster/cli/self_description.h"

#include <unistd.h>

#include <cerrno>
#include <cstdio>
#include <cstdlib>
#include <fstream>
#include <iostream>

#include "cluster/cli/completion.h"
#include "cluster/cli/generic_options.h"
#include "cluster/cli/live_values.h"
#include "cluster/cli/load_config.h"
#include "cluster/cli/manual_page.h"
#include "cluster/launcher/commands.h"
#include "common/cli/command_tree.h"
#include "common/cli/exit_code.h"
#include "common/config/usual_file.h"
#include "sqlgateway/tools/shell/flags.h"
#include "sqlgateway/tools/shell/hive_flags.h"

namespace tusk::cluster {
namespace {

// All that a command shows of itself: it is run for that, and does nothing else.
cli::CommandTree TreeOfCommand(const Command& command) {
  const auto shown = cli::AskForTree([&] {
    sql::shell::SqlFlags sql;
    if (command.daemon) {
      ParseDaemon(command, {});
    } else if (command.name == "cluster") {
      RunCluster({}, "");
    } else if (command.name == "sql") {
      sql::shell::ParseSqlFlags({}, &sql);
    } else if (command.name == "hive") {
      sql::shell::HiveFlags hive;
      sql::shell::ParseHiveFlags({}, &hive);
    } else if (command.run) {
      command.run({}, config::Config::Defaults(AllSettings()));
    }
  });
  cli::CommandTree tree = shown.value_or(cli::CommandTree{});
  tree.name = "tusk " + command.name;
  if (tree.about.empty()) tree.about = command.help;
  return tree;
}

// The commands with a line each.
cli::CommandTree TreeOfProgram(const std::vector<Command>& commands) {
  cli::CommandTree tree{
      .name = "tusk",
      .about = "a distributed file system and MapReduce engine",
      .flags = {{.names = {"--conf"},
                 .value = "FILE",
                 .help = "Where the cluster is; default: that of TUSK_CONF, else /etc/tusk/tusk.toml"},
                {.names = {"--set"}, .value = "SETTING", .help = "A setting that overrides the file's: section.key=value"},
                {.names = {"--version"}, .help = "The version of this program"}}};
  for (const Command& command : commands) tree.commands.push_back({.name = command.name, .about = command.help});
  return tree;
}

}  // namespace

int ShowCompletions(const std::vector<Command>& commands, Arguments words) {
  ::alarm(3);  // nobody waits longer for a cluster that does not answer
  if (!words.empty() && words.front() == "--") words.erase(words.begin());
  if (words.empty()) words.emplace_back();
  cli::CommandTree program = TreeOfProgram(commands);
  const Arguments before(words.begin(), words.end() - 1);
  const auto take = [](const Arguments& from, const char* file) {
    auto taken = TakeGenericOptions(from, file);
    return taken.ok() ? std::move(*taken) : GenericOptions{};  // one that is being typed
  };
  GenericOptions options = take(before, std::getenv("TUSK_CONF"));
  for (size_t i = 0; i < commands.size() && !options.rest.empty(); ++i) {
    if (commands[i].name != options.rest.front()) continue;
    cli::CommandTree& command = program.commands[i];
    command = TreeOfCommand(commands[i]);
    command.name = commands[i].name;
    const bool has_generic_flags = commands[i].daemon || command.name == "sql" || command.name == "hive";  // of its own
    if (!has_generic_flags) command.flags.insert(command.flags.end(), program.flags.begin(), program.flags.end());
    const Arguments behind(options.rest.begin() + 1, options.rest.end());
    options = take(behind, options.config_file.c_str());
    break;
  }
  Completion completion = Complete(program, words);
  if (!completion.value_name.empty()) {
    if (options.config_file.empty()) options.config_file = config::UsualFile();
    const auto config = LoadConfig(AllSettings(), options, {.command = "complete"});
    if (config.ok()) {
      for (Candidate& value : LiveValues(completion.value_name, words.back(), *config))
        completion.candidates.push_back(std::move(value));
    }
  }
  for (const Candidate& candidate : completion.candidates) std::cout << candidate.text << '\t' << candidate.help << '\n';
  if (MayBeLocalFile(completion.value_name)) std::cout << ":files\n";
  return cli::kExitOk;
}

int WriteManual(const std::vector<Command>& commands, const Arguments& arguments) {
  if (arguments.size() != 1) return std::fprintf(stderr, "tusk manual: wants the folder for the pages\n"), cli::kExitUsage;
  std::vector<ManualPage> pages{PageOfProgram(TreeOfProgram(commands)),
                                PageOfSettings(config::Config::Defaults(AllSettings()).Show())};
  for (const Command& command : commands) {
    pages.push_back(PageOfCommand(TreeOfCommand(command), command.daemon || command.name == "ingest" ? 8 : 1));
  }
  for (const ManualPage& page : pages) {
    const std::string path = arguments[0] + "/" + page.name + "." + std::to_string(page.section);
    if (!(std::ofstream(path) << page.text).flush()) return cli::Fail("tusk manual", FromErrno(errno, "cannot write " + path));
  }
  return cli::kExitOk;
}

}  // namespace tusk::cluster
