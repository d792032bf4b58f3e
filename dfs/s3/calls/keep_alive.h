// Keeps a client waiting during a long call, as S3 does: the reply begins with the status 200, and blanks follow until its XML.
//
// Source: Amazon S3 API Reference, CopyObject and CompleteMultipartUpload.
// Thread: the request's. Between Start and Stop, another thread uses the exchange.
#pragma once

#include <stop_token>
#include <thread>

#include "common/http/http_server.h"

namespace tusk::dfs::s3gateway {

class KeepAlive {
 public:
  explicit KeepAlive(http::Exchange& exchange) : exchange_(exchange) {}

  // The request's body must have been read. Nothing is sent if the call ends soon.
  void Start();
  // Returns whether the reply has begun, and still lacks its XML.
  bool Stop();
  // Stops, and sends the reply of an XmlWriter. If the reply has begun, its status and headers are lost.
  Status Answer(http::Response response);

 private:
  void SendBlanks(const std::stop_token& stop);

  http::Exchange& exchange_;
  bool lacks_document_ = false;
  std::jthread thread_;
};

}  // namespace tusk::dfs::s3gateway
