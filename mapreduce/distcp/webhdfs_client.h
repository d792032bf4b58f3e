// Sends WebHDFS requests: finds the active NameNode, keeps connections to it, and follows its redirects to DataNodes.
//
// Errors: as ParseErrorReply; kUnavailable if no NameNode is active within a few seconds.
// Thread: any.
#pragma once

#include <atomic>
#include <mutex>
#include <string>
#include <utility>
#include <vector>

#include "common/http/http_client.h"
#include "mapreduce/distcp/store.h"

namespace tusk::mr::distcp {

struct WebHdfsRequest {
  std::string method, operation, path;
  std::vector<std::pair<std::string, std::string>> parameters = {};
};

class WebHdfsClient {
 public:
  // `credential` is a parameter of every request. With `trust`, all connections use TLS.
  WebHdfsClient(std::vector<net::Endpoint> servers, std::string credential, http::Trust trust)
      : servers_(std::move(servers)), credential_(std::move(credential)), trust_(std::move(trust)) {}

  // Returns the body of the reply.
  Result<std::string> Call(const WebHdfsRequest& request);
  Status Download(const WebHdfsRequest& request, const Sink& sink);
  Status Upload(const WebHdfsRequest& request, const Producer& producer);

 private:
  struct IdleConnection {
    http::ClientConnection connection;
    size_t server = 0;
    TimePoint since;
  };
  using Consumer = http::ClientConnection::BodyConsumer;

  Result<std::string> CallAndFollow(const WebHdfsRequest& request, const Consumer& consumer);
  // Returns a success or a redirect.
  Result<http::ClientResponse> AskActiveNameNode(const WebHdfsRequest& request, const Consumer& consumer);
  Result<http::ClientConnection> TakeConnection(size_t server);

  const std::vector<net::Endpoint> servers_;
  const std::string credential_;
  const http::Trust trust_;
  std::atomic<size_t> active_{0};
  std::mutex mutex_;
  std::vector<IdleConnection> idle_;
};

}  // namespace tusk::mr::distcp
