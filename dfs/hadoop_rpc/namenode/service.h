// ClientProtocol and HAServiceProtocol: finds the handler of a call, and turns its result into a response or a Java exception.
//
// Only the active NameNode serves. The others throw StandbyException, upon which clients try the next one with the same call id.
// Thread: the NameNode's loop. Owner: the Server, or a test. The backend must outlive it.
#pragma once

#include <string>

#include "dfs/hadoop_rpc/namenode/backend.h"
#include "dfs/hadoop_rpc/namenode/synced_lengths.h"
#include "dfs/hadoop_rpc/rpc_session.h"

namespace tusk::dfs::hadoop {

inline constexpr std::string_view kClientProtocol = "org.apache.hadoop.hdfs.protocol.ClientProtocol";
inline constexpr std::string_view kHaServiceProtocol = "org.apache.hadoop.ha.HAServiceProtocol";

struct LoggedIn;

class Service {
 public:
  explicit Service(Backend& backend) : backend_(backend), synced_lengths_(backend) {}

  // Appends exactly one reply to `out`, in one step at its end. The arguments must stay valid until then.
  Task<void> Serve(const RpcCall& rpc, const std::string& user, const rpc::CallContext& context, std::string& out,
                   const LoggedIn* logged_in = nullptr);

 private:
  Backend& backend_;
  SyncedLengths synced_lengths_;
};

}  // namespace tusk::dfs::hadoop
