// `tusk hive --import` prints the script that registers another metastore's objects. It changes nothing itself.
//
// Thread: main.
#pragma once

#include "sqlgateway/tools/shell/hive_flags.h"

namespace tusk::sql::shell {

// Names each object that it skips on the standard error, and fails at the end if there was one.
Status PrintHiveImport(const HiveFlags& flags);

}  // namespace tusk::sql::shell
