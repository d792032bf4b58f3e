// Every setting of the S3 gateway.
#pragma once

#include <cstdint>
#include <string>

#include "common/config/setting.h"

namespace tusk::dfs {

inline constexpr uint16_t kS3GatewayPort = 9878, kS3GatewayHttpPort = 9879;

inline constexpr config::Setting<std::string> kS3GatewayAddress{"s3gateway.address", "127.0.0.1:9878",
                                                                "Where the S3 gateway answers S3's clients."};
inline constexpr config::Setting<std::string> kS3GatewayHttpAddress{"s3gateway.http_address", "127.0.0.1:9879",
                                                                    "Where it serves its status and metrics."};
inline constexpr config::Setting<std::string> kS3GatewayRoot{"s3gateway.root", "/buckets",
                                                             "The directory of the DFS whose subdirectories are buckets."};
inline constexpr config::Setting<std::string> kS3GatewayBuckets{
    "s3gateway.buckets", "", "Further buckets and their directories, with commas: warehouse=/warehouse,logs=/var/logs."};
inline constexpr config::Setting<std::string> kS3GatewayDomains{
    "s3gateway.domains", "localhost", "A request to the host BUCKET.DOMAIN is for that bucket. Several domains take commas."};
inline constexpr config::Setting<int64_t> kS3GatewayRequests{
    "s3gateway.max_requests", 128,
    "How many requests are served at a time for one user; more wait. Other users then share a reserve of a quarter. An upload "
    "takes up to 6 MiB.",
    1, 4096};
inline constexpr config::Setting<config::Millis> kS3GatewayUploadExpiry{
    "s3gateway.upload_expiry", config::Millis(7 * 24 * 3'600'000), "A multipart upload that gets no part for so long is aborted.",
    1000};

inline constexpr const config::SettingInfo* kS3GatewaySettings[] = {
    &kS3GatewayAddress, &kS3GatewayHttpAddress, &kS3GatewayRoot,        &kS3GatewayBuckets,
    &kS3GatewayDomains, &kS3GatewayRequests,    &kS3GatewayUploadExpiry};

}  // namespace tusk::dfs
