// The users and their passwords: the file of users, NAME:VERIFIER on each line (scram.h).
//
// Thread: immutable after reading.
#pragma once

#include <map>
#include <string>
#include <string_view>

#include "sqlgateway/server/gateway/scram.h"

namespace tusk::sql::gateway {

class Users {
 public:
  // Lines that are empty or begin with # say nothing. kInvalidArgument names the line.
  static Result<Users> Parse(std::string_view text);
  static Result<Users> Read(const std::string& file);

  struct Found {
    ScramVerifier verifier;
    bool known = false;
  };
  // For a name that is not there an invented verifier, always the same for the same name.
  Found Find(const std::string& name) const;

 private:
  std::map<std::string, ScramVerifier> verifiers_;
  std::string secret_ = RandomBytes(32);
};

}  // namespace tusk::sql::gateway
