// `tusk java`: runs a Java class with Apache Hadoop's jars, configured for this cluster and this user. `hadoop jar` ends here.
//
// Thread: main.
#pragma once

#include "cluster/cli/command.h"

namespace tusk::cluster {

int RunJava(const Arguments& arguments, const config::Config& config);

}  // namespace tusk::cluster
