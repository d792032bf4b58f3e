#include "cluster/cli/completion.h"

#include <algorithm>
#include <string_view>

namespace tusk::cluster {
namespace {

std::string_view Bare(std::string_view word) { return word.substr(std::min(word.find_first_not_of('-'), word.size())); }

std::string FirstLine(const std::string& text) { return text.substr(0, text.find('\n')); }

const cli::CommandFlag* FindFlag(const cli::CommandTree& tree, std::string_view word) {
  const auto found = std::find_if(tree.flags.begin(), tree.flags.end(), [&](const cli::CommandFlag& flag) {
    return std::any_of(flag.names.begin(), flag.names.end(), [&](const std::string& name) { return Bare(name) == Bare(word); });
  });
  return found == tree.flags.end() ? nullptr : &*found;
}

std::vector<Candidate> AsCandidates(const std::vector<std::string>& texts) {
  std::vector<Candidate> candidates;
  for (const std::string& text : texts) candidates.push_back({text});
  return candidates;
}

// Where the words so far have led.
struct Place {
  const cli::CommandTree* command = nullptr;
  const cli::CommandFlag* waits_for_value = nullptr;
  std::vector<std::string> words = {};  // of the command: neither flags nor their values
  bool flags_ended = false;             // by --
};

Place Walk(const cli::CommandTree& tree, const std::vector<std::string>& words) {
  Place place{.command = &tree};
  for (size_t i = 0; i + 1 < words.size(); ++i) {
    const std::string& word = words[i];
    if (place.waits_for_value != nullptr) {
      place.waits_for_value = nullptr;
    } else if (word == "--") {
      place.flags_ended = true;
    } else if (const cli::CommandTree* command = place.words.empty() ? FindCommand(*place.command, word) : nullptr) {
      place.command = command;
    } else if (!place.flags_ended && word.size() > 1 && word[0] == '-') {
      const cli::CommandFlag* flag = FindFlag(*place.command, word);  // none for --flag=value, which has its value
      if (flag != nullptr && !flag->value.empty()) place.waits_for_value = flag;
    } else {
      place.words.push_back(word);
    }
  }
  return place;
}

// The name of the word that comes next; a last word that may be repeated stands for all further ones.
Completion NextWord(const Place& place, const std::string& begun) {
  const cli::CommandTree& command = *place.command;
  const size_t index = place.words.size();
  if (command.word_name) {
    std::vector<std::string> all = place.words;
    all.push_back(begun);
    return {.value_name = command.word_name(index, all)};
  }
  if (command.words.empty()) return {};
  const cli::CommandWord& word = command.words[std::min(index, command.words.size() - 1)];
  if (index >= command.words.size() && !word.several) return {};
  if (!word.choices.empty()) return {.candidates = Beginning(begun, AsCandidates(word.choices))};
  return {.value_name = word.name};
}

}  // namespace

const cli::CommandTree* FindCommand(const cli::CommandTree& tree, std::string_view word) {
  const auto lists = [](std::string_view verb) { return verb == "ls" || verb == "list"; };
  const auto found = std::find_if(tree.commands.begin(), tree.commands.end(), [&](const cli::CommandTree& command) {
    return command.name == word || (lists(command.name) && lists(word)) ||
           (command.name.starts_with('-') && word.starts_with('-') && Bare(command.name) == Bare(word));
  });
  return found == tree.commands.end() ? nullptr : &*found;
}

bool IsUnclaimedFlag(const cli::CommandTree& command, const std::vector<std::string>& words) {
  const Place place = Walk(command, words);
  if (place.waits_for_value != nullptr || place.flags_ended || place.command->name == "streaming") return false;
  for (size_t i = 0; i < std::min(place.words.size(), place.command->words.size()); ++i) {
    const std::string& name = place.command->words[i].name;
    if (name == "binary" || name == "COMMAND" || name == "WORDS") return false;
  }
  return FindFlag(*place.command, words.back()) == nullptr;
}

std::vector<Candidate> Beginning(const std::string& begun, std::vector<Candidate> all) {
  const bool dashed = begun.starts_with('-');
  std::erase_if(all, [&](const Candidate& candidate) {
    if (!dashed) return !candidate.text.starts_with(begun);
    return !candidate.text.starts_with('-') || !Bare(candidate.text).starts_with(Bare(begun));
  });
  return all;
}

Completion Complete(const cli::CommandTree& command, const std::vector<std::string>& words) {
  const std::string begun = words.empty() ? "" : words.back();
  const Place place = Walk(command, words);
  if (place.waits_for_value != nullptr) {
    if (place.waits_for_value->choices.empty()) return {.value_name = place.waits_for_value->value};
    return {.candidates = Beginning(begun, AsCandidates(place.waits_for_value->choices))};
  }
  std::vector<Candidate> known;
  if (place.words.empty()) {
    for (const cli::CommandTree& next : place.command->commands) known.push_back({next.name, FirstLine(next.about)});
  }
  const bool flag = begun.starts_with('-') && !place.flags_ended;
  if (flag) {
    for (const cli::CommandFlag& each : place.command->flags) {
      if (!each.names.empty()) known.push_back({each.names.front(), FirstLine(each.help)});
    }
  }
  Completion completion = flag ? Completion{} : NextWord(place, begun);
  std::vector<Candidate> fitting = Beginning(begun, std::move(known));
  completion.candidates.insert(completion.candidates.begin(), fitting.begin(), fitting.end());
  return completion;
}

}  // namespace tusk::cluster
