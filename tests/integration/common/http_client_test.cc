#include "common/http/http_client.h"

#include <gtest/gtest.h>

#include <thread>

namespace tusk::http {
namespace {

using namespace std::chrono_literals;

// Serves connections on a free port with a script, on a thread of its own.
class ScriptedServer {
 public:
  explicit ScriptedServer(std::function<void(net::Socket&)> script)
      : listener_(net::Listener::Listen({"127.0.0.1", 0}).value()), thread_([this, serve = std::move(script)] {
          for (auto socket = listener_.Accept(); socket.ok(); socket = listener_.Accept()) {
            serve(*socket);
            socket->Shutdown();
          }
        }) {}
  ~ScriptedServer() { listener_.Close(); }
  net::Endpoint endpoint() const { return {"127.0.0.1", listener_.port()}; }

 private:
  net::Listener listener_;
  std::jthread thread_;
};

// Returns less if the connection ends first.
std::string ReadUntil(net::Socket& socket, std::string_view end = "\r\n\r\n") {
  std::string text;
  for (char c = 0; !text.ends_with(end) && socket.ReadFully(std::as_writable_bytes(std::span(&c, 1))).ok();) text += c;
  return text;
}

bool WriteText(net::Socket& socket, std::string_view text) { return socket.WriteFully(std::as_bytes(std::span(text))).ok(); }

TEST(HttpClient, PostsABodyAndReadsUntilTheConnectionEnds) {
  const ScriptedServer echo(
      [](net::Socket& socket) { WriteText(socket, "HTTP/1.0 201 Created\r\n\r\n" + ReadUntil(socket, "record")); });
  const auto response = Fetch(echo.endpoint(), {.method = "POST", .target = "/in", .body = "record"}, {});
  ASSERT_TRUE(response.ok()) << response.status();
  EXPECT_EQ(response->status, 201);
  EXPECT_EQ(response->body, "POST /in HTTP/1.1\r\nHost: " + echo.endpoint().ToString() +
                                "\r\nConnection: close\r\nContent-Length: 6\r\n\r\nrecord");
}

TEST(HttpClient, SendsSeveralRequestsOnOneConnection) {
  const ScriptedServer server([](net::Socket& socket) {
    for (int i = 0; !ReadUntil(socket).empty(); ++i)
      WriteText(socket, "HTTP/1.1 200 OK\r\nContent-Length: 1\r\n\r\n" + std::to_string(i));
  });
  auto connection = ClientConnection::Open(server.endpoint(), {}).value();
  for (const char* expected : {"0", "1", "2"}) EXPECT_EQ(connection.Send({.keep_alive = true}).value().body, expected);
}

TEST(HttpClient, ReturnsAWholeResponseAlthoughTheServerDoesNotClose) {
  const ScriptedServer server([](net::Socket& socket) {
    while (!ReadUntil(socket).empty()) WriteText(socket, "HTTP/1.1 204 No Content\r\n\r\n");
  });
  EXPECT_EQ(Fetch(server.endpoint(), {}, {}).value().status, 204);
}

TEST(HttpClient, RefusesABodyThatIsCutShort) {
  const ScriptedServer server([](net::Socket& socket) {
    ReadUntil(socket);
    WriteText(socket, "HTTP/1.1 200 OK\r\nContent-Length: 10\r\n\r\nhalf");
  });
  EXPECT_EQ(Fetch(server.endpoint(), {}, {}).status().code(), Code::kCorruption);
}

TEST(HttpClient, AcceptsMalformedHeadersOnlyIfTheStatusIsAllThatMatters) {
  for (const char* const headers : {"Content-Length: 5\r\nTransfer-Encoding: chunked", "X Y : 1"}) {
    const ScriptedServer server([&headers](net::Socket& socket) {
      ReadUntil(socket);
      WriteText(socket, std::string("HTTP/1.1 200 OK\r\n") + headers + "\r\n\r\n0\r\n\r\n");
    });
    EXPECT_EQ(Fetch(server.endpoint(), {}, {}).status().code(), Code::kCorruption) << headers;
    EXPECT_EQ(Fetch(server.endpoint(), {}, {.only_status_matters = true}).value().status, 200) << headers;
  }
}

TEST(HttpClient, GivesUpOnASilentServer) {
  const ScriptedServer server([](net::Socket& socket) { ReadUntil(socket, "never"); });
  EXPECT_EQ(Fetch(server.endpoint(), {}, {.idle_timeout = 50ms}).status().code(), Code::kDeadlineExceeded);
}

TEST(HttpClient, EndsAnEndlessBodyByDeadlineSizeOrConsumer) {
  const ScriptedServer server([](net::Socket& socket) {
    ReadUntil(socket);
    for (bool open = WriteText(socket, "HTTP/1.1 200 OK\r\n\r\n"); open;) open = WriteText(socket, "x");
  });
  EXPECT_EQ(Fetch(server.endpoint(), {}, {.max_body_bytes = 100}).status().code(), Code::kResourceExhausted);
  size_t streamed = 0;
  const auto response = ClientConnection::Open(server.endpoint(), {}).value().Send({}, [&](std::string_view part) {
    streamed += part.size();
    return streamed < 100;
  });
  EXPECT_EQ(response.value().body, "");
  EXPECT_GE(streamed, 100U);
  EXPECT_EQ(Fetch(server.endpoint(), {}, {.total_timeout = 200ms}).status().code(), Code::kDeadlineExceeded);
}

TEST(HttpClient, RepeatsARedirectedRequestOnceAtTheSameDaemon) {
  const ScriptedServer server([count = 0](net::Socket& socket) mutable {
    ReadUntil(socket);
    WriteText(socket, "HTTP/1.1 307 Temporary Redirect\r\nLocation: /other\r\n\r\n" + std::to_string(++count));
  });
  EXPECT_EQ(GetFromDaemon(server.endpoint(), "/", {}).value().body, "2");
}

TEST(HttpClient, SplitsUrls) {
  EXPECT_EQ(SplitHttpUrl("http://a:81/b?c").value().server.ToString(), "a:81");
  EXPECT_EQ(SplitHttpUrl("http://a:81/b?c").value().target, "/b?c");
  EXPECT_EQ(SplitHttpUrl("http://a").value().server.ToString(), "a:80");
  EXPECT_EQ(SplitHttpUrl("http://a").value().target, "/");
  EXPECT_FALSE(SplitHttpUrl("ftp://a/").ok());
}

}  // namespace
}  // namespace tusk::http
