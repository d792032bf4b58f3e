#include "tests/faults/streams/receiver.h"

#include <fcntl.h>
#include <unistd.h>

#include <cstdio>
#include <cstdlib>
#include <fstream>
#include <set>

#include "common/http/http_server.h"

namespace tusk::stream {

int Receive(const std::string& host, const std::string& path) {
  std::set<std::string> keys;
  std::ifstream kept(path);
  for (std::string line; std::getline(kept, line);) keys.insert(line.substr(0, line.find(' ')));
  http::HttpServer server({.name = "receiver", .threads = 1});
  server.Route("POST", "/", [&](const http::Request& request) {
    const std::string& key = request.headers.at("idempotency-key");
    if (!keys.insert(key).second) return http::Response();
    const std::string line = key + " " + request.body + (request.body.ends_with('\n') ? "" : "\n");
    const int file = ::open(path.c_str(), O_WRONLY | O_CREAT | O_APPEND | O_CLOEXEC, 0600);
    if (::write(file, line.data(), line.size()) != static_cast<ssize_t>(line.size())) std::abort();
    ::close(file);
    return http::Response();
  });
  if (!server.Start({host, kReceiverPort}).ok()) return 1;
  while (true) ::pause();
}

std::string TakeReceived(const std::string& path) {
  std::ifstream kept(path);
  std::string all;
  for (std::string line; std::getline(kept, line);) all += line.substr(line.find(' ') + 1) + "\n";
  std::remove(path.c_str());
  return all;
}

}  // namespace tusk::stream
