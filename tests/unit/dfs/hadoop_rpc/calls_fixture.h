// Makes calls of hdfs:// clients against the NameNode's real core. Four DataNodes are registered. The expected results are those
// of HDFS 3.4's NameNode.
//
// Thread: one.
#pragma once

#include <gmock/gmock.h>

#include "tests/harness/hadoop_calls.h"
#include "tests/unit/dfs/namenode/core_fixture.h"

namespace tusk::dfs::hadoop {

class HadoopCalls : public namenode::CoreFixture {
 protected:
  HadoopCalls() { AddNodes(4); }

  // Begins a call, whose reply is appended to `replies`. Only one may wait at a time.
  void Start(const std::string& method, const google::protobuf::MessageLite& request) {
    rpc = {next_call_id++, 0, rpc_client, std::string(kClientProtocol), method, request.SerializePartialAsString()};
    asio::co_spawn(context, service.Serve(rpc, user, call, replies), asio::detached);
    Poll();
  }
  template <class Response>
  Response Take() {
    const RpcReply reply = TakeReply(replies);
    EXPECT_EQ(reply.header.exception_class_name(), "") << reply.header.error_msg();
    Response response;
    EXPECT_TRUE(response.ParseFromString(reply.response)) << "a required field is missing";
    return response;
  }
  template <class Response = proto::Empty>
  Response Ask(const std::string& method, const google::protobuf::MessageLite& request) {
    Start(method, request);
    return Take<Response>();
  }
  bool Holds(const std::string& method, const google::protobuf::MessageLite& request) {
    return Ask<proto::BoolResponse>(method, request).result();
  }
  // Returns the exception's name without its package.
  std::string Thrown(const std::string& method, const google::protobuf::MessageLite& request) {
    Start(method, request);
    const std::string name = TakeReply(replies).header.exception_class_name();
    return name.substr(name.rfind('.') + 1);
  }

  static proto::TextMessage One(const std::string& text) {
    proto::TextMessage message;
    message.set_text(text);
    return message;
  }
  static proto::TextPair Two(const std::string& first, const std::string& second) {
    proto::TextPair message;
    message.set_first(first);
    message.set_second(second);
    return message;
  }
  proto::HdfsFileStatus Info(const std::string& path) { return Ask<proto::FileStatusResponse>("getFileInfo", One(path)).fs(); }

  namenode::HadoopBackend backend = BackendOf(core);
  Service service{backend};
  std::string user = "ann";
  std::string rpc_client = "0123456789abcdef";
  int32_t next_call_id = 0;
  RpcCall rpc;
  std::string replies;
};

}  // namespace tusk::dfs::hadoop
