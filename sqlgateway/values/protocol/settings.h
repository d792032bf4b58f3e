// Every setting of the SQL gateway.
#pragma once

#include "common/config/setting.h"

namespace tusk::sql {

using config::Bytes;
using config::Millis;
using config::Setting;
using config::SettingInfo;

inline constexpr Setting<std::string> kGatewayAddress{"sql.address", "127.0.0.1:5432",
                                                      "Where the SQL gateway takes connections of PostgreSQL clients."};
inline constexpr Setting<std::string> kGatewayHttpAddress{"sql.http_address", "127.0.0.1:5480",
                                                          "Where the SQL gateway serves its pages."};
inline constexpr Setting<std::string> kWarehouse{
    "sql.warehouse", "/user/tusk/warehouse", "Folder of the DFS with a folder for each schema, and in it one for each table."};
inline constexpr Setting<std::string> kAuthentication{"sql.authentication", "trust",
                                                      "trust: the client's user name is accepted without a password, as in the "
                                                      "DFS, or on a secured cluster with a token; gss: with a Kerberos ticket; "
                                                      "scram-sha-256: with a password, see sql.users_file."};
inline constexpr Setting<std::string> kUsersFile{
    "sql.users_file", "", "The users and their passwords: lines NAME:SCRAM-SHA-256$..., as tusk sqlpassword NAME writes them."};
inline constexpr Setting<std::string> kTlsCertificate{"sql.tls_certificate", "",
                                                      "PEM file with the certificate for TLS and its chain; empty: no TLS."};
inline constexpr Setting<std::string> kTlsKey{"sql.tls_key", "", "PEM file with the certificate's key."};
inline constexpr Setting<int64_t> kMaxConnections{
    "sql.max_connections", 1000,
    "Sessions that one user can have at the SQL gateway. Other users then share a reserve of a quarter.", 1, 100'000};
inline constexpr Setting<Millis> kHandshakeTimeout{"sql.handshake_timeout", Millis(60'000),
                                                   "How long a client may take from connecting to its first statement.", 100};
inline constexpr Setting<Millis> kUnreadTimeout{
    "sql.unread_timeout", Millis(30'000),
    "While others wait for a worker, a statement is cancelled if its client reads less than about 2 MB of rows in this time.",
    100};
inline constexpr Setting<int64_t> kWorkers{
    "sql.workers", 0,
    "The worker processes, and so the concurrent statements, that one user can have; more wait. "
    "Other users then share a reserve of a quarter, at least 2. 0: as many as processors, at least 4.",
    0, 10'000};
inline constexpr Setting<Bytes> kWorkerMemory{"sql.worker_memory", 1ull << 30,
                                              "Memory of one worker process; larger sorts, joins and aggregations spill to disk.",
                                              128 << 20};
inline constexpr Setting<std::string> kSpillDir{
    "sql.spill_dir", "",
    "Local directory for the spills and indexes of a gateway's workers, views and subscriptions; empty: TMPDIR, or /tmp."};
inline constexpr Setting<Bytes> kInteractiveBytes{
    "sql.interactive_bytes", 16ull << 30,
    "A query over tables up to this size runs in one worker process, a larger one as a MapReduce job."};
inline constexpr Setting<bool> kAutovacuum{"sql.autovacuum", true,
                                           "Whether tables with many small files are compacted when the gateway is idle; a table "
                                           "may say WITH (autovacuum_enabled = false)."};
inline constexpr Setting<bool> kContinuousViews{
    "sql.continuous_views", true,
    "Whether this gateway keeps continuous views current. Each view is maintained by one gateway at a time."};
inline constexpr Setting<std::string> kAllowedDatabases{
    "sql.allowed_databases", "",
    "The databases that foreign tables and subscriptions may connect to: a list with commas of HOST, HOST:PORT, *.DOMAIN and "
    "odbc:DATA_SOURCE. Empty: none, and this gateway runs no subscriptions."};

inline constexpr const SettingInfo* kSqlSettings[] = {
    &kGatewayAddress, &kGatewayHttpAddress, &kWarehouse,        &kAuthentication,  &kUsersFile,       &kTlsCertificate,
    &kTlsKey,         &kMaxConnections,     &kHandshakeTimeout, &kUnreadTimeout,   &kWorkers,         &kWorkerMemory,
    &kSpillDir,       &kInteractiveBytes,   &kAutovacuum,       &kContinuousViews, &kAllowedDatabases};

}  // namespace tusk::sql
