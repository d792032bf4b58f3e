// Every setting of the console.
#pragma once

#include <cstdint>

#include "common/config/setting.h"

namespace tusk::console {

inline constexpr uint16_t kConsolePort = 8888;

inline constexpr config::Setting<std::string> kConsoleAddress{
    "console.address", "",
    "Where the console serves its pages; the other daemons' pages then link to it. Empty: 127.0.0.1:8888, without links."};
inline constexpr config::Setting<std::string> kConsoleHostNames{
    "console.host_names", "", "Names by which browsers reach the console, with commas, besides addresses and the machine's own."};
inline constexpr config::Setting<std::string> kConsoleDefaultUser{
    "console.default_user", "dr.who", "In a cluster that is not secured, the user of a browser that has not chosen a name."};
inline constexpr config::Setting<config::Millis> kConsoleSampleInterval{
    "console.sample_interval", config::Millis(10'000),
    "How often the console samples rates and lag. A chart has the last 360 samples.", 100, 3'600'000};
inline constexpr config::Setting<config::Millis> kConsoleIdleTimeout{
    "console.idle_timeout", config::Millis(1'800'000),
    "How long the console keeps an SQL session or an uploaded file that is not used.", 100};
inline constexpr config::Setting<config::Bytes> kConsoleMaxDownload{
    "console.max_download", 1ull << 30,
    "The largest result that the SQL editor keeps for downloading. All results together can take four times as much in TMPDIR."};
inline constexpr config::Setting<config::Bytes> kConsoleMaxUpload{"console.max_upload", 1ull << 30,
                                                                  "The largest file from which the console makes a table."};
inline constexpr config::Setting<std::string> kConsoleBackupRepositories{
    "console.backup_repositories", "",
    "The repositories of `tusk backups` that the console lists for administrators, with commas."};

inline constexpr const config::SettingInfo* kConsoleSettings[] = {
    &kConsoleAddress,     &kConsoleHostNames,   &kConsoleDefaultUser, &kConsoleSampleInterval,
    &kConsoleIdleTimeout, &kConsoleMaxDownload, &kConsoleMaxUpload,   &kConsoleBackupRepositories};

}  // namespace tusk::console
