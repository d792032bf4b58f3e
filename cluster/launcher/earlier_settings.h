// What becomes of the settings in a local cluster's tusk.toml when `start` or `grow` writes that file anew.
// Thread: pure functions, except ReadStoredSettings.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "cluster/launcher/layout.h"
#include "common/base/result.h"

namespace tusk::cluster {

// Values by name, in the form that --set takes.
using StoredSettings = std::map<std::string, std::string>;

// A new cluster has none. A file that cannot be parsed is an error, because it may be that of a secured cluster.
Result<StoredSettings> ReadStoredSettings(const std::string& directory);

// Adds the settings of [access] that the options lack, and returns those that are not empty.
// kFailedPrecondition: the cluster is secured, and the options say nothing about security.
Result<StoredSettings> KeepAccess(const StoredSettings& earlier, ClusterOptions* options);

// Returns the earlier settings that have gone or changed, apart from those whose change was asked for.
StoredSettings LostSettings(StoredSettings earlier, const StoredSettings& now, const std::vector<std::string>& asked_for);

}  // namespace tusk::cluster
