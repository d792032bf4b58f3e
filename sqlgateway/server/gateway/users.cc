#include "sqlgateway/server/gateway/users.h"

#include <openssl/evp.h>
#include <openssl/hmac.h>

#include <cerrno>
#include <fstream>
#include <new>
#include <sstream>

#include "common/base/try.h"

namespace tusk::sql::gateway {
namespace {

constexpr size_t kSaltBytes = 16;

}  // namespace

Result<Users> Users::Parse(std::string_view text) {
  Users users;
  for (size_t number = 1; !text.empty(); ++number) {
    const size_t end = std::min(text.find('\n'), text.size());
    std::string_view line = text.substr(0, end);
    text.remove_prefix(std::min(end + 1, text.size()));
    if (line.ends_with('\r')) line.remove_suffix(1);
    if (line.empty() || line.starts_with('#')) continue;
    const std::string where = "line " + std::to_string(number);
    const size_t colon = line.find(":" + std::string(kScramMechanism));  // a name may have colons
    if (colon == line.npos || colon == 0) return InvalidArgument(where + ": write NAME:SCRAM-SHA-256$...");
    auto verifier = ParseVerifier(line.substr(colon + 1));
    if (!verifier.ok()) return verifier.status().WithContext(where);
    if (!users.verifiers_.emplace(line.substr(0, colon), std::move(*verifier)).second) {
      return InvalidArgument(where + ": this user has a line already");
    }
  }
  return users;
}

Result<Users> Users::Read(const std::string& file) {
  std::ifstream in(file, std::ios::binary);
  std::ostringstream text;
  if (in) text << in.rdbuf();
  if (!in) return FromErrno(errno == 0 ? EIO : errno, "cannot read the users of the SQL gateway from " + file);
  auto users = Parse(text.view());
  if (!users.ok()) return users.status().WithContext(file);
  return users;
}

Users::Found Users::Find(const std::string& name) const {
  const auto found = verifiers_.find(name);
  if (found != verifiers_.end()) return {found->second, true};
  std::string salt(EVP_MAX_MD_SIZE, '\0');
  unsigned size = 0;
  if (HMAC(EVP_sha256(), secret_.data(), static_cast<int>(secret_.size()), reinterpret_cast<const unsigned char*>(name.data()),
           name.size(), reinterpret_cast<unsigned char*>(salt.data()), &size) == nullptr) {
    throw std::bad_alloc();
  }
  salt.resize(kSaltBytes);
  return {{kScramRounds, std::move(salt), std::string(32, '\0'), std::string(32, '\0')}, false};
}

}  // namespace tusk::sql::gateway
