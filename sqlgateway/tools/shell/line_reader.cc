#include "sqlgateway/tools/shell/line_reader.h"

#include <unistd.h>

#include <cerrno>
#include <vector>

#include "common/base/try.h"

namespace tusk::sql::shell {

Result<std::optional<std::string>> LineReader::Next() {
  size_t searched = at_;
  while (true) {
    const size_t end = text_.find('\n', searched);
    if (end != std::string::npos || (ended_ && at_ < text_.size())) {
      std::string line = text_.substr(at_, end == std::string::npos ? end : end + 1 - at_);
      at_ += line.size();
      ++line_;
      if (line.ends_with("\r\n")) line.erase(line.size() - 2, 1);
      return std::optional(std::move(line));
    }
    if (ended_) return std::optional<std::string>();
    text_.erase(0, at_);
    at_ = 0;
    searched = text_.size();
    std::vector<char> bytes(64 << 10);
    const ssize_t got = ::read(fd_, bytes.data(), bytes.size());
    if (got < 0 && errno == EINTR) continue;
    if (got < 0) return FromErrno(errno, "cannot read " + name_);
    if (got == 0) {
      decoder_.Finish(&text_);
      ended_ = true;
    } else {
      decoder_.Add({bytes.data(), static_cast<size_t>(got)}, &text_);
    }
  }
}

}  // namespace tusk::sql::shell
