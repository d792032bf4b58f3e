#include "mapreduce/distcp/location.h"

#include <algorithm>

#include "common/base/try.h"
#include "common/rpc/leader_client.h"
#include "common/text/ascii.h"
#include "dfs/client/uri.h"
#include "dfs/protocol/nameservice.h"
#include "dfs/protocol/path.h"
#include "dfs/protocol/user_path.h"
#include "mapreduce/client/staging_layout.h"

namespace tusk::mr::distcp {
namespace {

constexpr uint16_t kWebHdfsPort = 9870, kSecureWebHdfsPort = 9871;
constexpr std::chrono::seconds kFirstContactTimeout{10};

Result<std::vector<net::Endpoint>> NameNodesOf(const std::string& cluster) {
  auto servers =
      rpc::ParseAddressList(cluster.substr(cluster.find("//") + 2), cluster.starts_with("hdfs")      ? dfs::kNameNodePort
                                                                    : cluster.starts_with("webhdfs") ? kWebHdfsPort
                                                                                                     : kSecureWebHdfsPort);
  if (!servers.ok()) return servers.status().WithContext(cluster);
  return servers;
}

Result<Location> ParseBucketLocation(std::string_view word) {
  word.remove_prefix(word.find(':') + 1);
  const size_t slash = std::min(word.find('/', 2), word.size());
  const std::string bucket(word.starts_with("//") ? word.substr(2, slash - 2) : "");
  const auto is_allowed = [](char c) {
    return text::IsDigit(c) || text::ToLower(c) != text::ToUpper(c) || c == '-' || c == '.' || c == '_';
  };
  // The word is not shown, because Hadoop once took keys in it.
  if (bucket.empty() || bucket.front() == '.' || !std::ranges::all_of(bucket, is_allowed))
    return InvalidArgument("write s3://BUCKET/PATH; the server belongs in s3.endpoint, and keys in s3.credentials_file");
  TUSK_ASSIGN(std::string path, dfs::NormalizePath(slash == word.size() ? "/" : word.substr(slash)));
  return Location{"s3://" + bucket, std::move(path)};
}

}  // namespace

Result<Location> ParseLocation(std::string_view word, const dfs::FileSystem& own) {
  const std::string scheme(dfs::SchemeOf(word));
  if (scheme == "file") {
    return InvalidArgument(std::string(word) + " is a local path, which tasks cannot reach; use `tusk dfs -put` or `-get`");
  }
  if (scheme == "s3" || scheme == "s3a") return ParseBucketLocation(word);
  if (!scheme.empty() && scheme != "hdfs" && scheme != "webhdfs" && scheme != "swebhdfs") {
    return InvalidArgument(scheme + ":// is not supported; write hdfs:// for a Tusk cluster, webhdfs:// for an HDFS, or s3://");
  }
  Location location;
  auto path = dfs::AbsolutePath(own, word);
  if (!path.ok() && !scheme.empty()) {
    if (!word.starts_with(scheme + "://"))
      return InvalidArgument(std::string(word) + " names no host; write " + scheme + "://HOST/PATH");
    const size_t slash = std::min(word.find('/', scheme.size() + 3), word.size());
    location.cluster = word.substr(0, slash);
    TUSK_TRY(NameNodesOf(location.cluster).status());
    path = dfs::AbsolutePath({location.cluster}, "/", word);
  }
  TUSK_TRY(path.status());
  TUSK_ASSIGN(location.path, dfs::NormalizePath(*path));
  return location;
}

Result<std::unique_ptr<Store>> OpenStore(const std::string& cluster, std::shared_ptr<dfs::FileSystem> own,
                                         const s3::Account& account, const WebHdfsLogin& login) {
  if (IsBucket(cluster)) return MakeS3Store(account, cluster.substr(cluster.rfind('/') + 1));
  if (cluster.empty()) return MakeDfsStore(std::move(own));
  TUSK_ASSIGN(std::vector<net::Endpoint> servers, NameNodesOf(cluster));
  if (IsWebHdfs(cluster)) return MakeWebHdfsStore(cluster, std::move(servers), UserOfFileSystem(*own), login);
  dfs::ClientOptions options;
  options.namenode = servers.front();
  options.namenodes = std::move(servers);
  options.user = UserOfFileSystem(*own);
  options.first_contact = kFirstContactTimeout;
  TUSK_ASSIGN(auto fs, dfs::FileSystem::Connect(std::move(options)));
  return MakeDfsStore(std::move(fs));
}

}  // namespace tusk::mr::distcp
