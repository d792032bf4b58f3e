// The ways to log in to a secured cluster, apart from Tusk's own tokens and certificates. Each is off until it is set.
#pragma once

#include "common/config/setting.h"

namespace tusk::login {

using TextSetting = config::Setting<std::string>;

inline constexpr TextSetting kHadoopProtection{
    "login.hadoop_protection", "",
    "Admits Hadoop's clients with these values of hadoop.rpc.protection: privacy, integrity, authentication. Empty: none."};
inline constexpr config::Setting<config::Millis> kTokenLifetime{
    "login.token_lifetime", std::chrono::hours(7 * 24),
    "How long a token is valid that a user gets for a ticket, password or JWT.", 1000, int64_t{3650} * 24 * 3600 * 1000};
inline constexpr TextSetting kKerberosKeytab{"login.kerberos_keytab", "",
                                             "File with the keys of this machine's service principals. Empty: no Kerberos."};
inline constexpr TextSetting kKerberosPrincipal{
    "login.kerberos_principal", "", "The NameNodes' principal, such as nn/_HOST@EXAMPLE.COM; its realm is the default."};
inline constexpr TextSetting kKerberosRules{"login.kerberos_rules", "DEFAULT",
                                            "Maps principals to users, as hadoop.security.auth_to_local does."};
inline constexpr TextSetting kProxyUsers{"login.proxy_users", "",
                                         "Who may act for whom, such as: hue for ann,bob from 10.0.0.0/24; livy for * from *"};
inline constexpr TextSetting kLdapUrl{
    "login.ldap_url", "", "The directory that checks passwords: ldaps://HOST, or ldap://HOST with StartTLS. Empty: none."};
inline constexpr TextSetting kLdapUser{"login.ldap_user", "",
                                       "A user's name in the directory, such as uid={user},ou=people,dc=example,dc=com."};
inline constexpr TextSetting kJwtIssuer{"login.jwt_issuer", "", "The claim iss of the JWTs that are accepted. Empty: none are."};
inline constexpr TextSetting kJwtAudience{"login.jwt_audience", "", "The value that a JWT's claim aud must have."};
inline constexpr TextSetting kJwtKeysUrl{"login.jwt_keys_url", "", "The https:// address of the issuer's keys (its jwks_uri)."};
inline constexpr TextSetting kJwtUserClaim{"login.jwt_user_claim", "sub", "The claim of a JWT that has the user's name."};
inline constexpr TextSetting kLoginAuthorities{
    "login.authorities", "", "PEM file that verifies the directory and the issuer of JWTs. Empty: the system's certificates."};

inline constexpr const config::SettingInfo* kLoginSettings[] = {
    &kHadoopProtection, &kTokenLifetime, &kKerberosKeytab, &kKerberosPrincipal, &kKerberosRules, &kProxyUsers,      &kLdapUrl,
    &kLdapUser,         &kJwtIssuer,     &kJwtAudience,    &kJwtKeysUrl,        &kJwtUserClaim,  &kLoginAuthorities};

}  // namespace tusk::login
