// The client's side of Hadoop RPC without a socket, and the NameNode's operations without a request channel, for unit tests and
// fuzz targets.
//
// Thread: one.
#pragma once

#include <glog/logging.h>
#include <google/protobuf/io/coded_stream.h>
#include <google/protobuf/io/zero_copy_stream_impl_lite.h>

#include <initializer_list>
#include <string>

#include "dfs/hadoop_rpc/namenode/service.h"
#include "dfs/hadoop_rpc/proto/namenode.pb.h"
#include "dfs/hadoop_rpc/proto/rpc.pb.h"
#include "dfs/namenode/hadoop_backend.h"
#include "dfs/namenode/ops/operation.h"

namespace tusk::dfs::hadoop {

inline const std::string kTestPreamble("hrpc\x09\0\0", 7);

inline std::string FrameOf(std::initializer_list<std::string> messages) {
  std::string body;
  {
    google::protobuf::io::StringOutputStream stream(&body);
    google::protobuf::io::CodedOutputStream out(&stream);
    for (const std::string& message : messages) {
      out.WriteVarint64(message.size());
      out.WriteString(message);
    }
  }
  std::string frame;
  for (int shift = 24; shift >= 0; shift -= 8) frame.push_back(static_cast<char>(body.size() >> shift));
  return frame + body;
}

inline std::string RequestHeaderOf(int32_t call_id) {
  proto::RpcRequestHeader header;
  header.set_rpc_kind(2);
  header.set_rpc_op(0);
  header.set_call_id(call_id);
  header.set_client_id("0123456789abcdef");
  return header.SerializeAsString();
}

inline std::string ContextFrame(const std::string& user) {
  proto::IpcConnectionContext context;
  context.mutable_user_info()->set_effective_user(user);
  return FrameOf({RequestHeaderOf(-3), context.SerializeAsString()});
}

inline std::string CallFrame(int32_t call_id, const std::string& method, const std::string& request) {
  proto::RequestHeader names;
  names.set_method_name(method);
  names.set_declaring_class_protocol_name(std::string(kClientProtocol));
  names.set_client_protocol_version(1);
  return FrameOf({RequestHeaderOf(call_id), names.SerializeAsString(), request});
}

struct RpcReply {
  proto::RpcResponseHeader header;
  std::string response;
};

// Takes one reply off the front of `bytes`, and CHECKs that it is well formed.
inline RpcReply TakeReply(std::string& bytes) {
  CHECK_GE(bytes.size(), 4u);
  int length = 0;
  for (size_t i = 0; i < 4; ++i) length = length << 8 | static_cast<uint8_t>(bytes[i]);
  CHECK_LE(static_cast<size_t>(length) + 4, bytes.size());
  RpcReply reply;
  {
    google::protobuf::io::CodedInputStream in(reinterpret_cast<const uint8_t*>(bytes.data()) + 4, length);
    int size = 0;
    std::string header;
    CHECK(in.ReadVarintSizeAsInt(&size) && in.ReadString(&header, size) && reply.header.ParseFromString(header));
    if (reply.header.status() == proto::RpcResponseHeader::SUCCESS) {
      CHECK(in.ReadVarintSizeAsInt(&size) && in.ReadString(&reply.response, size));
    }
    CHECK_EQ(in.CurrentPosition(), length);
  }
  bytes.erase(0, static_cast<size_t>(length) + 4);
  return reply;
}

template <const auto& method>
Task<Status> ServeMethod(namenode::Core& core, const rpc::CallContext& call, capnp::AnyStruct::Reader request,
                         capnp::AnyStruct::Builder reply) {
  using Method = std::remove_cvref_t<decltype(method)>;
  return Serve(core, call, namenode::Request<method>(request.as<typename Method::Request>()), reply.as<typename Method::Reply>());
}

template <const auto&... methods>
namenode::LocalService ServiceOf(MethodList<methods...>, const std::unique_ptr<namenode::Core>& core) {
  return [&core](uint16_t method, const rpc::CallContext& call, capnp::AnyStruct::Reader request, capnp::AnyStruct::Builder reply,
                 bool) {
    static const std::map<uint16_t, decltype(&ServeMethod<kStat>)> operations = {{methods.id, &ServeMethod<methods>}...};
    return operations.at(method)(*core, call, request, reply);
  };
}

// It follows `core` when that is replaced.
inline namenode::HadoopBackend BackendOf(const std::unique_ptr<namenode::Core>& core) {
  return {ServiceOf(NameNodeMethods(), core), [&core] { return core.get(); }};
}

}  // namespace tusk::dfs::hadoop
