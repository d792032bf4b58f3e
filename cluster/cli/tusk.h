// `tusk <command>`: one binary for every daemon and tool. Thread: main.
#pragma once

#include <string>
#include <vector>

#include "cluster/backup/backups_flags.h"
#include "ingest/client/ingest_client.h"
#include "ingest/command/ingest.h"
#include "tablets/shell/shell.h"

namespace tusk::cluster {

// What only the programs tusk_ingest, tusk_tablets, tusk_flow, tusk_console, tusk_s3gateway and tusk_backups have.
struct LinkedParts {
  int (*run_ingest)(const sql::IngestFlags& flags, const config::Config& config) = nullptr;
  Result<sql::IngestClient> (*connect)(const sql::IngestOptions& options) = nullptr;
  int (*run_tablet_server)(const config::Config& config) = nullptr;
  int (*run_tablet_shell)(const tablets::ShellFlags& flags, const config::Config& config) = nullptr;
  int (*run_scheduler)(const config::Config& config) = nullptr;
  int (*run_flow)(const std::vector<std::string>& arguments, const config::Config& config) = nullptr;
  int (*run_oozie)(const std::vector<std::string>& arguments, const config::Config& config) = nullptr;
  int (*run_owned)(const std::vector<std::string>& arguments, const config::Config& config) = nullptr;
  int (*run_console)(const config::Config& config) = nullptr;
  int (*run_s3_gateway)(const config::Config& config) = nullptr;
  int (*run_backups)(const backup::BackupsFlags& flags, const config::Config& config) = nullptr;
};

// The exit code. `hadoop_files`: Hadoop's configuration files of the environment, below what the arguments say.
int RunTusk(const std::vector<std::string>& arguments, const std::vector<std::string>& hadoop_files = {},
            const LinkedParts& parts = {});

}  // namespace tusk::cluster
