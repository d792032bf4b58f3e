// How the client libraries come by their credentials in a program that has not chosen any itself.
//
// A process proves one identity to all clusters, because connections are secured process-wide (common/net/wire_security.h).
// Thread: any.
#pragma once

#include "common/base/status.h"
#include "common/config/config.h"

namespace tusk::security {

// Secures the connections of this process as `config` says. Nothing changes if it names no credentials, or if the program has
// secured its connections itself, as a task has.
// Errors: those of Use; kFailedPrecondition if an earlier call has taken other credentials.
Status UseClientCredentials(const config::Config& config);

// Makes later calls of UseClientCredentials do nothing. It is for a program that must also work without usable credentials.
void ChooseCredentialsExplicitly();

}  // namespace tusk::security
