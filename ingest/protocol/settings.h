// Every setting of `tusk ingest`.
#pragma once

#include "common/config/setting.h"

namespace tusk::sql {

inline constexpr config::Setting<std::string> kIngestAddress{
    "ingest.address", "127.0.0.1:9060", "Where tusk ingest takes calls of BigQuery's Storage Write API. Clients take a list."};
inline constexpr config::Setting<std::string> kIngestHttpAddress{"ingest.http_address", "127.0.0.1:9061",
                                                                 "Where tusk ingest serves its pages."};
inline constexpr config::Setting<int64_t> kIngestConnections{
    "ingest.max_connections", 10'000,
    "AppendRows calls that one user can have at a time. Other users then share a reserve of a quarter.", 1, 1'000'000};
inline constexpr config::Setting<config::Millis> kIngestIdleTimeout{
    "ingest.idle_timeout", config::Millis(600'000), "How long an AppendRows call may neither send rows nor read answers.", 100};
inline constexpr config::Setting<int64_t> kIngestStreams{
    "ingest.max_streams", 20'000, "Streams of a table that can still be written or committed.", 1, 100'000};
inline constexpr config::Setting<config::Millis> kIngestStreamExpiry{
    "ingest.stream_expiry", config::Millis(72 * 3'600'000),
    "A write stream that is idle for this long expires, together with its uncommitted rows.", 100};
inline constexpr config::Setting<config::Millis> kIngestMoveInterval{
    "ingest.move_interval", config::Millis(5000),
    "How often a table's row log is flushed to Parquet; a reader, or 64 MB of rows, flushes it sooner.", 10};
inline constexpr config::Setting<config::Bytes> kIngestTableRate{
    "ingest.table_rate", 0, "Bytes a second for each table that does not say WITH (ingest_rate = ...). 0: any."};
inline constexpr config::Setting<config::Bytes> kIngestUserRate{"ingest.user_rate", 0, "Bytes a second for each user. 0: any."};
inline constexpr config::Setting<config::Bytes> kIngestMemory{
    "ingest.memory", 1ull << 30,
    "Bytes of requests that wait for the disks, at most half of them for one table; more are refused.", 1 << 20};
inline constexpr config::Setting<config::Bytes> kIngestBacklog{
    "ingest.backlog", 2ull << 30, "Unflushed bytes in a table's row log beyond which appends are refused.", 1 << 20};

inline constexpr const config::SettingInfo* kIngestSettings[] = {
    &kIngestAddress,      &kIngestHttpAddress, &kIngestConnections, &kIngestIdleTimeout, &kIngestStreams, &kIngestStreamExpiry,
    &kIngestMoveInterval, &kIngestTableRate,   &kIngestUserRate,    &kIngestMemory,      &kIngestBacklog};

}  // namespace tusk::sql
