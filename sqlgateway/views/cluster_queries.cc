#include "sqlgateway/views/cluster_queries.h"

#include <glog/logging.h>
#include <utility>

#include "common/base/random.h"
#include "common/base/try.h"
#include "mapreduce/client/staging_layout.h"
#include "sqlgateway/execution/jobs/cluster_limits.h"
#include "sqlgateway/language/dialect/system_names.h"
#include "sqlgateway/values/protocol/view_settings.h"

namespace tusk::sql::views {
namespace {

Result<std::unique_ptr<engine::Rows>> RunViewQueryAsJob(const ClusterQueries& cluster, warehouse::Context& context,
                                                        const std::string& time_zone, const std::string& select,
                                                        const std::string& files, bool* has_run) {
  TUSK_ASSIGN(const auto client, JobClientOf(cluster.config, context.catalog.shared_files()));
  TUSK_ASSIGN(jobs::BatchOptions options, jobs::OptionsForCluster(cluster.config, *client));
  options.macros = dialect::FunctionsSql();
  options.folder = context.catalog.warehouse() + "/.query-" + std::to_string(SecureRandom64());
  options.time_zone = time_zone;
  options.files = files;
  options.is_stopped = cluster.is_stopped;
  const jobs::RunJob run = jobs::OnCluster(*client, cluster.programs + "/tusk_sql_batch",
                                           "step of a continuous view of " + context.user, nullptr, cluster.is_stopped);
  return jobs::RunBatch(context.catalog.shared_files(), select,
                        std::bind_front(&warehouse::NameResolver::ForEngine, &context.names), options,
                        [&](mr::JobDescription job, const jobs::KeepRunning& keep_running) {
                          *has_run = true;
                          jobs::LimitShuffleBuffers(cluster.config, job);
                          return run(std::move(job), keep_running);
                        });
}

}  // namespace

Result<std::unique_ptr<mr::JobClient>> JobClientOf(config::Config config, std::shared_ptr<dfs::FileSystem> files) {
  TUSK_TRY(config.Set("dfs.user", mr::UserOfFileSystem(*files)));
  return mr::JobClient::Connect(config, std::move(files));
}

warehouse::WriteRunner ClusterQueries::RunnerFor(warehouse::Context& context, const std::string& time_zone,
                                                 uint64_t bytes) const {
  if (bytes <= config.Get(kViewLocalBytes)) return {};
  return [this, &context, time_zone](const std::string& select, const std::string& files) {
    bool has_run = false;
    auto written = RunViewQueryAsJob(*this, context, time_zone, select, files, &has_run);
    if (written.ok() || has_run) return written;
    LOG(INFO) << "a large step of a continuous view runs without a job: " << ToPlainStatus(written.status()).message();
    return context.engine.Run(jobs::CopyText(select, files, "0"));
  };
}

}  // namespace tusk::sql::views
