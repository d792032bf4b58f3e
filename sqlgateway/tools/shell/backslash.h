// Backslash commands, as psql has them.
//
// Thread: main.
#pragma once

#include <string>

#include "sqlgateway/tools/shell/session.h"

namespace tusk::sql::shell {

Next RunBackslash(Session& session, const ScriptPart& part, const std::string& file, const CopyStreams& streams);

// \copy (copy_files.cc).
Next CopyFiles(Session& session, const std::string& arguments, const Origin& origin, const CopyStreams& streams);

// \? and \h (statement_help.cc). Nothing: there is no such statement.
std::string CommandHelp();
std::string StatementHelp(const std::string& words);

}  // namespace tusk::sql::shell
