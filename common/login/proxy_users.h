// Which services may act for which users, and from where: "hue for ann,bob from 10.0.0.0/24; livy for * from *".
//
// Thread: immutable.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "common/base/result.h"

namespace tusk::login {

class ProxyUsers {
 public:
  // A * does not include `superusers`.
  static Result<ProxyUsers> Parse(std::string_view text, std::vector<std::string> superusers);
  // kPermissionDenied unless `proxy`, at this IPv4 address, may act for `user`.
  Status Check(const std::string& proxy, const std::string& user, const std::string& address) const;

 private:
  struct Network {
    uint32_t address = 0, mask = 0;
  };
  struct Entry {
    std::string proxy;
    std::vector<std::string> users;
    std::vector<Network> networks{};
  };
  static Result<Network> ParseNetwork(const std::string& text);

  std::vector<std::string> superusers_;
  std::vector<Entry> entries_;
};

}  // namespace tusk::login
