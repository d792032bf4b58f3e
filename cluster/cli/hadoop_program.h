// `hadoop`, `hdfs`, `mapred`, `hive` and `beeline`: this program under other names, for scripts and tools that were written for Hadoop.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace tusk::cluster {

// The exit code. HADOOP_USER_NAME and HADOOP_CONF_DIR count, but for what Tusk's own variables say. Thread: main.
int RunHadoop(std::string_view program, const std::vector<std::string>& arguments);

}  // namespace tusk::cluster
