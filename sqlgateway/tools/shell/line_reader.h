// Reads a script line by line, as UTF-8 and with "\r\n" turned into "\n".
//
// Thread: one.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "common/base/result.h"
#include "common/text/lenient_decoder.h"

namespace tusk::sql::shell {

// The lines of an open file. Reads no more than it needs to where lines come one by one, as from a pipe.
class LineReader {
 public:
  LineReader(int fd, std::string name) : fd_(fd), name_(std::move(name)) {}

  // With its "\n", which the last one may lack; nullopt at the end.
  Result<std::optional<std::string>> Next();
  size_t line() const { return line_; }  // the number of the last one
  const std::string& name() const { return name_; }

 private:
  const int fd_;
  const std::string name_;  // for messages
  text::LenientDecoder decoder_;
  std::string text_;
  size_t at_ = 0, line_ = 0;
  bool ended_ = false;
};

}  // namespace tusk::sql::shell
