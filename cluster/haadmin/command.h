// `tusk haadmin`: shows and changes which NameNode or JobTracker is active, and who belongs to their groups.
//
// Thread: main.
#pragma once

#include <string>
#include <vector>

#include "common/config/config.h"

namespace tusk::cluster {

int RunHaAdmin(const std::vector<std::string>& arguments, const config::Config& config);

}  // namespace tusk::cluster
