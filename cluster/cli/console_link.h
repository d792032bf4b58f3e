// Tells the pages of a daemon where the console is, if console.address names one host.
//
// Thread: before the server's Start, after the page kit's own files have been added.
#pragma once

#include "common/config/config.h"
#include "common/http/http_server.h"

namespace tusk::cluster {

void AddConsoleLink(http::HttpServer& server, const config::Config& config);

}  // namespace tusk::cluster
