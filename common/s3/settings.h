// The settings with which `tusk distcp` and `tusk backups` reach S3.
#pragma once

#include "common/config/setting.h"

namespace tusk::s3 {

inline constexpr config::Setting<std::string> kEndpoint{
    "s3.endpoint", "", "The URL of the server for s3:// paths, without a bucket: https://s3.eu-west-1.amazonaws.com."};
inline constexpr config::Setting<std::string> kRegion{"s3.region", "us-east-1", "The region that requests are signed for."};
inline constexpr config::Setting<std::string> kCredentialsFile{
    "s3.credentials_file", "", "A file of mode 600 with the keys, in the format of ~/.aws/credentials."};
inline constexpr config::Setting<std::string> kProfile{"s3.profile", "default", "The section of s3.credentials_file to use."};
inline constexpr config::Setting<std::string> kCaFile{
    "s3.ca_file", "", "The certificates of the authorities that vouch for the server; empty: those of the system."};
inline constexpr config::Setting<bool> kPathStyle{"s3.path_style", true,
                                                  "The bucket is part of the path; false: of the host name."};
inline constexpr config::Setting<config::Millis> kRetryTime{
    "s3.retry_time", config::Millis(300'000), "How long a request waits for a busy or absent server, or for renewed keys."};

inline constexpr const config::SettingInfo* kS3Settings[] = {&kEndpoint, &kRegion,    &kCredentialsFile, &kProfile,
                                                             &kCaFile,   &kPathStyle, &kRetryTime};

}  // namespace tusk::s3
