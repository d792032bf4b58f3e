#include "tablets/bigtable/chunk_writer.h"

#include <google/protobuf/io/coded_stream.h>

#include <optional>

namespace tusk::tablets {
namespace {

using CellChunk = bt::ReadRowsResponse::CellChunk;
using google::protobuf::io::CodedOutputStream;

// Counts the bytes of fields, and with kWrites also writes them. Field numbers are below 16, so a tag has one byte.
template <bool kWrites>
struct FieldEncoder {
  void Number(int field, uint64_t number, int wire_type = 0) {
    if constexpr (kWrites) {
      out[size] = static_cast<uint8_t>(field << 3 | wire_type);
      CodedOutputStream::WriteVarint64ToArray(number, out + size + 1);
    }
    size += 1 + CodedOutputStream::VarintSize64(number);
  }
  void Length(int field, size_t length) { Number(field, length, /*wire_type=*/2); }
  void Bytes(int field, std::string_view bytes) {
    Length(field, bytes.size());
    if constexpr (kWrites) bytes.copy(reinterpret_cast<char*>(out + size), bytes.size());
    size += bytes.size();
  }
  // A StringValue or BytesValue.
  void Wrapped(int field, std::string_view bytes) {
    Length(field, 1 + CodedOutputStream::VarintSize64(bytes.size()) + bytes.size());
    Bytes(1, bytes);
  }

  uint8_t* out = nullptr;
  size_t size = 0;
};

struct Chunk {
  template <class Encoder>
  void Encode(Encoder& fields) const {
    if (!row_key.empty()) fields.Bytes(CellChunk::kRowKeyFieldNumber, row_key);
    if (family) fields.Wrapped(CellChunk::kFamilyNameFieldNumber, *family);
    if (qualifier) fields.Wrapped(CellChunk::kQualifierFieldNumber, *qualifier);
    if (timestamp != 0) fields.Number(CellChunk::kTimestampMicrosFieldNumber, static_cast<uint64_t>(timestamp));
    if (!label.empty()) fields.Bytes(CellChunk::kLabelsFieldNumber, label);
    if (!value.empty()) fields.Bytes(CellChunk::kValueFieldNumber, value);
    if (value_size != 0) fields.Number(CellChunk::kValueSizeFieldNumber, value_size);
    if (commits_row) fields.Number(CellChunk::kCommitRowFieldNumber, 1);
  }

  void AppendTo(std::string* reply) const {
    FieldEncoder<false> counted;
    Encode(counted);
    const size_t before = reply->size();
    reply->resize(before + 1 + CodedOutputStream::VarintSize64(counted.size) + counted.size);
    FieldEncoder<true> written{reinterpret_cast<uint8_t*>(reply->data()), before};
    written.Length(bt::ReadRowsResponse::kChunksFieldNumber, counted.size);
    Encode(written);
  }

  std::string_view row_key{}, label{}, value{};
  std::optional<std::string_view> family{}, qualifier{};
  int64_t timestamp = 0;
  size_t value_size = 0;
  bool commits_row = false;
};

}  // namespace

ClientLibrary IdentifyClient(std::string_view user_agent, std::string_view api_client) {
  constexpr size_t kAbsent = std::string_view::npos;
  if (user_agent.find("grpc-go/") != kAbsent) return ClientLibrary::kGo;
  const bool is_python_data = api_client.find("gl-python/") != kAbsent && api_client.find("-data") != kAbsent;
  return is_python_data ? ClientLibrary::kPythonData : ClientLibrary::kOther;
}

void ChunkWriter::Add(const RowView& row) {
  constexpr size_t kChunkOverhead = 100;
  if (bytes_ >= kReplyBytes) Flush();
  const bool may_cut = client_ != ClientLibrary::kGo;
  const Cell* previous = nullptr;
  for (const Cell& cell : row.cells) {
    if (may_cut && bytes_ >= kPieceBytes) Flush();
    Chunk chunk{.label = cell.label, .timestamp = cell.timestamp};
    if (previous == nullptr || reply_.empty()) chunk.row_key = row.key;
    if (previous == nullptr || previous->family != cell.family) chunk.family = cell.family;
    if (chunk.family || previous->qualifier != cell.qualifier) chunk.qualifier = cell.qualifier;
    std::string_view value = cell.value;
    for (; may_cut && value.size() > kPieceBytes; value.remove_prefix(kPieceBytes)) {
      chunk.value = value.substr(0, kPieceBytes);
      chunk.value_size = cell.value.size();
      chunk.AppendTo(&reply_);
      Flush();
      chunk = {.row_key = client_ == ClientLibrary::kPythonData ? row.key : ""};
    }
    chunk.value = value;
    chunk.commits_row = &cell == &row.cells.back();
    chunk.AppendTo(&reply_);
    bytes_ += kChunkOverhead + chunk.row_key.size() + cell.qualifier.size() + value.size();
    previous = &cell;
  }
}

void ChunkWriter::SkipTo(std::string_view row) {
  Flush();
  bt::ReadRowsResponse progress;
  progress.set_last_scanned_row_key(row.data(), row.size());
  send_(progress.SerializeAsString());
}

void ChunkWriter::Flush() {
  if (!reply_.empty()) send_(reply_);
  reply_.clear();
  bytes_ = 0;
}

}  // namespace tusk::tablets
