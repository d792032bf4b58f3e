// PostgreSQL's messages, version 3: walking over a stream of them that comes in pieces, and writing those that are the gateway's own.
//
// Thread: values.
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "common/base/byte_codec.h"
#include "sqlgateway/values/protocol/sql_error.h"

namespace tusk::sql::gateway {

inline constexpr size_t kHeadBytes = 5;  // type and length
inline constexpr char kTerminate = 'X';  // the client's last message
// A message of up to this size goes on its way when all of it is there: so nobody has half of one when its sender dies.
inline constexpr size_t kWholeBytes = 64 << 10;

struct Message {
  char type = 0;
  size_t size = 0;        // of the body
  std::string_view body;  // the beginning, at least kWholeBytes less the head, if it is longer
  bool whole() const { return body.size() == size; }
};

// Where a stream of messages is.
class MessageScanner {
 public:
  enum class Verdict : uint8_t {
    kPass,  // goes to `pass`, with its neighbours in one piece
    kDrop,
    kTake,  // whole to `take`, whatever its size, when all before it has been passed
    kWait   // not yet: the scan ends before it
  };
  explicit MessageScanner(size_t max_bytes) : max_bytes_(max_bytes) {}

  // Answers how many of the bytes are done with; the rest must come again, with more behind it. nullopt: these are no messages.
  template <class Look, class Pass, class Take>
  std::optional<size_t> Scan(std::string_view bytes, const Look& look, const Pass& pass, const Take& take) {
    size_t at = 0, passed = 0;  // what is between them is to be passed in one piece
    const auto flush = [&] {
      if (at > passed) pass(bytes.substr(passed, at - passed));
      passed = at;
    };
    for (;;) {
      if (left_ > 0) {
        const size_t size = std::min(left_, bytes.size() - at);
        if (dropping_) flush();
        at += size;
        left_ -= size;
        if (dropping_) passed = at;
        if (left_ > 0) break;
      }
      const std::string_view rest = bytes.substr(at);
      if (rest.size() < kHeadBytes) break;
      const size_t length = BigEndian32(rest.substr(1));
      if (length < kHeadBytes - 1 || length > max_bytes_) return std::nullopt;
      if (rest.size() < std::min(length + 1, kWholeBytes)) break;
      Message message{rest[0], length + 1 - kHeadBytes, rest.substr(kHeadBytes, length + 1 - kHeadBytes)};
      const Verdict verdict = look(message);
      if (verdict == Verdict::kWait || (verdict == Verdict::kTake && !message.whole())) break;
      if (verdict == Verdict::kTake) {
        flush();
        take(message);
        passed = at += length + 1;
        continue;
      }
      left_ = length + 1;
      dropping_ = verdict == Verdict::kDrop;
    }
    flush();
    return at;
  }
  bool inside() const { return left_ > 0; }  // a long message that has come in part
  bool passing() const { return inside() && !dropping_; }
  void DropRest() { dropping_ = true; }  // of that message

 private:
  const size_t max_bytes_;
  size_t left_ = 0;
  bool dropping_ = false;
};

std::string EncodeMessage(char type, std::string_view body);
std::string ErrorMessage(const SqlError& error);    // ends the statement
std::string FatalMessage(const SqlError& error);    // ends the session
std::string WarningMessage(const SqlError& error);  // may come at any time
std::string ParameterMessage(std::string_view name, std::string_view value);
std::string ReadyMessage(char transaction);

}  // namespace tusk::sql::gateway
