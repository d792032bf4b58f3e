// A client of `tusk ingest` for tests/bench/ingest. Prints one JSON object.
//
// usage: ingest_bench ADDRESS TABLE append CONNECTIONS ROWS_A_REQUEST IN_FLIGHT SECONDS
//        ingest_bench ADDRESS TABLE streams THREADS COUNT     creates pending streams, gives each a row, and commits them 1,000 at a time
//        ingest_bench ADDRESS answer     is the limit: a gRPC server that answers each message with an empty one, until it is killed
// The table has the columns id bigint, at timestamptz, device text, reading double precision, payload text; a row has 200 bytes.
#include <absl/synchronization/mutex.h>
#include <glog/logging.h>
#include <grpcpp/create_channel.h>
#include <grpcpp/generic/async_generic_service.h>
#include <grpcpp/server_builder.h>

#include <algorithm>
#include <chrono>
#include <ctime>
#include <deque>
#include <iostream>
#include <thread>

#include "common/base/byte_codec.h"
#include "common/base/json_writer.h"
#include "common/base/random.h"
#include "ingest/protocol/storage_write.grpc.pb.h"

namespace tusk::bench {
namespace {

namespace api = google::cloud::bigquery::storage::v1;
using Field = google::protobuf::FieldDescriptorProto;
using Time = std::chrono::steady_clock::time_point;

constexpr size_t kRowBytes = 200;
constexpr size_t kDifferentRequests = 64;  // more rows than Parquet's dictionaries take

Time Now() { return std::chrono::steady_clock::now(); }
double MillisSince(Time begin) { return std::chrono::duration<double, std::milli>(Now() - begin).count(); }
double Percentile(std::vector<double> values, double share) {
  std::ranges::sort(values);
  return values[static_cast<size_t>(share * static_cast<double>(values.size() - 1))];
}

// Its payload is words of random digits, of which Snappy leaves about half.
std::string MakeRow(Random& random) {
  static uint64_t id = 0;
  ByteWriter row;
  const double reading = static_cast<double>(random.Below(100'000)) / 100;
  row.Number(1 << 3), row.Number(++id);
  row.Number(2 << 3), row.Number(1'798'000'000'000'000 + id);
  row.Number(3 << 3 | 2), row.Text("device-" + std::to_string(random.Below(1'000'000)));
  row.Number(4 << 3 | 1), row.Bytes({reinterpret_cast<const char*>(&reading), sizeof reading});
  std::string payload;
  while (payload.size() < kRowBytes) payload += "sensor_value=" + std::to_string(random.Below(100'000)) + " ";
  row.Number(5 << 3 | 2), row.Text(payload.substr(0, kRowBytes - row.view().size() - 2));
  return row.Take();
}

api::AppendRowsRequest MakeRequest(size_t rows, Random& random) {
  api::AppendRowsRequest request;
  for (size_t i = 0; i < rows; ++i) request.mutable_proto_rows()->mutable_rows()->add_serialized_rows(MakeRow(random));
  return request;
}

api::AppendRowsRequest AsFirst(api::AppendRowsRequest request, const std::string& stream) {
  request.set_write_stream(stream);
  auto& descriptor = *request.mutable_proto_rows()->mutable_writer_schema()->mutable_proto_descriptor();
  for (const auto& [name, type] : {std::pair{"id", Field::TYPE_INT64},
                                   {"at", Field::TYPE_INT64},
                                   {"device", Field::TYPE_STRING},
                                   {"reading", Field::TYPE_DOUBLE},
                                   {"payload", Field::TYPE_STRING}}) {
    Field& field = *descriptor.add_field();
    field.set_name(name);
    field.set_number(descriptor.field_size());
    field.set_type(type);
  }
  return request;
}

struct Server {
  std::string address, table;

  std::unique_ptr<api::BigQueryWrite::Stub> Connect() const {
    grpc::ChannelArguments arguments;
    arguments.SetInt(GRPC_ARG_USE_LOCAL_SUBCHANNEL_POOL, 1);  // a socket of its own
    return api::BigQueryWrite::NewStub(grpc::CreateCustomChannel(address, grpc::InsecureChannelCredentials(), arguments));
  }
  std::string Create(api::BigQueryWrite::Stub& stub, api::WriteStream::Type type) const {
    api::CreateWriteStreamRequest request;
    request.set_parent(table);
    request.mutable_write_stream()->set_type(type);
    api::WriteStream stream;
    grpc::ClientContext call;
    const grpc::Status created = stub.CreateWriteStream(&call, request, &stream);
    CHECK(created.ok()) << created.error_message();
    return stream.name();
  }
};

// A committed stream with offsets. All of them share one thread, so that the client takes little of the machine.
struct Writer {
  struct Event {
    Writer* writer;
    bool is_answer;
  };
  std::unique_ptr<api::BigQueryWrite::Stub> stub;
  grpc::ClientContext call;
  std::unique_ptr<grpc::ClientAsyncReaderWriter<api::AppendRowsRequest, api::AppendRowsResponse>> stream;
  std::string name;
  api::AppendRowsResponse answer;
  Event written{this, false}, answered{this, true};
  bool writing = true;
  int64_t offset = 0;
  std::deque<Time> sent;
};

void Append(const Server& server, size_t connections, size_t rows, size_t in_flight, double seconds) {
  Random random(1);
  std::vector<api::AppendRowsRequest> requests;
  while (requests.size() < kDifferentRequests || requests.size() * rows < 100'000) requests.push_back(MakeRequest(rows, random));
  grpc::CompletionQueue queue;
  std::deque<Writer> writers(connections);
  for (Writer& writer : writers) {
    writer.stub = server.Connect();
    writer.name = server.Create(*writer.stub, api::WriteStream::COMMITTED);
  }
  for (Writer& writer : writers) writer.stream = writer.stub->AsyncAppendRows(&writer.call, &queue, &writer.written);
  const Time begin = Now();
  const std::clock_t processor_begin = std::clock();
  std::vector<double> answer_ms;
  size_t sent = 0;
  void* tag = nullptr;
  for (bool ok = false; (sent > answer_ms.size() || MillisSince(begin) < 1000 * seconds) && queue.Next(&tag, &ok);) {
    CHECK(ok) << "the server has ended a call";
    const auto [writer, is_answer] = *static_cast<Writer::Event*>(tag);
    if (is_answer) {
      CHECK(!writer->answer.has_error()) << writer->answer.error().message();
      answer_ms.push_back(MillisSince(writer->sent.front()));
      writer->sent.pop_front();
    } else {
      writer->writing = false;
    }
    if (is_answer || writer->offset == 0) writer->stream->Read(&writer->answer, &writer->answered);
    if (writer->writing || writer->sent.size() >= in_flight || MillisSince(begin) >= 1000 * seconds) continue;
    api::AppendRowsRequest& request = requests[sent++ % requests.size()];
    request.mutable_offset()->set_value(writer->offset);
    writer->sent.push_back(Now());
    writer->writing = true;
    writer->offset == 0 ? writer->stream->Write(AsFirst(request, writer->name), &writer->written)
                        : writer->stream->Write(request, &writer->written);
    writer->offset += static_cast<int64_t>(rows);
  }
  const double per_second = 1000 * static_cast<double>(sent) / MillisSince(begin);
  const double processor_us = 1e6 * static_cast<double>(std::clock() - processor_begin) / CLOCKS_PER_SEC;
  std::cout << JsonObject([&](JsonWriter& json) {
    json.Add("rows", sent * rows, "requests_per_s", per_second, "mb_per_s",
             per_second * static_cast<double>(rows * kRowBytes) / 1e6);
    json.Add("p50_ms", Percentile(answer_ms, 0.5), "p99_ms", Percentile(answer_ms, 0.99));
    json.Add("requests", sent, "client_us", processor_us / static_cast<double>(sent));
  }) << std::endl;
  std::_Exit(0);  // reads are still on their way
}

void FillAndFinalize(api::BigQueryWrite::Stub& stub, const api::AppendRowsRequest& first) {
  grpc::ClientContext append, finalize;
  const auto stream = stub.AppendRows(&append);
  api::AppendRowsResponse answer;
  CHECK(stream->Write(first) && stream->Read(&answer) && !answer.has_error() && stream->WritesDone() && stream->Finish().ok());
  api::FinalizeWriteStreamRequest request;
  request.set_name(first.write_stream());
  api::FinalizeWriteStreamResponse finalized;
  CHECK(stub.FinalizeWriteStream(&finalize, request, &finalized).ok());
}

void Streams(const Server& server, size_t threads, size_t count) {
  std::vector<std::string> names(count);
  const auto for_each = [&](const auto& step) {
    std::vector<std::jthread> all;
    for (size_t first = 0; first < threads; ++first) {
      all.emplace_back([&, first, stub = server.Connect()] {
        for (size_t i = first; i < count; i += threads) step(*stub, names[i]);
      });
    }
  };
  const Time begin = Now();
  for_each([&](api::BigQueryWrite::Stub& stub, std::string& name) { name = server.Create(stub, api::WriteStream::PENDING); });
  const double created_per_second = 1000 * static_cast<double>(count) / MillisSince(begin);
  Random random(1);
  const api::AppendRowsRequest row = MakeRequest(1, random);
  for_each([&](api::BigQueryWrite::Stub& stub, const std::string& name) { FillAndFinalize(stub, AsFirst(row, name)); });
  std::vector<double> commit_ms;
  const auto stub = server.Connect();
  for (size_t first = 0; first < count; first += 1000) {
    api::BatchCommitWriteStreamsRequest request;
    request.set_parent(server.table);
    for (size_t i = first; i < std::min(count, first + 1000); ++i) request.add_write_streams(names[i]);
    api::BatchCommitWriteStreamsResponse answer;
    grpc::ClientContext call;
    const Time asked = Now();
    CHECK(stub->BatchCommitWriteStreams(&call, request, &answer).ok() && answer.has_commit_time());
    commit_ms.push_back(MillisSince(asked));
  }
  std::cout << JsonObject([&](JsonWriter& json) {
    json.Add("rows", count, "created_per_s", created_per_second, "commit_p50_ms", Percentile(commit_ms, 0.5), "commit_max_ms",
             Percentile(commit_ms, 1));
  }) << std::endl;
}

// A call of the server that only answers. It has one operation under way at a time.
struct AnsweredCall {
  enum class Step { kAccept, kRead, kWrite, kFinish };
  Step step = Step::kAccept;
  grpc::GenericServerContext context;
  grpc::GenericServerAsyncReaderWriter stream{&context};
  grpc::ByteBuffer request;
};

// Empty messages are a stream without a name, and a response without an error.
void AnswerOnly(const std::string& address) {
  using Step = AnsweredCall::Step;
  grpc::AsyncGenericService service;
  grpc::ServerBuilder builder;
  builder.AddListeningPort(address, grpc::InsecureServerCredentials()).RegisterAsyncGenericService(&service);
  const auto queue = builder.AddCompletionQueue();
  const auto server = builder.BuildAndStart();
  CHECK(server) << "cannot listen at " << address;
  std::deque<AnsweredCall> calls;
  const auto accept = [&] {
    AnsweredCall& call = calls.emplace_back();
    service.RequestCall(&call.context, &call.stream, queue.get(), queue.get(), &call);
  };
  accept();
  std::cout << "listening" << std::endl;
  const grpc::Slice nothing;
  void* tag = nullptr;
  for (bool ok = false; queue->Next(&tag, &ok);) {
    AnsweredCall& call = *static_cast<AnsweredCall*>(tag);
    if (call.step == Step::kFinish) continue;
    if (call.step == Step::kAccept) accept();
    call.step = !ok ? Step::kFinish : call.step == Step::kRead ? Step::kWrite : Step::kRead;
    if (call.step == Step::kRead) call.stream.Read(&call.request, &call);
    if (call.step == Step::kWrite) call.stream.Write(grpc::ByteBuffer(&nothing, 1), &call);
    if (call.step == Step::kFinish) call.stream.Finish(grpc::Status::OK, &call);
  }
}

}  // namespace
}  // namespace tusk::bench

int main(int argc, char** argv) {
  const std::vector<std::string> words(argv + 1, argv + argc);
  absl::SetMutexDeadlockDetectionMode(absl::OnDeadlockCycle::kIgnore);
  if (words.size() == 2 && words[1] == "answer") return tusk::bench::AnswerOnly(words[0]), 0;
  const bool appends = words.size() == 7 && words[2] == "append";
  if (!appends && !(words.size() == 5 && words[2] == "streams"))
    return std::cerr << "ingest_bench: see the head of its source\n", 2;
  const tusk::bench::Server server{words[0], "projects/bench/datasets/public/tables/" + words[1]};
  const auto number = [&](size_t at) { return std::stoul(words[at]); };
  appends ? tusk::bench::Append(server, number(3), number(4), number(5), std::stod(words[6]))
          : tusk::bench::Streams(server, number(3), number(4));
}
