// Where a master is restored, and whether it can be.
//
// Thread: any; calls block.
#pragma once

#include <optional>
#include <string>

#include "common/metadata/directory.h"
#include "common/net/endpoint.h"

namespace tusk::cluster::backup {

// Returns the first of the addresses, which are separated by commas, at which something listens.
Result<std::optional<net::Endpoint>> FindListener(const std::string& addresses);
Status CheckNotRunning(std::string_view title, const std::string& addresses);
// Returns the directory, which is empty, of a master that is stopped. `configured` may be empty on a local cluster.
Result<std::string> FindRestoreTarget(const metadata::Role& role, const std::string& configured, const std::string& addresses);

}  // namespace tusk::cluster::backup
