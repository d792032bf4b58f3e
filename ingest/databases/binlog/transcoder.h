// Converts text from a column's character set to UTF-8, exactly as the server does for a SELECT.
//
// The server's tables differ from those of iconv, in latin1 and sjis for example. So the server converts each character when it
// first occurs, and the answer is kept.
// Thread: one.
#pragma once

#include <array>
#include <unordered_map>

#include "ingest/databases/binlog/catalog.h"

namespace tusk::databases::binlog {

class Transcoder {
 public:
  Transcoder(Catalog& catalog, std::string character_set);

  // The result points into `bytes` or `buffer`.
  Result<std::string_view> ToUtf8(std::string_view bytes, std::string& buffer);

 private:
  Catalog& catalog_;
  std::string character_set_;
  // Returns the size of the first character. It is null if the text is UTF-8 already.
  size_t (*character_bytes_)(std::string_view);
  // An empty string has not been asked for yet.
  std::array<std::string, 256> single_bytes_;
  std::unordered_map<std::string, std::string> longer_;
};

// Returns X'00FF'.
std::string HexLiteral(std::string_view bytes);

}  // namespace tusk::databases::binlog
