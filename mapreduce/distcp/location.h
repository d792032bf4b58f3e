// The paths of the command line, and the file systems that they name.
//
// Thread: any. No function sends a request.
#pragma once

#include <memory>
#include <string>
#include <string_view>

#include "mapreduce/distcp/store.h"

namespace tusk::mr::distcp {

struct Location {
  // "hdfs://AUTHORITY", "[s]webhdfs://AUTHORITY" or "s3://BUCKET", or empty for the cluster that runs the job.
  std::string cluster;
  // A normalized absolute path, which may be a glob.
  std::string path;
  bool operator==(const Location&) const = default;
};

// `own` is the cluster that runs the job. An authority may list several NameNodes, separated by commas.
Result<Location> ParseLocation(std::string_view word, const dfs::FileSystem& own);

inline bool IsBucket(std::string_view cluster) { return cluster.starts_with("s3://"); }

Result<std::unique_ptr<Store>> OpenStore(const std::string& cluster, std::shared_ptr<dfs::FileSystem> own,
                                         const s3::Account& account = {}, const WebHdfsLogin& login = {});

}  // namespace tusk::mr::distcp
