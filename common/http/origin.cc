#include "common/http/origin.h"

#include <netdb.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <boost/asio/ip/address.hpp>

#include "common/text/ascii.h"
#include "common/text/delimited.h"

namespace tusk::http {
namespace {

std::string_view Header(const Request& request, const std::string& name) {
  const auto found = request.headers.find(name);
  return found == request.headers.end() ? std::string_view() : std::string_view(found->second);
}

// "node1:9870" of "http://node1:9870/explorer"; empty for "null", which a page without an origin sends.
std::string_view HostOf(std::string_view url) {
  const size_t scheme = url.find("://");
  if (scheme == std::string_view::npos) return {};
  url.remove_prefix(scheme + 3);
  return url.substr(0, url.find('/'));
}

// "node1" of "node1:9870", "::1" of "[::1]:9870".
std::string_view WithoutPort(std::string_view host) {
  if (host.starts_with('[')) return host.substr(1, host.find(']') - 1);
  return host.substr(0, host.find(':'));
}

// Every browser says what language its user reads; so does Node's fetch, which also sends one header of a pair: browsers send
// both or neither, and no script can change that.
bool FromBrowser(const Request& request) {
  if (request.headers.contains("sec-fetch-mode") && !request.headers.contains("sec-fetch-site")) return false;
  constexpr std::array kSigns = {"sec-fetch-site", "origin", "referer", "accept-language"};
  return std::any_of(kSigns.begin(), kSigns.end(), [&](const char* sign) { return request.headers.contains(sign); });
}

// These names always mean the browser's own machine (RFC 6761, section 6.3).
bool IsLocalhostName(std::string_view host) {
  if (host.ends_with('.')) host.remove_suffix(1);
  return host == "localhost" || host.ends_with(".localhost");
}

}  // namespace

std::string NamesOfThisMachine() {
  std::array<char, 256> name{};
  if (::gethostname(name.data(), name.size() - 1) != 0) return {};
  std::string names = name.data();
  addrinfo wanted{};
  wanted.ai_flags = AI_CANONNAME;
  addrinfo* found = nullptr;
  if (::getaddrinfo(name.data(), nullptr, &wanted, &found) != 0) return names;
  if (found->ai_canonname != nullptr) names.append(",").append(found->ai_canonname);
  ::freeaddrinfo(found);
  return names;
}

std::string_view HostNameOf(const Request& request) { return WithoutPort(Header(request, "host")); }

void OwnNames::Add(std::string_view names) {
  for (const std::string_view name : text::SplitNonEmpty(names, ", ")) names_.push_back(text::ToLower(name));
}

bool OwnNames::Reached(const Request& request) const {
  if (!FromBrowser(request)) return true;
  const std::string host = text::ToLower(HostNameOf(request));
  boost::system::error_code no_address;
  static_cast<void>(boost::asio::ip::make_address(host, no_address));
  if (!no_address || host.find('.') == host.npos || IsLocalhostName(host)) return true;
  return std::ranges::any_of(
      names_, [&](std::string_view name) { return name.starts_with("*.") ? host.ends_with(name.substr(1)) : host == name; });
}

bool FromOtherSite(const Request& request) {
  const std::string_view site = Header(request, "sec-fetch-site");
  if (!site.empty()) return site != "same-origin" && site != "none";  // none: the user's own doing, as a bookmark
  for (const char* name : {"origin", "referer"}) {
    const std::string_view from = Header(request, name);
    if (!from.empty()) return !text::EqualsIgnoreCase(HostOf(from), Header(request, "host"));
  }
  return false;
}

}  // namespace tusk::http
