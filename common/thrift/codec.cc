#include "common/thrift/codec.h"

#include <thrift/protocol/TBinaryProtocol.h>
#include <thrift/protocol/TCompactProtocol.h>

#include <algorithm>
#include <bit>
#include <cstring>
#include <utility>

#include "common/base/byte_codec.h"

namespace tusk::thrift {
namespace {

using apache::thrift::protocol::TProtocol;
using apache::thrift::protocol::TType;
using apache::thrift::transport::TTransport;

constexpr size_t kFrameHeaderBytes = 4;

std::unique_ptr<TProtocol> NewProtocol(bool is_compact, std::shared_ptr<TTransport> transport) {
  // With more elements, the library's own check of a container's size would overflow.
  constexpr int32_t kMaxElements = 64 << 20, kMaxBytes = kMaxMessageBytes;
  if (is_compact)
    return std::make_unique<apache::thrift::protocol::TCompactProtocol>(std::move(transport), kMaxBytes, kMaxElements);
  return std::make_unique<apache::thrift::protocol::TBinaryProtocol>(std::move(transport), kMaxBytes, kMaxElements, false, true);
}

// The library reports bad input with exceptions, and so does this class.
class ValueReader {
 public:
  ValueReader(TProtocol& in, MessageLimits limits) : in_(in), limits_(limits) {}

  bool is_too_large() const { return bytes_ > limits_.bytes || values_ > limits_.values; }

  ThriftValue Read(TType type, int depth) {
    constexpr int kMaxDepth = 16;
    if (depth > kMaxDepth) throw apache::thrift::TException("its values are nested too deeply");
    ++values_;
    ThriftValue value{.type = static_cast<ThriftType>(type)};
    switch (value.type) {
      case ThriftType::kBool: value.number = ReadNumber<bool>(&TProtocol::readBool) ? 1 : 0; break;
      case ThriftType::kByte: value.number = static_cast<uint8_t>(ReadNumber(&TProtocol::readByte)); break;
      case ThriftType::kI16: value.number = ReadNumber(&TProtocol::readI16); break;
      case ThriftType::kI32: value.number = ReadNumber(&TProtocol::readI32); break;
      case ThriftType::kI64: value.number = ReadNumber(&TProtocol::readI64); break;
      case ThriftType::kDouble: value.number = std::bit_cast<int64_t>(ReadNumber(&TProtocol::readDouble)); break;
      case ThriftType::kBinary: bytes_ += in_.readBinary(value.bytes); break;
      case ThriftType::kStruct: ReadFields(depth, &value); break;
      case ThriftType::kMap:
      case ThriftType::kSet:
      case ThriftType::kList: ReadElements(depth, &value); break;
      default: throw apache::thrift::TException("a value has an unknown type");
    }
    return value;
  }

 private:
  template <class Number>
  Number ReadNumber(uint32_t (TProtocol::*read)(Number&)) {
    Number number{};
    (in_.*read)(number);
    return number;
  }

  // The rest of a message that is too large is still read, so that the client finishes writing and gets an answer.
  void ReadPart(TType type, int16_t id, int depth, ThriftValue* whole) {
    ThriftValue part = Read(type, depth + 1);
    if (!is_too_large()) whole->Set(id, std::move(part));
  }

  void ReadFields(int depth, ThriftValue* value) {
    std::string no_name;
    in_.readStructBegin(no_name);
    for (;;) {
      TType type = TType::T_STOP;
      int16_t id = 0;
      in_.readFieldBegin(no_name, type, id);
      if (type == TType::T_STOP) break;
      ReadPart(type, id, depth, value);
    }
    in_.readStructEnd();
  }

  // Sets are encoded as lists are. Neither protocol has bytes for the end of a field, container or message.
  void ReadElements(int depth, ThriftValue* value) {
    const bool is_map = value->type == ThriftType::kMap;
    TType key_type = TType::T_STOP, element_type = TType::T_STOP;
    uint32_t count = 0;
    is_map ? in_.readMapBegin(key_type, element_type, count) : in_.readListBegin(element_type, count);
    value->key_type = static_cast<ThriftType>(key_type);
    value->element_type = static_cast<ThriftType>(element_type);
    for (; count > 0; --count) {
      if (is_map) ReadPart(key_type, 0, depth, value);
      ReadPart(element_type, 0, depth, value);
    }
  }

