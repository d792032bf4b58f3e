// The settings of `tusk backups`.
#pragma once

#include "common/config/setting.h"

namespace tusk::cluster::backup {

inline constexpr config::Setting<std::string> kBackupRepository{"backup.repository", "", "The repository of `tusk backups run`."};
inline constexpr config::Setting<int64_t> kBackupKeep{
    "backup.keep", 7, "How many complete backups `tusk backups run` keeps; 0: all.", 0, 1'000'000};
inline constexpr config::Setting<std::string> kBackupKeyFile{
    "backup.key_file", "", "A file of mode 600 with the key that encrypts backups; empty: they are not encrypted."};
inline constexpr config::Setting<config::Millis> kBackupMaxAge{"backup.max_age", config::Millis(172'800'000),
                                                               "The age of the newest complete backup from which the doctor and "
                                                               "an alert report it; 0: none. It counts from the next backup on."};

inline constexpr const config::SettingInfo* kBackupSettings[] = {&kBackupRepository, &kBackupKeep, &kBackupKeyFile,
                                                                 &kBackupMaxAge};

}  // namespace tusk::cluster::backup
