// How calls end. gRPC's "PROTOCOL-HTTP2" allows whole messages and then trailers, or else RST_STREAM.
#include "common/grpc/session.h"

#include <gtest/gtest.h>
#include <nghttp2/nghttp2.h>

#include <map>

namespace tusk::serve {
namespace {

using namespace std::chrono_literals;

// RFC 9113, sections 6 and 7.
constexpr char kData = 0, kHeaders = 1, kReset = 3, kSettings = 4, kWindowUpdate = 8, kEndStream = 1, kEndHeaders = 4;
constexpr size_t kFirstWindow = 65'535, kPrefix = 5;
const std::string kInternalError = "reset 2", kCancel = "reset 8";

std::string Int32(size_t number) {
  std::string bytes;
  AppendBigEndian32(static_cast<uint32_t>(number), &bytes);
  return bytes;
}

std::string Frame(char type, char flags, size_t stream, const std::string& payload) {
  return Int32(payload.size()).substr(1) + type + flags + Int32(stream) + payload;
}

std::string Header(const std::string& name, const std::string& value) {
  return std::string(1, '\0') + static_cast<char>(name.size()) + name + static_cast<char>(value.size()) + value;
}

// A client that reads only as much as the window that it has granted.
class GrpcCallEnd : public testing::Test {
 protected:
  struct Stream {
    size_t bytes = 0;
    // "status N" or "reset N".
    std::string end;
  };

  GrpcCallEnd() {
    nghttp2_hd_inflate_new(&inflater_);
    options_.handler = [this](GrpcCall* call) { return Reply(call); };
    options_.on_stall = [this] {
      ++stalls_;
      return grpc::Status(grpc::ABORTED, "stalled");
    };
    Send("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n" + Frame(kSettings, 0, 0, "") + Frame(kWindowUpdate, 0, 0, Int32(1 << 30)));
  }

  ~GrpcCallEnd() override {
    session_->Close();
    Settle();
    nghttp2_hd_inflate_del(inflater_);
  }

  Task<grpc::Status> Reply(GrpcCall* call) {
    for (const size_t bytes : replies_) call->Send(std::string(bytes, 'x'));
    if (!awaits_room_) co_return status_;
    const Status room = co_await call->AwaitRoom();
    co_return ToGrpc(room);
  }

  void Call(std::vector<size_t> replies, const std::string& more_headers = "", size_t stream = 1) {
    replies_ = std::move(replies);
    Send(Frame(kHeaders, kEndHeaders | kEndStream, stream,
               Header(":method", "POST") + Header(":scheme", "http") + Header(":path", "/a") + Header(":authority", "a") +
                   Header("content-type", "application/grpc") + more_headers));
  }

  void Pause(Duration time) {
    clock_.Advance(time);
    session_->Tick(clock_.Now());
    Settle();
  }

  const Stream& ReadOn(size_t stream = 1) {
    Send(Frame(kWindowUpdate, 0, stream, Int32(1 << 30)));
    return streams_[stream];
  }

  void Send(const std::string& bytes) {
    session_->Receive(bytes);
    Settle();
  }

  void Settle() {
    for (bool has_moved = true; has_moved;) {
      loop_.restart();
      has_moved = loop_.poll() > 0;
      std::string piece;
      session_->TakeOutput(&piece);
      has_moved = has_moved || !piece.empty();
      for (std::string_view rest = piece; !rest.empty();) {
        const std::string_view payload = rest.substr(9, BigEndian32(rest) >> 8);
        Stream& stream = streams_[BigEndian32(rest.substr(5))];
        if (rest[3] == kData) stream.bytes += payload.size();
        if (rest[3] == kHeaders) ReadHeaders(payload, stream);
        if (rest[3] == kReset) stream.end += "reset " + std::to_string(BigEndian32(payload));
        rest.remove_prefix(9 + payload.size());
      }
    }
  }

  void ReadHeaders(std::string_view block, Stream& stream) {
    const auto text = [](const uint8_t* bytes, size_t size) { return std::string(bytes, bytes + size); };
    for (int flags = 0; (flags & NGHTTP2_HD_INFLATE_FINAL) == 0;) {
      nghttp2_nv header{};
      const ssize_t used =
          nghttp2_hd_inflate_hd2(inflater_, &header, &flags, reinterpret_cast<const uint8_t*>(block.data()), block.size(), 1);
      ASSERT_GE(used, 0);
      block.remove_prefix(static_cast<size_t>(used));
      if (text(header.name, header.namelen) == "grpc-status") stream.end += "status " + text(header.value, header.valuelen);
    }
    nghttp2_hd_inflate_end_headers(inflater_);
  }