  TProtocol& in_;
  const MessageLimits limits_;
  size_t bytes_ = 0, values_ = 0;
};

void WriteValue(const ThriftValue& value, TProtocol& out) {
  if (value.type == ThriftType::kStruct && !value.bytes.empty())
    return out.getTransport()->write(reinterpret_cast<const uint8_t*>(value.bytes.data()),
                                     static_cast<uint32_t>(value.bytes.size()));
  const auto count = static_cast<uint32_t>(value.parts.size());
  const auto element_type = static_cast<TType>(value.element_type);
  switch (value.type) {
    case ThriftType::kBool: out.writeBool(value.number != 0); break;
    case ThriftType::kByte: out.writeByte(static_cast<int8_t>(value.number)); break;
    case ThriftType::kI16: out.writeI16(static_cast<int16_t>(value.number)); break;
    case ThriftType::kI32: out.writeI32(static_cast<int32_t>(value.number)); break;
    case ThriftType::kI64: out.writeI64(value.number); break;
    case ThriftType::kDouble: out.writeDouble(std::bit_cast<double>(value.number)); break;
    case ThriftType::kBinary: out.writeBinary(value.bytes); break;
    case ThriftType::kStruct: out.writeStructBegin(""); break;
    case ThriftType::kMap: out.writeMapBegin(static_cast<TType>(value.key_type), element_type, count / 2); break;
    case ThriftType::kSet:
    case ThriftType::kList: out.writeListBegin(element_type, count); break;
    case ThriftType::kMissing: break;
  }
  for (const ThriftValue& part : value.parts) {
    if (value.type == ThriftType::kStruct) out.writeFieldBegin("", static_cast<TType>(part.type), part.id);
    WriteValue(part, out);
  }
  if (value.type != ThriftType::kStruct) return;
  out.writeFieldStop();
  out.writeStructEnd();
}

struct StringOutput final : TTransport {
  void write_virt(const uint8_t* data, uint32_t size) override { bytes.append(reinterpret_cast<const char*>(data), size); }
  std::string bytes;
};

}  // namespace

// Its buffer grows only with the bytes that arrive, whatever length they claim.
class ThriftReader::Input final : public TTransport {
 public:
  explicit Input(ReadSome read_some)
      : TTransport(std::make_shared<apache::thrift::TConfiguration>(INT32_MAX)), read_some_(std::move(read_some)) {}

  // The library borrows a string without a spare buffer. With one, it asks for the longest that a number can be, and those bytes
  // may never come.
  const uint8_t* borrow_virt(uint8_t* spare, uint32_t* size) override {
    if (spare != nullptr && *size > std::min<uint64_t>(end_ - begin_, left_in_frame_)) return nullptr;
    return reinterpret_cast<const uint8_t*>(Peek(*size).data());
  }
  void consume_virt(uint32_t size) override {
    begin_ += size;
    left_in_frame_ -= size;
  }
  uint32_t read_virt(uint8_t* out, uint32_t size) override {
    const uint32_t taken = std::min(size, kChunkBytes);
    std::memcpy(out, Peek(taken).data(), taken);
    consume_virt(taken);
    return taken;
  }

  // Finds out the protocol, and reads the header of a frame.
  MessageHeader BeginMessage() {
    constexpr uint8_t kBinaryMark = 0x80, kCompactMark = 0x82;
    constexpr uint32_t kMaxMethodBytes = 64;
    const auto is_mark = [](uint8_t byte) { return byte == kBinaryMark || byte == kCompactMark; };
    left_in_frame_ = UINT64_MAX;
    const std::string_view start = Peek(kFrameHeaderBytes + 1);
    const uint32_t length = BigEndian32(start);
    const auto first = static_cast<uint8_t>(start.front()), fifth = static_cast<uint8_t>(start.back());
    if (is_mark(first)) return {.is_compact = first == kCompactMark};
    // The first version of the binary protocol has no mark, and begins with the length of the method's name.
    if (!is_mark(fifth) && fifth != 0) {
      if (length > kMaxMethodBytes)
        throw apache::thrift::TException("it has neither protocol's mark; HTTP, SASL and TLS are not served");
      return {};
    }
    consume_virt(kFrameHeaderBytes);
    left_in_frame_ = length;
    return {.is_compact = fifth == kCompactMark, .is_framed = true};
  }

