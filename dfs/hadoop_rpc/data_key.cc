#include "dfs/hadoop_rpc/data_key.h"

#include <algorithm>

#include "common/base/byte_codec.h"
#include "common/login/digests.h"
#include "common/text/base64.h"
#include "dfs/hadoop_rpc/block_messages.h"

namespace tusk::dfs::hadoop {
namespace {

constexpr int64_t kDataKeySeconds = 3600;
// Not every client fetches a new key after a refusal, so a key holds somewhat longer than the client is told.
constexpr int64_t kDataKeyGraceSeconds = 300;

std::string DataKeyOf(const login::Logins& logins, std::string_view nonce) {
  return login::Sign(logins.secret(), "tusk data key 1 ", nonce);
}

}  // namespace

proto::DataEncryptionKey MakeDataKey(const login::Logins& logins, const login::Login& login, uint64_t random) {
  const int64_t expires_s = logins.now_s() + std::min(kDataKeySeconds, logins.token_lifetime_s());
  ByteWriter nonce;
  nonce.Number(random);
  nonce.Signed(expires_s);
  nonce.Text(net::ToText(login.token));
  nonce.Text(login.real_user);
  nonce.Text(login.delegation ? net::ToText(*login.delegation) : "");
  proto::DataEncryptionKey key;
  key.set_key_id(1);
  key.set_block_pool_id(std::string(kBlockPool));
  key.set_nonce(nonce.Take());
  key.set_encryption_key(DataKeyOf(logins, nonce.view()));
  key.set_expiry_date(static_cast<uint64_t>(expires_s) * 1000);
  return key;
}

Result<ClaimedLogin> ReadDataKeyName(const login::Logins& logins, const std::string& name) {
  const std::string nonce = text::FromBase64(name.substr(name.rfind(' ') + 1)).value_or("");
  ByteReader in(nonce);
  in.Number();
  const int64_t expires_s = in.Signed();
  const auto token = net::ParseIdentity(in.Text());
  const std::string real_user(in.Text());
  const auto delegation = net::ParseIdentity(in.Text());
  if (!in.AtEnd() || !token.ok()) return login::Denied("the client has not used a key from the NameNode's getDataEncryptionKey");
  if (expires_s < logins.now_s() - kDataKeyGraceSeconds) return NotFound("the key for encrypted transfer has expired");
  return ClaimedLogin{{*token, real_user, delegation.ok() ? std::optional(*delegation) : std::nullopt}, DataKeyOf(logins, nonce)};
}

}  // namespace tusk::dfs::hadoop
