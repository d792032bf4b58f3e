// From the configuration to secured connections: what a process does once, at its start.
//
// Errors: kInvalidArgument names the setting, its file and what to do: a secret that others may read is refused.
// Thread: before other threads exist.
#pragma once

#include <string>
#include <vector>

#include "common/config/config.h"

namespace tusk::security {

// Every connection to other processes of Tusk is secured from here on, if the settings say so; a token makes its user the one
// who runs this process (LoginName). Ports without authentication serve those whom the settings trust (common/net/admission.h).
Status Use(const config::Config& config);

// Config::Load, and Use of what it says: for every program that is not `tusk` itself.
Result<config::Config> LoadAndUse(config::Config::Schema schema, const config::Config::Sources& sources);

// The token with which the tasks of `job` act for `user`. It is the same on every TaskTracker, and ends with the job.
// Only for daemons of a secured cluster.
Result<std::string> JobToken(const std::string& job, const std::string& user);

// The token with which `user` logs in where passwords are asked for: his own, or one for an hour where this process has the
// secret. Empty: connections are plain, or there are certificates alone.
Result<std::string> TokenFor(const std::string& user, const config::Config& config);

// The same with the settings that were last given to Use, for code that has no others.
Result<std::string> TokenFor(const std::string& user);

// The one line of a file that only its owner may read. kPermissionDenied: this user is not; kInvalidArgument: others may, too.
Result<std::string> ReadSecretFile(const config::SettingInfo& setting, const std::string& path);
// Makes such a file. Durability: none.
Status WriteSecretFile(const std::string& path, const std::string& text);

}  // namespace tusk::security
