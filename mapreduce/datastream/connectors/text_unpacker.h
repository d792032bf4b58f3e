// Turns the bytes of a file into UTF-8 text, piece by piece: it decompresses them, and converts UTF-16 or a named encoding.
//
// Errors: kInvalidArgument: the bytes are damaged, or not of the encoding.
// Thread: one.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <string_view>

#include "common/base/result.h"
#include "common/compress/format.h"
#include "common/text/encoding.h"

namespace tusk::stream {

// What the first bytes and the name of a file say about it.
struct FileForm {
  static constexpr size_t kHeadBytes = 16;
  const compress::Format* compression = nullptr;
  bool is_utf16 = false;
  bool is_plain() const { return compression == nullptr && !is_utf16; }
};
// `head` has kHeadBytes, unless the file is shorter. Archives, which have no lines of their own, are an error.
Result<FileForm> SniffFileForm(std::string_view path, std::string_view head);

class TextUnpacker {
 public:
  // `compression` may be null. With an empty `encoding`, UTF-16 is detected and other bytes pass unchanged.
  TextUnpacker(const compress::Format* compression, std::string encoding);

  void Add(std::string_view bytes);
  // Appends a bounded amount of text, which may be none. Returns false if it needs more bytes.
  Result<bool> Unpack(std::string* text);
  // Called after Unpack has returned false at the end of a closed file. More bytes may still be appended to the file later.
  Status Finish(std::string* text);

 private:
  Status Convert(std::string_view bytes, bool is_last, std::string* text);

  std::unique_ptr<compress::Decoder> decompressor_;
  std::string encoding_;
  std::optional<text::TextDecoder> converter_;
  bool is_encoding_known_ = false, has_bytes_ = false;
  std::string input_, head_, decompressed_;
  size_t input_taken_ = 0;
};

}  // namespace tusk::stream
