// The server's side of one connection of Hadoop RPC, without the socket: received bytes go in, calls come out, and replies are
// appended to a string that the caller sends. The session itself answers the handshake, pings and everything that it refuses.
//
//   session.Feed(received);
//   while (const auto call = session.Next(out)) AppendResponse(*call, Serve(*call), out);
//   send(out);  if (session.ended()) close();
//
// Invariant: a session of a secured process never returns a call, because this protocol's user names prove nothing.
// Thread:    one at a time.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace google::protobuf {
class MessageLite;
}

namespace tusk::dfs::hadoop {

// The first bytes of every connection.
inline constexpr std::string_view kRpcMagic = "hrpc";
inline constexpr uint32_t kMaxRpcFrameBytes = 16u << 20;
inline constexpr std::string_view kSecuredRefusal =
    "this Tusk cluster is secured, and does not admit hdfs:// clients, because it cannot verify their user names; use "
    "WebHDFS (swebhdfs://) with a token, or Tusk's own client";

struct RpcCall {
  int32_t id = 0;  // Together with client_id it stays the same when the client repeats the call.
  int32_t retry_count = -1;
  std::string client_id;
  std::string protocol;  // "org.apache.hadoop.hdfs.protocol.ClientProtocol"
  std::string method;    // "getFileInfo"
  std::string request;   // The encoded message.
};

class RpcSession {
 public:
  explicit RpcSession(bool secured) : secured_(secured) {}

  // Takes the next bytes of the connection, beginning with kRpcMagic. Memory is bounded if Next is called until it returns nothing.
  void Feed(std::string_view bytes);
  // Returns the next complete call, if there is one.
  std::optional<RpcCall> Next(std::string& out);

  // Whether a fatal error was appended. The caller sends it and closes the connection.
  bool ended() const { return !failure_.empty(); }
  const std::string& failure() const { return failure_; }
  // The user that the client claims to be. It is known before the first call.
  const std::string& user() const { return user_; }

 private:
  void TakePreamble(std::string_view preamble, std::string& out);
  std::optional<RpcCall> TakeFrame(std::string_view frame, std::string& out);
  void Fail(const RpcCall& call, int code, std::string_view exception, std::string message, std::string& out);

  const bool secured_;
  bool greeted_ = false;
  bool has_context_ = false;
  std::string input_;
  size_t taken_ = 0;  // The bytes of input_ that have been handled.
  std::string user_;
  std::string failure_;
};

void AppendResponse(const RpcCall& call, const google::protobuf::MessageLite& response, std::string& out);
// `exception` is the name of a Java class, such as "java.io.IOException".
void AppendError(const RpcCall& call, std::string_view exception, std::string_view message, std::string& out);
// Refuses the call by its name. `server` is "NameNode" or "DataNode".
void AppendNoSuchMethod(const RpcCall& call, std::string_view server, std::string& out);

}  // namespace tusk::dfs::hadoop
