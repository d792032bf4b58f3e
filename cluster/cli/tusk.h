// `tusk <command>`: one binary for every daemon and tool. Thread: main.
#pragma once

#include <string>
#include <vector>

#include "ingest/client/ingest_client.h"
#include "ingest/command/ingest.h"

namespace tusk::cluster {

// What only the program tusk_ingest has.
struct IngestParts {
  int (*run_ingest)(const sql::IngestFlags& flags, const config::Config& config) = nullptr;
  Result<sql::IngestClient> (*connect)(const sql::IngestOptions& options) = nullptr;
};

// The exit code. `hadoop_files`: Hadoop's configuration files of the environment, below what the arguments say.
int RunTusk(const std::vector<std::string>& arguments, const std::vector<std::string>& hadoop_files = {},
            const IngestParts& parts = {});

}  // namespace tusk::cluster
