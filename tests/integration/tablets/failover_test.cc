// The client of sorted tables against scripted servers that fail at chosen moments.
#include <gmock/gmock.h>
#include <grpcpp/security/server_credentials.h>
#include <grpcpp/server.h>
#include <grpcpp/server_builder.h>
#include <gtest/gtest.h>

#include "tablets/client/client.h"
#include "tablets/protocol/bigtable_data.grpc.pb.h"

namespace tusk::tablets {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;

// Its table has the rows a to e. It records the row of every write, and then fails as many calls as `failures` says.
class ScriptedService final : public bt::Bigtable::Service {
 public:
  std::atomic<int> failures = 0;
  std::vector<std::string> written;

  grpc::Status PingAndWarm(grpc::ServerContext*, const bt::PingAndWarmRequest*, bt::PingAndWarmResponse*) override { return {}; }
  grpc::Status MutateRow(grpc::ServerContext*, const bt::MutateRowRequest* request, bt::MutateRowResponse*) override {
    return Write(request->row_key());
  }
  grpc::Status CheckAndMutateRow(grpc::ServerContext*, const bt::CheckAndMutateRowRequest* request,
                                 bt::CheckAndMutateRowResponse*) override {
    return Write(request->row_key());
  }
  grpc::Status ReadModifyWriteRow(grpc::ServerContext*, const bt::ReadModifyWriteRowRequest* request,
                                  bt::ReadModifyWriteRowResponse*) override {
    return Write(request->row_key());
  }

  grpc::Status MutateRows(grpc::ServerContext*, const bt::MutateRowsRequest* request,
                          grpc::ServerWriter<bt::MutateRowsResponse>* replies) override {
    bt::MutateRowsResponse reply;
    for (const auto& entry : request->entries()) {
      auto& result = *reply.add_entries();
      result.set_index(reply.entries_size() - 1);
      result.mutable_status()->set_code(Write(entry.row_key()).error_code());
    }
    replies->Write(reply);
    return {};
  }

  // A call that fails does so inside its second row.
  grpc::Status ReadRows(grpc::ServerContext*, const bt::ReadRowsRequest* request,
                        grpc::ServerWriter<bt::ReadRowsResponse>* replies) override {
    const KeyRange range = ToKeyRanges(request->rows()).value().at(0);
    int64_t rows = 0;
    for (const std::string key : {"a", "b", "c", "d", "e"}) {
      if (!range.Contains(key) || (rows > 0 && rows == request->rows_limit())) continue;
      bt::ReadRowsResponse reply;
      auto& chunk = *reply.add_chunks();
      chunk.set_row_key(key);
      chunk.mutable_family_name()->set_value("f");
      chunk.mutable_qualifier();
      const bool fails = ++rows == 2 && failures-- > 0;
      chunk.set_commit_row(!fails);
      replies->Write(reply);
      if (fails) return {failures == 0 ? grpc::ABORTED : grpc::UNAVAILABLE, "scripted"};
    }
    return {};
  }

  // The offsets are cumulative, and the empty key is the table's end. A call that fails does so after its first sample.
  grpc::Status SampleRowKeys(grpc::ServerContext*, const bt::SampleRowKeysRequest*,
                             grpc::ServerWriter<bt::SampleRowKeysResponse>* replies) override {
    for (const auto& [key, offset] : {std::pair("b", 100), {"d", 350}, {"", 400}}) {
      bt::SampleRowKeysResponse reply;
      reply.set_row_key(key);
      reply.set_offset_bytes(offset);
      replies->Write(reply);
      if (failures-- > 0) return {grpc::UNAVAILABLE, "scripted"};
    }
    return {};
  }

 private:
  grpc::Status Write(const std::string& row) {
    written.push_back(row);
    if (row == "refused") return {grpc::NOT_FOUND, "no such family"};
    return failures-- > 0 ? grpc::Status(grpc::UNAVAILABLE, "scripted") : grpc::Status();
  }
};

struct ScriptedServer {
  ScriptedServer() {
    int port = 0;
    server = grpc::ServerBuilder()
                 .AddListeningPort("127.0.0.1:0", grpc::InsecureServerCredentials(), &port)
                 .RegisterService(&service)
                 .BuildAndStart();
    address = "127.0.0.1:" + std::to_string(port);
  }

