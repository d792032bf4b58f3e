#include "cluster/console/pages/files.h"

#include "common/http/page_files.h"

namespace tusk::http {
// tusk_pages generates these.
std::span<const PageFile> ConsolePageFiles();
std::span<const PageFile> ConsoleLibraryFiles();
}  // namespace tusk::http

namespace tusk::console {

void AddConsoleFiles(http::HttpServer& server) {
  http::AddPageFiles(server, http::ConsolePageFiles());
  http::AddPageFiles(server, http::ConsoleLibraryFiles());
}

}  // namespace tusk::console
