#include "common/security/client_credentials.h"

#include <mutex>
#include <string>

#include "common/base/try.h"
#include "common/net/wire_security.h"
#include "common/security/settings.h"
#include "common/security/use_security.h"

namespace tusk::security {
namespace {

struct CredentialChoice {
  std::mutex mutex;
  bool is_explicit = false;
  // These say what UseClientCredentials has last put into use.
  const net::WireSecurity* made = nullptr;
  std::string settings;
};

CredentialChoice& ChoiceOfProcess() {
  static auto* const choice = new CredentialChoice;  // Clients may outlive static objects.
  return *choice;
}

// The result is empty if no credentials are named.
std::string DescribeCredentials(const config::Config& config) {
  for (const auto* setting : {&kTokenFile, &kSecretFile, &kCertificate, &kCertificateKey, &kAuthorities}) {
    if (config.Has(*setting) && !config.Get(*setting).empty()) return std::string(setting->name) + " = " + config.Get(*setting);
  }
  return "";
}

}  // namespace

Status UseClientCredentials(const config::Config& config) {
  const std::string wanted = DescribeCredentials(config);
  if (wanted.empty()) return OkStatus();
  CredentialChoice& choice = ChoiceOfProcess();
  const std::lock_guard lock(choice.mutex);
  if (choice.is_explicit) return OkStatus();
  if (const net::WireSecurity* const in_use = net::WireSecurity::InUse()) {
    if (in_use != choice.made || wanted == choice.settings) return OkStatus();
    return FailedPrecondition("cannot connect with " + wanted + ", because this process already uses " + choice.settings +
                              "; a process has one identity, so start another for these credentials");
  }
  TUSK_TRY(Use(config));
  choice.made = net::WireSecurity::InUse();
  choice.settings = wanted;
  return OkStatus();
}

void ChooseCredentialsExplicitly() {
  CredentialChoice& choice = ChoiceOfProcess();
  const std::lock_guard lock(choice.mutex);
  choice.is_explicit = true;
}

}  // namespace tusk::security
