// `tusk ingest`: the daemon, and its verbs. What they are is known to `tusk`, for its help; they run in tusk_ingest, which has gRPC and the SQL engine.
//
// Thread: main, before any other thread exists.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "common/config/config.h"
#include "ingest/load/load_options.h"

namespace tusk::sql {

struct IngestFlags {
  enum class Verb { kServe, kRetry, kLoad };
  Verb verb = Verb::kServe;
  std::string table;
  bool json = false;
  load::LoadOptions load;
};

// An exit code if there is nothing more to do.
std::optional<int> ParseIngestFlags(const std::vector<std::string>& arguments, IngestFlags* flags);
int RunIngest(const IngestFlags& flags, const config::Config& config);  // the exit code
int RunIngestLoad(const IngestFlags& flags, const config::Config& config);

}  // namespace tusk::sql
