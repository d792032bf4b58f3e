#include "cluster/cli/command_trees.h"

#include <boost/json.hpp>
#include <cerrno>
#include <cstdio>

#include "cluster/launcher/commands.h"
#include "common/base/try.h"
#include "common/cli/tree_json.h"
#include "common/process/installation.h"
#include "common/process/shell_command.h"
#include "sqlgateway/tools/shell/flags.h"
#include "sqlgateway/tools/shell/hive_flags.h"
#include "sqlgateway/tools/shell/load_flags.h"

namespace tusk::cluster {
namespace {

// The commands whose arguments another program parses.
constexpr std::pair<std::string_view, std::string_view> kParsingPrograms[] = {
    {"flow", "tusk_flow"},     {"oozie", "tusk_flow"},  {"owned", "tusk_flow"},    {"pig", "tusk_pig"},
    {"mahout", "tusk_mahout"}, {"sqoop", "tusk_sqoop"}, {"profile", "tusk_sqoop"}, {"verify", "tusk_sqoop"}};

// Boost throws if a member is missing or has another type.
cli::CommandTree TreeFromJson(const boost::json::value& json) {
  const auto text = [](const boost::json::value& of, const char* key) { return boost::json::value_to<std::string>(of.at(key)); };
  const auto texts = [](const boost::json::value& of, const char* key) { return boost::json::value_to<Arguments>(of.at(key)); };
  cli::CommandTree tree{text(json, "name"), text(json, "about"), text(json, "examples")};
  for (const auto& flag : json.at("flags").as_array())
    tree.flags.push_back({texts(flag, "names"), text(flag, "value"), text(flag, "help"), texts(flag, "choices")});
  for (const auto& word : json.at("words").as_array()) {
    tree.words.push_back({text(word, "name"), text(word, "help"), word.at("required").as_bool(), word.at("several").as_bool(),
                          texts(word, "choices")});
  }
  for (const auto& command : json.at("commands").as_array()) tree.commands.push_back(TreeFromJson(command));
  return tree;
}

Result<cli::CommandTree> AskProgramForTree(const std::string& program, const std::string& command) {
  constexpr size_t kMaxTreeBytes = 1 << 20;
  FILE* const output = process::OpenShellPipe(process::QuoteForShell(program) + " " + cli::kDescribeFlag + " " + command,
                                              process::PipeDirection::kFromCommand);
  if (output == nullptr) return FromErrno(errno, "cannot run " + program);
  std::string text(kMaxTreeBytes, '\0');
  text.resize(std::fread(text.data(), 1, text.size(), output));
  const Status failed =
      FailedPrecondition(program + " does not describe `tusk " + command + "`; it must be of the same release as tusk");
  if (!process::CloseShellPipe(output)) return failed;
  try {
    return TreeFromJson(boost::json::parse(text));
  } catch (const std::exception&) {
    return failed;
  }
}

}  // namespace

cli::CommandTree LinkedTreeOf(const Command& command) {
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
    } else if (command.name == "load") {
      sql::shell::LoadFlags load;
      sql::shell::ParseLoadFlags({}, &load);
    } else if (command.run) {
      command.run({}, config::Config::Defaults(AllSettings()));
    }
  });
  cli::CommandTree tree = shown.value_or(cli::CommandTree{});
  tree.name = "tusk " + command.name;
  if (tree.about.empty()) tree.about = command.help;
  return tree;
}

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

Result<cli::CommandTree> TreeOfCommand(const Command& command) {
  for (const auto& [name, program] : kParsingPrograms) {
    if (name != command.name) continue;
    const auto path = process::FindTuskProgram(program);
    if (!path.ok()) break;
    TUSK_ASSIGN(cli::CommandTree tree, AskProgramForTree(*path, command.name));
    tree.name = "tusk " + command.name;
    if (tree.about.empty()) tree.about = command.help;
    return tree;
  }
  return LinkedTreeOf(command);
}

}  // namespace tusk::cluster
