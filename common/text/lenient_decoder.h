// Reads scripts, pipes and logs, where input must neither wait nor be refused. It drops a byte order mark and converts UTF-16 to
// UTF-8, which it detects from the first two bytes. All other bytes pass unchanged, even if they are not valid UTF-8.
//
// Errors: none. Invalid UTF-16 becomes U+FFFD.
// Thread: one.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "common/text/utf16.h"

namespace tusk::text {

class LenientDecoder {
 public:
  void Add(std::string_view bytes, std::string* out) { Decode(bytes, false, out); }
  // Writes the bytes that were waiting for more input.
  void Finish(std::string* out) { Decode({}, true, out); }

 private:
  void Decode(std::string_view bytes, bool last, std::string* out);

  bool is_detected_ = false;
  std::string head_;
  std::optional<Utf16Decoder> utf16_;
};

}  // namespace tusk::text
