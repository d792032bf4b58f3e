#include "cluster/users/owned_command.h"

#include <cstdio>
#include <optional>

#include "cluster/users/possessions.h"
#include "common/base/json_writer.h"
#include "common/base/login_name.h"
#include "common/base/try.h"
#include "common/cli/command_line.h"
#include "common/cli/terminal_output.h"
#include "common/net/revoked_user.h"
#include "common/net/token.h"
#include "common/net/wire_security.h"
#include "common/security/token_follower.h"
#include "dfs/client/file_system.h"

namespace tusk::cluster {
namespace {

Status CheckHeir(const config::Config& config, const std::string& heir) {
  TUSK_TRY(net::CheckUserName(heir));
  if (net::WireSecurity::InUse() == nullptr || !net::WireSecurity::InUse()->self().daemon()) return OkStatus();
  TUSK_ASSIGN(const auto options, dfs::ClientOptions::FromConfig(config));
  TUSK_ASSIGN(const net::TokenState tokens, security::FetchTokenState(options.NameNodes()));
  if (!tokens.revoked.contains(net::ToText(net::AllCredentialsOf(heir)))) return OkStatus();
  return InvalidArgument("cannot hand anything over to " + heir + ", who is revoked; choose another user");
}

// Without `json`, the list is printed as text.
Status ListAndGive(const config::Config& config, const std::string& user, const std::optional<std::string>& heir,
                   JsonWriter* json) {
  if (heir) TUSK_TRY(CheckHeir(config, *heir));
  if (heir && user == LoginName()) return InvalidArgument("cannot take everything from " + user + ", as whom this command runs");
  return VisitPossessions(config, user, [&heir, json](const Possession& possession) -> Status {
    if (heir) TUSK_TRY(possession.give(*heir).WithContext("cannot hand over the " + possession.kind + " " + possession.name));
    if (possession.is_part) return OkStatus();
    if (json != nullptr) {
      json->Object("kind", possession.kind, "name", possession.name);
    } else {
      std::printf("%s\t%s\n", possession.kind.c_str(), cli::ListedName(possession.name).c_str());
    }
    return OkStatus();
  });
}

}  // namespace

int RunOwned(const std::vector<std::string>& arguments, const config::Config& config) {
  std::string user;
  std::optional<std::string> heir;
  bool wants_json = false;
  CLI::App app("Lists a user's running jobs, flows, sorted tables, foreign servers, subscriptions, SQL objects and files.",
               "tusk owned");
  app.add_option("USER", user, "The user's name")->required();
  app.add_option("--give-to", heir, "Make this user their owner; flows are paused");
  app.add_flag("--json", wants_json, "For programs");
  app.footer("Examples:\n  tusk owned ann\n  tusk owned ann --give-to bob");
  if (const auto code = cli::Parse(app, arguments)) return *code;
  Status done;
  std::string text;
  JsonWriter json(&text);
  json.Array([&] { done = ListAndGive(config, user, heir, wants_json ? &json : nullptr); });
  if (wants_json && done.ok()) std::printf("%s\n", text.c_str());
  std::fflush(stdout);
  return done.ok() ? cli::kExitOk : cli::Fail("tusk owned", done);
}

}  // namespace tusk::cluster
