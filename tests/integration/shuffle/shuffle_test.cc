// ShuffleServer and ShuffleClient over loopback: what one map wrote is what one reducer gets.
#include <gtest/gtest.h>
#include <stdlib.h>
#include <sys/resource.h>

#include <csignal>
#include <deque>
#include <filesystem>
#include <map>

#include "common/net/local_socket.h"
#include "common/net/message_stream.h"
#include "common/net/wire_security.h"
#include "common/storage/disk.h"
#include "mapreduce/protocol/shuffle.capnp.h"
#include "mapreduce/shuffle/local_name.h"
#include "mapreduce/shuffle/segment_reader.h"
#include "mapreduce/shuffle/segment_writer.h"
#include "mapreduce/shuffle/shuffle_client.h"
#include "mapreduce/shuffle/shuffle_server.h"

namespace tusk::mr {
namespace {

constexpr char kJob[] = "job_1_0001";

class Received final : public SegmentReceiver {
 public:
  Status Receive(const MapAttempt& map, const SegmentInfo& info, const ReadBytes& read) override {
    std::unique_ptr<char[]> bytes(new char[info.bytes]);
    if (info.bytes > 0) {
      if (Status status = read(std::span<char>(bytes.get(), info.bytes)); !status.ok()) return status;
    }
    SegmentInfo here = info;
    here.offset = 0;
    SegmentReader reader(std::move(bytes), here, SegmentReader::Digest::kCheck);
    return Keep(map, reader);
  }
  Status ReceiveFile(const MapAttempt& map, const SegmentInfo& info, std::unique_ptr<storage::File> file) override {
    ++files;
    SegmentReader reader(*file, info, SegmentReader::Digest::kCheck);
    return Keep(map, reader);
  }
  void Refused(const MapAttempt& map, const Status& why) override { refused.emplace(map.map, why); }

  std::map<uint32_t, std::vector<std::string>> segments;
  std::map<uint32_t, Status> refused;
  int files = 0;

 private:
  Status Keep(const MapAttempt& map, SegmentReader& reader) {
    auto& to = segments[map.map];
    while (reader.Next()) to.emplace_back(std::string(reader.key()) + "=" + std::string(reader.value()));
    return reader.status();
  }
};

// The bytes of a segment from `have` on.
class Rest final : public SegmentReceiver {
 public:
  explicit Rest(uint64_t from) : have(from) {}
  Status Receive(const MapAttempt&, const SegmentInfo& info, const ReadBytes& read) override {
    bytes.resize(info.bytes - have);
    return read(bytes);
  }
  // The file is there as a whole, whatever was sent before.
  Status ReceiveFile(const MapAttempt&, const SegmentInfo& info, std::unique_ptr<storage::File> file) override {
    bytes.resize(info.bytes - have);
    return storage::ReadExactly(*file, info.offset + have, std::as_writable_bytes(std::span(bytes)));
  }
  void Refused(const MapAttempt&, const Status&) override {}
  const uint64_t have;
  std::string bytes;
};

enum class Transport { kTcp, kLocal, kTls };

class Shuffle : public testing::TestWithParam<Transport> {
 protected:
  void SetUp() override {
    std::string name = testing::TempDir() + "shuffle-XXXXXX";
    ASSERT_NE(::mkdtemp(name.data()), nullptr);
    root_ = name;
    options_.directories = {root_};
    std::signal(SIGPIPE, SIG_IGN);
    if (GetParam() == Transport::kTls) {
      net::WireSecurity::Credentials credentials;
      credentials.secret = net::WireKey{std::byte{1}};
      net::WireSecurity::Use(net::WireSecurity::Make(credentials).value());
    }
    StartServer();
  }
  void StartServer() {
    server_ = std::make_unique<ShuffleServer>(
        options_, [this](const std::string& job, uint32_t map, uint32_t attempt) -> Result<OutputPlace> {
          if (job != kJob || attempt != 0 || map > 90) return NotFound("no map " + std::to_string(map) + " of " + job + " here");
          return OutputPlace{File(map), kBegin};
        });
    ASSERT_TRUE(server_->Start({"127.0.0.1", 0}).ok());
  }
  void TearDown() override {
    server_->Stop();
    net::WireSecurity::Use(nullptr);
    std::filesystem::remove_all(root_);
  }

  static constexpr uint64_t kBegin = 100;  // other output lies before
  std::string File(uint32_t map) const { return root_ + "/m" + std::to_string(map) + ".seg"; }

