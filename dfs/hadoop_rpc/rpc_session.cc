#include "dfs/hadoop_rpc/rpc_session.h"

#include <google/protobuf/io/coded_stream.h>

#include <algorithm>

#include "common/base/byte_codec.h"
#include "common/base/refused_credentials.h"
#include "dfs/hadoop_rpc/delimited.h"
#include "dfs/hadoop_rpc/proto/rpc.pb.h"

namespace tusk::dfs::hadoop {
namespace {

using google::protobuf::MessageLite;
using ResponseHeader = proto::RpcResponseHeader;

constexpr size_t kPreambleBytes = 7;  // The magic, the version, the service class and the kind of authentication.
constexpr size_t kLengthBytes = 4;
constexpr uint8_t kRpcVersion = 9;
constexpr int32_t kProtobufKind = 2;
constexpr int32_t kNoCallId = -1;
constexpr int32_t kContextCallId = -3;
constexpr int32_t kPingCallId = -4;
constexpr int32_t kSaslCallId = -33;
constexpr uint32_t kMaxLoginFrameBytes = 128u << 10;
constexpr size_t kMaxClientIdBytes = 64;
constexpr size_t kMaxRpcNameBytes = 1024;
constexpr size_t kKeptInputBytes = 128u << 10;
constexpr std::string_view kServerException = "org.apache.hadoop.ipc.RpcServerException";
constexpr std::string_view kAccessException = "org.apache.hadoop.security.AccessControlException";

// Cuts a field with a varint length off the front of `frame`.
std::optional<std::string_view> TakeDelimited(std::string_view& frame) {
  google::protobuf::io::CodedInputStream in(reinterpret_cast<const uint8_t*>(frame.data()), static_cast<int>(frame.size()));
  uint64_t size = 0;
  if (!in.ReadVarint64(&size)) return std::nullopt;
  frame.remove_prefix(static_cast<size_t>(in.CurrentPosition()));
  if (size > frame.size()) return std::nullopt;
  const std::string_view field = frame.substr(0, size);
  frame.remove_prefix(size);
  return field;
}

bool TakeMessage(std::string_view& frame, MessageLite& message) {
  const auto bytes = TakeDelimited(frame);
  return bytes && ParseWhole(*bytes, message);
}

void AppendFrame(const RpcCall& call, ResponseHeader& header, const MessageLite* response, std::string& out) {
  header.set_call_id(static_cast<uint32_t>(call.id));
  header.set_server_ipc_version_num(kRpcVersion);
  header.set_client_id(call.client_id);
  header.set_retry_count(call.retry_count);
  const size_t begin = out.size();
  out.append(kLengthBytes, '\0');
  AppendDelimited(header, out);
  if (response != nullptr) AppendDelimited(*response, out);
  const size_t length = out.size() - begin - kLengthBytes;
  for (size_t i = 0; i < kLengthBytes; ++i) out[begin + i] = static_cast<char>(length >> (8 * (kLengthBytes - 1 - i)));
}

void AppendFailure(const RpcCall& call, ResponseHeader::Status status, ResponseHeader::ErrorCode code, std::string_view exception,
                   std::string_view message, std::string& out) {
  ResponseHeader header;
  header.set_status(status);
  header.set_error_detail(code);
  header.set_exception_class_name(std::string(exception));
  header.set_error_msg(std::string(message));
  AppendFrame(call, header, nullptr, out);
}

RpcCall NoCall() {
  RpcCall call;
  call.id = kNoCallId;
  return call;
}

RpcCall SaslCall() {
  RpcCall call;
  call.id = kSaslCallId;
  return call;
}

}  // namespace

void RpcSession::Input::Append(std::string_view more) {
  bytes.erase(0, std::exchange(taken, 0));
  if (bytes.empty() && bytes.capacity() > kKeptInputBytes) bytes.shrink_to_fit();
  bytes.append(more);
}

void RpcSession::Feed(std::string_view bytes) {
  if (!ended()) input_.Append(bytes);
}

std::optional<std::string_view> RpcSession::CutFrame(Input& input, std::string& out) {
  const std::string_view rest = input.rest();
  if (ended() || rest.size() < kLengthBytes) return std::nullopt;
  const uint32_t length = BigEndian32(rest);
  const uint32_t limit = secured_ && login() == nullptr ? kMaxLoginFrameBytes : kMaxRpcFrameBytes;
  if (length > limit) {
    Fail(NoCall(), ResponseHeader::FATAL_INVALID_RPC_HEADER, kServerException,
         "the call has " + std::to_string(length) + " bytes; at most " + std::to_string(limit) + " are accepted", out);
    return std::nullopt;
  }
  if (rest.size() < kLengthBytes + length) return std::nullopt;
  input.taken += kLengthBytes + length;
  return rest.substr(kLengthBytes, length);
}

std::optional<RpcCall> RpcSession::Next(std::string& out) {
  if (!greeted_ && input_.rest().size() >= kPreambleBytes) TakePreamble(input_.rest().substr(0, kPreambleBytes), out);
  while (greeted_ && !blocked()) {
    const auto inner = CutFrame(unwrapped_, out);
    const auto frame = inner ? inner : CutFrame(input_, out);
    if (!frame) break;
    if (auto call = TakeFrame(*frame, inner.has_value(), out)) return call;
  }
  return std::nullopt;
}

void RpcSession::TakeSasl(const proto::RpcSasl& message, std::string& out) {
  if (login_->layer() != nullptr && message.state() == proto::RpcSasl::WRAP) {
    const auto bytes = login_->layer()->Unwrap(message.token());
    return bytes.ok() ? unwrapped_.Append(*bytes) : FailLogin(bytes.status(), out);
  }
  if (!login_->MayBlock(message)) return AnswerSasl(message, out);
  blocked_step_ = message;
}

void RpcSession::RunBlockedStep(std::string& out) {
  if (blocked_step_) AnswerSasl(*blocked_step_, out);
  blocked_step_.reset();
}

void RpcSession::AnswerSasl(const proto::RpcSasl& message, std::string& out) {
  const auto reply = login_->Answer(message);
  reply.ok() ? AppendResponse(SaslCall(), *reply, out) : FailLogin(reply.status(), out);
}

void RpcSession::FailLogin(const Status& why, std::string& out) {
  ++refused_credentials;
  const bool blames_token = login_->uses_token() && !login_->done() && why.code() != Code::kFailedPrecondition;
  Fail(SaslCall(), ResponseHeader::FATAL_UNAUTHORIZED, blames_token ? kInvalidTokenException : kAccessException, why.message(),
       out);
}

// As in Hadoop, a reply is wrapped whole, whatever buffer the client has announced. Go's client depends on that.
void RpcSession::Protect(std::string_view reply, std::string& out) {
  if (!login_ || login_->layer() == nullptr) {
    out.append(reply);
    return;
  }
  auto wrapped = login_->layer()->Wrap(reply);
  if (!wrapped.ok()) {
    failure_ = wrapped.status().message();
    return AppendFailure(SaslCall(), ResponseHeader::FATAL, ResponseHeader::FATAL_UNAUTHORIZED, kAccessException, failure_, out);
  }
  proto::RpcSasl message;
  message.set_state(proto::RpcSasl::WRAP);
  message.set_token(*std::move(wrapped));
  AppendResponse(SaslCall(), message, out);
}

Status RpcSession::CheckAdmitted(bool was_wrapped) const {
  if (!secured_) return context_refusal_;
  if (!login_) return login::Denied(std::string(kSecuredRefusal));
  if (!login_->done()) {
    return login::Denied(
        "this Tusk cluster is secured; name a token file (`tusk security token --hadoop`) in HADOOP_TOKEN_FILE_LOCATION, or set "
        "hadoop.security.authentication to kerberos");
  }
  if (!was_wrapped && !login_->takes_plain_requests())
    return login::Denied(
        "this client does not protect its requests; it needs `authentication` in the cluster's login.hadoop_protection");
  TUSK_TRY(context_refusal_);
  return login::CheckStillValid(login_->login());
}

// It is the call's own error, because hdfs-native does not show that of a connection.
void RpcSession::RefuseCall(const RpcCall& call, const Status& why, std::string& out) {
  std::string reply;
  AppendError(call, kAccessException, why.message(), reply);
  Protect(reply, out);
  failure_ = why.message();
}

void RpcSession::TakePreamble(std::string_view preamble, std::string& out) {
  greeted_ = true;
  input_.taken += preamble.size();
  const auto version = static_cast<uint8_t>(preamble[kRpcMagic.size()]);
  if (preamble.starts_with(kRpcMagic) && version == kRpcVersion) return;
  Fail(NoCall(), ResponseHeader::FATAL_VERSION_MISMATCH, "org.apache.hadoop.ipc.RPC$VersionMismatch",
       "the client speaks version " + std::to_string(version) +
           " of Hadoop RPC, and Tusk speaks version 9; use a client of Hadoop 2.2 or later",
       out);
}

std::optional<RpcCall> RpcSession::TakeFrame(std::string_view frame, bool was_wrapped, std::string& out) {
  RpcCall call = NoCall();
  const auto malformed = [&](const std::string& what) {
    Fail(call, ResponseHeader::FATAL_INVALID_RPC_HEADER, kServerException, "malformed frame of Hadoop RPC: " + what, out);
    return std::nullopt;
  };
  proto::RpcRequestHeader header;
  if (!TakeMessage(frame, header) || header.client_id().size() > kMaxClientIdBytes) return malformed("its header cannot be read");
  call.id = header.call_id();
  call.retry_count = header.retry_count();
  call.client_id = std::move(*header.mutable_client_id());
  if (call.id == kPingCallId) return std::nullopt;
  if (call.id == kSaslCallId && login_) {
    proto::RpcSasl message;
    if (was_wrapped || !TakeMessage(frame, message)) return malformed("its message of SASL cannot be read");
    TakeSasl(message, out);
    return std::nullopt;
  }
  // The refusal waits for a frame that the client expects a reply to, because only then do all clients show the message.
  if (Status admitted = CheckAdmitted(was_wrapped); !admitted.ok()) {
    if (call.id != kContextCallId) RefuseCall(call, admitted, out);
    context_refusal_ = std::move(admitted);
    return std::nullopt;
  }
  if (call.id == kSaslCallId) {
    // Success without a challenge tells the client that the server has no authentication.
    proto::RpcSasl success;
    success.set_state(proto::RpcSasl::SUCCESS);
    AppendResponse(call, success, out);
    return std::nullopt;
  }
  if (call.id == kContextCallId) {
    proto::IpcConnectionContext context;
    if (has_context_ || !TakeMessage(frame, context)) return malformed("the connection context is repeated or cannot be read");
    user_ = context.user_info().effective_user();
    if (user_.size() > kMaxRpcNameBytes || user_.find('\0') != std::string::npos) return malformed("the user name is invalid");
    has_context_ = true;
    if (login_) {
      context_refusal_ = login_->ActAs(user_);
      user_ = login_->login().token.user;
    }
    return std::nullopt;
  }
  if (call.id < 0) return malformed("the call id is " + std::to_string(call.id));
  if (!has_context_) return malformed("a call comes before the connection context");
  if (header.rpc_kind() != kProtobufKind || header.rpc_op() != 0)
    return malformed("it is not one whole call in protocol buffers");
  proto::RequestHeader names;
  if (!TakeMessage(frame, names) ||
      std::max(names.method_name().size(), names.declaring_class_protocol_name().size()) > kMaxRpcNameBytes) {
    return malformed("the name of its method cannot be read");
  }
  const auto request = TakeDelimited(frame);
  if (!request) return malformed("its request is cut short");
  call.protocol = std::move(*names.mutable_declaring_class_protocol_name());
  call.method = std::move(*names.mutable_method_name());
  call.request = *request;
  return call;
}

void RpcSession::Fail(const RpcCall& call, int code, std::string_view exception, std::string message, std::string& out) {
  std::string reply;
  AppendFailure(call, ResponseHeader::FATAL, static_cast<ResponseHeader::ErrorCode>(code), exception, message, reply);
  Protect(reply, out);
  failure_ = std::move(message);
}

net::Refusal RefuseRpcClient(std::string_view received, const Status& why) {
  RpcSession session(why);
  session.Feed(received);
  net::Refusal refusal;
  session.Next(refusal.reply);
  refusal.is_complete = session.ended();
  return refusal;
}

void AppendResponse(const RpcCall& call, const MessageLite& response, std::string& out) {
  ResponseHeader header;
  header.set_status(ResponseHeader::SUCCESS);
  AppendFrame(call, header, &response, out);
}

void AppendError(const RpcCall& call, std::string_view exception, std::string_view message, std::string& out) {
  AppendFailure(call, ResponseHeader::ERROR, ResponseHeader::ERROR_APPLICATION, exception, message, out);
}

void AppendNoSuchMethod(const RpcCall& call, std::string_view server, std::string& out) {
  AppendFailure(call, ResponseHeader::ERROR, ResponseHeader::ERROR_NO_SUCH_METHOD,
                "org.apache.hadoop.ipc.RpcNoSuchMethodException",
                "Tusk's " + std::string(server) + " does not support the method " + call.method + " of " + call.protocol, out);
}

}  // namespace tusk::dfs::hadoop
