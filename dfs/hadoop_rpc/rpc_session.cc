#include "dfs/hadoop_rpc/rpc_session.h"

#include <google/protobuf/io/coded_stream.h>

#include <algorithm>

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
constexpr int32_t kSaslSuccess = 0;
constexpr size_t kMaxClientIdBytes = 64;
constexpr size_t kMaxRpcNameBytes = 1024;
constexpr size_t kKeptInputBytes = 128u << 10;
constexpr std::string_view kServerException = "org.apache.hadoop.ipc.RpcServerException";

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

}  // namespace

void RpcSession::Feed(std::string_view bytes) {
  if (ended()) return;
  input_.erase(0, std::exchange(taken_, 0));
  if (input_.empty() && input_.capacity() > kKeptInputBytes) input_.shrink_to_fit();
  input_.append(bytes);
}

std::optional<RpcCall> RpcSession::Next(std::string& out) {
  while (!ended()) {
    const std::string_view rest = std::string_view(input_).substr(taken_);
    if (rest.size() < (greeted_ ? kLengthBytes : kPreambleBytes)) break;
    if (!greeted_) {
      TakePreamble(rest.substr(0, kPreambleBytes), out);
      continue;
    }
    uint32_t length = 0;
    for (size_t i = 0; i < kLengthBytes; ++i) length = length << 8 | static_cast<uint8_t>(rest[i]);
    if (length > kMaxRpcFrameBytes) {
      Fail(NoCall(), ResponseHeader::FATAL_INVALID_RPC_HEADER, kServerException,
           "the call has " + std::to_string(length) + " bytes; at most " + std::to_string(kMaxRpcFrameBytes) + " are accepted",
           out);
      break;
    }
    if (rest.size() < kLengthBytes + length) break;
    taken_ += kLengthBytes + length;
    if (auto call = TakeFrame(rest.substr(kLengthBytes, length), out)) return call;
  }
  return std::nullopt;
}

void RpcSession::TakePreamble(std::string_view preamble, std::string& out) {
  greeted_ = true;
  taken_ += preamble.size();
  const auto version = static_cast<uint8_t>(preamble[kRpcMagic.size()]);
  if (preamble.starts_with(kRpcMagic) && version == kRpcVersion) return;
  Fail(NoCall(), ResponseHeader::FATAL_VERSION_MISMATCH, "org.apache.hadoop.ipc.RPC$VersionMismatch",
       "the client speaks version " + std::to_string(version) +
           " of Hadoop RPC, and Tusk speaks version 9; use a client of Hadoop 2.2 or later",
       out);
}

std::optional<RpcCall> RpcSession::TakeFrame(std::string_view frame, std::string& out) {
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
  // The refusal waits for a frame that the client expects a reply to, because only then do all clients show the message.
  if (secured_ && call.id != kContextCallId) {
    // It is the call's own error, because hdfs-native does not show that of a connection.
    AppendError(call, "org.apache.hadoop.security.AccessControlException", kSecuredRefusal, out);
    failure_ = kSecuredRefusal;
    return std::nullopt;
  }
  if (call.id == kSaslCallId) {
    // Success without a challenge tells the client that the server has no authentication.
    proto::RpcSasl success;
    success.set_state(kSaslSuccess);
    AppendResponse(call, success, out);
    return std::nullopt;
  }
  if (call.id == kContextCallId) {
    proto::IpcConnectionContext context;
    if (has_context_ || !TakeMessage(frame, context)) return malformed("the connection context is repeated or cannot be read");
    user_ = context.user_info().effective_user();
    if (user_.size() > kMaxRpcNameBytes || user_.find('\0') != std::string::npos) return malformed("the user name is invalid");
    has_context_ = true;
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
  AppendFailure(call, ResponseHeader::FATAL, static_cast<ResponseHeader::ErrorCode>(code), exception, message, out);
  failure_ = std::move(message);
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
