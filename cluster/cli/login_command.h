// `tusk login`, which gets a token for a Kerberos ticket, a directory's password or a JWT, and the daemons' side of logins.
//
// Thread: main.
#pragma once

#include "cluster/cli/command.h"

namespace tusk::cluster {

int RunLogin(const Arguments& arguments, const config::Config& config);
// Makes this daemon accept the logins that are configured.
Status UseLogins(const config::Config& config);

}  // namespace tusk::cluster
