#include "common/login/proxy_users.h"

#include <arpa/inet.h>

#include <charconv>

#include "common/login/login.h"
#include "common/text/delimited.h"

namespace tusk::login {

Result<ProxyUsers::Network> ProxyUsers::ParseNetwork(const std::string& text) {
  if (text == "*") return Network{};
  const size_t slash = text.find('/');
  const std::string length = slash == text.npos ? "32" : text.substr(slash + 1);
  unsigned bits = 0;
  const auto [end, error] = std::from_chars(length.data(), length.data() + length.size(), bits);
  in_addr address{};
  if (error != std::errc() || *end != '\0' || bits > 32 || ::inet_pton(AF_INET, text.substr(0, slash).c_str(), &address) != 1)
    return InvalidArgument(text + " is no IPv4 address or network, such as 10.0.0.0/24");
  return Network{ntohl(address.s_addr), static_cast<uint32_t>(UINT64_MAX << (32 - bits))};
}

Result<ProxyUsers> ProxyUsers::Parse(std::string_view text, std::vector<std::string> superusers) {
  ProxyUsers all;
  all.superusers_ = std::move(superusers);
  for (const std::string_view line : text::SplitNonEmpty(text, ";\n")) {
    const std::vector<std::string_view> words = text::SplitNonEmpty(line, ", \t\r");
    if (words.empty()) continue;
    const auto from = std::ranges::find(words, "from");
    if (from - words.begin() < 3 || words.end() - from < 2 || words[1] != "for")
      return InvalidArgument("expected PROXY for USERS from ADDRESSES, found " + std::string(line));
    Entry entry{std::string(words[0]), {words.begin() + 2, from}};
    for (auto word = from + 1; word != words.end(); ++word) {
      TUSK_ASSIGN(entry.networks.emplace_back(), ParseNetwork(std::string(*word)));
    }
    all.entries_.push_back(std::move(entry));
  }
  return all;
}

Status ProxyUsers::Check(const std::string& proxy, const std::string& user, const std::string& address) const {
  TUSK_TRY(net::CheckUserName(user));
  TUSK_ASSIGN(const Network peer, ParseNetwork(address));
  const auto is_user = [&](const std::string& listed) {
    return listed == user || (listed == "*" && std::ranges::count(superusers_, user) == 0);
  };
  const auto has_peer = [&](const Network& network) { return ((network.address ^ peer.address) & network.mask) == 0; };
  for (const Entry& entry : entries_) {
    if (entry.proxy == proxy && std::ranges::any_of(entry.users, is_user) && std::ranges::any_of(entry.networks, has_peer))
      return OkStatus();
  }
  return Denied("User: " + proxy + " is not allowed to impersonate " + user + " from " + address + "; see login.proxy_users");
}

}  // namespace tusk::login
