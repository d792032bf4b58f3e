// `tusk s3gateway`: the DFS for S3's clients (docs/dfs/s3.md).
//
// Thread: main.
#pragma once

#include "common/config/config.h"

namespace tusk::dfs::s3gateway {

// Serves until a signal, and returns the exit code.
int RunS3Gateway(const config::Config& config);

}  // namespace tusk::dfs::s3gateway