  void EndMessage(const MessageHeader& header) {
    if (header.is_framed && left_in_frame_ != 0) throw apache::thrift::TException("its frame is longer than it is");
    if (buffer_.size() <= 2 * size_t{kChunkBytes}) return;
    buffer_.resize(end_);
    buffer_.erase(0, begin_).shrink_to_fit();
    end_ -= std::exchange(begin_, 0);
  }

  bool has_more() const { return begin_ < end_; }
  const Status& failure() const { return failure_; }

 private:
  static constexpr uint32_t kChunkBytes = 32 << 10;

  std::string_view Peek(size_t size) {
    if (size > left_in_frame_) throw apache::thrift::TException("it is longer than its frame");
    while (end_ - begin_ < size) {
      if (begin_ > 0) std::memmove(buffer_.data(), buffer_.data() + begin_, end_ - begin_);
      end_ -= std::exchange(begin_, 0);
      buffer_.resize(std::max(buffer_.size(), end_ + kChunkBytes));
      const Result<size_t> read = read_some_(std::as_writable_bytes(std::span(buffer_).subspan(end_)));
      failure_ = read.ok() && *read == 0 ? Unavailable("connection closed by peer") : read.status();
      if (!failure_.ok()) throw apache::thrift::TException();
      end_ += *read;
    }
    return std::string_view(buffer_).substr(begin_, size);
  }

  const ReadSome read_some_;
  std::string buffer_;
  size_t begin_ = 0, end_ = 0;
  uint64_t left_in_frame_ = 0;
  Status failure_;
};

ThriftReader::ThriftReader(ReadSome read_some, MessageLimits limits)
    : limits_(limits), input_(std::make_shared<Input>(std::move(read_some))) {}

bool ThriftReader::has_more() const { return input_->has_more(); }

Result<ThriftMessage> ThriftReader::Read() {
  try {
    MessageHeader header = input_->BeginMessage();
    const std::unique_ptr<TProtocol> in = NewProtocol(header.is_compact, input_);
    apache::thrift::protocol::TMessageType kind = apache::thrift::protocol::T_CALL;
    in->readMessageBegin(header.method, kind, header.sequence);
    header.kind = static_cast<MessageKind>(kind);
    if (header.kind < MessageKind::kCall || header.kind > MessageKind::kOneWay) {
      throw apache::thrift::TException("it is no call, reply or exception");
    }
    ValueReader values(*in, limits_);
    ThriftValue body = values.Read(TType::T_STRUCT, 0);
    input_->EndMessage(header);
    if (!values.is_too_large()) return ThriftMessage{std::move(header), std::move(body)};
    return ThriftMessage{std::move(header),
                         InvalidArgument("the call has more than " + std::to_string(limits_.bytes) + " bytes or " +
                                         std::to_string(limits_.values) + " values; send smaller batches")};
  } catch (const apache::thrift::TException& error) {
    if (!input_->failure().ok()) return input_->failure();
    return InvalidArgument(std::string("cannot read a Thrift message: ") + error.what());
  }
}

std::string EncodeMessage(const MessageHeader& header, const ThriftValue& body) {
  const auto output = std::make_shared<StringOutput>();
  output->bytes.resize(header.is_framed ? kFrameHeaderBytes : 0);
  const std::unique_ptr<TProtocol> out = NewProtocol(header.is_compact, output);
  out->writeMessageBegin(header.method, static_cast<apache::thrift::protocol::TMessageType>(header.kind), header.sequence);
  WriteValue(body, *out);
  if (header.is_framed) {
    std::string length;
    AppendBigEndian32(static_cast<uint32_t>(output->bytes.size() - kFrameHeaderBytes), &length);
    output->bytes.replace(0, kFrameHeaderBytes, length);
  }
  return std::move(output->bytes);
}

ThriftValue Preencoded(const ThriftValue& fields) {
  const auto output = std::make_shared<StringOutput>();
  WriteValue(fields, *NewProtocol(false, output));
  return {.type = ThriftType::kStruct, .bytes = output->bytes};
}

Result<ThriftMessage> DecodeMessage(std::string_view bytes, MessageLimits limits) {
  const auto read_some = [&bytes](std::span<std::byte> out) -> Result<size_t> {
    const size_t size = bytes.copy(reinterpret_cast<char*>(out.data()), out.size());
    bytes.remove_prefix(size);
    return size;
  };
  return ThriftReader(read_some, limits).Read();
}

}  // namespace tusk::thrift
