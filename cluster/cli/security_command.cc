#include "cluster/cli/security_command.h"

#include <cstdio>
#include <filesystem>

#include "common/cli/command_line.h"
#include "common/net/wide_aes.h"
#include "common/net/wire_security.h"
#include "common/security/make_files.h"
#include "common/security/settings.h"
#include "common/security/use_security.h"

namespace tusk::cluster {
namespace {

constexpr std::string_view kSecurityProgram = "tusk security";

struct SecurityFlags {
  std::string directory, user, file;
  std::vector<std::string> hosts;
  bool daemon = false;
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
  return std::filesystem::path(config.Get(security::kSecretFile)).parent_path().string();
}

int GiveToken(const SecurityFlags& flags, const config::Config& config) {
  const std::string folder = FolderOf(flags, config);
  auto token = security::MakeToken(folder + "/secret", flags.user, flags.token_days);
  if (!token.ok()) return cli::Fail(kSecurityProgram, token.status());
  if (flags.file.empty()) {
    std::printf("%s\n", token->c_str());
    return cli::kExitOk;
  }
  const Status written = security::WriteSecretFile(flags.file, *token + "\n");
  return written.ok() ? cli::kExitOk : cli::Fail(kSecurityProgram, written);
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
    std::printf(net::WideAesLibrary() != nullptr
                    ? "AES is that of libipsec-mb1, with 512-bit instructions\n"
                    : "AES is OpenSSL's; on processors with VAES the package libipsec-mb1 is faster\n");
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
      "  tusk security certificate bob\n"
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
  token->add_option("--days", flags.token_days, "How long it holds")->capture_default_str()->check(CLI::Range(1, 3650));
  token->add_option("--file", flags.file, "Write it there, for its owner alone, instead of printing it");
  token->footer(
      "Example: tusk security token ann --days 30 --file ann.token\nAnn sets security.token_file, or "
      "TUSK_SECURITY_TOKEN_FILE, to where she keeps it; browsers and curl take it as her password.");
  CLI::App* certificate = with_folder(app.add_subcommand("certificate", "Make a certificate for a user or a daemon"));
  certificate->add_option("NAME", flags.user, "The user's name; of a daemon any")->required();
  certificate->add_flag("--daemon", flags.daemon, "For a daemon, which acts for every user");
  certificate->add_option("--host", flags.hosts, "Of a daemon: a name or address of it; may be repeated")
      ->allow_extra_args(false);
  certificate->add_option("--days", flags.certificate_days, "How long it holds")
      ->capture_default_str()
      ->check(CLI::Range(1, 3650));
  certificate->footer("Example: tusk security certificate node4 --daemon --host node4 --host 10.0.0.4");
  const CLI::App* show = app.add_subcommand("show", "Who this process is to others");

  if (const auto code = cli::Parse(app, arguments)) return *code;
  if (init->parsed()) {
    flags.hosts.emplace_back("localhost");
    return Tell(security::MakeFiles(FolderOf(flags, config), flags.hosts));
  }
  if (show->parsed()) return ShowSelf(config);
  if (FolderOf(flags, config).empty()) {
    std::fprintf(stderr, "%s: which cluster? give --dir DIR, or set security.secret_file\n",
                 std::string(kSecurityProgram).c_str());
    return cli::kExitUsage;
  }
  if (token->parsed()) return GiveToken(flags, config);
  return Tell(security::AddCertificate(
      FolderOf(flags, config),
      {.name = flags.user, .daemon = flags.daemon, .hosts = flags.hosts, .days = flags.certificate_days}));
}

}  // namespace tusk::cluster
