// The command line of `tusk sqoop job`, and the file of a saved job.
//
// A job's file has only the words of its command, and never changes. The position of an incremental import is in another file.
// Errors: kInvalidArgument, which never repeats a value; kCorruption.
// Thread: pure functions.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "common/base/result.h"
#include "common/cli/command_tree.h"

namespace tusk::databases {

struct JobCommand {
  // The action is create, exec, show, delete or list.
  std::string action{}, name{};
  // Where the jobs are, below .sqoop in the user's home directory. Each address of --meta-connect has its own directory.
  std::string directory{};
  // The words after the first --.
  std::vector<std::string> words{};
};

Result<JobCommand> ParseJobCommand(const std::vector<std::string>& words);
cli::CommandTree DescribeJobTool();

// Fails if the words have a password, as a flag or in the address.
Status CheckNoPassword(const std::vector<std::string>& words);

// The file has a line with its version, and then the tool's name and its words, each followed by a zero byte.
std::string EncodeJob(const std::vector<std::string>& words);
Result<std::vector<std::string>> DecodeJob(std::string_view bytes);

// Returns the word as a shell reads it.
std::string ShellWord(const std::string& word);

}  // namespace tusk::databases
