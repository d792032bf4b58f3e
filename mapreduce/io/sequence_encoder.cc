#include "mapreduce/io/sequence_encoder.h"

#include "common/base/random.h"
#include "common/base/try.h"
#include "common/seqfile/sequence_writer.h"
#include "mapreduce/records/staged_records.h"

namespace tusk::mr {
namespace {

class SequenceEncoder final : public compress::Encoder {
 public:
  explicit SequenceEncoder(seqfile::SequenceWriter::Options options) : writer_(std::move(options)) {}
  Status Write(std::span<const std::byte> staged, const Sink& sink) override {
    for (StagedRecords it({reinterpret_cast<const char*>(staged.data()), staged.size()}); it.Next();) {
      TUSK_TRY(writer_.Add(it.key(), it.value(), sink));
    }
    return OkStatus();
  }
  Status Finish(const Sink& sink) override { return writer_.Finish(sink); }

 private:
  seqfile::SequenceWriter writer_;
};

}  // namespace

std::unique_ptr<compress::Encoder> MakeRecordEncoder(const OutputTraits& output, const compress::Format* format) {
  if (output.make_encoder != nullptr) return output.make_encoder(format);
  seqfile::SequenceWriter::Options options;
  options.key_class = output.key_class;
  options.value_class = output.value_class;
  options.format = format;
  for (int i = 0; i < 2; ++i) AppendBigEndian(SecureRandom64(), &options.mark);
  return std::make_unique<SequenceEncoder>(std::move(options));
}

}  // namespace tusk::mr
