#include "sqlgateway/server/worker/channel.h"

#include <sys/socket.h>
#include <unistd.h>

#include <cerrno>
#include <cstring>

#include "common/base/byte_codec.h"
#include "sqlgateway/values/protocol/worker_link.h"

namespace tusk::sql::worker {

bool Channel::Fill(size_t bytes) {
  if (end_ - begin_ >= bytes) return true;
  if (begin_ > 0) {
    std::memmove(in_.data(), in_.data() + begin_, end_ - begin_);
    end_ -= begin_;
    begin_ = 0;
  }
  if (in_.size() < std::max(bytes, kFlushBytes)) in_.resize(std::max(bytes, kFlushBytes));
  while (end_ < bytes) {
    const ssize_t got = ::read(fd_, in_.data() + end_, in_.size() - end_);
    if (got < 0 && errno == EINTR) continue;
    if (got <= 0) return false;
    end_ += static_cast<size_t>(got);
  }
  return true;
}

std::optional<Message> Channel::Read() {
  if (!Fill(5)) return std::nullopt;
  const size_t length = BigEndian32({in_.data() + begin_ + 1, 4});
  if (length < 4 || length > link::kMaxMessageBytes || !Fill(length + 1)) return std::nullopt;
  Message message{in_[begin_], std::string(in_, begin_ + 5, length - 4)};
  begin_ += length + 1;
  ++taken_;
  if (begin_ == end_ && in_.size() > 16 * kFlushBytes) in_ = {}, begin_ = end_ = 0;  // after a very long one
  return message;
}

bool Channel::Flush() {
  size_t done = 0;
  while (done < out_.size()) {
    const ssize_t sent = ::send(fd_, out_.data() + done, out_.size() - done, MSG_NOSIGNAL);
    if (sent < 0 && errno == EINTR) continue;
    if (sent <= 0) break;
    done += static_cast<size_t>(sent);
  }
  const bool all = done == out_.size();
  out_.clear();
  return all;
}

}  // namespace tusk::sql::worker
