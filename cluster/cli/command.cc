#include "cluster/cli/command.h"

#include "cluster/backup/settings.h"
#include "cluster/console/protocol/settings.h"
#include "common/cli/command_line.h"
#include "common/login/settings.h"
#include "common/observe/daemon_settings.h"
#include "common/observe/settings.h"
#include "common/s3/settings.h"
#include "common/security/settings.h"
#include "coordination/protocol/settings.h"
#include "dfs/protocol/hdfs_settings.h"
#include "dfs/protocol/s3_gateway_settings.h"
#include "dfs/protocol/settings.h"
#include "dfs/protocol/undo_settings.h"
#include "ingest/protocol/settings.h"
#include "mapreduce/protocol/isolation_settings.h"
#include "mapreduce/protocol/java_settings.h"
#include "mapreduce/protocol/jobtracker_settings.h"
#include "mapreduce/protocol/settings.h"
#include "mapreduce/protocol/tasktracker_settings.h"
#include "sqlgateway/values/protocol/autovacuum_settings.h"
#include "sqlgateway/values/protocol/metastore_settings.h"
#include "sqlgateway/values/protocol/settings.h"
#include "sqlgateway/values/protocol/view_settings.h"
#include "tablets/protocol/hbase_settings.h"
#include "tablets/protocol/settings.h"
#include "workflow/protocol/settings.h"

namespace tusk::cluster {

config::Config::Schema AllSettings() {
  return {dfs::kDfsSettings,        mr::kMapReduceSettings,      coordination::kCoordinationSettings,
          sql::kSqlSettings,        sql::kIngestSettings,        observe::kLogSettings,
          observe::kDaemonSettings, security::kSecuritySettings, mr::kIsolationSettings,
          mr::kTaskTrackerSettings, mr::kJobTrackerSettings,     dfs::kHdfsSettings,
          tablets::kTabletSettings, flow::kSchedulerSettings,    console::kConsoleSettings,
          s3::kS3Settings,          dfs::kUndoSettings,          sql::kAutovacuumSettings,
          sql::kViewSettings,       sql::kMetastoreSettings,     login::kLoginSettings,
          mr::kJavaSettings,        tablets::kHbaseSettings,     backup::kBackupSettings,
          dfs::kS3GatewaySettings};
}

std::optional<int> ParseDaemon(const Command& command, const Arguments& arguments) {
  std::string conf;
  std::vector<std::string> sets;
  CLI::App app(command.help, "tusk " + command.name);
  app.add_option("--conf", conf, "The configuration file; default: that of TUSK_CONF, else /etc/tusk/tusk.toml");
  app.add_option("--set", sets, "A setting that overrides the file's: section.key=value")->allow_extra_args(false);
  app.footer("Example:\n  tusk " + command.name + " --conf /etc/tusk.toml" + command.example);
  return cli::Parse(app, arguments);
}

}  // namespace tusk::cluster
