// The settings of security on the wire, and of who is served without it. What is in the files that they name is never shown.
#pragma once

#include "common/config/setting.h"

namespace tusk::security {

using config::Setting;
using config::SettingInfo;

inline constexpr Setting<std::string> kSecretFile{
    "security.secret_file", "",
    "File with the secret that daemons share and prove to each other; `tusk security init` makes it. Empty: none."};
inline constexpr Setting<std::string> kTokenFile{"security.token_file", "",
                                                 "File with a user's token, from `tusk security token`: instead of the secret."};
inline constexpr Setting<std::string> kCertificate{
    "security.certificate", "",
    "PEM file with the certificate of this daemon or user, for mutual TLS and for HTTPS; `tusk security init` makes it."};
inline constexpr Setting<std::string> kCertificateKey{"security.certificate_key", "", "PEM file with the certificate's key."};
inline constexpr Setting<std::string> kAuthorities{
    "security.authorities", "", "PEM file with the certificate of the cluster's own authority, which signs all others."};
inline constexpr Setting<std::string> kTrustedAccounts{
    "access.trusted_accounts", "",
    "Local accounts, and groups as `@tusk`, with commas between them, that ports without authentication serve besides the "
    "daemon's own account and root. They can act as any user."};
inline constexpr Setting<std::string> kTrustedNetworks{
    "access.trusted_networks", "",
    "IPv4 networks such as `10.0.0.0/24`, or addresses, with commas between them, from which ports without authentication serve "
    "everybody. Such a port listens outside loopback only if this is set."};
inline constexpr Setting<std::string> kHostNames{
    "access.host_names", "",
    "Further DNS names, with commas between them, by which browsers may reach the pages of every daemon."};

inline constexpr const SettingInfo* kSecuritySettings[] = {&kSecretFile,  &kTokenFile,       &kCertificate,     &kCertificateKey,
                                                           &kAuthorities, &kTrustedAccounts, &kTrustedNetworks, &kHostNames};

}  // namespace tusk::security
