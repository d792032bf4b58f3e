// tusk_sqoop: the program behind `tusk sqoop`. It is separate because `tusk` does not link the client libraries of databases.
#include <algorithm>
#include <csignal>
#include <cstdlib>
#include <cstring>
#include <fstream>
#include <iostream>

#include "common/base/try.h"
#include "common/cli/tree_json.h"
#include "common/config/usual_file.h"
#include "common/security/use_security.h"
#include "dfs/protocol/settings.h"
#include "ingest/databases/export/export_tool.h"
#include "ingest/databases/export/job_tool.h"
#include "ingest/databases/export/query_tools.h"
#include "ingest/databases/import/import_tool.h"
#include "ingest/databases/profile/profile_tool.h"
#include "ingest/databases/sqoop/tool.h"
#include "ingest/databases/verify/verify_tool.h"
#include "sqlgateway/values/protocol/settings.h"

namespace tusk::databases {
namespace {

constexpr Tool kTools[] = {
    {"import", "Copies a table or a query into a table or a directory, all or nothing", RunImport, DescribeImportTool},
    {"import-all-tables", "Copies all tables of a database from one snapshot", RunImportAllTables, DescribeImportAllTablesTool},
    {"verify", "Proves that tables equal their source database, and names the rows that differ", RunVerify, DescribeVerifyTool,
     true},
    {"export", "Copies a table or a directory into a table of a database, all or nothing", RunExport, DescribeExportTool},
    {"job", "Saves an import or an export under a name, and runs it", RunJob, DescribeJobTool},
    {"eval", "Runs one statement in a database", RunEval, DescribeEvalTool},
    {"list-tables", "Prints the tables of a database", RunListTables, DescribeListTool},
    {"list-databases", "Prints the databases of a server", RunListDatabases, DescribeListTool},
    {"profile", "Measures the columns of a table or query, and checks its keys and rules", RunProfile, DescribeProfileTool, true},
};

std::string ToolCommand(const Tool& tool) { return (tool.is_own_command ? "tusk " : "tusk sqoop ") + std::string(tool.name); }

void PrintTools() {
  std::cout << "Copies data between databases and Tusk.\n\nusage: tusk sqoop TOOL [--options-file PATH] FLAG...\n\n";
  for (const Tool& tool : kTools) {
    std::string left = "  " + std::string(tool.name);
    left.resize(22, ' ');
    if (!tool.is_own_command) std::cout << left << tool.summary << '\n';
  }
  std::cout << "\n`tusk sqoop TOOL --help` lists a tool's flags.\n\nExample:\n"
               "  tusk sqoop import --connect jdbc:postgresql://db/shop --username ann -P --table orders --hive-import\n";
}

void PrintToolHelp(const Tool& tool) {
  const auto print = [](std::string left, const std::string& help) {
    left.resize(std::max<size_t>(left.size(), 31), ' ');
    std::cout << "  " << left << ' ' << help << '\n';
  };
  const cli::CommandTree tree = tool.describe();
  std::cout << tool.summary << ".\n\nusage: " << ToolCommand(tool) << " FLAG...\n\n";
  for (const cli::CommandWord& word : tree.words) print(word.name, word.help);
  for (const cli::CommandFlag& flag : tree.flags) print(flag.names.front() + " " + flag.value, flag.help);
  if (!tree.examples.empty()) std::cout << '\n' << tree.examples;
}

// `command` is sqoop, or a tool that is a command of its own.
cli::CommandTree DescribeTools(const std::string& command) {
  cli::CommandTree sqoop;
  for (const Tool& tool : kTools) {
    cli::CommandTree tree = tool.describe();
    tree.name = tool.name;
    if (tool.name == command) return tree;
    tree.about = tool.summary;
    if (!tool.is_own_command) sqoop.commands.push_back(std::move(tree));
  }
  return sqoop;
}

Result<std::string> ReadOptionsFile(const std::string& path) {
  constexpr size_t kMaxBytes = 1 << 20;
  std::ifstream file(path);
  std::string text(kMaxBytes, '\0');
  file.read(text.data(), kMaxBytes);
  if (!file.eof())
    return InvalidArgument("cannot read the options file " + path + "; it must be a local file of less than 1 MiB");
  text.resize(static_cast<size_t>(file.gcount()));
  return text;
}

// `tusk` hands the words over in the environment, which other users cannot read.
void TakeHiddenWords(std::vector<std::string>& words) {
  for (int number = 0;; ++number) {
    const std::string name = "TUSK_SQOOP_WORD_" + std::to_string(number);
    char* const word = std::getenv(name.c_str());
    if (word == nullptr) return;
    std::memset(word, 0, words.emplace_back(word).size());
    ::unsetenv(name.c_str());
  }
}

int FailTool(const std::string& command, const Status& status) {
  const int code = cli::Fail(command, status);
  return status.code() == Code::kInvalidArgument ? cli::kExitUsage : code;
}

int RunSqoop(std::vector<std::string> given) {
  if (cli::AsksToDescribe(given)) return cli::PrintTree(DescribeTools(given[1]));
  config::Config::Sources sources{.file = config::UsualFile(), .allow_unknown_sections = true};
  for (; given.size() >= 2 && given[0] == "--set"; given.erase(given.begin(), given.begin() + 2)) {
    const size_t equals = given[1].find('=');
    sources.flags.emplace_back(given[1].substr(0, equals), given[1].substr(equals + 1));
  }
  auto words = ExpandOptionsFiles(given, ReadOptionsFile);
  if (!words.ok()) return FailTool("tusk sqoop", words.status());
  if (words->size() == 2 && words->front() == "help") *words = {words->back(), "--help"};
  if (words->empty() || words->front() == "help" || words->front() == "--help" || words->front() == "-h") {
    PrintTools();
    return words->empty() ? cli::kExitUsage : cli::kExitOk;
  }
  const std::string name = words->front();
  const auto* const tool = std::ranges::find(kTools, name, &Tool::name);
  if (tool == std::end(kTools)) {
    return FailTool("tusk sqoop", InvalidArgument((name.starts_with('-') ? "the tool must come before the flags"
                                                                         : "the tool " + name + " is not supported") +
                                                  "; tusk sqoop help lists the tools"));
  }
  if (words->back() == "--help") {
    PrintToolHelp(*tool);
    return cli::kExitOk;
  }
  const auto config = security::LoadAndUse({sql::kSqlSettings, dfs::kDfsSettings}, sources);
  if (!config.ok()) return FailTool(ToolCommand(*tool), config.status());
  const auto code = tool->run({words->begin() + 1, words->end()}, *config);
  return code.ok() ? *code : FailTool(ToolCommand(*tool), code.status());
}

}  // namespace
}  // namespace tusk::databases

int main(int argc, char** argv) {
  std::vector<std::string> words(argv + (argc > 0 ? 1 : 0), argv + argc);
  // Any word may hold a password, and `ps` shows this memory.
  for (int i = 1; i < argc; ++i) std::memset(argv[i], 0, std::strlen(argv[i]));
  tusk::databases::TakeHiddenWords(words);
  // Some drivers write to a connection that was cut without suppressing this signal.
  std::signal(SIGPIPE, SIG_IGN);
  return tusk::databases::RunSqoop(std::move(words));
}
