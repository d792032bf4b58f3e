#include "common/text/lenient_decoder.h"

#include <utility>

namespace tusk::text {

void LenientDecoder::Decode(std::string_view bytes, bool last, std::string* out) {
  std::string head;
  if (!is_detected_) {
    head_ += bytes;
    if (!last && (head_.size() < 2 || head_ == kUtf8ByteOrderMark.substr(0, 2))) return;
    is_detected_ = true;
    head = std::exchange(head_, {});
    bytes = head;
    if (const auto order = SniffUtf16(bytes.substr(0, 2))) utf16_.emplace(*order);
    bytes.remove_prefix(ByteOrderMarkBytes(bytes));
  }
  if (utf16_) {
    utf16_->Decode(bytes, last, out);
  } else {
    out->append(bytes);
  }
}

}  // namespace tusk::text
