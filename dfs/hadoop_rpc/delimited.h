// Protocol buffers as Hadoop's protocols carry them: each message follows its length, a varint.
//
// Thread: pure functions.
#pragma once

#include <google/protobuf/io/coded_stream.h>
#include <google/protobuf/message_lite.h>

#include <string>
#include <string_view>

namespace tusk::dfs::hadoop {

// Parses a message without its length. ParseFromArray would write a missing field to the standard error.
inline bool ParseWhole(std::string_view bytes, google::protobuf::MessageLite& message) {
  return message.ParsePartialFromArray(bytes.data(), static_cast<int>(bytes.size())) && message.IsInitialized();
}

inline void AppendDelimited(const google::protobuf::MessageLite& message, std::string& out) {
  using google::protobuf::io::CodedOutputStream;
  const auto size = static_cast<uint32_t>(message.ByteSizeLong());
  const size_t begin = out.size();
  out.resize(begin + CodedOutputStream::VarintSize32(size) + size);
  message.SerializeWithCachedSizesToArray(CodedOutputStream::WriteVarint32ToArray(size, reinterpret_cast<uint8_t*>(&out[begin])));
}

}  // namespace tusk::dfs::hadoop
