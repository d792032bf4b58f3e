#include "ingest/databases/sqoop/tool.h"

#include <unistd.h>

#include <cstdlib>
#include <fstream>
#include <iostream>

#include "common/base/login_name.h"
#include "common/base/try.h"
#include "common/compress/sniff.h"
#include "common/compress/unpacker.h"
#include "common/rpc/leader_client.h"
#include "common/security/use_security.h"
#include "common/text/sql_template.h"
#include "dfs/client/uri.h"
#include "dfs/protocol/settings.h"
#include "dfs/protocol/user_path.h"
#include "sqlgateway/values/protocol/settings.h"

namespace tusk::databases {
namespace {

// As in Sqoop, a path without a scheme is in the DFS.
Result<std::string> ReadPasswordFile(const std::string& path, const config::Config& config) {
  std::string password;
  if (path.starts_with("file:")) {
    // The form file:NAME is relative to the working directory.
    TUSK_ASSIGN(const std::string local, dfs::LocalPath(dfs::SchemeOf(path).empty() ? path.substr(path.find(':') + 1) : path));
    std::ifstream file(local);
    if (!std::getline(file, password)) return NotFound("cannot read a line from " + path);
  } else {
    TUSK_ASSIGN(const auto files, ConnectToFiles(config));
    TUSK_ASSIGN(const std::string absolute, DfsPath(*files, path));
    TUSK_ASSIGN(password, dfs::ReadWholeFile(*files, absolute, 4096));
  }
  return password.substr(0, password.find_first_of("\r\n"));
}

}  // namespace

Result<Address> DatabaseAddress(const Flags& flags, const config::Config& config) {
  if (!flags.Has("connect")) return InvalidArgument("--connect is required, as in --connect jdbc:postgresql://HOST/DATABASE");
  if (flags.Has("password") + flags.Has("password-file") + flags.Has("P") > 1)
    return InvalidArgument("give only one of --password-file, -P and --password");
  auto address = ParseAddress(flags.Get("connect"));
  TUSK_TRY(address.status().WithContext("--connect"));
  for (const std::string& flag : flags.without_effect) std::cerr << flag << " has no effect, because no Java code runs\n";
  address->user = flags.Get("username", address->user);
  address->password = flags.Get("password", address->password);
  if (address->driver == Driver::kPostgres) address->options.emplace("application_name", "tusk sqoop");
  if (flags.Has("password-file")) {
    TUSK_ASSIGN(address->password, ReadPasswordFile(flags.Get("password-file"), config));
  }
  if (flags.Has("P")) {
    const char* const typed = ::getpass("Enter password: ");
    if (typed == nullptr) return InvalidArgument("-P could not read a password; use --password-file");
    address->password = typed;
  }
  return address;
}

Result<std::unique_ptr<PostgresConnection>> ConnectToGateway(const config::Config& config) {
  TUSK_ASSIGN(const auto gateways, rpc::ParseAddressList(config.Get(sql::kGatewayAddress), 5432));
  Address address;
  address.database = "tusk";
  // The step of a workflow has the account of its TaskTracker, but acts for the flow's owner.
  const char* const owner = std::getenv("TUSK_FLOW_OWNER");
  address.user = owner != nullptr ? owner : LoginName();
  TUSK_ASSIGN(address.password, security::TokenFor(address.user, config));
  address.options = {{"application_name", "tusk sqoop"},
                     {"sslmode", address.password.empty() ? "prefer" : "require"},
                     {"gssencmode", "disable"}};
  for (size_t i = 0;; ++i) {
    address.host = gateways.at(i).host;
    address.port = gateways[i].port;
    auto connection = PostgresConnection::Open(address, "Tusk's SQL gateway");
    // The gateway writes the files of Parquet and Avro.
    if (connection.ok()) TUSK_TRY((*connection)->Execute(FormatSql("SET tusk.umask = {}", SqlString(config.Get(dfs::kUmask)))));
    if (connection.ok() || i + 1 == gateways.size()) return connection;
  }
}

Result<std::shared_ptr<dfs::FileSystem>> ConnectToFiles(const config::Config& config) {
  TUSK_ASSIGN(const auto client, dfs::ClientOptions::FromConfig(config));
  return dfs::FileSystem::Connect(client);
}

Result<std::string> DfsPath(const dfs::FileSystem& files, const std::string& path) {
  TUSK_ASSIGN(std::string absolute, dfs::AbsolutePath(files, path));
  if (absolute.size() > 1 && absolute.ends_with('/')) absolute.pop_back();
  return absolute;
}

Status ReadText(dfs::FileSystem& files, const std::string& path, const std::function<Status(std::string_view)>& take) {
  constexpr size_t kPieceBytes = 1 << 20;
  TUSK_ASSIGN(const auto in, files.Open(path));
  std::string piece(kPieceBytes, '\0');
  const auto room = std::as_writable_bytes(std::span(piece));
  TUSK_ASSIGN(const size_t head_bytes, in->ReadAt(0, room.first(compress::kSniffBytes)));
  TUSK_ASSIGN(const compress::Format* const format,
              compress::SniffCompression(path, {piece.data(), head_bytes}, compress::MisnamedText::kIsDamaged));
  for (compress::Unpacker unpacker(format);;) {
    TUSK_ASSIGN(const size_t size, in->Read(room));
    if (size == 0) return unpacker.Finish();
    TUSK_TRY(unpacker.Write({piece.data(), size}, take));
  }
}

}  // namespace tusk::databases
