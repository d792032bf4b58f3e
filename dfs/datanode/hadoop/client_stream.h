// The bytes of a connection of DataTransferProtocol: plain, or after a login (data_login.h) encrypted in one of two ways.
//
// After a login, reads and writes fail once it is revoked.
// Thread: one reads, and any may write.
#pragma once

#include <openssl/evp.h>

#include <memory>
#include <mutex>
#include <optional>
#include <span>
#include <string>

#include "common/login/digest_md5.h"
#include "common/login/login.h"
#include "common/net/socket.h"

namespace tusk::dfs::datanode {

// One direction of AES in counter mode.
class CounterCipher {
 public:
  static constexpr size_t kKeyBytes = 16;
  CounterCipher(const std::string& key, const std::string& counter);
  void Apply(std::span<std::byte> bytes);

 private:
  std::unique_ptr<EVP_CIPHER_CTX, void (*)(EVP_CIPHER_CTX*)> context_{EVP_CIPHER_CTX_new(), EVP_CIPHER_CTX_free};
};

class ClientStream {
 public:
  explicit ClientStream(net::Socket& socket) : socket_(socket) {}

  void UseAes(login::Login login, CounterCipher receiving, CounterCipher sending);
  // Each message of SASL's layer follows its length in four bytes.
  void UseSaslLayer(login::Login login, std::unique_ptr<login::DigestMd5Server> layer);

  net::Socket& socket() { return socket_; }
  bool encrypted() const { return login_.has_value(); }
  // Whether bytes were taken from the socket that nobody has read.
  bool filled() const { return read_ < unwrapped_.size() || socket_.filled(); }
  Status Fill() { return filled() ? OkStatus() : socket_.Fill(); }
  Status ReadFully(std::span<std::byte> out);
  // May overwrite `bytes`.
  Status Write(std::span<char> bytes);

 private:
  Status ReadWrapped(std::span<std::byte> out);
  Status WriteWrapped(std::string_view bytes);

  net::Socket& socket_;
  std::optional<login::Login> login_;
  std::optional<CounterCipher> receiving_, sending_;
  std::unique_ptr<login::DigestMd5Server> layer_;
  std::mutex writing_;
  std::string unwrapped_;
  size_t read_ = 0;
};

}  // namespace tusk::dfs::datanode
