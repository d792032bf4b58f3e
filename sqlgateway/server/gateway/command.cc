#include <termios.h>
#include <unistd.h>

#include <cstdio>
#include <filesystem>
#include <iostream>

#include "common/base/try.h"
#include "common/cli/command_line.h"
#include "common/cli/daemon.h"
#include "common/observe/logging.h"
#include "common/observe/settings.h"
#include "sqlgateway/server/command/commands.h"
#include "sqlgateway/server/gateway/gateway.h"
#include "sqlgateway/server/gateway/scram.h"

namespace tusk::sql {
namespace {

constexpr size_t kSaltBytes = 16;

// A line of standard input; a terminal does not show it.
std::string ReadSecret(const char* prompt) {
  termios before{};
  const bool is_terminal = ::tcgetattr(STDIN_FILENO, &before) == 0;
  if (is_terminal) {
    std::fprintf(stderr, "%s", prompt);
    termios silent = before;
    silent.c_lflag &= ~static_cast<tcflag_t>(ECHO);
    ::tcsetattr(STDIN_FILENO, TCSAFLUSH, &silent);
  }
  std::string line;
  std::getline(std::cin, line);
  if (is_terminal) {
    ::tcsetattr(STDIN_FILENO, TCSAFLUSH, &before);
    std::fprintf(stderr, "\n");
  }
  return line;
}

}  // namespace

int RunSqlGateway(const config::Config& config) {
  observe::InitLogging({.component = "sqlgateway",
                        .node = "sqlgateway",
                        .directory = config.Get(observe::kLogDirectory),
                        .json = config.Get(observe::kLogFormat) == "json",
                        .verbose = true});
  observe::SetLogLevel(static_cast<int>(config.Get(observe::kLogLevel)));
  std::error_code no_path;
  const std::filesystem::path programs = std::filesystem::read_symlink("/proc/self/exe", no_path).parent_path();
  const std::string worker = programs / "tusk_sqlworker", views = programs / "tusk_sqlviews";
  return cli::RunDaemon("tusk sqlgateway", [&]() -> Result<std::function<void()>> {
    TUSK_ASSIGN(std::shared_ptr<gateway::Gateway> gateway, gateway::Gateway::Start(config, worker, views));
    return std::function<void()>([gateway] { gateway->Stop(); });
  });
}

int RunSqlPassword(const std::vector<std::string>& arguments, const config::Config& /*config*/) {
  std::string name;
  CLI::App app("Writes the line of a user for the file sql.users_file; reads the password from standard input.",
               "tusk sqlpassword");
  app.add_option("NAME", name, "Of the user, who is the same one in the DFS")->required();
  app.footer("Example:\n  tusk sqlpassword ann >> /etc/tusk.users");
  if (const auto code = cli::Parse(app, arguments)) return *code;
  const std::string password = ReadSecret("Password: ");
  if (password.empty()) return cli::Fail("tusk sqlpassword", InvalidArgument("a password cannot be empty"));
  std::printf("%s:%s\n", name.c_str(), ToText(gateway::MakeVerifier(password, gateway::RandomBytes(kSaltBytes))).c_str());
  return cli::kExitOk;
}

}  // namespace tusk::sql
