// Hadoop RPC on the NameNode's port: the bytes of a connection, against the real operations.
//
// Every call gets one well-formed reply with its id, and none is an internal error. The calls do not depend on how the bytes are cut
// into reads. A secured process serves none. At the end the log gives the same state again.
#include <boost/asio/co_spawn.hpp>

#include "coordination/log/memory_log.h"
#include "tests/fuzz/new_namespace.h"
#include "tests/fuzz/seeds.h"
#include "tests/harness/hadoop_calls.h"
#include "tests/harness/local_replication.h"

namespace tusk::fuzz {
namespace {

using namespace dfs::hadoop;    // NOLINT(google-build-using-namespace)
using namespace dfs::namenode;  // NOLINT(google-build-using-namespace)

class CalledNameNode {
 public:
  CalledNameNode() {
    CoreOptions options;
    options.cluster_id = 1;
    core_ = std::make_unique<Core>(context_, clock_, options, NewNamespace(), replication_);
    CHECK(replication_.Start(*core_).ok());
    const dfs::DataNodeInfo node{dfs::DataNodeId(1), "10.0.0.1", 1, 2, "/r", "n1"};
    CHECK(core_->blocks.Register(node, 1).ok());
    core_->blocks.Heartbeat(node.id, {1 << 30, 0, 1 << 30, 0, 0});
    CHECK(core_->blocks.ReportPage(node.id, {.report = 1, .replicas = {}}).ok());
    core_->UpdateSafeMode();
    call_.deadline = clock_.Now();  // Nothing waits.
  }
  ~CalledNameNode() {
    core_->Stop();
    Poll();
  }

  void Serve(const RpcCall& rpc, const std::string& user) {
    std::string out;
    asio::co_spawn(context_, service_.Serve(rpc, user, call_, out), [](const std::exception_ptr& error) { CHECK(!error); });
    for (int round = 0; round < 10 && out.empty(); ++round) {
      Poll();
      core_->waiters.Expire(clock_.Now());
    }
    const RpcReply reply = TakeReply(out);
    CHECK(out.empty());
    CHECK_EQ(static_cast<int32_t>(reply.header.call_id()), rpc.id);
    CHECK(!reply.header.error_msg().starts_with("the handler of")) << reply.header.error_msg();
  }

  void CheckReplay() {
    const auto replayed = NewNamespace();
    const auto apply = [&](coordination::LogIndex index, dfs::edit::Edit::Reader edit) {
      return replayed->Apply(index, edit).answer;
    };
    CHECK(ReplayEdits(*log_, 0, apply).ok());
    CHECK_EQ(replayed->Digest(), core_->state->Digest());
  }

 private:
  void Poll() {
    context_.restart();
    context_.poll();
  }

  SimulatedClock clock_;
  asio::io_context context_;
  std::unique_ptr<coordination::Log> log_ = coordination::OpenMemoryLog();
  LocalReplication replication_{context_, *log_};
  std::unique_ptr<Core> core_;
  HadoopBackend backend_ = BackendOf(core_);
  Service service_{backend_};
  rpc::CallContext call_;
};

std::vector<RpcCall> CallsOf(RpcSession& session, std::string_view bytes, size_t read_bytes) {
  std::vector<RpcCall> calls;
  std::string out;
  for (size_t at = 0; at < bytes.size(); at += read_bytes) {
    session.Feed(bytes.substr(at, read_bytes));
    while (auto call = session.Next(out)) calls.push_back(std::move(*call));
  }
  while (!out.empty()) TakeReply(out);
  return calls;
}

// A field of a protocol buffer with a number below 16 and a value or length below 128.
std::string Field(int number, int value) { return {static_cast<char>(number << 3), static_cast<char>(value)}; }
std::string Field(int number, const std::string& bytes) {
  return std::string{static_cast<char>(number << 3 | 2), static_cast<char>(bytes.size())} + bytes;
}

}  // namespace

std::vector<std::string> Seeds() {
  const std::string file = Field(1, "/d/f"), directory = Field(1, "/d"), mode = Field(1, 0x7F);
  const std::string block = Field(1, "BP") + Field(2, 1) + Field(3, 1) + Field(4, 9);
  const std::string node = Field(1, "h") + Field(2, "h") + Field(3, "1") + Field(4, 1) + Field(5, 1) + Field(6, 1);
  const std::string xattr = Field(2, Field(1, 0) + Field(2, "a") + Field(3, "v"));
  const std::string start =
      kTestPreamble + ContextFrame("ann") +
      CallFrame(0, "create", file + Field(2, mode) + Field(3, "c") + Field(4, 3) + Field(5, 1) + Field(6, 1) + Field(7, 0)) +
      CallFrame(1, "allowSnapshot", directory) + CallFrame(2, "createSnapshot", directory + Field(2, "s")) +
      CallFrame(3, "addBlock", file + Field(2, "c"));
  const std::vector<std::pair<std::string, std::string>> calls = {
      {"getBlockLocations", file + Field(2, 0) + Field(3, 9)},
      {"getLocatedFileInfo", Field(1, "/.reserved/.inodes/2/f")},
      {"getListing", directory + Field(2, "") + Field(3, 1)},
      {"getBatchedListing", directory + file + Field(2, "0/a") + Field(3, 1)},
      {"complete", file + Field(2, "c") + Field(3, block) + Field(4, 3)},
      {"abandonBlock", Field(1, block) + Field(2, "/d/f") + Field(3, "c")},
      {"fsync", file + Field(2, "c") + Field(3, 18)},
      {"updateBlockForPipeline", Field(1, block) + Field(2, "c")},
      {"updatePipeline", Field(1, "c") + Field(2, block) + Field(3, block) + Field(4, node)},
      {"getAdditionalDatanode", Field(2, block) + Field(3, Field(1, node)) + Field(5, 1) + Field(6, "c")},
      {"truncate", file + Field(2, 0) + Field(3, "c")},
      {"recoverLease", file},
      {"rename", file + Field(2, "/g")},
      {"concat", file + Field(2, "/d/g")},
      {"modifyAclEntries", file + Field(2, Field(1, 0) + Field(2, 0) + Field(3, 7) + Field(4, "bob"))},
      {"setXAttr", file + xattr + Field(3, 3)},
      {"getXAttrs", file + xattr},
      {"setQuota", directory + Field(2, 5) + Field(3, 5)},
      {"createSnapshot", directory + Field(2, "t")},
      {"getSnapshotDiffReport", directory + Field(2, "s") + Field(3, "")},
      {"getDatanodeStorageReport", Field(1, 2)},
      {"listOpenFiles", Field(1, 0) + Field(2, 1) + Field(3, "/")},
      {"listCorruptFileBlocks", directory + Field(2, "0")}};
  std::vector<std::string> seeds;
  for (const auto& [method, request] : calls) seeds.push_back(start + CallFrame(4, method, request));
  return seeds;
}

}  // namespace tusk::fuzz

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
  using tusk::dfs::hadoop::RpcSession;
  const std::string_view bytes = tusk::fuzz::View(data, size);
  RpcSession whole(false), cut(false), secured(true);
  const auto calls = tusk::fuzz::CallsOf(whole, bytes, size);
  CHECK_EQ(tusk::fuzz::CallsOf(cut, bytes, 1 + size % 7).size(), calls.size());
  CHECK_EQ(cut.failure(), whole.failure());
  CHECK(tusk::fuzz::CallsOf(secured, bytes, size).empty());
  if (calls.empty()) return 0;
  tusk::fuzz::CalledNameNode namenode;
  for (const auto& call : calls) namenode.Serve(call, whole.user());
  namenode.CheckReplay();
  return 0;
}
