// A worker of the SQL gateway that knows no SQL: it answers a few words by the contract (sqlgateway/values/protocol/worker_link.h), and fails on demand.
//
//   one                  a row with 1               rows COUNT BYTES    so many rows of that size
//   pid                  its process                sleep MILLIS        can be cancelled; hang MILLIS: cannot
//   set NAME VALUE       show NAME                  begin, commit, rollback, fail
//   copy                 takes data, counts bytes   die, die once FILE  ends; once: if it could make the file; late: when it has said that it commits
//   activity             asks the gateway           cancel PID, terminate PID
//   grow BYTES           takes memory, and keeps it
//   crowd FILE           says that a table of this name has many small files; the VACUUM that follows writes its user into the file, and behind it what
//                        has ended it: a cancel, or 15 s
//
// Any of them also by Parse, Bind, Execute and Sync.
#include <fcntl.h>
#include <poll.h>
#include <unistd.h>

#include <cstdlib>
#include <cstring>
#include <fstream>
#include <optional>
#include <sstream>
#include <string>
#include <string_view>

#include "common/base/byte_codec.h"
#include "sqlgateway/server/gateway/messages.h"
#include "sqlgateway/values/protocol/session_state.h"
#include "sqlgateway/values/protocol/worker_link.h"

namespace tusk::sql {
namespace {

using gateway::EncodeMessage;
using gateway::ErrorMessage;
using gateway::ReadyMessage;

struct Received {
  char type = 0;
  std::string body;
};

void ReadExactly(int fd, char* to, size_t size) {
  for (size_t done = 0; done < size;) {
    const ssize_t got = ::read(fd, to + done, size - done);
    if (got <= 0) std::_Exit(0);  // the gateway has gone
    done += static_cast<size_t>(got);
  }
}

Received Receive(int fd) {
  std::string head(gateway::kHeadBytes, '\0');
  ReadExactly(fd, head.data(), head.size());
  Received message{head[0], std::string(BigEndian32(std::string_view(head).substr(1)) - 4, '\0')};
  ReadExactly(fd, message.body.data(), message.body.size());
  return message;
}

void Tell(int fd, std::string_view bytes) {
  while (!bytes.empty()) {
    const ssize_t sent = ::write(fd, bytes.data(), bytes.size());
    if (sent <= 0) std::_Exit(0);
    bytes.remove_prefix(static_cast<size_t>(sent));
  }
}

class FakeWorker {
 public:
  [[noreturn]] void Run() {
    Tell(link::kDataFd, EncodeMessage(link::kReady, {}));
    for (;;) Take(Receive(link::kDataFd));
  }

 private:
  void Take(const Received& message) {
    if (message.type == link::kAttach) {
      ByteReader in(message.body);
      attachment_ = in.Number();
      auto state = DecodeSessionState(in.Rest());
      if (!state.ok()) std::_Exit(4);
      state_ = std::move(*state);
      consumed_ = 0;
      return;
    }
    ++consumed_;
    const std::string body = message.body;
    switch (message.type) {
      case 'Q':
        Answer(std::string(body.c_str()));
        skipping_ = false;
        return EndRound();
      case 'P': {
        const std::string name = body.c_str(), text = body.c_str() + name.size() + 1;
        state_.statements[name] = {text, {}};
        return Say(EncodeMessage('1', {}));
      }
      case 'B': {
        const std::string portal = body.c_str(), name = body.c_str() + portal.size() + 1;
        bound_ = state_.statements[name].sql;
        return Say(EncodeMessage('2', {}));
      }
      case 'D': return HasRows(bound_) ? Columns() : Say(EncodeMessage('n', {}));
      case 'E':
        describes_ = false;
        if (!skipping_) Answer(bound_);
        describes_ = true;
        return;
      case 'S': skipping_ = false; return EndRound();
      case 'H': return Flush();
      case 'X':
        out_.clear();
        state_.transaction = 'I';
        return Rest();
      default: return;
    }
  }

  void Say(const std::string& bytes) {
    if (skipping_) return;
    out_ += bytes;
    if (out_.size() > (64 << 10)) Flush();
  }
  void Flush() { Tell(link::kDataFd, std::exchange(out_, {})); }

  void EndRound() {
    out_ += ReadyMessage(state_.transaction);
    if (state_.transaction == 'I') return Rest();
    Flush();
  }

  void Rest() {
    ByteWriter body;
    body.Number(attachment_);
    body.Number(consumed_);
    body.Bytes(Encode(state_));
    out_ += EncodeMessage(link::kSessionIdle, body.view());
    Flush();
  }

  void Row(std::string_view value) {
    std::string body;
    body.append({'\0', '\1'});
    AppendBigEndian32(static_cast<uint32_t>(value.size()), &body);
    Say(EncodeMessage('D', body.append(value)));
  }
  void Columns() {
    std::string body{'\0', '\1'};
    body.append("value").append(10, '\0').append({25, '\xff', '\xff', '\xff', '\xff', '\xff', '\xff', '\0', '\0'});  // text
    Say(EncodeMessage('T', body));
  }
  void Done(const std::string& tag) { Say(EncodeMessage('C', tag + '\0')); }
  static bool HasRows(const std::string& text) {
    const std::string word = text.substr(0, text.find(' '));
    return std::string("one pid rows show die activity cancel terminate").find(word) != std::string::npos;
  }
  void Value(const std::string& value) {
    if (describes_) Columns();
    Row(value);
    Done("SELECT 1");
  }
  void Fail(const std::string& code, const std::string& why) {
    Say(ErrorMessage({code, why}));
    if (state_.transaction == 'T') state_.transaction = 'E';
    skipping_ = true;
  }

