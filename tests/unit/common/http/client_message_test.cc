// The expected values follow RFC 9112.
#include "common/http/client_message.h"

#include <gtest/gtest.h>

#include "common/base/try.h"

namespace tusk::http {
namespace {

Result<ClientResponse> ParseInSteps(std::string_view bytes, size_t step, uint64_t max_body_bytes) {
  ResponseParser parser(max_body_bytes);
  for (size_t at = 0; at < bytes.size(); at += step) TUSK_TRY(parser.Add(bytes.substr(at, step)));
  TUSK_TRY(parser.Finish());
  return parser.response();
}

// Parses the bytes at once, and expects the same result when they arrive one by one.
Result<ClientResponse> ParseResponse(std::string_view bytes, uint64_t max_body_bytes = 1000) {
  auto whole = ParseInSteps(bytes, bytes.size(), max_body_bytes);
  const auto single = ParseInSteps(bytes, 1, max_body_bytes);
  EXPECT_EQ(whole.status().code(), single.status().code());
  if (whole.ok() && single.ok()) {
    EXPECT_EQ(whole->body, single->body);
  }
  return whole;
}

const std::string kChunkedHead = "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n";

TEST(ResponseParser, ReadsBodiesWithALengthInChunksAndUntilTheEnd) {
  EXPECT_EQ(ParseResponse("HTTP/1.1 200 OK\r\nContent-Length: 3\r\n\r\nabcd").value().body, "abc");
  EXPECT_EQ(ParseResponse(kChunkedHead + "3\r\nabc\r\nA\r\n0123456789\r\n0\r\n\r\n").value().body, "abc0123456789");
  EXPECT_EQ(ParseResponse(kChunkedHead + "1;x=y\r\na\r\n0\r\nExpires: never\r\n\r\n").value().body, "a");
  EXPECT_EQ(ParseResponse(kChunkedHead + "0\r\n\r\n").value().body, "");
  EXPECT_EQ(ParseResponse("HTTP/1.1 404 Not Found\r\n\r\nno such log").value().body, "no such log");
  EXPECT_EQ(ParseResponse("HTTP/1.1 404 Not Found\r\n\r\n").value().status, 404);
  EXPECT_EQ(ParseResponse("HTTP/1.0 201\r\n\r\n").value().status, 201);
}

TEST(ResponseParser, SkipsInterimResponses) {
  const auto response = ParseResponse(
      "HTTP/1.1 100 Continue\r\n\r\nHTTP/1.1 103 Early Hints\r\nLink: </a>\r\n\r\nHTTP/1.1 202 Accepted\r\nContent-Length: "
      "2\r\n\r\nok");
  EXPECT_EQ(response.value().status, 202);
  EXPECT_EQ(response.value().body, "ok");
  EXPECT_FALSE(ParseResponse("HTTP/1.1 100 Continue\r\n\r\n").ok());
}

TEST(ResponseParser, ExpectsNoBodyAfterHeadOrNoContent) {
  ResponseParser head(1, true), no_content(1);
  ASSERT_TRUE(head.Add("HTTP/1.1 200 OK\r\nContent-Length: 30\r\n\r\n").ok());
  ASSERT_TRUE(no_content.Add("HTTP/1.1 204 No Content\r\n\r\n").ok());
  EXPECT_TRUE(head.done());
  EXPECT_TRUE(no_content.done());
}

TEST(ResponseParser, RefusesResponsesThatAreMalformedOrEndEarly) {
  for (const std::string& bytes : std::vector<std::string>{
           "", "SSH-2.0-OpenSSH\r\n\r\n", "HTTP/1.1 200 OK\r\nServer: a", kChunkedHead + "zz\r\n",
           "HTTP/1.1 200 OK\r\nContent-Length: 30\r\n\r\nabc", "HTTP/1.1 200 OK\r\nContent-Length: x\r\n\r\n",
           kChunkedHead + "3\r\nabc\r\n", kChunkedHead + "3\r\nabcde0\r\n\r\n"}) {
    EXPECT_EQ(ParseResponse(bytes).status().code(), Code::kCorruption) << bytes;
  }
}

TEST(ResponseParser, BoundsHeadersAndBodies) {
  EXPECT_TRUE(ParseResponse("HTTP/1.1 200 OK\r\n\r\nabcd", 4).ok());
  std::string headers = "HTTP/1.1 200 OK\r\n", interim;
  while (headers.size() < 70'000) headers += "Name: value\r\n";
  while (interim.size() < 70'000) interim += "HTTP/1.1 100 Continue\r\n\r\n";
  for (const std::string& bytes :
       std::vector<std::string>{"HTTP/1.1 200 OK\r\n\r\nabcde", "HTTP/1.1 200 OK\r\nContent-Length: 5\r\n\r\n",
                                kChunkedHead + "3\r\nabc\r\n2\r\nde\r\n", kChunkedHead + "ffffffffffffffff\r\nabc",
                                kChunkedHead + "1;" + std::string(70'000, 'x'), headers, interim}) {
    EXPECT_EQ(ParseResponse(bytes, 4).status().code(), Code::kResourceExhausted) << bytes.substr(0, 80);
  }
}

TEST(SerializeRequest, AddsHostConnectionAndLength) {
  EXPECT_EQ(SerializeRequest({.target = "/a?b=c", .keep_alive = true}, "h:1").value(),
            "GET /a?b=c HTTP/1.1\r\nHost: h:1\r\n\r\n");
  EXPECT_EQ(SerializeRequest({.method = "POST", .headers = {{"Key", "a b"}}, .body = "x\n"}, "h:1").value(),
            "POST / HTTP/1.1\r\nHost: h:1\r\nConnection: close\r\nContent-Length: 2\r\nKey: a b\r\n\r\nx\n");
}

TEST(SerializeRequest, RefusesTextThatWouldAddALine) {
  for (const ClientRequest& request : std::vector<ClientRequest>{{.method = "GET /"},
                                                                 {.target = "/a\r\nB: c"},
                                                                 {.target = ""},
                                                                 {.headers = {{"A: b", "c"}}},
                                                                 {.headers = {{"A", "b\nC: d"}}},
                                                                 {.headers = {{"A", std::string(1, '\0')}}}}) {
    EXPECT_EQ(SerializeRequest(request, "h").status().code(), Code::kInvalidArgument);
  }
  EXPECT_FALSE(SerializeRequest({}, "h\r").ok());
}

}  // namespace
}  // namespace tusk::http
