// Runs the flows of a file of settings until all have ended, one has failed, or SIGTERM or SIGINT comes.
//
// Thread: main, before any other exists: the signals are blocked here.
#pragma once

#include "dfs/client/file_system.h"
#include "ingest/client/ingest_client.h"
#include "ingest/collect/settings.h"

namespace tusk::collect {

inline constexpr char kCollect[] = "tusk collect";

struct AgentOptions {
  bool once = false;
  bool json = false;                        // what it prints at the end
  std::optional<sql::IngestClient> ingest;  // if a flow has a table
};

// Ends the process.
[[noreturn]] void RunAgent(const Settings& settings, const dfs::ClientOptions& client, const AgentOptions& options);

}  // namespace tusk::collect