  // Two partitions; the second has `records` records.
  void WriteMap(uint32_t map, int records) {
    auto& disk = storage::Disk::Posix();
    const auto file = std::move(disk.Open(File(map), storage::OpenMode::kTruncate)).value();
    SegmentWriter writer(*file, kBegin + IndexBytes(2));
    std::vector<SegmentInfo> index;
    writer.Add("other", "partition");
    index.push_back(writer.EndPartition(RecordHash("other", "partition")).value());
    uint64_t digest = 0;
    for (int i = 0; i < records; ++i) {
      const std::string key = "k" + std::to_string(100'000 + i), value = std::to_string(map);
      writer.Add(key, value);
      digest += RecordHash(key, value);
    }
    index.push_back(writer.EndPartition(digest).value());
    ASSERT_TRUE(writer.Flush().ok());
    const std::string head = EncodeIndex(index);
    ASSERT_TRUE(file->WriteAt(kBegin, std::as_bytes(std::span<const char>(head))).ok());
  }

  Status Fetch(ShuffleClient& client, const std::vector<MapAttempt>& maps, Received* received) {
    return client.Fetch("127.0.0.1", server_->port(), range_, maps, *received);
  }
  static ShuffleClient::Options ClientOptions() {
    ShuffleClient::Options options;
    options.job = kJob;
    options.local = GetParam() == Transport::kLocal;
    return options;
  }

  bool FetchesMap(ShuffleClient& client, uint32_t map, size_t records) {
    Received received;
    EXPECT_EQ(Fetch(client, {{map, 0}}, &received), OkStatus());
    return received.segments[map].size() == records;
  }

  net::Socket ConnectAndSend(const std::string& bytes) const {
    const net::Endpoint server{"127.0.0.1", server_->port()};
    const std::chrono::seconds patience(20);
    auto socket = GetParam() == Transport::kLocal ? net::ConnectLocal(LocalShuffleName(server), patience)
                                                  : net::Socket::Connect(server, patience);
    EXPECT_EQ(socket->SetTimeout(patience), OkStatus());
    EXPECT_EQ(socket->WriteFully(std::as_bytes(std::span(bytes))), OkStatus());
    return std::move(socket).value();
  }
  // A request for so many copies of the second partition of map 0, with its length.
  static std::string RequestBytes(unsigned copies) {
    capnp::MallocMessageBuilder message;
    auto request = message.initRoot<wire::ShuffleRequest>();
    request.setJob(std::string(kJob));
    request.setPartition(1);
    request.initMaps(copies);
    const auto words = capnp::messageToFlatArray(message);
    const auto bytes = static_cast<uint32_t>(words.asChars().size());
    return std::string(reinterpret_cast<const char*>(&bytes), sizeof(bytes)) + std::string(words.asChars().begin(), bytes);
  }
  static bool IsClosed(net::Socket& socket) { return net::ReadMessage(socket).status().code() == Code::kUnavailable; }

  ShuffleServer::Options options_;
  std::string root_;
  KeyRange range_{1, 0, {}};
  std::unique_ptr<ShuffleServer> server_;
};

TEST_P(Shuffle, BringsSeveralMapsInOneRequestAndReusesTheConnection) {
  for (uint32_t map = 0; map < 5; ++map) WriteMap(map, map == 3 ? 0 : 20'000);
  ShuffleClient client(ClientOptions());
  for (int round = 0; round < 3; ++round) {
    Received received;
    ASSERT_TRUE(Fetch(client, {{0, 0}, {3, 0}, {4, 0}}, &received).ok());
    EXPECT_EQ(received.segments[0].size(), 20'000u);
    EXPECT_EQ(received.segments[3].size(), 0u);
    EXPECT_EQ(received.segments[4].back(), "k119999=4");
    EXPECT_EQ(received.files, GetParam() == Transport::kLocal ? 2 : 0) << "of a segment without records nothing is sent";
  }
  EXPECT_EQ(server_->totals().requests, 3u);
  EXPECT_EQ(server_->totals().segments, 9u);
}

TEST_P(Shuffle, BringsWhatIsMissingOfASegment) {
  WriteMap(0, 100'000);
  ShuffleClient client(ClientOptions());
  const auto fetch = [&](Rest& rest) {
    return client.Fetch("127.0.0.1", server_->port(), range_, std::vector<MapAttempt>{{0, 0, rest.have}}, rest);
  };
  Rest whole(0), rest(1'000'000), more(whole.bytes.max_size());
  ASSERT_TRUE(fetch(whole).ok());
  ASSERT_TRUE(fetch(rest).ok());
  EXPECT_TRUE(rest.bytes == whole.bytes.substr(rest.have));
  EXPECT_EQ(fetch(more).code(), Code::kCorruption);
}

TEST_P(Shuffle, BringsEachReducerOfACutPartitionItsKeys) {
  WriteMap(0, 20'000);
  WriteMap(1, 3);
  ShuffleClient client(ClientOptions());
  range_.cuts = {"k100001", "k100002", "k117000"};
  const std::vector<std::vector<size_t>> expected = {{1, 1}, {1, 1}, {16'998, 1}, {3000, 0}};
  for (range_.part = 0; range_.part < 4; ++range_.part) {
    Received received;
    ASSERT_TRUE(Fetch(client, {{0, 0}, {1, 0}}, &received).ok());
    EXPECT_EQ(received.segments[0].size(), expected[range_.part][0]) << range_.part;
    EXPECT_EQ(received.segments[1].size(), expected[range_.part][1]) << range_.part;
    EXPECT_TRUE(received.refused.empty());
  }
}

TEST_P(Shuffle, RefusesWhatIsNotThereAndServesTheRest) {
  WriteMap(1, 10);
  WriteMap(2, 10);
  std::filesystem::resize_file(File(2), 30);
  ShuffleClient client(ClientOptions());
  Received received;
  ASSERT_TRUE(Fetch(client, {{99, 0}, {1, 0}, {1, 7}, {2, 0}}, &received).ok());
  EXPECT_EQ(received.segments[1].size(), 10u);
  EXPECT_EQ(received.refused.at(99).code(), Code::kNotFound);
  EXPECT_EQ(received.refused.at(2).code(), Code::kCorruption);
}

TEST_P(Shuffle, RefusesOutputThatWasEmptiedCutOrReplacedAfterItWasServed) {
  ShuffleClient client(ClientOptions());
  for (uint32_t map = 0; map < 5; ++map) {
    WriteMap(map, 10);
    ASSERT_TRUE(FetchesMap(client, map, 10));
  }
  std::filesystem::resize_file(File(0), 0);
  std::filesystem::resize_file(File(1), std::filesystem::file_size(File(1)) - 1);
  WriteMap(2, 9);
  std::filesystem::remove(File(3));
  std::filesystem::rename(File(4), File(5));
  std::filesystem::create_symlink(File(5), File(4));
  Received received;
  ASSERT_EQ(Fetch(client, {{0, 0}, {1, 0}, {2, 0}, {3, 0}, {4, 0}}, &received), OkStatus());
  EXPECT_EQ(received.refused.size(), 5u);
  EXPECT_TRUE(received.segments.empty());
}

TEST_P(Shuffle, KeepsNoFileOpenAfterAReply) {
  const auto count_descriptors = [] { return std::ranges::distance(std::filesystem::directory_iterator("/proc/self/fd")); };
  ShuffleClient client(ClientOptions());
  for (uint32_t map = 0; map < 90; ++map) WriteMap(map, 10);
  ASSERT_TRUE(FetchesMap(client, 0, 10));
  const auto before = count_descriptors();
  for (uint32_t map = 1; map < 90; ++map) ASSERT_TRUE(FetchesMap(client, map, 10));
  EXPECT_LE(count_descriptors(), before + 2) << "the last reply may not have ended yet";
}

TEST_P(Shuffle, ConnectsAgainWhenTheTrackerClosedAnIdleConnection) {
  WriteMap(1, 10);
  ShuffleClient client(ClientOptions());
  Received first;
  ASSERT_TRUE(Fetch(client, {{1, 0}}, &first).ok());
  const uint16_t port = server_->port();
  server_->Stop();
  server_ = std::make_unique<ShuffleServer>(ShuffleServer::Options{},
                                            [this](const std::string&, uint32_t map, uint32_t) -> Result<OutputPlace> {
                                              return OutputPlace{File(map), kBegin};
                                            });
  ASSERT_TRUE(server_->Start({"127.0.0.1", port}).ok());
  Received second;
  EXPECT_TRUE(Fetch(client, {{1, 0}}, &second).ok());
  EXPECT_EQ(second.segments[1].size(), 10u);
}

TEST_P(Shuffle, SaysThatNobodyAnswers) {
  ShuffleClient client(ClientOptions());
  server_->Stop();
  Received received;
  EXPECT_EQ(client.Fetch("127.0.0.1", server_->port(), range_, std::vector<MapAttempt>{{1, 0}}, received).code(),
            Code::kUnavailable);
}

TEST_P(Shuffle, ServesManyConnectedReducersWithFewThreads) {
  rlimit files{};
  ASSERT_EQ(::getrlimit(RLIMIT_NOFILE, &files), 0);
  files.rlim_cur = files.rlim_max;
  ASSERT_EQ(::setrlimit(RLIMIT_NOFILE, &files), 0);
  StartServer();
  WriteMap(0, 10);
  // Handshakes take time.
  const size_t reducers = GetParam() == Transport::kTls ? 100 : 1100;
  std::deque<ShuffleClient> clients;
  while (clients.size() < reducers) ASSERT_TRUE(FetchesMap(clients.emplace_back(ClientOptions()), 0, 10));
  EXPECT_LT(std::ranges::distance(std::filesystem::directory_iterator("/proc/self/task")), 64);
}

TEST_P(Shuffle, ServesOthersWhileReducersStallInARequestOrInAReply) {
  options_.threads = 1;
  StartServer();
  WriteMap(0, 4000);
  // This is more than a socket takes, in bytes and in descriptors.
  constexpr unsigned kCopies = 600;
  const std::string request = RequestBytes(kCopies);
  std::map<size_t, net::Socket> stalled;
  for (const size_t sent : {size_t{2}, size_t{9}, request.size()}) stalled[sent] = ConnectAndSend(request.substr(0, sent));
  ShuffleClient client(ClientOptions());
  for (int turn = 0; turn < 30; ++turn) ASSERT_TRUE(FetchesMap(client, 0, 4000));
  Rest expected(0);
  ASSERT_EQ(client.Fetch("127.0.0.1", server_->port(), range_, std::vector<MapAttempt>{{0, 0}}, expected), OkStatus());
  for (auto& [sent, socket] : stalled) {
    ASSERT_EQ(socket.WriteFully(std::as_bytes(std::span(request).subspan(sent))), OkStatus());
    ASSERT_TRUE(net::ReadMessage(socket).ok());
    for (unsigned copy = 0; copy < kCopies; ++copy) {
      if (GetParam() == Transport::kLocal) {
        ASSERT_TRUE(net::ReceiveDescriptors(socket, 1).ok());
        continue;
      }
      std::string bytes(expected.bytes.size(), '\0');
      ASSERT_EQ(socket.ReadFully(std::as_writable_bytes(std::span(bytes))), OkStatus());
      ASSERT_TRUE(bytes == expected.bytes) << copy;
    }
  }
}

TEST_P(Shuffle, DisplacesIdleConnectionsBeyondItsLimitWithoutAFailedFetch) {
  options_.threads = 1;
  options_.max_connections = 2;
  StartServer();
  WriteMap(0, 10);
  net::Socket oldest = ConnectAndSend(RequestBytes(0));
  ASSERT_TRUE(net::ReadMessage(oldest).ok());
  std::deque<ShuffleClient> clients;
  while (clients.size() < 5) clients.emplace_back(ClientOptions());
  for (size_t i = 0; i < 15; ++i) ASSERT_TRUE(FetchesMap(clients[i % clients.size()], 0, 10));
  EXPECT_TRUE(IsClosed(oldest));
}

TEST_P(Shuffle, ClosesASilentConnection) {
  options_.idle_timeout = std::chrono::milliseconds(900);
  StartServer();
  net::Socket socket = ConnectAndSend("x");
  EXPECT_TRUE(IsClosed(socket));
}

TEST_P(Shuffle, ClosesTheConnectionOfAMalformedRequest) {
  const std::string good = RequestBytes(0), garbled = good.substr(0, 4) + std::string(good.size() - 4, 'x');
  for (const std::string& bad :
       {std::string(4, '\0'), std::string("\1\0\0\0", 4), std::string("xxxx"), garbled, RequestBytes(1025)}) {
    net::Socket socket = ConnectAndSend(good + bad);
    EXPECT_TRUE(net::ReadMessage(socket).ok());
    EXPECT_TRUE(IsClosed(socket));
  }
}

std::string TransportName(const testing::TestParamInfo<Transport>& way) {
  return std::array{"OverTcp", "ThroughTheSocketOfTheMachine", "OverTls"}[static_cast<size_t>(way.param)];
}

INSTANTIATE_TEST_SUITE_P(Ways, Shuffle, testing::Values(Transport::kTcp, Transport::kLocal, Transport::kTls), TransportName);

}  // namespace
}  // namespace tusk::mr
