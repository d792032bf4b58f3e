// The responses that the HTTP client reads: they stay within the limit, and do not depend on how their bytes arrive.
#include <glog/logging.h>

#include "common/base/try.h"
#include "common/http/client_message.h"
#include "tests/fuzz/seeds.h"

namespace tusk::fuzz {
namespace {

constexpr uint64_t kMaxBodyBytes = 200;

Result<http::ClientResponse> ParseInSteps(std::string_view bytes, size_t step) {
  http::ResponseParser parser(kMaxBodyBytes);
  for (size_t at = 0; at < bytes.size(); at += step) TUSK_TRY(parser.Add(bytes.substr(at, step)));
  TUSK_TRY(parser.Finish());
  CHECK(parser.done());
  CHECK_NE(parser.response().status / 100, 1);
  CHECK_LE(parser.response().body.size(), std::min<uint64_t>(bytes.size(), kMaxBodyBytes));
  return parser.response();
}

}  // namespace

std::vector<std::string> Seeds() {
  return {"HTTP/1.1 200 OK\r\nContent-Length: 5\r\n\r\ntusk\n",
          "HTTP/1.1 404 Not Found\r\nTransfer-Encoding: chunked\r\n\r\n5\r\ntusk\n\r\n3;a=b\r\nabc\r\n0\r\nExpires: 0\r\n\r\n",
          "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n0\r\n\r\n",
          "HTTP/1.1 100 Continue\r\n\r\nHTTP/1.0 200\r\nServer: a\r\n b\r\n\r\nuntil the end"};
}

}  // namespace tusk::fuzz

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
  using namespace tusk::fuzz;
  const std::string_view bytes = View(data, size);
  const auto whole = ParseInSteps(bytes, size), in_steps = ParseInSteps(bytes, 1 + size % 7);
  if (whole.ok() && in_steps.ok()) {
    CHECK_EQ(whole->status, in_steps->status);
    CHECK_EQ(whole->body, in_steps->body);
  }
  return 0;
}
