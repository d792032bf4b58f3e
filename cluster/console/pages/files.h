// The console's scripts and style sheets, and the libraries that they use. Each is served as /assets/NAME.
//
// Thread: before the server's Start.
#pragma once

#include "common/http/http_server.h"

namespace tusk::console {

void AddConsoleFiles(http::HttpServer& server);

}  // namespace tusk::console
