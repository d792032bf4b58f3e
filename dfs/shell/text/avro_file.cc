// An Avro container file as text.
#include "common/avro/container.h"
#include "common/avro/datum_json.h"
#include "common/base/try.h"
#include "dfs/shell/text/codec.h"

namespace tusk::dfs::shell {
namespace {

constexpr size_t kShownAvroBytes = 64 << 10;

class AvroFile final : public Codec {
 public:
  Status Write(std::span<const std::byte> bytes, const Sink& sink) override {
    pending_.append(reinterpret_cast<const char*>(bytes.data()), bytes.size());
    std::string_view rest = pending_;
    if (!header_) {
      TUSK_ASSIGN(header_, avro::ParseHeader(rest));
      if (!header_) return OkStatus();
      rest.remove_prefix(header_->size);
    }
    while (true) {
      TUSK_ASSIGN(std::optional<avro::Block> block, avro::ParseBlock(rest, *header_));
      if (!block) break;
      rest.remove_prefix(block->size);
      TUSK_TRY(avro::OpenBlock(*header_, &*block, &decompressed_));
      TUSK_TRY(ShowRecords(*block, sink));
    }
    pending_.erase(0, pending_.size() - rest.size());
    return OkStatus();
  }

  Status Finish() override { return header_ && pending_.empty() ? OkStatus() : Corruption("the Avro file ends too early"); }

 private:
  Status ShowRecords(const avro::Block& block, const Sink& sink) const {
    avro::Decoder in(block.data);
    std::string lines;
    for (uint64_t left = block.count; left > 0; --left) {
      avro::AppendJson(header_->schema.root(), in, avro::UnionStyle::kNamed, &lines);
      TUSK_TRY(in.status());
      lines.push_back('\n');
      if (left > 1 && lines.size() < kShownAvroBytes) continue;
      TUSK_TRY(sink(std::as_bytes(std::span(lines))));
      lines.clear();
    }
    return avro::CheckBlockEnd(in);
  }

  std::optional<avro::Header> header_;
  std::string pending_, decompressed_;
};

}  // namespace

std::unique_ptr<Codec> MakeAvroFile() { return std::make_unique<AvroFile>(); }

}  // namespace tusk::dfs::shell