  // The text of an answer to a question.
  std::string Ask(char type, std::string_view body) {
    Tell(link::kControlFd, EncodeMessage(type, body));
    for (;;) {
      const Received answer = Receive(link::kControlFd);
      if (answer.type == link::kAnswer) return answer.body;
    }
  }

  bool Cancelled(int millis) {
    pollfd control{link::kControlFd, POLLIN, 0};
    while (::poll(&control, 1, millis) > 0) {
      const Received message = Receive(link::kControlFd);
      if (message.type == link::kCancel && ByteReader(message.body).Number() == attachment_) return true;
    }
    return false;
  }

  void Copy() {
    Say(EncodeMessage('G', std::string_view("\0\0\1\0\0", 5)));
    Flush();
    for (size_t bytes = 0;;) {
      const Received message = Receive(link::kDataFd);
      ++consumed_;
      if (message.type == 'd') bytes += message.body.size();
      if (message.type == 'c') return Done("COPY " + std::to_string(bytes));
      if (message.type == 'f') return Fail("57014", "COPY from stdin failed");
      if (message.type == 'X') std::_Exit(5);
    }
  }

  void Answer(const std::string& text) {
    std::istringstream words(text);
    std::string word, name, value;
    words >> word;
    Cancelled(0);  // what came too late for an earlier one
    if (word == "one") return Value("1");
    if (word == "pid") return Value(std::to_string(::getpid()));
    if (word == "sleep" || word == "hang") {
      int millis = 0;
      words >> millis;
      if (word == "hang") ::usleep(static_cast<useconds_t>(millis) * 1000);
      if (word == "sleep" && Cancelled(millis)) return Fail("57014", "canceling statement due to user request");
      return Done("SELECT 0");
    }
    if (word == "rows") {
      size_t count = 0, bytes = 0;
      words >> count >> bytes;
      const std::string row(bytes, 'x');
      if (describes_) Columns();
      for (size_t i = 1; i <= count; ++i) {
        Row(row);
        if (i % 2048 == 0 && Cancelled(0)) return Fail("57014", "canceling statement due to user request");
      }
      return Done("SELECT " + std::to_string(count));
    }
    if (word == "set") {
      words >> name >> value;
      state_.settings[name] = value;
      return Done("SET");
    }
    if (word == "show") {
      words >> name;
      return Value(state_.settings[name]);
    }
    if (word == "begin" || word == "commit" || word == "rollback") {
      state_.transaction = word == "begin" ? 'T' : 'I';
      return Done(word == "begin" ? "BEGIN" : word == "commit" ? "COMMIT" : "ROLLBACK");
    }
    if (word == "copy") return Copy();
    if (word == "die") {
      words >> name >> value;
      if (name == "late") Tell(link::kDataFd, EncodeMessage(link::kCommitting, {}));
      if (name.empty() || ::open(value.c_str(), O_CREAT | O_EXCL | O_WRONLY, 0600) >= 0) std::_Exit(3);
      return Value("alive");
    }
    if (word == "activity") return Value(Ask(link::kAskActivity, {}));
    if (word == "cancel" || word == "terminate") {
      uint64_t process = 0;
      words >> process;
      ByteWriter body;
      body.Number(process);
      body.Number(word == "terminate" ? 1 : 0);
      return Value(Ask(link::kAskCancel, body.view()));
    }
    if (word == "grow") {
      size_t bytes = 0;
      words >> bytes;
      grown_.append(bytes, 'x');
      return Done("SELECT 0");
    }
    if (word == "crowd") {
      words >> name;
      ByteWriter body;
      for (const std::string& part : {std::string("public"), name, std::string("owner")}) body.Text(part);
      Say(EncodeMessage(link::kNeedsCompaction, body.view()));
      return Done("SELECT 0");
    }
    if (word == "VACUUM") {
      name = text.substr(text.rfind('.', text.rfind("\"/")) + 2);
      name.pop_back();
      std::ofstream(name) << state_.user << std::flush;
      const bool cancelled = Cancelled(15'000);
      std::ofstream(name, std::ios::app) << (cancelled ? " cancelled" : " done") << std::flush;
      return cancelled ? Fail("57014", "canceling statement due to user request") : Done("VACUUM");
    }
    Fail("42601", "syntax error at or near \"" + word + "\"");
  }

  SessionState state_;
  uint64_t attachment_ = 0, consumed_ = 0;
  std::string out_, bound_, grown_;
  bool skipping_ = false, describes_ = true;
};

}  // namespace
}  // namespace tusk::sql

int main() { tusk::sql::FakeWorker().Run(); }
