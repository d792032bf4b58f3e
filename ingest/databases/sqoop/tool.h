// What the tools of `tusk sqoop` share. main.cc has the table of tools.
//
// Thread: main.
#pragma once

#include "common/cli/exit_code.h"
#include "common/config/config.h"
#include "dfs/client/file_system.h"
#include "ingest/databases/drivers/postgres_connection.h"
#include "ingest/databases/sqoop/flags.h"

namespace tusk::databases {

struct Tool {
  std::string_view name, summary;
  // `words` follow the tool's name, with --options-file expanded. The tool prints its own result. The error kInvalidArgument
  // gives the exit code for a wrong command line.
  Result<cli::ExitCode> (*run)(const std::vector<std::string>& words, const config::Config& config);
  // Returns the flags and examples.
  cli::CommandTree (*describe)();
  // The tool is `tusk NAME`, and is not listed among Sqoop's.
  bool is_own_command = false;
};

// Returns the address that kConnectionFlags give, with its password. It also reports the flags that have no effect.
Result<Address> DatabaseAddress(const Flags& flags, const config::Config& config);

Result<std::unique_ptr<PostgresConnection>> ConnectToGateway(const config::Config& config);
Result<std::shared_ptr<dfs::FileSystem>> ConnectToFiles(const config::Config& config);
// A relative path is below the home directory. A scheme and authority, as in hdfs://host/path, are refused unless they name
// this cluster.
Result<std::string> DfsPath(const dfs::FileSystem& files, const std::string& path);
// Passes the file's text on in pieces. A compressed file is known by its extension.
Status ReadText(dfs::FileSystem& files, const std::string& path, const std::function<Status(std::string_view)>& take);

}  // namespace tusk::databases
