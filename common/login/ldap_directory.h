// Checks passwords with a bind to an LDAP directory, always in TLS.
//
// Browsers send the password with every request, so one that was accepted is remembered for a minute, as a keyed hash. After the
// directory has not answered, checks fail at once for a few seconds, so that they do not pile up.
// All addresses of the directory's name are tried until one gives a verdict, beginning with the one that gave the last.
// Errors: kPermissionDenied for a wrong name or password, kUnavailable if the directory gives no verdict.
// Thread: any; blocks.
#pragma once

#include <map>
#include <memory>
#include <mutex>
#include <string>

#include "common/base/clock.h"
#include "common/base/result.h"
#include "common/net/endpoint.h"

namespace tusk::login {

// Puts the escaped name in place of {user}. Directories ignore case and equate some other characters, so that one account would be
// several users. Therefore the name must be ASCII in lower case.
Result<std::string> BindNameOf(std::string pattern, const std::string& user);

class LdapDirectory {
 public:
  struct Options {
    std::string url, user_pattern, authorities;
  };
  static Result<std::unique_ptr<LdapDirectory>> Make(Options options);
  Status CheckPassword(const std::string& user, const std::string& password);

 private:
  LdapDirectory(Options options, net::Endpoint server);
  Status Bind(const std::string& name, const std::string& password);

  const Options options_;
  const net::Endpoint server_;
  const std::string hash_key_;
  std::mutex mutex_;
  std::map<std::string, TimePoint> accepted_until_;
  std::string last_address_;  // the bytes of a sockaddr
  Status outage_;
  TimePoint outage_until_;
};

}  // namespace tusk::login
