// tusk_sqoop: the program behind `tusk sqoop`. It is separate because `tusk` does not link PostgreSQL's client library.
#include <unistd.h>

#include <cstring>
#include <fstream>
#include <iostream>

#include "common/base/login_name.h"
#include "common/base/try.h"
#include "common/cli/exit_code.h"
#include "common/config/usual_file.h"
#include "common/security/use_security.h"
#include "dfs/client/file_system.h"
#include "dfs/protocol/settings.h"
#include "ingest/databases/import.h"
#include "sqlgateway/protocol/settings.h"

namespace tusk::databases {
namespace {

// As in Sqoop, a path without a scheme is in the DFS.
Result<std::string> ReadPasswordFile(const std::string& path, const config::Config& config) {
  constexpr std::string_view kLocal = "file://";
  std::string password;
  if (path.starts_with(kLocal)) {
    std::ifstream file(path.substr(kLocal.size()));
    if (!std::getline(file, password)) return NotFound("cannot read a line from " + path);
  } else {
    TUSK_ASSIGN(const auto client, dfs::ClientOptions::FromConfig(config));
    TUSK_ASSIGN(const auto files, dfs::FileSystem::Connect(client));
    TUSK_ASSIGN(password, dfs::ReadWholeFile(*files, path.starts_with('/') ? path : files->HomeDirectory() + "/" + path, 4096));
  }
  return password.substr(0, password.find_first_of("\r\n"));
}

Result<Connection> ConnectToGateway(const config::Config& config) {
  const std::string address = config.Get(sql::kGatewayAddress);
  const size_t colon = address.rfind(':');
  TUSK_ASSIGN(const std::string token, security::TokenFor(LoginName(), config));
  return Connection::Open("Tusk's SQL gateway", {{"host", address.substr(0, colon)},
                                                 {"port", address.substr(colon + 1)},
                                                 {"dbname", "tusk"},
                                                 {"user", LoginName()},
                                                 {"password", token},
                                                 {"sslmode", token.empty() ? "prefer" : "require"}});
}

Status RunImport(ImportOptions options, const config::Config::Sources& sources) {
  TUSK_ASSIGN(const auto config, security::LoadAndUse({sql::kSqlSettings, dfs::kDfsSettings}, sources));
  for (const std::string& flag : options.flags_without_effect) std::cerr << flag << " has no effect, because no Java code runs\n";
  if (!options.password_file.empty()) {
    TUSK_ASSIGN(options.password, ReadPasswordFile(options.password_file, config));
  }
  if (options.asks_password) {
    const char* const typed = ::getpass("Enter password: ");
    if (typed == nullptr) return InvalidArgument("-P could not read a password; use --password-file");
    options.password = typed;
  }
  options.source.emplace_back("password", options.password);
  TUSK_ASSIGN(Connection gateway, ConnectToGateway(config));
  TUSK_ASSIGN(const std::string report, ImportTable(options, gateway));
  std::cout << report << '\n';
  return OkStatus();
}

int RunSqoop(std::vector<std::string> words) {
  config::Config::Sources sources{.file = config::UsualFile(), .allow_unknown_sections = true};
  for (; words.size() >= 2 && words[0] == "--set"; words.erase(words.begin(), words.begin() + 2)) {
    const size_t equals = words[1].find('=');
    sources.flags.emplace_back(words[1].substr(0, equals), words[1].substr(equals + 1));
  }
  if (words.empty() || words[0] == "help" || words.back() == "--help") {
    std::cout << ImportHelp();
    return words.empty() ? cli::kExitUsage : cli::kExitOk;
  }
  auto options =
      words[0] == "import"
          ? ParseImportOptions({words.begin() + 1, words.end()})
          : InvalidArgument("the tool " + words[0].substr(0, words[0].find('=')) + " is not supported; only import is");
  if (!options.ok()) return cli::Fail("tusk sqoop", options.status()), cli::kExitUsage;
  const Status imported = RunImport(std::move(*options), sources);
  return imported.ok() ? cli::kExitOk : cli::Fail("tusk sqoop", imported);
}

}  // namespace
}  // namespace tusk::databases

int main(int argc, char** argv) {
  std::vector<std::string> words(argv + (argc > 0 ? 1 : 0), argv + argc);
  // Any word may hold a password, and `ps` shows this memory.
  for (int i = 1; i < argc; ++i) std::memset(argv[i], 0, std::strlen(argv[i]));
  return tusk::databases::RunSqoop(std::move(words));
}
