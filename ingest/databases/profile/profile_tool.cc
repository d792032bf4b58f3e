#include "ingest/databases/profile/profile_tool.h"

#include <iostream>

#include "common/base/try.h"
#include "common/cli/command_line.h"
#include "ingest/databases/profile/profile.h"

namespace tusk::databases {
namespace {

void DeclareProfileFlags(CLI::App& app, ProfileRequest& request, bool& wants_json) {
  const auto add_repeatable = [&](const std::string& name, std::vector<std::string>& values, const std::string& value,
                                  const std::string& help) {
    app.add_option(name, values, help)->allow_extra_args(false)->type_name(value);
  };
  app.add_option("TABLE", request.table, "A table or view, or an absolute path in the DFS");
  app.add_option("--query", request.query, "A query instead")->type_name("SQL");
  app.add_option("--where", request.where, "Only these rows")->type_name("SQL");
  app.add_option("--columns", request.columns, "Measures only these columns")->type_name("A,B");
  add_repeatable("--key", request.keys, "A,B", "Checks that these columns are unique together, and never NULL");
  add_repeatable("--unique", request.unique, "A,B", "The same, but rows with NULL are left out");
  add_repeatable("--not-null", request.not_null, "A,B", "Checks that these columns are never NULL");
  add_repeatable("--foreign-key", request.references, "SQL", "Checks 'A,B REFERENCES TABLE (X,Y)'");
  add_repeatable("--rule", request.rules, "SQL", "Checks that a condition is false for no row");
  app.add_option("--examples", request.examples, "The violations to show for each check; default: 3")->type_name("N");
  app.add_flag("--json", wants_json, "For programs");
}

}  // namespace

Result<cli::ExitCode> RunProfile(const std::vector<std::string>& words, const config::Config& config) {
  ProfileRequest request;
  bool wants_json = false;
  CLI::App app("", "tusk profile");
  DeclareProfileFlags(app, request, wants_json);
  if (const auto code = cli::Parse(app, words)) return static_cast<cli::ExitCode>(*code);
  if (request.table.empty() == request.query.empty()) return InvalidArgument("give either a table or --query");
  if (request.examples < 0) return InvalidArgument("--examples wants 0 or more");
  TUSK_ASSIGN(const auto gateway, ConnectToGateway(config));
  TUSK_ASSIGN(const Profile profile, TakeProfile(*gateway, request));
  std::cout << (wants_json ? ProfileJson(profile) : ProfileText(profile));
  return profile.has_violations() ? cli::kExitFindings : cli::kExitOk;
}

cli::CommandTree DescribeProfileTool() {
  ProfileRequest request;
  bool wants_json = false;
  CLI::App app("", "tusk profile");
  DeclareProfileFlags(app, request, wants_json);
  app.set_help_flag();
  app.footer(
      "Each check can be given several times. The exit code is 4 if one fails.\n\n"
      "Example:\n  tusk profile orders --key id --not-null customer --rule 'amount >= 0'\n");
  return cli::TreeOf(app);
}

}  // namespace tusk::databases
