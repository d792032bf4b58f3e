// The messages of the HTTP client: writes requests, and parses responses with Boost.Beast. It uses no socket.
//
// Limits: 64 KiB for the headers, including those of interim (1xx) responses, and the same for a chunk's header or the trailer.
// Thread: one for each parser.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "common/base/result.h"

namespace tusk::http {

struct ClientRequest {
  std::string method = "GET";
  // The path and the query, already percent-encoded.
  std::string target = "/";
  // The headers other than Host, Connection and Content-Length, which are added.
  std::vector<std::pair<std::string, std::string>> headers = {};
  std::string_view body = {};
  bool keep_alive = false;
  // The body follows in chunks, so the request has no Content-Length.
  bool chunked = false;
};

// With this header, /readyz gives the number of the Reason for which a daemon is not ready.
inline constexpr char kReasonHeader[] = "Tusk-Reason";

struct ClientResponse {
  int status = 0;
  std::string body;
  // The header Location, of a redirect.
  std::string location = {};
  // Whether the server takes another request on the connection.
  bool keep_alive = false;
  // From kReasonHeader.
  std::optional<Reason> reason = {};
};

// Returns kInvalidArgument if a part has a character, such as a line break, that would change the structure of the request.
Result<std::string> SerializeRequest(const ClientRequest& request, std::string_view host);

// Parses one response from bytes that arrive in any portions, and skips the interim responses before it. The body may have a
// length, be chunked, or end with the connection.
//
// Errors: kCorruption if the bytes are not HTTP or end early, and kResourceExhausted beyond a limit. Errors are final.
class ResponseParser {
 public:
  // The response to a HEAD request has no body, whatever its headers say.
  explicit ResponseParser(uint64_t max_body_bytes, bool is_head_request = false);
  ResponseParser(ResponseParser&&) noexcept;
  ResponseParser& operator=(ResponseParser&&) noexcept;
  ~ResponseParser();

  // Bytes after the end of the response are ignored.
  Status Add(std::string_view bytes);
  // Tells the parser that the connection has ended. If this succeeds, the response is complete.
  Status Finish();

  // Lifts the limit of the body if the status is a success, for a caller that streams such a body.
  void AllowAnySuccessBody();

  bool done() const;
  // Returns what has been parsed so far. A caller that streams the body may clear it between calls.
  ClientResponse& response();

 private:
  class Impl;
  std::unique_ptr<Impl> impl_;
};

}  // namespace tusk::http
