// Answers S3's requests: it finds the user and the call, runs it, and turns a failure into S3's XML.
//
// It keeps nothing between requests but connections, so any number of gateways can serve one cluster.
// Thread: Serve runs on the server's stream threads, several at once.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "common/http/http_server.h"
#include "common/net/token.h"
#include "common/observe/metrics.h"
#include "dfs/client/users.h"
#include "dfs/s3/calls/keep_alive.h"
#include "dfs/s3/store/names.h"
#include "dfs/s3/wire/authentication.h"

namespace tusk::dfs::s3gateway {

class Gateway {
 public:
  struct Options {
    BucketPaths paths;
    std::vector<std::string> domains;
    // The cluster's secret. Without one, an access key is a user's name.
    std::optional<net::WireKey> secret;
    Users::Connect connect;
    // This has the gateway's own rights.
    std::shared_ptr<FileSystem> own_files;
  };
  Gateway(Options options, observe::Metrics& metrics);

  void AddRoutes(http::HttpServer& server);
  std::string StatusJson() const;

 private:
  void Serve(http::Exchange& exchange);
  void CountError(std::string_view code);
  // Sets `call_name` as soon as it is known.
  Status Answer(http::Exchange& exchange, KeepAlive& keep_alive, std::string* call_name);
  // Returns the user in whose share of the server the request counts.
  std::string ShareOf(const http::Request& request) const;
  Result<Caller> FindCaller(S3Request* request) const;
  Result<Account> FindAccount(const std::string& access_key) const;

  const Options options_;
  observe::Metrics& metrics_;
  observe::Gauge& running_;
  observe::Counter &requests_, &server_errors_, &received_bytes_, &sent_bytes_;
  Users users_;
};

}  // namespace tusk::dfs::s3gateway
