#include "common/grpc/grpc_security.h"

#include <fcntl.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cerrno>
#include <chrono>
#include <fstream>
#include <sstream>
#include <thread>
#include <utility>

#include "common/base/login_name.h"
#include "common/base/try.h"
#include "common/net/tls.h"

namespace tusk::security {
namespace {

std::string PathOfDescriptor(int descriptor) { return "/proc/self/fd/" + std::to_string(descriptor); }

// What cannot be read is missing from the text, which then fails its check.
std::string ReadIdentity(const std::string& certificate, const std::string& key) {
  std::ostringstream text;
  text << std::ifstream(certificate).rdbuf() << '\n' << std::ifstream(key).rdbuf();
  return text.str();
}

// Returns the descriptor of a file in memory, if the text has a certificate and its key.
Result<int> CheckedCopyOfIdentity(const std::string& text) {
  const int copy = ::memfd_create("identity", MFD_CLOEXEC);
  if (copy < 0) return FromErrno(errno, "cannot copy the certificate for gRPC");
  const bool is_written = ::fchmod(copy, 0600) == 0 && std::cmp_equal(::write(copy, text.data(), text.size()), text.size());
  const Status checked = is_written ? net::TlsContext::ForServer({PathOfDescriptor(copy), PathOfDescriptor(copy), {}}).status()
                                    : FromErrno(errno, "cannot copy the certificate for gRPC");
  if (checked.ok()) return copy;
  ::close(copy);
  return checked;
}

// Makes `watched` refer to each valid version of the files, for as long as the process lives.
void FollowIdentity(const std::string& certificate, const std::string& key, std::string current, int watched) {
  while (true) {
    std::this_thread::sleep_for(std::chrono::seconds(1));
    std::string text = ReadIdentity(certificate, key);
    if (text == current) continue;
    const Result<int> copy = CheckedCopyOfIdentity(text);
    if (!copy.ok()) continue;
    if (::dup3(*copy, watched, O_CLOEXEC) >= 0) current = std::move(text);
    ::close(*copy);
  }
}

}  // namespace

Result<std::shared_ptr<grpc::ServerCredentials>> GrpcServerTls(const std::string& certificate, const std::string& key) {
  // gRPC would only log that it cannot use the files.
  TUSK_TRY(net::TlsContext::ForServer({certificate, key, {}}).status());
  // gRPC aborts on an empty file, as during a copy, and serves nobody while one is damaged. So it watches a checked copy.
  const std::string identity = ReadIdentity(certificate, key);
  TUSK_ASSIGN(const int watched, CheckedCopyOfIdentity(identity));
  std::thread(FollowIdentity, certificate, key, identity, watched).detach();
  const std::string path = PathOfDescriptor(watched);
  constexpr unsigned kReloadSeconds = 1;
  grpc::experimental::TlsServerCredentialsOptions options(
      std::make_shared<grpc::experimental::FileWatcherCertificateProvider>(path, path, kReloadSeconds));
  options.watch_identity_key_cert_pairs();
  options.set_cert_request_type(GRPC_SSL_DONT_REQUEST_CLIENT_CERTIFICATE);
  return grpc::experimental::TlsServerCredentials(options);
}

std::string_view HeaderOf(const grpc::ServerContext& call, const char* name) {
  const auto found = call.client_metadata().find(name);
  return found == call.client_metadata().end() ? "" : std::string_view(found->second.data(), found->second.size());
}

Result<net::Token> ParseBearerToken(std::string_view authorization) {
  return net::ParseToken(authorization.substr(authorization.find(' ') + 1));
}

Result<std::string> StatedUserOf(const grpc::ServerContext& call) {
  static const std::string kOwnUser = LoginName();
  const std::string_view user = HeaderOf(call, kUserHeader);
  if (user.empty()) return kOwnUser;
  TUSK_TRY(net::CheckUserName(user).WithContext(kUserHeader));
  return std::string(user);
}

}  // namespace tusk::security
