// Kerberos through MIT's GSSAPI. The keytab is read for each login, so a new one needs no restart.
//
// Errors: kPermissionDenied with the library's reason; kUnimplemented if the library is not installed.
// Thread: one for each acceptor. Everything but Wrap and Unwrap reads files, and so may block.
#pragma once

#include <string>
#include <string_view>

#include "common/base/result.h"

struct gss_ctx_id_struct;

namespace tusk::login {

class KerberosContext {
 public:
  KerberosContext() = default;
  ~KerberosContext();
  KerberosContext(const KerberosContext&) = delete;

  Result<std::string> Wrap(std::string_view message, bool encrypted);
  Result<std::string> Unwrap(std::string_view wrapped, bool encrypted);

 protected:
  gss_ctx_id_struct** context() { return &context_; }

 private:
  gss_ctx_id_struct* context_ = nullptr;
};

// Takes a ticket for any principal of the keytab, also inside SPNEGO.
class KerberosAcceptor : public KerberosContext {
 public:
  explicit KerberosAcceptor(std::string keytab) : keytab_(std::move(keytab)) {}

  // Returns what is to be sent to the client, which may be nothing.
  Result<std::string> Accept(std::string_view token);
  // The client's principal. It is empty until the client has proved it.
  const std::string& principal() const { return principal_; }

 private:
  const std::string keytab_;
  std::string principal_;
};

// Uses the user's ticket cache, and makes the server prove that it is `principal`.
class KerberosInitiator : public KerberosContext {
 public:
  explicit KerberosInitiator(std::string principal) : principal_(std::move(principal)) {}

  // Takes the server's token, which is empty at first, and returns what is to be sent to it.
  Result<std::string> Initiate(std::string_view token);
  bool is_established() const { return is_established_; }

 private:
  const std::string principal_;
  bool is_established_ = false;
};

// Fails unless the keytab has a key for `principal`.
Status CheckKeytab(const std::string& keytab, const std::string& principal);
// Returns SPNEGO's first token for HTTP/`host`, from the user's ticket cache.
Result<std::string> NegotiateToken(const std::string& host);

}  // namespace tusk::login
