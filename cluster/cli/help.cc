#include "cluster/cli/help.h"

#include <algorithm>
#include <cstdio>

#include "cluster/cli/command_trees.h"
#include "cluster/cli/completion.h"
#include "common/base/nearest.h"
#include "common/cli/exit_code.h"
#include "common/cli/tree_json.h"

namespace tusk::cluster {
namespace {

constexpr char kHelpProgram[] = "tusk help";

int PrintCommandsByTask(const std::vector<Command>& commands) {
  std::printf(
      "Tusk: a distributed file system, with jobs, streams and SQL.\n\n"
      "usage: tusk [--conf FILE] [--set section.key=value]... COMMAND ...\n"
      "       tusk help [--json] [COMMAND [VERB]]\n");
  std::string task;
  for (const Command& command : commands) {
    if (command.task != task) std::printf("\n%s:\n", command.task.c_str());
    task = command.task;
    std::printf("  %-18s %s\n", command.name.c_str(), command.help.c_str());
  }
  std::printf(
      "\nEvery command finds its cluster through --conf FILE, the environment variable TUSK_CONF or /etc/tusk/tusk.toml.\n\n"
      "Examples:\n"
      "  tusk cluster start --nodes 3 --dir /tmp/tusk\n"
      "  export TUSK_CONF=/tmp/tusk/tusk.toml\n"
      "  tusk dfs -put notes.txt /notes.txt\n"
      "  tusk load sales.csv\n"
      "  tusk help job list\n");
  return cli::kExitOk;
}

}  // namespace

int RunHelp(const std::vector<Command>& commands, Arguments words, const std::function<int(const Arguments&)>& run) {
  const bool wants_json = std::erase(words, "--json") > 0;
  std::erase_if(words, [](const std::string& word) { return word == "help" || word == "--help" || word == "-h"; });
  if (words.empty()) return wants_json ? cli::PrintTree(TreeOfProgram(commands)) : PrintCommandsByTask(commands);
  const auto command = std::ranges::find(commands, words.front(), &Command::name);
  if (command == commands.end()) return RefuseUnknownCommand(commands, words.front());
  const auto tree = TreeOfCommand(*command);
  if (!tree.ok()) return cli::Fail(kHelpProgram, tree.status());
  // Only verbs are passed on. After any other word, a command could take --help for a value, and do its work.
  const cli::CommandTree* reached = &*tree;
  std::string path = command->name;
  for (auto word = words.begin() + 1; word != words.end(); ++word) {
    const cli::CommandTree* verb = FindCommand(*reached, *word);
    if (verb == nullptr) verb = FindCommand(*reached, word->starts_with('-') ? word->substr(1) : std::string("-").append(*word));
    if (verb == nullptr) {
      cli::Fail(kHelpProgram, NotFound("tusk " + path + " has no verb \"" + *word + "\"; see tusk help " + path));
      return cli::kExitUsage;
    }
    reached = verb;
    *word = verb->name;
    path += " " + verb->name;
  }
  if (wants_json) return cli::PrintTree(*reached);
  // These have one text for all their verbs.
  if (command->name == "config" || command->name == "storagepolicies") words.resize(1);
  words.emplace_back("--help");
  return run(words);
}

int RefuseUnknownCommand(const std::vector<Command>& commands, const std::string& name) {
  std::vector<std::string> names;
  for (const Command& command : commands) names.push_back(command.name);
  if (name.starts_with('-')) names = {"--conf", "--set", "--help", "--version"};
  const auto nearest = Nearest(name, names);
  std::fprintf(stderr, "tusk: unknown %s \"%s\"; %ssee tusk --help\n", name.starts_with('-') ? "flag" : "command", name.c_str(),
               nearest ? ("did you mean \"" + *nearest + "\"? ").c_str() : "");
  return cli::kExitUsage;
}

}  // namespace tusk::cluster
