// What a gRPC server reads after HTTP/2's preface. The first byte is the size of the pieces in which the rest arrives.
#include "common/grpc/header_text.h"
#include "common/grpc/session.h"
#include "tests/fuzz/protocol_driver.h"
#include "tests/fuzz/seeds.h"

namespace tusk::fuzz {
namespace {

// RFC 9113, section 6.
enum FrameType : char { kData = 0, kHeaders = 1, kReset = 3, kSettings = 4, kPing = 6, kGoAway = 7, kWindowUpdate = 8 };
constexpr char kEndStream = 1, kEndHeaders = 4;

std::string Int32(size_t number) {
  std::string bytes;
  AppendBigEndian32(static_cast<uint32_t>(number), &bytes);
  return bytes;
}

std::string Frame(FrameType type, char flags, size_t stream, const std::string& payload) {
  return Int32(payload.size()).substr(1) + static_cast<char>(type) + flags + Int32(stream) + payload;
}

std::string Header(const std::string& name, const std::string& value) {
  return std::string(1, '\0') + static_cast<char>(name.size()) + name + static_cast<char>(value.size()) + value;
}

std::string Opening(size_t stream, const std::string& more_headers) {
  return Frame(kHeaders, kEndHeaders, stream,
               Header(":method", "POST") + Header(":scheme", "http") + Header(":path", "/echo") + Header(":authority", "a") +
                   Header("content-type", "application/grpc") + more_headers);
}

std::string Message(char is_compressed, const std::string& bytes) { return is_compressed + Int32(bytes.size()) + bytes; }

Task<grpc::Status> Echo(serve::GrpcCall* call) {
  std::string message;
  while (true) {
    const Result<bool> has_read = co_await call->Read(&message, std::chrono::hours(1));
    if (!has_read.ok() || !*has_read) co_return serve::ToGrpc(has_read.status());
    call->Send(message);
    const Status room = co_await call->AwaitRoom();
    if (!room.ok() || message.starts_with('!')) co_return grpc::Status(grpc::ABORTED, message);
  }
}

std::string Serve(std::string_view frames, size_t piece_bytes) {
  static const serve::GrpcOptions options{.handler = Echo, .max_request_bytes = 1 << 16, .max_calls_per_connection = 4};
  return Converse([](serve::Link link) { return std::make_shared<serve::GrpcSession>(std::move(link), options); },
                  "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n" + Frame(kSettings, 0, 0, "").append(frames), piece_bytes);
}

}  // namespace

std::vector<std::string> Seeds() {
  const std::string call = Opening(1, Header("grpc-timeout", "5H")) + Frame(kData, kEndStream, 1, Message(0, "hello"));
  CHECK_NE(Serve(call, 1).find(Message(0, "hello")), std::string::npos);
  const std::string deflated("\x78\x9c\x4b\x04\x00\x00\x62\x00\x62", 9), no_window("\0\4\0\0\0\0", 6);
  return {"z" + call + Frame(kPing, 0, 0, "12345678") + Frame(kGoAway, 0, 0, Int32(0) + Int32(0)),
          "\3" + Opening(1, "") + Opening(3, "") + Frame(kData, 0, 3, Message(0, "a") + Message(0, "!%\xff")) +
              Frame(kReset, 0, 1, Int32(8)),
          "9" + Opening(1, Header("grpc-encoding", "deflate")) + Frame(kData, kEndStream, 1, Message(1, deflated)),
          "\7" + Frame(kSettings, 0, 0, no_window) + call + Frame(kWindowUpdate, 0, 1, Int32(3))};
}

}  // namespace tusk::fuzz

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
  if (size == 0) return 0;
  const std::string_view bytes = tusk::fuzz::View(data + 1, size - 1);
  tusk::fuzz::Serve(bytes, 1 + size_t{data[0]} * data[0]);
  for (const char letter : tusk::serve::EncodeGrpcMessage(bytes)) CHECK(letter >= ' ' && letter <= '~');
  return 0;
}
