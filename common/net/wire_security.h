// TLS between Tusk's own processes: what this process proves to others, and what it demands of them.
//
// Set once, before the first connection, by whoever reads the configuration (common/security/use_security.h); from then on every
// Socket to or from another of Tusk's processes and every connection of the request channel is secured, and callers notice
// nothing. Without it connections are plain.
//
// TLS 1.3 alone. Who has the cluster's secret, or a token that follows from it, proves it as a pre-shared key; who has a
// certificate of the cluster's authority shows that. A server takes what it can check.
// Thread: any. What has once been in use is never destroyed, so the result of InUse stays valid.
#pragma once

#include <array>
#include <memory>
#include <optional>
#include <string>

#include "common/base/result.h"
#include "common/net/tls.h"
#include "common/net/token.h"

namespace tusk::net {

class WireSecurity {
 public:
  struct Credentials {
    std::optional<WireKey> secret;  // of the cluster
    std::optional<Token> token;     // of a user, instead
    std::string certificate, key;   // PEM files; a certificate for servers is a daemon's, one for clients alone a user's
    std::string authorities;        // PEM file: who signs those of the others
  };
  // kInvalidArgument: a file cannot be used, and why.
  static Result<std::shared_ptr<const WireSecurity>> Make(const Credentials& credentials);
  ~WireSecurity();
  WireSecurity(const WireSecurity&) = delete;

  static void Use(std::shared_ptr<const WireSecurity> security);
  static const WireSecurity* InUse();  // null: connections are plain
  // An end of a connection under what is in use; null: plain.
  static std::unique_ptr<TlsStream> Secure(int fd, TlsStream::Side side, TlsStream::Use use);

  // For daemons' pages: browsers need a certificate and newer TLS at best, and log in by other means. Without a certificate of
  // the cluster's authority one is made that browsers warn of. Who knows the secret is known here too.
  Result<std::shared_ptr<const TlsContext>> ForPages() const;

  // What others see of this process.
  const Identity& self() const { return self_; }
  const std::optional<WireKey>& secret() const { return credentials_.secret; }

 private:
  struct Callbacks;
  WireSecurity() = default;
  std::optional<WireKey> KeyOfPeer(const Identity& peer) const;

  Credentials credentials_;
  Identity self_;
  std::string self_text_;
  std::optional<WireKey> own_key_;
  std::shared_ptr<const TlsContext> server_, client_;
};

// Who the other end has proved to be; kPermissionDenied: nobody. Once hands are shaken.
Result<Identity> PeerOf(const ssl_st* connection);

// Why shaking hands with `peer` ended, as a sentence that names the settings. kPermissionDenied; kUnavailable: the connection broke.
Status HandshakeFailed(const TlsStream& stream, const std::string& peer);

// The first byte that lies in the socket, if any, is none that TLS begins with.
bool SpeaksPlain(int fd);
// What a plain server says to a client that begins with TLS: the alert "protocol version".
inline constexpr std::array<char, 7> kNoTlsHere{0x15, 3, 3, 0, 2, 2, 70};
inline constexpr char kTlsBegins = 0x16;

}  // namespace tusk::net