  SimulatedClock clock_;
  asio::io_context loop_;
  CallResources resources_{64 << 20, 1};
  GrpcOptions options_{.handler = nullptr, .clock = &clock_};
  std::shared_ptr<GrpcSession> session_ = std::make_shared<GrpcSession>(Link{loop_, resources_, "a", [] {}}, options_);
  nghttp2_hd_inflater* inflater_ = nullptr;
  std::map<size_t, Stream> streams_;
  std::vector<size_t> replies_;
  grpc::Status status_;
  bool awaits_room_ = false;
  int stalls_ = 0;
};

TEST_F(GrpcCallEnd, AStalledCallFinishesItsMessageAndDropsTheLaterOnes) {
  awaits_room_ = true;
  Call({0, 40'000, 40'000, 900'000});
  Pause(1min);
  Pause(1min);
  EXPECT_EQ(resources_.running_tasks(), 0U);
  EXPECT_LT(resources_.memory().reserved_bytes(), 40'000U);
  EXPECT_EQ(ReadOn().bytes, 80'000 + 3 * kPrefix);
  EXPECT_EQ(streams_[1].end, "status 10");
  EXPECT_EQ(stalls_, 1);
}

TEST_F(GrpcCallEnd, AStallWithinAPrefixIsWithinTheMessage) {
  Call({kFirstWindow - kPrefix - 2, 7, 7});
  Pause(1min);
  EXPECT_EQ(ReadOn().bytes, kFirstWindow - 2 + kPrefix + 7);
  EXPECT_EQ(streams_[1].end, "status 10");
}

TEST_F(GrpcCallEnd, AStallBetweenMessagesGetsItsStatusAtOnce) {
  Call({kFirstWindow - kPrefix, 7});
  Pause(1min);
  EXPECT_EQ(streams_[1].bytes, kFirstWindow);
  EXPECT_EQ(streams_[1].end, "status 10");
}

TEST_F(GrpcCallEnd, AStallWithinTheLastMessageLosesNothing) {
  Call({100'000});
  Pause(1min);
  EXPECT_EQ(ReadOn().bytes, 100'000 + kPrefix);
  EXPECT_EQ(streams_[1].end, "status 0");
}

TEST_F(GrpcCallEnd, AClientThatNeverReadsAgainIsResetAndHoldsNoMemory) {
  Call({100'000, 7});
  for (int minute = 0; minute < 12; ++minute) Pause(1min);
  EXPECT_EQ(streams_[1].end, kInternalError);
  EXPECT_EQ(resources_.memory().reserved_bytes(), 0U);
}

TEST_F(GrpcCallEnd, TheRestOfALargeMessageIsNotKept) {
  Call({3 << 20});
  Pause(1min);
  EXPECT_EQ(streams_[1].end, kInternalError);
  EXPECT_EQ(resources_.memory().reserved_bytes(), 0U);
}

TEST_F(GrpcCallEnd, ADeadlineWithinAMessageCancelsTheStream) {
  Call({100'000}, Header("grpc-timeout", "5S"));
  Pause(5s);
  EXPECT_EQ(ReadOn().end, kCancel);
  EXPECT_EQ(resources_.memory().reserved_bytes(), 0U);
}

TEST_F(GrpcCallEnd, ADeadlineBetweenMessagesGetsItsStatus) {
  Call({kFirstWindow - kPrefix, 7}, Header("grpc-timeout", "5S"));
  Pause(5s);
  EXPECT_EQ(streams_[1].end, "status 4");
}

TEST_F(GrpcCallEnd, AReplyBeyondTheConnectionsShareEndsOnlyItsOwnCall) {
  Call({12 << 20});
  Call({7, 12 << 20, 7}, "", 3);
  EXPECT_EQ(streams_[3].bytes, 0U);
  EXPECT_EQ(streams_[3].end, "status 14");
  EXPECT_EQ(ReadOn().bytes, (12 << 20) + kPrefix);
  EXPECT_EQ(streams_[1].end, "status 0");
}

TEST_F(GrpcCallEnd, AnErrorFollowsAllMessagesAlsoWhileTheServerDrains) {
  status_ = {grpc::DATA_LOSS, ""};
  Call({100'000, 7});
  session_->Drain();
  Pause(1s);
  EXPECT_EQ(ReadOn().bytes, 100'007 + 2 * kPrefix);
  EXPECT_EQ(streams_[1].end, "status 15");
}

}  // namespace
}  // namespace tusk::serve
