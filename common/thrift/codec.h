// Reads and writes Thrift's messages in the binary or the compact protocol, with or without frames. The first bytes of a message
// tell which of the four it is.
//
// Thread: one at a time.
#pragma once

#include <functional>
#include <memory>
#include <span>
#include <string>

#include "common/base/result.h"
#include "common/thrift/value.h"

namespace tusk::thrift {

enum class MessageKind { kCall = 1, kReply = 2, kException = 3, kOneWay = 4 };

struct MessageHeader {
  bool is_compact = false, is_framed = false;
  MessageKind kind = MessageKind::kCall;
  std::string method = {};
  int32_t sequence = 0;
  bool operator==(const MessageHeader&) const = default;
};

struct ThriftMessage {
  MessageHeader header;
  // A struct, or why the message was skipped. The next message can be read in either case.
  Result<ThriftValue> body;
};

inline constexpr size_t kMaxMessageBytes = 256 << 20;

struct MessageLimits {
  size_t bytes = kMaxMessageBytes;
  // A mutation of HBase is five values.
  size_t values = 4'000'000;
};

class ThriftReader {
 public:
  // Waits for at least one byte, and returns 0 at the end of the stream.
  using ReadSome = std::function<Result<size_t>(std::span<std::byte>)>;

  explicit ThriftReader(ReadSome read_some, MessageLimits limits = {});

  // kInvalidArgument: the bytes are no message. After any error, the stream is of no more use.
  Result<ThriftMessage> Read();
  // Whether bytes of the next message have been read already.
  bool has_more() const;

 private:
  class Input;
  const MessageLimits limits_;
  const std::shared_ptr<Input> input_;
};

std::string EncodeMessage(const MessageHeader& header, const ThriftValue& body);
// Returns a struct that holds only its encoding, and so takes far less memory. It can only be written, in the binary protocol.
ThriftValue Preencoded(const ThriftValue& fields);
// Reads the first message of the bytes.
Result<ThriftMessage> DecodeMessage(std::string_view bytes, MessageLimits limits = {});

}  // namespace tusk::thrift
