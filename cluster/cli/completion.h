// What may come next on a command line that somebody is typing. Thread: pure functions.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "common/cli/command_tree.h"

namespace tusk::cluster {

struct Candidate {
  std::string text;
  std::string help = {};
};

struct Completion {
  std::vector<Candidate> candidates = {};  // that begin as the last word does
  // What else may stand there, which the tree does not know: "PATH", "job", "FILE"; empty: nothing.
  std::string value_name = {};
};

// `words` come after the command's own name; the last one is being typed and may be empty. Dashes are as the user likes them:
// -fi finds --files.
Completion Complete(const cli::CommandTree& command, const std::vector<std::string>& words);

// Returns the verb of `tree` that the word names, or null.
const cli::CommandTree* FindCommand(const cli::CommandTree& tree, std::string_view word);

// Whether the last word stands where a flag can, and the command has no such flag. A flag's value is claimed, and so is what follows
// `--` or a program that the command runs.
bool IsUnclaimedFlag(const cli::CommandTree& command, const std::vector<std::string>& words);

// Those of `all` that begin with `begun`, dashes apart.
std::vector<Candidate> Beginning(const std::string& begun, std::vector<Candidate> all);

}  // namespace tusk::cluster
