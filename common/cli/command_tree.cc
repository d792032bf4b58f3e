#include "common/cli/command_tree.h"

#include <CLI/CLI.hpp>
#include <algorithm>
#include <iterator>
#include <utility>

namespace tusk::cli {
namespace {

struct Question {
  bool asked = false;
  std::optional<CommandTree> answer;
};
Question question;

template <typename T>
void Append(std::vector<T>& to, std::vector<T> from) {
  to.insert(to.end(), std::make_move_iterator(from.begin()), std::make_move_iterator(from.end()));
}

bool TakesSeveral(const CLI::Option& option) { return option.get_expected_max() == CLI::detail::expected_max_vector_size; }

// "{alive,aside,dead}", as the library names the type of an option that takes nothing else; a NAME in front of it may stay.
std::vector<std::string> ChoicesOf(const std::string& type) {
  const size_t begin = type.find('{');
  const size_t end = type.find('}', begin);
  std::vector<std::string> choices;
  if (begin == std::string::npos || end == std::string::npos) return choices;
  for (size_t at = begin + 1; at <= end;) {
    const size_t next = std::min(type.find(',', at), end);
    choices.push_back(type.substr(at, next - at));
    at = next + 1;
  }
  return choices;
}

std::string ValueName(const CLI::Option& option) {
  const std::string type = option.get_type_name();  // none of a flag
  return type.substr(0, type.find_first_of(":{ "));
}

}  // namespace

CommandTree TreeOf(const CLI::App& app) {
  CommandTree tree{.name = app.get_name(), .about = app.get_description()};
  // The library hands a footer down to all commands below; examples belong to the command that they were written for.
  if (app.get_parent() == nullptr || app.get_parent()->get_footer() != app.get_footer()) tree.examples = app.get_footer();
  for (const CLI::Option* option : app.get_options()) {
    if (option->get_group().empty() && option->get_description().empty()) continue;
    const std::vector<std::string> choices = ChoicesOf(option->get_type_name());
    if (option->get_positional()) {
      const std::string type = ValueName(*option);
      const bool says_more = !type.empty() && type != "TEXT" && choices.empty();
      tree.words.push_back({.name = says_more ? type : option->get_single_name(),
                            .help = option->get_description(),
                            .required = option->get_required(),
                            .several = TakesSeveral(*option),
                            .choices = choices});
      if (!option->nonpositional()) continue;
    }
    CommandFlag flag{.value = ValueName(*option), .help = option->get_description(), .choices = choices};
    for (const std::string& name : option->get_lnames()) flag.names.push_back("--" + name);
    for (const std::string& name : option->get_snames()) flag.names.push_back("-" + name);
    tree.flags.push_back(std::move(flag));
  }
  for (const CLI::App* command : app.get_subcommands([](const CLI::App*) { return true; })) {
    CommandTree below = TreeOf(*command);
    if (!below.name.empty()) {
      tree.commands.push_back(std::move(below));
      continue;
    }
    // The library keeps a group of options as a command without a name, which has a --help of its own.
    std::erase_if(below.flags, [](const CommandFlag& flag) { return flag.names.front() == "--help"; });
    Append(tree.flags, std::move(below.flags));
    Append(tree.words, std::move(below.words));
  }
  return tree;
}

std::optional<CommandTree> AskForTree(const std::function<void()>& run) {
  question = {.asked = true, .answer = std::nullopt};
  run();
  question.asked = false;
  return std::exchange(question.answer, std::nullopt);
}

bool IsAskedForTree() { return question.asked; }

void ShowTree(CommandTree tree) {
  if (!question.answer) {
    question.answer = std::move(tree);
    return;
  }
  CommandTree& all = *question.answer;
  if (all.name.empty()) all.name = tree.name;
  if (all.about.empty()) all.about = tree.about;
  if (all.examples.empty()) all.examples = tree.examples;
  Append(all.flags, std::move(tree.flags));
  Append(all.words, std::move(tree.words));
  Append(all.commands, std::move(tree.commands));
}

}  // namespace tusk::cli
