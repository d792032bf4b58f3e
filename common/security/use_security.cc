#include "common/security/use_security.h"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <mutex>

#include "common/base/local_failure.h"
#include "common/base/login_name.h"
#include "common/base/try.h"
#include "common/net/admission.h"
#include "common/net/local_socket.h"
#include "common/net/renewed_credentials.h"
#include "common/net/token_state.h"
#include "common/net/wire_security.h"
#include "common/security/settings.h"
#include "common/storage/check_close.h"

namespace tusk::security {
namespace {

constexpr size_t kMaxBytes = 1024;
constexpr mode_t kOfOthers = 077;

std::string& TokenFileInUse() {
  static std::string file;
  return file;
}

Result<std::string> StoredOrNewToken(const std::string& user, const std::string& file) {
  constexpr int64_t kHour = 3600;
  if (!file.empty()) return ReadSecretFile(kTokenFile, file);
  const net::WireSecurity* const security = net::WireSecurity::InUse();
  if (security == nullptr || !security->secret()) return std::string();
  const net::Identity identity{user, net::SecondsNow() + kHour};
  return net::ToText(net::Token{identity, net::KeyOf(*security->secret(), identity)});
}

Result<net::WireSecurity::Credentials> ReadCredentials(const config::Config& config) {
  net::WireSecurity::Credentials credentials;
  const std::string token = config.Get(kTokenFile), secret = config.Get(kSecretFile);
  if (!token.empty()) {
    TUSK_ASSIGN(const std::string text, ReadSecretFile(kTokenFile, token));
    auto parsed = net::ParseToken(text);
    if (!parsed.ok()) return parsed.status().WithContext("security.token_file: " + token);
    credentials.token = *parsed;
    return credentials;  // a user with the daemons' configuration may not read the key of their certificate
  }
  if (!secret.empty()) {
    TUSK_ASSIGN(const std::string text, ReadSecretFile(kSecretFile, secret));
    auto parsed = net::ParseWireKey(text);
    if (!parsed.ok())
      return parsed.status().WithContext("security.secret_file: " + secret + " is not made by `tusk security init`");
    credentials.secret = *parsed;
  }
  credentials.certificate = config.Get(kCertificate);
  credentials.key = config.Get(kCertificateKey);
  credentials.authorities = config.Get(kAuthorities);
  if (credentials.certificate.empty() != credentials.key.empty())
    return InvalidArgument("security.certificate and security.certificate_key belong together: one of them is not set");
  if (!credentials.key.empty()) TUSK_TRY(ReadSecretFile(kCertificateKey, credentials.key).status());  // may others read it?
  return credentials;
}

// A file that cannot be used, or that has another user's token, leaves the last token in use.
class TokenReloader {
 public:
  TokenReloader(std::string path, net::Token first) : path_(std::move(path)), token_(std::move(first)) {}

  std::shared_ptr<const net::WireSecurity> Newest() {
    const Result<std::string> text = ReadSecretFile(kTokenFile, path_);
    const Result<net::Token> token = text.ok() ? net::ParseToken(*text) : text.status();
    const std::lock_guard lock(mutex_);
    if (!token.ok() || token->identity.user != token_.identity.user || *text == net::ToText(token_)) return newest_;
    net::WireSecurity::Credentials credentials;
    credentials.token = *token;
    if (auto made = net::WireSecurity::Make(credentials); made.ok()) {
      token_ = *token;
      newest_ = *std::move(made);
    }
    return newest_;
  }

