// `tusk collect`: the agent that sends logs into the DFS and into tables (docs/ingest/collect.md).
// Thread: main, before any other exists.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "common/config/config.h"
#include "ingest/client/ingest_client.h"

namespace tusk::collect {

// Called only if a flow has a table, before anything is read or written: it may hand over to another program.
using ConnectIngest = std::function<Result<sql::IngestClient>(const sql::IngestOptions&)>;

int RunCollect(const std::vector<std::string>& arguments, const config::Config& config, const ConnectIngest& connect);

}  // namespace tusk::collect
