#include "sqlgateway/api/table_stream.h"

#include <cstdlib>

#include "common/config/config.h"
#include "sqlgateway/protocol/settings.h"

namespace tusk::sql {
namespace {

constexpr std::string_view kWarehouseArgument = "tusk.stream.warehouse";

// Returns whether the table can be checked here. Of the cluster's tasks, only those that read start an engine.
bool ChecksTableHere(stream::Environment& env, const FollowedTable& table) {
  if (!table.warehouse.empty()) return env.arguments().task().job.empty();
  env.graph().Refuse(InvalidArgument(
      "cannot find " + table.name + " without the settings of SQL; let main call tusk::sql::Main instead of tusk::stream::Main"));
  return false;
}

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
  if (ChecksTableHere(env, table)) env.graph().Refuse(CheckFollowed(table));
  return table;
}

std::unique_ptr<FileFollower> table_stream_internal::FollowFiles(stream::Environment& env, std::string name,
                                                                 std::vector<RowField> fields) {
  const FollowedTable table{env.files(), env.arguments().Get(kWarehouseArgument), std::move(name), std::move(fields)};
  auto follower = FileFollower::Make(table, Clock::System());
  if (ChecksTableHere(env, table)) env.graph().Refuse(follower->Files().status());
  return follower;
}

Result<std::vector<stream::SplitName>> table_stream_internal::SplitsOfFiles(FileFollower& follower) {
  TUSK_ASSIGN(const std::vector<std::string> ids, follower.Files());
  std::vector<stream::SplitName> splits;
  for (const std::string& id : ids)
    splits.push_back({id, stream::SpreadGroup(static_cast<uint32_t>(std::strtoull(id.c_str(), nullptr, 10)))});
  return splits;
}

}  // namespace tusk::sql
