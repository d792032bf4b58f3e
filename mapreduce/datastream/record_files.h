// Files of records, as jobs write and read them (docs/developing/formats/record-files.md): RecordInput<K, V> of a job has the pairs of a stream.
//
//   counts.Map([](const auto& count) { return std::pair(count.key, count.value); }).To(TextFiles("/counts"), AsRecords{});
//
// Thread: pure functions.
#pragma once

#include <string>
#include <string_view>
#include <utility>

#include "common/base/byte_codec.h"
#include "mapreduce/records/record_type.h"

namespace tusk::stream {

// What such a file begins with, and the mark that may stand before any record, so that a job can begin there.
std::string RecordFileHead(std::string_view key_class, std::string_view value_class);
void AppendRecordMark(std::string* out);

struct AsRecords {
  template <class T>
  std::string Head() const {
    return RecordFileHead(mr::kKeyClass<typename T::first_type>, mr::kValueClass<typename T::second_type>);
  }
  template <class K, class V>
  void operator()(const std::pair<K, V>& record, std::string* out) const {
    if (out->empty()) AppendRecordMark(out);  // once in each batch
    const std::string key = mr::Encode<mr::KeyCodec>(record.first), value = mr::Encode<mr::ValueCodec>(record.second);
    AppendBigEndian32(static_cast<uint32_t>(key.size() + value.size()), out);
    AppendBigEndian32(static_cast<uint32_t>(key.size()), out);
    out->append(key).append(value);
  }
};

}  // namespace tusk::stream
