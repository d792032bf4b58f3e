// What a connection says before its session: encryption, who comes, a password. Takes bytes, gives bytes; the sockets are elsewhere.
//
// Thread: values.
#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

#include "common/login/kerberos.h"
#include "common/login/logins.h"
#include "sqlgateway/server/gateway/scram.h"
#include "sqlgateway/server/gateway/startup_packet.h"
#include "sqlgateway/server/gateway/users.h"

namespace tusk::sql::gateway {

class Handshake {
 public:
  struct Rules {
    bool has_tls = false;
    std::shared_ptr<const Users> users = nullptr;  // null: everybody is trusted, unless there is
    // a function that checks a password, which the client sends as it is, and therefore in TLS alone.
    std::function<bool(const std::string& user, const std::string& password)> check_password = {};
    const login::Logins* logins = nullptr;  // Kerberos and further kinds of passwords
    bool expects_tickets = false;           // also of clients that have not asked for GSS encryption
  };
  enum class Next {
    kMore,     // bytes of the client
    kTls,      // the client's next bytes are TLS's
    kCancel,   // packet() says what; nothing follows
    kBlocked,  // RunBlockedStep comes next
    kSession,
    kEnd  // refused, or of no use
  };
  // What is to be sent is appended to `out`. `done`: how many bytes this has taken; the rest must come again.
  Next Take(const Rules& rules, std::string_view bytes, size_t* done, std::string* out);
  // Checks a ticket or a password, which may take seconds. Any thread may do that.
  Next RunBlockedStep(const Rules& rules, std::string* out);

  const StartupPacket& packet() const { return packet_; }
  // The token that the login stands for. It has no expiry if the user has logged in without one.
  const std::optional<net::Identity>& token() const { return token_; }

 private:
  Next TakeStart(const Rules& rules, std::string_view bytes, size_t* done, std::string* out);
  Next TakePassword(const Rules& rules, std::string_view bytes, size_t* done, std::string* out);
  bool WantsTicket(const Rules& rules) const;
  Next AdmitByName(std::string* out);
  Next Admit(const Result<login::Login>& login, std::string* out);
  Next Refuse(std::string_view code, const std::string& why, std::string* out) const;

  StartupPacket packet_;
  std::optional<net::Identity> token_;
  std::string unchecked_;  // the ticket or password for RunBlockedStep
  std::unique_ptr<login::KerberosAcceptor> kerberos_;
  bool encrypted_ = false, awaits_password_ = false;  // awaits_password_: a cleartext password is expected
  bool asked_for_tls_ = false, asked_for_gss_ = false;
  std::unique_ptr<ScramServer> scram_;  // while a password is awaited
};

}  // namespace tusk::sql::gateway
