// Every setting of the coordination service. Ports and limits are ZooKeeper's.
#pragma once

#include "common/config/setting.h"

namespace tusk::coordination {

using config::Bytes;
using config::Millis;
using config::Setting;
using config::SettingInfo;

inline constexpr Setting<std::string> kCoordinatorDir{"coordination.dir", "", "Folder of a coordinator's log and snapshots."};
inline constexpr Setting<std::string> kClientAddress{"coordination.client_address", "127.0.0.1:2181",
                                                     "Where ZooKeeper clients connect."};
inline constexpr Setting<std::string> kSecureClientAddress{
    "coordination.secure_client_address", "",
    "Where ZooKeeper clients connect with TLS (ZooKeeper's port is 2281); empty: nowhere."};
inline constexpr Setting<std::string> kTlsCertificate{"coordination.tls_certificate", "",
                                                      "PEM file with the certificate for TLS and its chain."};
inline constexpr Setting<std::string> kTlsKey{"coordination.tls_key", "", "PEM file with the certificate's key."};
inline constexpr Setting<std::string> kTlsClientAuthorities{
    "coordination.tls_client_authorities", "",
    "PEM file with certificates; clients must have one that these have signed. Empty: only trusted accounts and networks."};
inline constexpr Setting<std::string> kMemberAddress{"coordination.address", "127.0.0.1:2888",
                                                     "Where this coordinator listens for the other coordinators."};
inline constexpr Setting<std::string> kCoordinatorHttpAddress{"coordination.http_address", "127.0.0.1:50081",
                                                              "Where a coordinator serves its pages."};
inline constexpr Setting<std::string> kCoordinationService{
    "coordination.service", "127.0.0.1:2888",
    "What programs and tusk coord use: coordination.address of some coordinators, or zookeeper://HOST:PORT,HOST:PORT/CHROOT."};
inline constexpr Setting<std::string> kMembers{
    "coordination.members", "", "coordination.address of all coordinators, with commas; the same for each. Empty: one alone."};
inline constexpr Setting<std::string> kGroupSecret{"coordination.secret", "",
                                                   "The shared secret of the coordinators, also needed to take backups or change "
                                                   "members. Empty: whoever coordination.address admits may do so."};
inline constexpr Setting<Millis> kMinSessionTimeout{"coordination.min_session_timeout", Millis(4'000),
                                                    "Shortest session timeout a client can have.", 100, 3'600'000};
inline constexpr Setting<Millis> kMaxSessionTimeout{"coordination.max_session_timeout", Millis(40'000),
                                                    "Longest session timeout a client can have.", 100, 86'400'000};
inline constexpr Setting<Millis> kReapInterval{"coordination.reap_interval", Millis(10'000),
                                               "How often empty containers and nodes whose time to live is over are looked for.",
                                               10};
inline constexpr Setting<int64_t> kMaxConnections{"coordination.max_connections", 10'000,
                                                  "Clients that one coordinator serves at a time.", 1, 1'000'000};
inline constexpr Setting<Bytes> kMaxRequest{"coordination.max_request", 0xfffff,
                                            "Largest request of a client (ZooKeeper's jute.maxbuffer).", 1 << 10, 30 << 20};
inline constexpr Setting<std::string> kFourLetterWords{"coordination.four_letter_words", "ruok,srvr,isro,mntr",
                                                       "Commands that need no session at the clients' port; * allows all."};
inline constexpr Setting<std::string> kSuperDigest{
    "coordination.super_digest", "", "USER:HASH of the superuser, as in ZooKeeper's DigestAuthenticationProvider.superDigest."};
inline constexpr Setting<Bytes> kLogSegment{"coordination.log_segment", 64 << 20,
                                            "Size of the files of a coordinator's log; a few are kept ready.", 64 << 10, 1 << 30};
inline constexpr Setting<Bytes> kSnapshotEvery{"coordination.snapshot_every", 128ull << 20,
                                               "Log between two snapshots; a start reads a snapshot and up to this much log.",
                                               1 << 20};

inline constexpr const SettingInfo* kCoordinationSettings[] = {&kCoordinatorDir,
                                                               &kClientAddress,
                                                               &kSecureClientAddress,
                                                               &kTlsCertificate,
                                                               &kTlsKey,
                                                               &kTlsClientAuthorities,
                                                               &kMemberAddress,
                                                               &kCoordinatorHttpAddress,
                                                               &kCoordinationService,
                                                               &kMembers,
                                                               &kGroupSecret,
                                                               &kMinSessionTimeout,
                                                               &kMaxSessionTimeout,
                                                               &kReapInterval,
                                                               &kMaxConnections,
                                                               &kMaxRequest,
                                                               &kFourLetterWords,
                                                               &kSuperDigest,
                                                               &kLogSegment,
                                                               &kSnapshotEvery};

}  // namespace tusk::coordination
