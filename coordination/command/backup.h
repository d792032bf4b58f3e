// The coordinators' part of `tusk backup` and `tusk restore`. The file is the one that `tusk coord backup` writes.
//
// Thread: any; all functions block.
#pragma once

#include <cstdint>
#include <string>

#include "common/config/config.h"

namespace tusk::coordination {

// Copies the state of the group that answers at coordination.client_address into `file`.
Status BackUpCoordinators(const config::Config& config, const std::string& file);
// The same for the group at coordination.service.
Status BackUpService(const config::Config& config, const std::string& file);
// Verifies the file and returns a line that says what it holds.
Result<std::string> DescribeCoordinatorBackup(const std::string& file);
Status RestoreCoordinator(const std::string& file, const std::string& directory, int64_t now_ms);

}  // namespace tusk::coordination
