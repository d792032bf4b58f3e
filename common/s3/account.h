// An S3 server, and the keys for it. They come from settings and private files only, never from a metadata service.
//
// Errors: kInvalidArgument; no message has a key. Thread: any.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "common/config/config.h"

namespace tusk::s3 {

struct Account {
  // "http://HOST:PORT" or "https://HOST".
  std::string endpoint{};
  std::string region{};
  std::string access_key{}, secret_key{}, session_token{};
  // In PEM. If this is empty, the system's are trusted.
  std::string authorities{};
  bool is_path_style = true;
  int64_t retry_time_ms = 0;
  // Where LoadAccount has found the keys. These are not among the Fields, so that a task cannot be made to read a file.
  std::string credentials_file{}, profile{};

  bool IsHandedOn() const { return credentials_file.empty(); }
  bool HasKeysOf(const Account& other) const {
    return access_key == other.access_key && secret_key == other.secret_key && session_token == other.session_token;
  }

  static void Fields(auto& self, auto visit) {
    visit(self.endpoint, self.region, self.access_key, self.secret_key, self.session_token, self.authorities, self.is_path_style,
          self.retry_time_ms);
  }
};

// These return an account with only the keys.
Result<Account> ParseCredentials(std::string_view text, std::string_view profile);
Result<Account> ReadKeys(const std::string& credentials_file, std::string_view profile);

Result<Account> LoadAccount(const config::Config& config);

}  // namespace tusk::s3
