// The worker's end of the sockets in protocol/worker_link.h. Thread: one; Read may be called from another while nobody else reads.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "sqlgateway/values/protocol/server_messages.h"

namespace tusk::sql::worker {

struct Message {
  char type = 0;
  std::string body;
};

class Channel {
 public:
  explicit Channel(int fd) : fd_(fd) {}

  // Waits for the next one. Nothing: the gateway has gone, and so should this process.
  std::optional<Message> Read();
  uint64_t taken() const { return taken_; }                    // messages, by whoever has read them
  bool has_input() const { return end_ - begin_ >= 5; }        // Read will probably not wait
  char next() const { return has_input() ? in_[begin_] : 0; }  // the type of that message
  // Whether it is this one, and all of it has come.
  bool IsNext(char type, std::string_view body) const {
    std::string message;
    AppendMessage(type, body, &message);
    return std::string_view(in_).substr(begin_, end_ - begin_).starts_with(message);
  }

  void Send(char type, std::string_view body) { AppendMessage(type, body, &out_), FlushIfFull(); }
  std::string& out() { return out_; }  // for messages that are written in place
  void FlushIfFull() {
    if (out_.size() >= kFlushBytes) Flush();
  }
  bool Flush();  // false: nobody takes it

 private:
  static constexpr size_t kFlushBytes = 64 << 10;
  bool Fill(size_t bytes);

  const int fd_;
  std::string in_;
  size_t begin_ = 0, end_ = 0;
  uint64_t taken_ = 0;
  std::string out_;
};

}  // namespace tusk::sql::worker
