// Text made out of a file from its front on: decoded, or what records say.
//
// Thread: one. Owner: the stream, which outlives it.
#pragma once

#include <functional>
#include <memory>
#include <string>

#include "common/base/result.h"
#include "dfs/client/file_system.h"

namespace tusk::sql::files {

class TextSource {
 public:
  virtual ~TextSource() = default;
  // Appends some text; false: there is no more.
  virtual Result<bool> Next(std::string* text) = 0;
};
using MakeSource = std::function<std::unique_ptr<TextSource>(dfs::InputStream& from)>;

// UTF-8 from this encoding (common/text/encoding.h).
std::unique_ptr<TextSource> MakeDecodedText(dfs::InputStream& from, const std::string& encoding);

}  // namespace tusk::sql::files
