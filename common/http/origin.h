// Whether a browser sends a request on behalf of a page of another host, or by a name that may belong to somebody else.
//
// A page that somebody visits can have the browser send requests to any address that the browser reaches, also one behind a
// firewall. Browsers say so in headers that no script can change; programs that are no browsers send none of them. Such a page
// can also have its own name lead here after it was loaded (DNS rebinding): for the browser it is then a page of this server.
// HttpServer makes both checks for all routes.
// Thread: pure functions and values, except NamesOfThisMachine.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "common/http/http_server.h"

namespace tusk::http {

// Sec-Fetch-Site decides where the browser sends it (https, and localhost); else Origin, else Referer must name the host of the
// request, port included. False when none of them is there.
bool FromOtherSite(const Request& request);

// Returns the name in the Host header, without its port.
std::string_view HostNameOf(const Request& request);

// The names by which browsers may reach this server: addresses, localhost and names without a dot, which no stranger can have
// lead here, and those that were added.
class OwnNames {
 public:
  // The list has commas. "*.example.com" stands for all names that end with ".example.com".
  void Add(std::string_view names);
  // True for programs that are no browsers, whatever name they use.
  bool Reached(const Request& request) const;

 private:
  std::vector<std::string> names_;
};

// Returns a list for OwnNames::Add. It asks the resolver, which may block.
std::string NamesOfThisMachine();

}  // namespace tusk::http
