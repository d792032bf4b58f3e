// A client of PostgreSQL's protocol for tests: says what it is told, and hears an answer up to ReadyForQuery.
//
// Thread: one.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "common/net/socket.h"
#include "sqlgateway/server/gateway/messages.h"

namespace tusk::testing {

class PgClient {
 public:
  struct Answer {
    std::string types;              // of all messages, many of the same in a row as one
    std::vector<std::string> rows;  // the first column
    std::string error, message;     // the last code; empty: none
    char transaction = 0;           // 0: the connection has ended
    size_t bytes = 0;               // of all rows
  };

  explicit PgClient(const net::Endpoint& gateway, const std::string& user = "ann") {
    auto socket = net::Socket::Connect(gateway, std::chrono::seconds(5));
    if (!socket.ok()) return;
    socket_ = std::move(*socket);
    (void)socket_.SetTimeout(std::chrono::seconds(20));
    greeting = Hear(StartupPacket(3 << 16, "user" + std::string(1, '\0') + user + std::string(2, '\0')));
  }

  static std::string StartupPacket(uint32_t code, std::string_view rest) {
    std::string out;
    AppendBigEndian32(static_cast<uint32_t>(rest.size() + 8), &out);
    AppendBigEndian32(code, &out);
    return out.append(rest);
  }

  void Say(std::string_view bytes) { (void)socket_.WriteFully(std::as_bytes(std::span(bytes))); }
  Answer Hear(std::string_view bytes) {
    Say(bytes);
    return Hear();
  }
  Answer Ask(const std::string& text) { return Hear(sql::gateway::EncodeMessage('Q', text + '\0')); }
  // As drivers do, in one round.
  Answer AskExtended(const std::string& text) { return Hear(Extended(text) + sql::gateway::EncodeMessage('S', {})); }
  static std::string Extended(const std::string& text) {
    using sql::gateway::EncodeMessage;
    return EncodeMessage('P', std::string(1, '\0') + text + std::string(3, '\0')) + EncodeMessage('B', std::string(8, '\0')) +
           EncodeMessage('E', std::string(5, '\0'));
  }

  Answer Hear(char until = 'Z') {
    Answer answer;
    for (;;) {
      std::string head(sql::gateway::kHeadBytes, '\0');
      if (!socket_.ReadFully(std::as_writable_bytes(std::span(head))).ok()) return answer;
      std::string body(BigEndian32(std::string_view(head).substr(1)) - 4, '\0');
      if (!body.empty() && !socket_.ReadFully(std::as_writable_bytes(std::span(body))).ok()) return answer;
      const char type = head[0];
      if (answer.types.empty() || answer.types.back() != type) answer.types += type;
      if (type == 'D') {
        answer.bytes += body.size();
        if (answer.rows.size() < 10) answer.rows.push_back(body.substr(6));
      }
      if (type == 'E' || type == 'N') {
        answer.error = Field(body, 'C');
        answer.message = Field(body, 'M');
      }
      if (type == 'K') key = body;
      if (type == 'Z') answer.transaction = body[0];
      if (type == until) return answer;
    }
  }

  int process() const { return static_cast<int>(BigEndian32(key)); }
  void Cancel(const net::Endpoint& gateway) const {
    auto socket = net::Socket::Connect(gateway, std::chrono::seconds(5));
    const std::string request = StartupPacket(80877102, key);
    if (socket.ok()) (void)socket->WriteFully(std::as_bytes(std::span(request)));
  }
  void Leave() { socket_ = {}; }

  Answer greeting;
  std::string key;

 private:
  static std::string Field(std::string_view body, char name) {
    while (!body.empty() && body[0] != '\0') {
      const std::string_view field = body.substr(0, body.find('\0'));
      if (field[0] == name) return std::string(field.substr(1));
      body.remove_prefix(field.size() + 1);
    }
    return {};
  }

  net::Socket socket_;
};

}  // namespace tusk::testing
