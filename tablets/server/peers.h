// Calls between tablet servers, over gRPC on the port that clients use. On a secured cluster, only holders of the secret
// can make them (tablets/bigtable/call_gate.h).
//
// Thread: any.
#pragma once

#include <grpcpp/channel.h>

#include <chrono>
#include <map>
#include <memory>
#include <mutex>
#include <string>

#include "tablets/protocol/credentials.h"
#include "tablets/protocol/tablets.grpc.pb.h"
#include "tablets/server/open_tablets.h"
#include "tablets/server/snapshot_participant.h"

namespace tusk::tablets {

// Enough for the largest request or row, and its framing.
inline constexpr int kMaxPeerMessageBytes = 640 << 20;

// Returns the credentials with which a tablet server calls the others.
Result<Credentials> PeerCredentials(const config::Config& config);

class Peers {
 public:
  Peers(const ServerContext& context, Credentials credentials) : context_(context), credentials_(std::move(credentials)) {}

  // kNotLeader: the request was not executed. kUnavailable: it is unknown whether it was. The call ends when the server dies.
  Status Execute(const std::string& server, const wire::TabletRequest& request, wire::TabletReply* reply);
  // Returns when the server has seen all earlier changes of the catalog.
  Status Refresh(const std::string& server);
  Status GetUsage(const std::string& server, wire::TabletReply* reply);
  Status StepSnapshot(const std::string& server, const wire::SnapshotStep& step);
  // Declares the next server in the ring dead if nothing listens at its address. That is noticed long before its session ends.
  Status WatchNextServer();

 private:
  struct Peer {
    std::shared_ptr<grpc::Channel> channel;
    std::unique_ptr<wire::TabletServer::Stub> stub;
  };

  Result<std::shared_ptr<Peer>> Connect(const std::string& server);
  template <class Start>
  Status Call(const std::string& server, Start start, wire::TabletReply* reply);

  const ServerContext& context_;
  const Credentials credentials_;
  std::mutex mutex_;
  std::map<std::string, std::shared_ptr<Peer>> peers_;
};

}  // namespace tusk::tablets
