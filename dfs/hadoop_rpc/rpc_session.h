// The server's side of one connection of Hadoop RPC, without the socket: received bytes go in, calls come out, and replies are
// appended to a string that the caller sends. The session itself answers the handshake, pings and everything that it refuses.
//
//   session.Feed(received);
//   while (const auto call = session.Next(out)) session.Protect(ReplyTo(*call), out);
//   send(out);  if (session.ended()) close();
//
// Invariant: a session of a secured process returns a call only after a login, and only while that is not revoked.
// Thread:    one at a time.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

#include "common/net/port_rules.h"
#include "dfs/hadoop_rpc/rpc_login.h"

namespace tusk::dfs::hadoop {

// The first bytes of every connection.
inline constexpr std::string_view kRpcMagic = "hrpc";
inline constexpr uint32_t kMaxRpcFrameBytes = 16u << 20;
inline constexpr std::string_view kInvalidTokenException = "org.apache.hadoop.security.token.SecretManager$InvalidToken";
inline constexpr std::string_view kSecuredRefusal =
    "this Tusk cluster is secured, and does not admit hdfs:// clients until an administrator sets login.hadoop_protection";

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
  explicit RpcSession(RpcLogin::Options options) : secured_(true), login_(std::make_unique<RpcLogin>(std::move(options))) {}
  // This one answers the first call with `refusal`.
  explicit RpcSession(Status refusal) : secured_(false), context_refusal_(std::move(refusal)) {}

  // Takes the next bytes of the connection, beginning with kRpcMagic. Memory is bounded if Next is called until it returns nothing.
  void Feed(std::string_view bytes);
  // Returns the next complete call, if there is one.
  std::optional<RpcCall> Next(std::string& out);
  // Whether Next has stopped before a step of the login that may block. The caller runs that step on any thread, and goes on.
  bool blocked() const { return blocked_step_.has_value(); }
  void RunBlockedStep(std::string& out);
  // Appends one reply, with the protection that the login has agreed on.
  void Protect(std::string_view reply, std::string& out);
  // Null without a login, or until it is done.
  const login::Login* login() const { return login_ && login_->done() ? &login_->login() : nullptr; }

  // Whether a fatal error was appended. The caller sends it and closes the connection.
  bool ended() const { return !failure_.empty(); }
  const std::string& failure() const { return failure_; }
  // The user that the client has proved or, without a login, claims to be. It is known before the first call.
  const std::string& user() const { return user_; }

 private:
  struct Input {
    void Append(std::string_view more);
    std::string_view rest() const { return std::string_view(bytes).substr(taken); }
    std::string bytes;
    size_t taken = 0;
  };
  void TakePreamble(std::string_view preamble, std::string& out);
  std::optional<std::string_view> CutFrame(Input& input, std::string& out);
  std::optional<RpcCall> TakeFrame(std::string_view frame, bool was_wrapped, std::string& out);
  void TakeSasl(const proto::RpcSasl& message, std::string& out);
  void AnswerSasl(const proto::RpcSasl& message, std::string& out);
  Status CheckAdmitted(bool was_wrapped) const;
  void RefuseCall(const RpcCall& call, const Status& why, std::string& out);
  void FailLogin(const Status& why, std::string& out);
  void Fail(const RpcCall& call, int code, std::string_view exception, std::string message, std::string& out);

  const bool secured_;
  bool greeted_ = false;
  bool has_context_ = false;
  const std::unique_ptr<RpcLogin> login_;
  std::optional<proto::RpcSasl> blocked_step_;
  // What has arrived, and what the WRAP messages among it contained.
  Input input_, unwrapped_;
  // It is told with the first call.
  Status context_refusal_;
  std::string user_;
  std::string failure_;
};

// Answers a client that is not admitted. It is a net::RefusalWriter.
net::Refusal RefuseRpcClient(std::string_view received, const Status& why);

void AppendResponse(const RpcCall& call, const google::protobuf::MessageLite& response, std::string& out);
// `exception` is the name of a Java class, such as "java.io.IOException".
void AppendError(const RpcCall& call, std::string_view exception, std::string_view message, std::string& out);
// Refuses the call by its name. `server` is "NameNode" or "DataNode".
void AppendNoSuchMethod(const RpcCall& call, std::string_view server, std::string& out);

}  // namespace tusk::dfs::hadoop