  ScriptedService service;
  std::unique_ptr<grpc::Server> server;
  std::string address;
};

class TabletClient : public testing::Test {
 protected:
  ScriptedServer scripted_;
  ScriptedService& service_ = scripted_.service;
  const Client client_ = Client::Connect({.servers = {scripted_.address}}).value();
};

TEST_F(TabletClient, RepeatsAnIdempotentWriteButNoLastingError) {
  service_.failures = 2;
  EXPECT_EQ(client_.Mutate("t", "a", {SetCell("f", "x", "1")}), OkStatus());
  EXPECT_EQ(client_.Mutate("t", "refused", {DeleteRow()}), NotFound("no such family"));
  EXPECT_THAT(service_.written, ElementsAre("a", "a", "a", "refused"));
}

TEST_F(TabletClient, SendsOtherWritesOnce) {
  service_.failures = 3;
  for (const Status& status :
       {client_.Mutate("t", "a", {SetCell("f", "x", "1", -1)}), client_.Increment("t", "b", "f", "x").status(),
        client_.CheckAndMutate("t", "c", {}, {DeleteRow()}).status()}) {
    EXPECT_EQ(status.code(), Code::kUnavailable);
    EXPECT_THAT(status.message(), HasSubstr("may or may not"));
  }
  EXPECT_THAT(service_.written, ElementsAre("a", "b", "c"));
}

TEST_F(TabletClient, RepeatsOnlyTheSafeEntriesOfABatch) {
  service_.failures = 2;
  std::vector<Code> codes;
  const std::vector<RowMutation> rows = {
      {"a", {DeleteRow()}}, {"b", {SetCell("f", "x", "1", -1)}}, {"c", {DeleteRow()}}, {"refused", {DeleteRow()}}};
  for (const Status& status : client_.MutateRows("t", rows)) codes.push_back(status.code());
  EXPECT_THAT(codes, ElementsAre(Code::kOk, Code::kUnavailable, Code::kOk, Code::kNotFound));
  EXPECT_THAT(service_.written, ElementsAre("a", "b", "c", "refused", "a"));
}

TEST_F(TabletClient, ResumesAScanWithoutRepeatingOrLosingARow) {
  service_.failures = 3;
  const auto scanner = client_.Scan("t", {.max_rows = 4});
  std::string keys;
  for (Row row; scanner->Next(&row).value(); keys += row.key) EXPECT_EQ(row.cells.size(), 1u);
  EXPECT_EQ(keys, "abcd");
}

TEST_F(TabletClient, CanLeaveAScanUnfinished) {
  Row row;
  EXPECT_TRUE(client_.Scan("t")->Next(&row).value());
  EXPECT_EQ(client_.Get("t", "c").value().value().key, "c");
  EXPECT_EQ(client_.Get("t", "z").value(), std::nullopt);
}

TEST_F(TabletClient, PassesOverAServerThatIsDownEvenForAConditionalWrite) {
  ScriptedServer stopped;
  stopped.server->Shutdown();
  const Client client = Client::Connect({.servers = {scripted_.address}, .preferred_server = stopped.address}).value();
  EXPECT_EQ(client.CheckAndMutate("t", "a", {}, {DeleteRow()}).status(), OkStatus());
  EXPECT_THAT(service_.written, ElementsAre("a"));
}

TEST_F(TabletClient, BeginsAtThePreferredServer) {
  ScriptedServer preferred;
  const Client client = Client::Connect({.servers = {scripted_.address}, .preferred_server = preferred.address}).value();
  preferred.service.failures = 1;
  EXPECT_EQ(client.Mutate("t", "a", {DeleteRow()}), OkStatus());
  EXPECT_EQ(client.Mutate("t", "b", {DeleteRow()}), OkStatus());
  EXPECT_THAT(preferred.service.written, ElementsAre("a"));
  EXPECT_THAT(service_.written, ElementsAre("a", "b"));
}

TEST_F(TabletClient, GivesUpAfterItsTimeoutAndNamesTheServer) {
  scripted_.server->Shutdown();
  const Client client = Client::Connect({.servers = {scripted_.address}, .timeout = std::chrono::milliseconds(50)}).value();
  for (const Status& status :
       {client.Get("t", "a").status(), client.ListTables().status(), client.MutateRows("t", {{"a", {}}}).at(0)}) {
    EXPECT_EQ(status.code(), Code::kUnavailable);
    EXPECT_THAT(status.message(), HasSubstr(scripted_.address));
  }
}

TEST_F(TabletClient, ListsEachTabletOnceWithItsOwnSize) {
  service_.failures = 2;
  const auto tablets = client_.ListTablets("t");
  std::vector<std::string> listed;
  for (const auto& [range, bytes] : tablets.value())
    listed.push_back(range.start + ".." + range.end + " " + std::to_string(bytes));
  EXPECT_THAT(listed, ElementsAre("..b 100", "b..d 250", "d.. 50"));
}

}  // namespace
}  // namespace tusk::tablets
