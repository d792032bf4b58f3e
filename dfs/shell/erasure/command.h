// `tusk ec`: sets and shows the erasure coding policies of directories, with its own verbs and with those of `hdfs ec`.
//
// Thread: main.
#pragma once

#include <optional>
#include <ostream>
#include <string>
#include <vector>

#include "common/cli/command_tree.h"
#include "dfs/shell/erasure/status.h"
#include "dfs/shell/shell.h"

namespace tusk::dfs::shell {

struct ErasureSession {
  Shell::Connect connect;
  Shell::ConnectAdmin connect_admin;
  // The client's own settings. They stand in for the NameNode's, which only the superuser may see.
  EncodingRules rules;
  int64_t now_ms = 0;
  std::ostream& out;
  std::ostream& err;
};

// Returns the exit code (common/cli/exit_code.h).
int RunErasureCommand(const std::vector<std::string>& args, const ErasureSession& session);

// These two are the part for a first argument such as -setPolicy.
int RunHdfsErasureVerb(const std::vector<std::string>& args, const ErasureSession& session);
cli::CommandTree HdfsErasureVerbs();

// Sets or removes the policy of the directory that `word` names. A warning goes to `err` if the cluster is too small for it.
// Returns a sentence about what happens next.
Result<std::string> ChangeErasurePolicy(const ErasureSession& session, const std::string& word, std::optional<ErasureCode> code);
Result<ErasurePolicy> FindErasurePolicy(const ErasureSession& session, const std::string& word);
// Prints the message and returns the exit code. kInvalidArgument is a wrong command line.
int FailErasureCommand(const ErasureSession& session, const Status& status);
Result<UsableNodes> AskUsableNodes(const ErasureSession& session);

}  // namespace tusk::dfs::shell
