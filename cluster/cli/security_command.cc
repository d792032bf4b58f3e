#include "cluster/cli/security_command.h"

#include <algorithm>
#include <array>
#include <cstdio>
#include <ctime>
#include <filesystem>
#include <iostream>
#include <set>

#include "cluster/cli/hadoop_client_files.h"
#include "common/base/json_writer.h"
#include "common/base/login_name.h"
#include "common/base/try.h"
#include "common/cli/command_line.h"
#include "common/cli/duration_flag.h"
#include "common/login/delegation_token.h"
#include "common/login/named_users.h"
#include "common/net/cancelled_token.h"
#include "common/net/revoked_user.h"
#include "common/net/wide_aes.h"
#include "common/net/wire_security.h"
#include "common/security/issued_tokens.h"
#include "common/security/make_files.h"
#include "common/security/s3_keys.h"
#include "common/security/settings.h"
#include "common/security/token_follower.h"
#include "common/security/use_security.h"
#include "common/storage/disk.h"
#include "dfs/client/file_system.h"
#include "dfs/protocol/user_path.h"

namespace tusk::cluster {
namespace {

constexpr std::string_view kSecurityProgram = "tusk security";

struct SecurityFlags {
  std::string directory, user, file, hadoop, token_id, renewed = "daemon";
  std::vector<std::string> hosts;
  bool daemon = false, json = false, exact = false, s3 = false;
  int token_days = 30, certificate_days = 825;
};

int Tell(const Result<security::FileSettings>& made) {
  if (!made.ok()) return cli::Fail(kSecurityProgram, made.status());
  std::printf("[security]\n");
  for (const auto& [name, path] : *made) std::printf("%s = \"%s\"\n", name.substr(name.find('.') + 1).c_str(), path.c_str());
  return cli::kExitOk;
}

// Where the secret lies, so does all else.
std::string FolderOf(const SecurityFlags& flags, const config::Config& config) {
  if (!flags.directory.empty()) return std::filesystem::absolute(flags.directory).lexically_normal().string();
  const std::string secret = config.Get(security::kSecretFile);
  return std::filesystem::path(secret.empty() ? config.Get(security::kCertificate) : secret).parent_path().string();
}

int GiveToken(const SecurityFlags& flags, const config::Config& config) {
  const std::string folder = FolderOf(flags, config);
  auto token = security::MakeToken(folder, flags.user, flags.token_days);
  if (!token.ok()) return cli::Fail(kSecurityProgram, token.status());
  if (flags.file.empty()) {
    std::printf("%s\n", token->c_str());
    return cli::kExitOk;
  }
  const Status written = security::WriteSecretFile(flags.file, *token + "\n");
  return written.ok() ? cli::kExitOk : cli::Fail(kSecurityProgram, written);
}

Result<net::Token> OwnOrNewToken(const SecurityFlags& flags, bool has_days, const config::Config& config) {
  const std::string own = config.Get(security::kTokenFile);
  TUSK_ASSIGN(const std::string text, own.empty() ? security::MakeToken(FolderOf(flags, config), flags.user, flags.token_days)
                                                  : security::ReadSecretFile(security::kTokenFile, own));
  TUSK_ASSIGN(const net::Token token, net::ParseToken(text));
  if (token.identity.user != flags.user || (has_days && !own.empty()))
    return InvalidArgument("these credentials follow from your token, so they are for " + token.identity.user +
                           ", and end with it");
  return token;
}

Status GiveS3Keys(const SecurityFlags& flags, bool has_days, const config::Config& config) {
  if (config.Get(security::kTokenFile).empty() && FolderOf(flags, config).empty())
    return FailedPrecondition("this cluster is not secured, so its access key is a user's name, and any secret key will do");
  TUSK_ASSIGN(const net::Token token, OwnOrNewToken(flags, has_days, config));
  const std::string keys = "[default]\n# These keys end with the token " + net::ToText(token.identity) +
                           "\naws_access_key_id = " + security::S3AccessKeyOf(token.identity) +
                           "\naws_secret_access_key = " + security::S3SecretKeyOf(token) + "\n";
  if (flags.file.empty()) {
    std::printf("%s", keys.c_str());
    return OkStatus();
  }
  std::error_code error;
  if (std::filesystem::exists(flags.file, error))
    return AlreadyExists(flags.file + " exists, and may have other keys; remove it or name a new file");
  return security::WriteSecretFile(flags.file, keys);
}

Status GiveHadoopFiles(const SecurityFlags& flags, bool has_days, const config::Config& config) {
  const std::string directory = std::filesystem::absolute(flags.hadoop);
  std::error_code error;
  if (!std::filesystem::exists(directory + "/" + kHadoopTokenFile, error) && !std::filesystem::is_empty(directory, error) &&
      !error)
    return AlreadyExists(directory + " has other files, which would be overwritten; name a new directory");
  TUSK_ASSIGN(const net::Token token, OwnOrNewToken(flags, has_days, config));
  std::filesystem::create_directories(directory, error);
  if (error) return FromErrno(error.value(), "cannot make the directory " + directory);
  return WriteHadoopClientFiles(config, {directory, token});
}

// Connections are secured from here on.
Result<std::vector<net::Endpoint>> TokenRegistryOf(const config::Config& config) {
  TUSK_TRY(security::Use(config));
  if (net::WireSecurity::InUse() == nullptr)
    return FailedPrecondition("this cluster is not secured, so it has no tokens; use a configuration with security.secret_file");
  TUSK_ASSIGN(const auto dfs, dfs::ClientOptions::FromConfig(config));
  return dfs.NameNodes();
}

Result<net::Identity> TokenToRevoke(const SecurityFlags& flags) {
  std::string text = flags.token_id;
  if (!flags.file.empty()) {
    TUSK_ASSIGN(text, storage::ReadFile(storage::Disk::Posix(), flags.file, 1 << 20));
    if (const auto tokens = login::ParseTokenFile(text); tokens.ok() && !tokens->empty()) {
      if (std::ranges::count(*tokens, tokens->front().identifier, &login::HadoopToken::identifier) != std::ssize(*tokens))
        return InvalidArgument(flags.file + " has several delegation tokens; name a file with one");
      TUSK_ASSIGN(const login::DelegationId id, login::DecodeDelegationId(tokens->front().identifier));
      return login::LoginOf(id).token;
    }
    text.erase(text.find_last_not_of("\r\n ") + 1);
  }
  if (const auto token = net::ParseToken(text); token.ok()) return token->identity;
  if (const auto id = net::ParseIdentity(text); id.ok() && !id->daemon()) return id;
  return InvalidArgument(
      "name a token by its ID, such as tusk:user:1767225600:ann, or with --file; `tusk security tokens` lists IDs");
}

Status RevokeNamedToken(const SecurityFlags& flags, const config::Config& config) {
  TUSK_ASSIGN(const net::Identity token, TokenToRevoke(flags));
  TUSK_ASSIGN(const auto namenodes, TokenRegistryOf(config));
  TUSK_TRY(security::RevokeToken(namenodes, token).WithContext("cannot revoke " + net::ToText(token)));
  std::printf("revoked %s\n", net::ToText(token).c_str());
  return OkStatus();
}

Result<std::vector<std::string>> UsersToRevoke(const SecurityFlags& flags, const config::Config& config) {
  if (flags.exact) {
    TUSK_TRY(net::CheckUserName(flags.user));
    return std::vector{flags.user};
  }
  auto users = login::UsersNamed(config, flags.user);
  if (users.ok() || !net::CheckUserName(flags.user).ok()) return users;
  return InvalidArgument(users.status().message() + ", or add --exact if tokens or certificates have this very name");
}

Status RevokeNamedUser(const SecurityFlags& flags, const config::Config& config) {
  TUSK_ASSIGN(const std::vector<std::string> users, UsersToRevoke(flags, config));
  if (std::ranges::count(users, LoginName()) > 0)
    return InvalidArgument("cannot revoke " + LoginName() + ", as whom this command runs");
  TUSK_ASSIGN(const auto namenodes, TokenRegistryOf(config));
  for (const std::string& user : users) {
    TUSK_TRY(security::RevokeToken(namenodes, net::AllCredentialsOf(user)).WithContext("cannot revoke " + user));
    std::printf("revoked all credentials of %s\n", user.c_str());
  }
  return OkStatus();
}

std::string TokenExpiryText(const net::Identity& token) {
  if (token == net::AllCredentialsOf(token.user)) return "(all credentials)";
  const std::time_t seconds = token.expires_s;
  std::tm time{};
  std::array<char, 32> text{};
  if (net::IsJobToken(token) || ::gmtime_r(&seconds, &time) == nullptr) return "with its job";
  return {text.data(), std::strftime(text.data(), text.size(), "%Y-%m-%dT%H:%M:%SZ", &time)};
}

Status ListTokens(const std::string& directory, bool wants_json, const config::Config& config) {
  TUSK_ASSIGN(const auto namenodes, TokenRegistryOf(config));
  TUSK_ASSIGN(const net::TokenState state, security::FetchTokenState(namenodes));
  TUSK_ASSIGN(auto tokens, security::ReadIssuedTokens(directory));
  std::set<std::string> issued_elsewhere = state.revoked;
  for (const net::Identity& token : tokens) issued_elsewhere.erase(net::ToText(token));
  for (const std::string& id : issued_elsewhere) {
    TUSK_ASSIGN(tokens.emplace_back(), net::ParseIdentity(id));
  }
  std::erase_if(tokens, net::IsCancellation);
  constexpr char kRow[] = "%-36s %-12s %-20s %s\n";
  JsonLines json(wants_json ? &std::cout : nullptr);
  if (!json) std::printf(kRow, "ID", "USER", "EXPIRES", "STATE");
  for (const net::Identity& token : tokens) {
    const std::string id = net::ToText(token);
    const char* const status = !net::CheckNotRevoked(token, state).ok() ? "revoked"
                               : token.expires_s <= net::SecondsNow()   ? "expired"
                                                                        : "valid";
    if (json) {
      json.Next().Object("id", id, "user", token.user, "expires", TokenExpiryText(token), "state", status);
    } else {
      std::printf(kRow, id.c_str(), token.user.c_str(), TokenExpiryText(token).c_str(), status);
    }
  }
  return OkStatus();
}

int ShowSelf(const config::Config& config) {
  if (const Status used = security::Use(config); !used.ok()) return cli::Fail(kSecurityProgram, used);
  const net::WireSecurity* const security = net::WireSecurity::InUse();
  if (security == nullptr) {
    std::printf("connections are plain: no security.* setting says otherwise\n");
  } else if (security->self().daemon()) {
    std::printf("connections are secured; this process may act for every user\n");
  } else {
    std::printf("connections are secured; this process acts for %s\n", security->self().user.c_str());
  }
  if (security != nullptr) {
    if (const char* const source = net::WideAesSource()) {
      std::printf("AES is that of %s, with vector instructions\n", source);
    } else {
      std::printf("AES is OpenSSL's; on processors with VAES the packages libgcrypt20 and libipsec-mb1 are faster\n");
    }
  }
  return cli::kExitOk;
}

}  // namespace

int RunSecurity(const std::vector<std::string>& arguments, const config::Config& config) {
  SecurityFlags flags;
  CLI::App app("TLS between all processes of a cluster, and users who prove their names with a token or a certificate.",
               std::string(kSecurityProgram));
  app.require_subcommand(1);
  app.footer(
      "Examples:\n"
      "  tusk security init /etc/tusk/security --host node1 --host 10.0.0.1\n"
      "  tusk security token ann --days 30 --file ann.token\n"
      "  tusk security revoke --file ann.token\n"
      "  tusk security certificate bob\n"
      "  tusk security renew\n"
      "  tusk security show");
  CLI::App* init = app.add_subcommand("init", "Make a secret, an authority and the daemons' certificate; prints the settings");
  init->add_option("DIR", flags.directory, "A new folder, for every machine of the cluster")->required();
  init->add_option("--host", flags.hosts, "A name or address by which browsers reach the daemons; may be repeated")
      ->allow_extra_args(false);
  init->footer("Example: tusk security init /etc/tusk/security --host node1 --host node2 --host node3");
  const auto with_folder = [&](CLI::App* command) {
    command->add_option("--dir", flags.directory, "The folder of `tusk security init`; default: that of security.secret_file");
    return command;
  };
  CLI::App* token = with_folder(app.add_subcommand("token", "Make a token, with which a user is known to every daemon"));
  token->add_option("USER", flags.user, "The user's name")->required();
  cli::AddDuration(*token, "--valid-for,--days", flags.token_days, cli::kInDays, "How long it is valid")
      ->capture_default_str()
      ->check(CLI::Range(1, 3650));
  token->add_option("--file", flags.file, "Write it there, for its owner alone, instead of printing it");
  token->add_option("--hadoop", flags.hadoop, "Write a token file and settings for Hadoop's clients to this directory instead")
      ->excludes("--file");
  token->add_flag("--s3", flags.s3, "Give keys for the S3 gateway instead, in the format of ~/.aws/credentials")
      ->excludes("--hadoop");
  token->footer(
      "Example: tusk security token ann --days 30 --file ann.token\nAnn sets security.token_file, or "
      "TUSK_SECURITY_TOKEN_FILE, to where she keeps it; browsers and curl take it as her password.");
  CLI::App* tokens = with_folder(app.add_subcommand("tokens", "List the tokens that were made here, and all revoked tokens"));
  tokens->add_flag("--json", flags.json, "For programs");
  tokens->footer("Example: tusk security tokens");
  CLI::App* revoke = app.add_subcommand("revoke", "Revoke one token for good; every daemon refuses it within about a second");
  CLI::Option* id = revoke->add_option("TOKEN_ID", flags.token_id, "The token's ID, from `tusk security tokens`");
  revoke->add_option("--file", flags.file, "A file with the token, instead of its ID")->excludes(id);
  CLI::Option* user =
      revoke->add_option("--user", flags.user, "All logins of this user or Kerberos principal instead, also future ones");
  user->excludes(id)->excludes("--file");
  revoke->add_flag("--exact", flags.exact, "Take the user's name as it is written, whatever Kerberos or LDAP make of it")
      ->needs(user);
  revoke->footer("Example: tusk security revoke tusk:user:1767225600:ann");
  CLI::App* certificate = with_folder(app.add_subcommand("certificate", "Make a certificate for a user or a daemon"));
  certificate->add_option("NAME", flags.user, "The user's name; of a daemon any")->required();
  certificate->add_flag("--daemon", flags.daemon, "For a daemon, which acts for every user");
  certificate->add_option("--host", flags.hosts, "Of a daemon: a name or address of it; may be repeated")
      ->allow_extra_args(false);
  cli::AddDuration(*certificate, "--valid-for,--days", flags.certificate_days, cli::kInDays, "How long it is valid")
      ->capture_default_str()
      ->check(CLI::Range(1, 3650));
  certificate->footer("Example: tusk security certificate node4 --daemon --host node4 --host 10.0.0.4");
  CLI::App* renew = with_folder(app.add_subcommand("renew", "Renew a certificate; daemons load it without a restart"));
  renew->add_option("NAME", flags.renewed, "The certificate, NAME.pem")->capture_default_str();
  renew->add_option("--host", flags.hosts, "A further name or address of a daemon; may be repeated")->allow_extra_args(false);
  cli::AddDuration(*renew, "--valid-for,--days", flags.certificate_days, cli::kInDays, "How long it is valid, from now")
      ->capture_default_str()
      ->check(CLI::Range(1, 3650));
  renew->footer("Example: tusk security renew --host node4\nThen copy daemon.pem to the other machines.");
  const CLI::App* show = app.add_subcommand("show", "Who this process is to others");

  if (const auto code = cli::Parse(app, arguments)) return *code;
  const auto directory = dfs::LocalPath(flags.directory);
  if (!directory.ok()) return cli::Fail(app.get_name(), directory.status());
  flags.directory = *directory;
  if (init->parsed()) {
    flags.hosts.emplace_back("localhost");
    return Tell(security::MakeFiles(FolderOf(flags, config), flags.hosts));
  }
  const auto finish = [](const Status& status) { return status.ok() ? cli::kExitOk : cli::Fail(kSecurityProgram, status); };
  if (show->parsed()) return ShowSelf(config);
  if (revoke->parsed()) return finish(flags.user.empty() ? RevokeNamedToken(flags, config) : RevokeNamedUser(flags, config));
  if (flags.s3) return finish(GiveS3Keys(flags, token->count("--days") > 0, config));
  if (!flags.hadoop.empty()) return finish(GiveHadoopFiles(flags, token->count("--days") > 0, config));
  if (FolderOf(flags, config).empty()) {
    std::fprintf(stderr, "%s: which cluster? give --dir DIR, or set security.secret_file\n",
                 std::string(kSecurityProgram).c_str());
    return cli::kExitUsage;
  }
  if (token->parsed()) return GiveToken(flags, config);
  if (tokens->parsed()) return finish(ListTokens(FolderOf(flags, config), flags.json, config));
  if (renew->parsed())
    return Tell(security::RenewCertificateFile(FolderOf(flags, config), flags.renewed, flags.hosts, flags.certificate_days));
  return Tell(security::AddCertificate(
      FolderOf(flags, config),
      {.name = flags.user, .daemon = flags.daemon, .hosts = flags.hosts, .days = flags.certificate_days}));
}

}  // namespace tusk::cluster
