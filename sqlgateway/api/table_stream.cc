#include "sqlgateway/api/table_stream.h"

#include "common/config/config.h"
#include "sqlgateway/protocol/settings.h"

namespace tusk::sql {
namespace {

constexpr std::string_view kWarehouseArgument = "tusk.stream.warehouse";

}  // namespace

int Main(int argc, char** argv, stream::Define define, mr::UsageText usage) {
  const auto arguments = [](const config::Config& config) {
    return std::vector{std::pair(std::string(kWarehouseArgument), config.Get(kWarehouse))};
  };
  return stream::Main(argc, argv, std::move(define), std::move(usage), {kSqlSettings, arguments});
}

FollowedTable table_stream_internal::Describe(stream::Environment& env, std::string name, std::vector<RowField> fields,
                                              FollowOptions options) {
  FollowedTable table{env.files(), env.arguments().Get(kWarehouseArgument), std::move(name), std::move(fields), options};
  if (table.warehouse.empty()) {
    env.graph().Refuse(
        InvalidArgument("cannot find " + table.name +
                        " without the settings of SQL; let main call tusk::sql::Main instead of tusk::stream::Main"));
  } else if (env.arguments().task().job.empty()) {  // of the cluster's tasks only the one that reads starts an engine
    env.graph().Refuse(CheckFollowed(table));
  }
  return table;
}

}  // namespace tusk::sql
