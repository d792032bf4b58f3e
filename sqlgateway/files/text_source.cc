#include "sqlgateway/files/text_source.h"

#include <optional>
#include <vector>

#include "common/base/try.h"
#include "common/text/encoding.h"

namespace tusk::sql::files {
namespace {

constexpr size_t kPieceBytes = 1 << 20;

class DecodedText final : public TextSource {
 public:
  DecodedText(dfs::InputStream& from, std::string encoding)
      : from_(from), encoding_(std::move(encoding)), piece_(kPieceBytes, '\0') {}

  Result<bool> Next(std::string* text) override {
    if (!decoder_) {
      TUSK_ASSIGN(text::TextDecoder made, text::TextDecoder::Make(encoding_));
      decoder_.emplace(std::move(made));
    }
    if (ended_) return false;
    TUSK_ASSIGN(const size_t got, from_.Read(std::as_writable_bytes(std::span(piece_))));
    ended_ = got == 0;
    TUSK_TRY(decoder_->Decode(std::string_view(piece_).substr(0, got), ended_, text));
    return true;
  }

 private:
  dfs::InputStream& from_;
  const std::string encoding_;
  std::string piece_;
  std::optional<text::TextDecoder> decoder_;
  bool ended_ = false;
};

}  // namespace

std::unique_ptr<TextSource> MakeDecodedText(dfs::InputStream& from, const std::string& encoding) {
  return std::make_unique<DecodedText>(from, encoding);
}

}  // namespace tusk::sql::files
