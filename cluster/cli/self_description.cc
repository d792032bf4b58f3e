#include "cluster/cli/self_description.h"

#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstdio>
#include <cstdlib>
#include <fstream>
#include <iostream>

#include "cluster/cli/command_trees.h"
#include "cluster/cli/completion.h"
#include "cluster/cli/generic_options.h"
#include "cluster/cli/live_values.h"
#include "cluster/cli/load_config.h"
#include "cluster/cli/manual_page.h"
#include "common/cli/command_tree.h"
#include "common/cli/exit_code.h"
#include "common/config/usual_file.h"

namespace tusk::cluster {
namespace {

void OfferFlag(const cli::CommandFlag& flag, cli::CommandTree& command) {
  if (std::ranges::count(command.flags, flag.names, &cli::CommandFlag::names) == 0) command.flags.push_back(flag);
}

void OfferFlagInAllVerbs(const cli::CommandFlag& flag, cli::CommandTree& command) {
  OfferFlag(flag, command);
  for (cli::CommandTree& verb : command.commands) OfferFlagInAllVerbs(flag, verb);
}

}  // namespace

int ShowCompletions(const std::vector<Command>& commands, Arguments words) {
  ::alarm(3);  // nobody waits longer for a cluster that does not answer
  if (!words.empty() && words.front() == "--") words.erase(words.begin());
  if (words.size() > 1 && words.front() == "help") words.erase(words.begin());
  if (words.empty()) words.emplace_back();
  cli::CommandTree program = TreeOfProgram(commands);
  const Arguments before(words.begin(), words.end() - 1);
  const auto take = [](const Arguments& from, const char* file) {
    auto taken = TakeGenericOptions(from, file);
    return taken.ok() ? std::move(*taken) : GenericOptions{};  // one that is being typed
  };
  GenericOptions options = take(before, std::getenv("TUSK_CONF"));
  std::string name;
  for (size_t i = 0; i < commands.size() && !options.rest.empty(); ++i) {
    if (commands[i].name != options.rest.front()) continue;
    cli::CommandTree& command = program.commands[i];
    const auto tree = TreeOfCommand(commands[i]);
    if (!tree.ok()) return cli::Fail("tusk complete", tree.status());
    command = *tree;
    command.name = commands[i].name;
    name = command.name;
    for (const cli::CommandFlag& flag : program.flags) {
      if (flag.names.front() == "--conf") OfferFlagInAllVerbs(flag, command);
      if (flag.names.front() == "--set" && TakesGenericOptions(name)) OfferFlag(flag, command);
    }
    const Arguments behind(options.rest.begin() + 1, options.rest.end());
    options = take(behind, options.config_file.c_str());
    if (const auto file = TakeConfFlag(LinkedTreeOf(commands[i]), &options.rest); file.ok() && *file)
      options.config_file = **file;
    break;
  }
  program.commands.push_back({.name = "help", .about = "The help of a command"});
  Completion completion = Complete(program, words);
  // Only in `tusk config` is a NAME that of a setting, and a PATH of `tusk coord` is not in the DFS.
  const bool is_homonym = completion.value_name == "NAME" ? name != "config" : completion.value_name == "PATH" && name == "coord";
  if (!completion.value_name.empty() && !is_homonym) {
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
    const auto tree = TreeOfCommand(command);
    if (!tree.ok()) return cli::Fail("tusk manual", tree.status());
    pages.push_back(PageOfCommand(*tree, command.daemon || command.name == "ingest" ? 8 : 1));
  }
  for (const ManualPage& page : pages) {
    const std::string path = arguments[0] + "/" + page.name + "." + std::to_string(page.section);
    std::ofstream file(path);
    file << page.text;
    file.close();
    if (!file) return cli::Fail("tusk manual", FromErrno(errno, "cannot write " + path));
  }
  return cli::kExitOk;
}

}  // namespace tusk::cluster
