#include "cluster/cli/login_command.h"

#include <unistd.h>

#include <cstdio>
#include <iostream>

#include "common/base/login_name.h"
#include "common/base/time_text.h"
#include "common/cli/command_line.h"
#include "common/http/https_client.h"
#include "common/login/kerberos.h"
#include "common/login/web_login.h"
#include "common/net/wire_security.h"
#include "common/security/settings.h"
#include "common/security/token_follower.h"
#include "common/security/use_security.h"
#include "common/text/ascii.h"
#include "common/text/base64.h"
#include "dfs/client/file_system.h"
#include "dfs/protocol/settings.h"

namespace tusk::cluster {
namespace {

std::string ReadLoginPassword(const std::string& user) {
  if (::isatty(STDIN_FILENO) == 1) {
    const char* const typed = ::getpass(("Password or JWT of " + user + ": ").c_str());
    return typed == nullptr ? "" : typed;
  }
  std::string line;
  std::getline(std::cin, line);
  if (line.ends_with('\r')) line.pop_back();
  return line;
}

// An empty `authorization` stands for Kerberos.
Result<http::ClientResponse> AskForToken(const net::Endpoint& server, std::string authorization, const config::Config& config) {
  if (authorization.empty()) {
    TUSK_ASSIGN(const std::string ticket, login::NegotiateToken(server.host));
    authorization = "Negotiate " + text::ToBase64(ticket);
  }
  TUSK_ASSIGN(const auto client, http::HttpsClient::Make(server, config.Get(security::kAuthorities), {}));
  auto response = client->Send({.method = "POST", .target = login::kTokenPath, .headers = {{"Authorization", authorization}}});
  if (response.status().code() == Code::kPermissionDenied)
    return login::Denied(response.status().message() + " in security.authorities");
  return response;
}

Status LogInAndKeepToken(const std::string& user, const std::string& file, const config::Config& config) {
  if (file.empty()) return InvalidArgument("the token needs a place; set security.token_file, or give --file");
  TUSK_ASSIGN(const auto client, dfs::ClientOptions::FromConfig(config));
  TUSK_ASSIGN(const net::Endpoint pages, net::ParseEndpoint(config.Get(dfs::kNameNodeHttpAddress), 9870));
  const std::string basic = user.empty() ? "" : "Basic " + text::ToBase64(user + ":" + ReadLoginPassword(user));
  Result<http::ClientResponse> response = Unavailable("dfs.namenode_address names no NameNode");
  // A refusal is not repeated elsewhere, because directories lock an account after a few.
  for (const net::Endpoint& namenode : client.NameNodes()) {
    if (!response.ok() || response->status == 503) response = AskForToken({namenode.host, pages.port}, basic, config);
  }
  TUSK_TRY(response.status());
  if (response->status != 200) return login::Denied("the NameNode refuses the login: " + std::string(text::Trim(response->body)));
  TUSK_ASSIGN(const net::Token token, net::ParseToken(text::Trim(response->body)));
  TUSK_TRY(security::WriteSecretFile(file, response->body));
  std::printf("logged in as %s until %s; the token is in %s\n", token.identity.user.c_str(),
              TimeText(token.identity.expires_s * 1000, "%Y-%m-%d %H:%M UTC", true).c_str(), file.c_str());
  return OkStatus();
}

}  // namespace

int RunLogin(const Arguments& arguments, const config::Config& config) {
  std::string user, file = config.Get(security::kTokenFile);
  CLI::App app("Gets a token for your Kerberos ticket, your directory's password or a JWT.", "tusk login");
  app.add_option("USER", user, "Log in with this name and a password or JWT, from the terminal or the standard input");
  app.add_option("--file", file, "Where the token is written; default: security.token_file");
  app.footer("Examples:\n  tusk login\n  tusk login ann --file ann.token");
  if (const auto code = cli::Parse(app, arguments)) return *code;
  const Status done = LogInAndKeepToken(user, file, config);
  return done.ok() ? cli::kExitOk : cli::Fail(app.get_name(), done);
}

Status UseLogins(const config::Config& config) {
  const net::WireSecurity* const wire = net::WireSecurity::InUse();
  const auto revoke = [config](const net::Identity& token) -> Status {
    TUSK_ASSIGN(const auto client, dfs::ClientOptions::FromConfig(config));
    return security::RevokeToken(client.NameNodes(), token);
  };
  TUSK_ASSIGN(const auto logins, login::Logins::Make(config, {wire == nullptr ? std::nullopt : wire->secret(),
                                                              {LoginName(), config.Get(dfs::kClientUser)},
                                                              revoke}));
  login::Logins::Use(logins);
  if (logins != nullptr) login::UseWebLogins(*logins);
  return OkStatus();
}

}  // namespace tusk::cluster
