#include "sqlgateway/api/table_stream.h"

#include <algorithm>
#include <cstdlib>

#include "common/config/config.h"
#include "sqlgateway/values/protocol/settings.h"

namespace tusk::sql {
namespace {

constexpr std::string_view kWarehouseArgument = "tusk.stream.warehouse", kGatewayArgument = "tusk.stream.gateway";

}  // namespace

std::string table_stream_internal::WarehouseOf(const stream::Environment& env) { return env.arguments().Get(kWarehouseArgument); }
std::string table_stream_internal::GatewayOf(const stream::Environment& env) { return env.arguments().Get(kGatewayArgument); }

bool table_stream_internal::ChecksTableHere(stream::Environment& env, const std::string& table) {
  if (!WarehouseOf(env).empty()) return env.arguments().task().job.empty();
  env.graph().Refuse(InvalidArgument(
      "cannot find " + table + " without the settings of SQL; let main call tusk::sql::Main instead of tusk::stream::Main"));
  return false;
}

Result<std::vector<RowField>> FieldsOfTable(stream::Environment& env, std::string table) {
  return FieldsOfFollowed({env.files(), table_stream_internal::WarehouseOf(env), std::move(table), {}});
}

std::shared_ptr<stream::Source<std::string_view>> RawRowsOf(stream::Environment& env, std::string table,
                                                            std::vector<RowField> fields, FollowOptions options) {
  return std::make_shared<TableSource<std::string_view>>(
      table_stream_internal::Describe(env, std::move(table), std::move(fields), options));
}

stream::MoreSettings StreamSettings() {
  const auto arguments = [](const config::Config& config) {
    return std::vector{std::pair(std::string(kWarehouseArgument), config.Get(kWarehouse)),
                       std::pair(std::string(kGatewayArgument), config.Get(kGatewayAddress))};
  };
  return {kSqlSettings, arguments};
}

int Main(int argc, char** argv, stream::Define define, mr::UsageText usage) {
  return stream::Main(argc, argv, std::move(define), std::move(usage), StreamSettings());
}

FollowedTable table_stream_internal::Describe(stream::Environment& env, std::string name, std::vector<RowField> fields,
                                              FollowOptions options) {
  FollowedTable table{env.files(), WarehouseOf(env), std::move(name), std::move(fields), options};
  if (ChecksTableHere(env, table.name)) env.graph().Refuse(CheckFollowed(table));
  return table;
}

std::unique_ptr<FileFollower> table_stream_internal::FollowFiles(stream::Environment& env, std::string name,
                                                                 std::vector<RowField> fields) {
  const FollowedTable table{env.files(), WarehouseOf(env), std::move(name), std::move(fields)};
  auto follower = FileFollower::Make(table, Clock::System());
  if (ChecksTableHere(env, table.name)) env.graph().Refuse(follower->Files().status());
  return follower;
}

Result<std::shared_ptr<const stream::FileListing>> table_stream_internal::TableFileList::ListFiles() {
  TUSK_ASSIGN(std::vector<dfs::FileStatus> statuses, follower_.Statuses());
  stream::FileListing listing;
  for (dfs::FileStatus& file : statuses)
    listing.push_back({file.inode.value(), file.length, file.modified_ms, file.under_construction, std::move(file.path)});
  std::ranges::sort(listing, {}, &stream::ListedFile::inode);
  listing_ = std::make_shared<const stream::FileListing>(std::move(listing));
  return listing_;
}

stream::InputFile table_stream_internal::TableFileList::FileOf(const std::string& split) const {
  return {follower_.table().files,
          [this, inode = stream::InodeOfSplit(split)] { return stream::FindListedFile(*listing_, inode); }, /*fails_fast=*/true};
}

Result<std::vector<stream::SplitName>> table_stream_internal::SplitsOfFiles(FileFollower& follower) {
  TUSK_ASSIGN(const std::vector<std::string> ids, follower.Files());
  std::vector<stream::SplitName> splits;
  for (const std::string& id : ids)
    splits.push_back({id, stream::SpreadGroup(static_cast<uint32_t>(std::strtoull(id.c_str(), nullptr, 10)))});
  return splits;
}

}  // namespace tusk::sql