 private:
  const std::string path_;
  std::mutex mutex_;
  net::Token token_;
  std::shared_ptr<const net::WireSecurity> newest_;
};

}  // namespace

Result<std::string> ReadSecretFile(const SettingInfo& setting, const std::string& path) {
  const std::string what = std::string(setting.name) + ": the file " + path;
  const net::Descriptor file(::open(path.c_str(), O_RDONLY | O_CLOEXEC));
  if (!file.valid() && errno == EACCES) {
    return Status(Code::kPermissionDenied,
                  what + " is not yours to read; ask for a token, and name its file with security.token_file");
  }
  if (!file.valid()) return AsLocalFailure(FromErrno(errno, what + " cannot be opened"));
  struct stat facts {};
  if (::fstat(file.fd(), &facts) != 0) return FromErrno(errno, what + " cannot be looked at");
  if (!S_ISREG(facts.st_mode)) return InvalidArgument(what + " is no file");
  if ((facts.st_mode & kOfOthers) != 0) {
    return InvalidArgument(what + " may be used by others than its owner, so it is no secret; `chmod 600 " + path +
                           "`, and make a new one if others may have read it");
  }
  std::array<char, kMaxBytes> text{};
  const ssize_t got = ::read(file.fd(), text.data(), text.size());
  if (got < 0) return FromErrno(errno, what + " cannot be read");
  std::string line(text.data(), static_cast<size_t>(got));
  while (!line.empty() && (line.back() == '\n' || line.back() == '\r' || line.back() == ' ')) line.pop_back();
  return line;
}

Status Use(const config::Config& config) {
  static_assert(kTrustedAccounts.name == net::kTrustedAccountsName && kTrustedNetworks.name == net::kTrustedNetworksName &&
                kHostNames.name == net::kHostNamesName);
  TUSK_ASSIGN(auto policy, net::AdmissionPolicy::Parse(config.Get(kTrustedAccounts), config.Get(kTrustedNetworks)));
  net::UseAdmissionPolicy(std::move(policy));
  net::UseHostNames(config.Get(kHostNames));
  TUSK_ASSIGN(const auto credentials, ReadCredentials(config));
  TokenFileInUse() = config.Get(kTokenFile);
  if (!credentials.token && !credentials.secret && credentials.authorities.empty()) return OkStatus();
  if (!credentials.token && !credentials.secret && credentials.certificate.empty())
    return InvalidArgument(
        "security.authorities is set, but this process has nothing to show: set security.certificate too, or get a token with "
        "tusk login");
  TUSK_ASSIGN(auto security, net::WireSecurity::Make(credentials));
  if (!security->self().daemon()) SetLoginName(security->self().user);
  net::WireSecurity::Use(std::move(security));
  if (credentials.token && !net::IsJobToken(credentials.token->identity)) {
    const auto reloader = std::make_shared<TokenReloader>(config.Get(kTokenFile), *credentials.token);
    net::UseRenewedCredentials([reloader] { return reloader->Newest(); });
  }
  return OkStatus();
}

Result<config::Config> LoadAndUse(config::Config::Schema schema, const config::Config::Sources& sources) {
  schema.push_back(kSecuritySettings);
  TUSK_ASSIGN(config::Config config, config::Config::Load(schema, sources));
  TUSK_TRY(Use(config));
  return config;
}

Result<std::string> JobToken(const std::string& job, const std::string& user) {
  TUSK_TRY(net::CheckUserName(user));
  TUSK_ASSIGN(const int64_t serial, net::JobSerial(job));
  std::optional<net::WireKey> key = net::WireSecurity::InUse()->secret();
  if (const auto tokens = net::TokenStateInUse(); !key && tokens != nullptr) key = tokens->job_key;
  if (!key) {
    return Unavailable("cannot make a token for " + job +
                       ": security.secret_file is not set, and the NameNode has not sent a key for jobs; is it running, and of "
                       "this release?");
  }
  const net::Identity identity{user, serial};
  return net::ToText(net::Token{identity, net::KeyOf(*key, identity)});
}

Result<std::string> TokenFor(const std::string& user, const config::Config& config) {
  return StoredOrNewToken(user, config.Get(kTokenFile));
}
Result<std::string> TokenFor(const std::string& user) { return StoredOrNewToken(user, TokenFileInUse()); }

Status WriteSecretFile(const std::string& path, const std::string& text) {
  const std::string written = path + ".tmp";
  ::unlink(written.c_str());
  const net::Descriptor file(::open(written.c_str(), O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600));
  if (!file.valid()) return FromErrno(errno, "cannot make the file " + written);
  if (::write(file.fd(), text.data(), text.size()) != static_cast<ssize_t>(text.size()))
    return FromErrno(errno, "cannot write to " + written);
  TUSK_TRY(storage::CheckClose(file.fd(), written));
  if (::rename(written.c_str(), path.c_str()) != 0) return FromErrno(errno, "cannot rename " + written + " to " + path);
  return OkStatus();
}

}  // namespace tusk::security
