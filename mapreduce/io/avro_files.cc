#include "mapreduce/io/avro_files.h"

#include "common/avro/container.h"
#include "common/avro/resolution.h"
#include "common/base/try.h"
#include "mapreduce/records/staged_records.h"

namespace tusk::mr {
namespace {

constexpr std::string_view kStreamSyncMarker = "\xb7\x4c\xe9\x12\x8a\xd5\x63\xf0\x2e\x9b\x71\xc4\x0d\xa8\x5f\x36";

class ResolvingAvroCursor final : public AvroCursor {
 public:
  ResolvingAvroCursor(std::unique_ptr<dfs::InputStream> in, std::string context, avro::ContainerReader blocks,
                      avro::Resolver resolver)
      : in_(std::move(in)), context_(std::move(context)), blocks_(std::move(blocks)), resolver_(std::move(resolver)) {}

  Result<bool> Next(std::string* datum) override {
    const Result<bool> found = Advance(datum);
    return found.ok() ? found : found.status().WithContext(context_);
  }

  AvroPosition position() const override { return position_; }

  Status Seek(AvroPosition position) override {
    blocks_.SeekToBlock(position.block);
    position_ = {position.block, count_ = 0};
    std::string datum;
    for (uint64_t i = 0; i < position.record; ++i) {
      TUSK_ASSIGN(const bool found, Next(&datum));
      if (!found) return Corruption(context_ + ": it has fewer records than were read from it before");
    }
    return OkStatus();
  }

 private:
  Result<bool> Advance(std::string* datum) {
    while (position_.record == count_) {
      TUSK_ASSIGN(const std::optional<avro::Block> block, blocks_.Next());
      if (!block) return false;
      records_ = avro::Decoder(block->data);
      position_ = {block->offset, 0};
      count_ = block->count;
      if (count_ == 0) TUSK_TRY(avro::CheckBlockEnd(records_));
    }
    datum->clear();
    resolver_.Resolve(records_, datum);
    const Status read = ++position_.record == count_ ? avro::CheckBlockEnd(records_) : records_.status();
    if (read.ok()) return true;
    return read.WithContext("record " + std::to_string(position_.record) + " of the block at byte " +
                            std::to_string(position_.block));
  }

  const std::unique_ptr<dfs::InputStream> in_;
  const std::string context_;
  avro::ContainerReader blocks_;
  const avro::Resolver resolver_;
  avro::Decoder records_;
  AvroPosition position_;
  uint64_t count_ = 0;
};

class AvroEncoder final : public compress::Encoder {
 public:
  AvroEncoder(std::string_view schema, Result<avro::BlockCodec> codec) : codec_(std::move(codec)) {
    if (codec_.ok()) out_ = avro::EncodeHeader(schema, *codec_, sync_);
  }

  Status Write(std::span<const std::byte> staged, const Sink& sink) override {
    for (StagedRecords it({reinterpret_cast<const char*>(staged.data()), staged.size()}); it.Next();) {
      records_.append(it.key());
      if (++count_ >= avro::kBlockTargetBytes || records_.size() >= avro::kBlockTargetBytes) TUSK_TRY(EndBlock(sink));
    }
    return OkStatus();
  }
  Status Finish(const Sink& sink) override { return EndBlock(sink); }

 private:
  Status EndBlock(const Sink& sink) {
    TUSK_TRY(codec_.status());
    if (count_ > 0) TUSK_TRY(avro::AppendBlock(std::exchange(count_, 0), records_, *codec_, sync_, &out_));
    records_.clear();
    const std::string bytes = std::exchange(out_, {});
    return sink(std::as_bytes(std::span(bytes)));
  }

  const Result<avro::BlockCodec> codec_;
  const std::string sync_ = avro::RandomSyncMarker();
  std::string records_, out_;
  uint64_t count_ = 0;
};

}  // namespace

Result<std::unique_ptr<AvroCursor>> AvroCursor::Open(std::unique_ptr<dfs::InputStream> in, const std::string& path,
                                                     std::string_view reader_schema, uint64_t begin, uint64_t end) {
  const std::string context = "cannot read " + path;
  TUSK_ASSIGN(const avro::Schema reader, avro::Schema::Parse(reader_schema));
  auto blocks = avro::ContainerReader::Open(std::bind_front(&dfs::InputStream::ReadAt, in.get()), in->length(),
                                            in->file().under_construction);
  TUSK_TRY(blocks.status().WithContext(context));
  TUSK_TRY(blocks->Restrict(begin, end).WithContext(context));
  auto resolver = avro::Resolver::Make(blocks->header().schema, reader, avro::AddedLogicalTypes::kRefuse);
  TUSK_TRY(resolver.status().WithContext(context));
  return std::unique_ptr<AvroCursor>(
      std::make_unique<ResolvingAvroCursor>(std::move(in), context, std::move(*blocks), std::move(*resolver)));
}

std::unique_ptr<compress::Encoder> MakeAvroEncoder(std::string_view schema, const compress::Format* compression) {
  return std::make_unique<AvroEncoder>(schema, avro::BlockCodecNamed(compression == nullptr ? "none" : compression->name));
}

std::string AvroStreamHeader(std::string_view schema) {
  return avro::EncodeHeader(schema, avro::BlockCodec::kNull, kStreamSyncMarker);
}

void AppendAvroStreamRecord(std::string_view datum, std::string* blocks) {
  avro::AppendRecordToBlocks(datum, kStreamSyncMarker, blocks);
}

}  // namespace tusk::mr
