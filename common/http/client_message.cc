#include "common/http/client_message.h"

#include <algorithm>
#include <boost/beast/http/basic_parser.hpp>
#include <charconv>
#include <optional>

#include "common/base/try.h"

namespace tusk::http {
namespace {

constexpr uint32_t kMaxResponseHeaderBytes = 64 << 10;
// The shortest end of a chunked body. Boost 1.81 asserts that it is given at least this much of it.
constexpr std::string_view kShortestLastChunk = "0\r\n\r\n";
constexpr std::string_view kStatusLineStart = "HTTP/1.1 200";

// A token is the syntax of methods and header names (RFC 9110, section 5.6.2).
bool IsHttpToken(std::string_view text) {
  constexpr std::string_view kDelimiters = "\"(),/:;<=>?@[\\]{}";
  return !text.empty() &&
         std::ranges::all_of(text, [&](char c) { return c > ' ' && c <= '~' && kDelimiters.find(c) == std::string_view::npos; });
}

bool HasLineBreakOrNul(std::string_view text) {
  return text.find_first_of(std::string_view("\r\n\0", 3)) != std::string_view::npos;
}

Status AppendRequestHeader(std::string_view name, std::string_view value, std::string* out) {
  if (!IsHttpToken(name)) return InvalidArgument("cannot send an HTTP header whose name is empty or has a separator in it");
  if (HasLineBreakOrNul(value)) {
    return InvalidArgument("cannot send the HTTP header " + std::string(name) + ": its value has a line break or a NUL in it");
  }
  out->append(name).append(": ").append(value).append("\r\n");
  return OkStatus();
}

// Keeps the status and the body of one message. Deriving from basic_parser avoids compiling Beast's containers and streams.
class BeastResponseParser final : public boost::beast::http::basic_parser<false> {
 public:
  BeastResponseParser(ClientResponse* response, const bool* allows_any_success_body)
      : response_(response), allows_any_success_body_(allows_any_success_body) {}

 private:
  using Error = boost::beast::error_code;
  using Text = boost::beast::string_view;

  void on_response_impl(int status, Text, int, Error&) override {
    response_->status = status;
    if (*allows_any_success_body_ && status / 100 == 2) body_limit(UINT64_MAX);
  }
  void on_field_impl(boost::beast::http::field field, Text name, Text value, Error&) override {
    if (uint8_t number = 0;
        name == kReasonHeader && std::from_chars(value.data(), value.data() + value.size(), number).ec == std::errc())
      response_->reason = static_cast<Reason>(number);
    if (field == boost::beast::http::field::location) response_->location.assign(value.data(), value.size());
  }
  void on_header_impl(Error&) override { response_->keep_alive = keep_alive(); }
  size_t on_body_impl(Text bytes, Error&) override {
    response_->body.append(bytes.data(), bytes.size());
    return bytes.size();
  }
  size_t on_chunk_body_impl(uint64_t, Text bytes, Error& error) override { return on_body_impl(bytes, error); }

  void on_request_impl(boost::beast::http::verb, Text, Text, int, Error&) override {}
  void on_body_init_impl(const boost::optional<uint64_t>&, Error&) override {}
  void on_chunk_header_impl(uint64_t, Text, Error&) override {}
  void on_finish_impl(Error&) override {}

  ClientResponse* const response_;
  const bool* const allows_any_success_body_;
};

}  // namespace

Result<std::string> SerializeRequest(const ClientRequest& request, std::string_view host) {
  if (!IsHttpToken(request.method)) return InvalidArgument("cannot send an HTTP request whose method is not a single word");
  if (!request.target.starts_with('/') || HasLineBreakOrNul(request.target)) {
    return InvalidArgument(
        "cannot send an HTTP request whose path does not begin with a slash, or has a line break or a NUL in it");
  }
  std::string bytes = request.method + " " + request.target + " HTTP/1.1\r\n";
  TUSK_TRY(AppendRequestHeader("Host", host, &bytes));
  if (!request.keep_alive) bytes += "Connection: close\r\n";
  if (request.chunked) {
    bytes += "Transfer-Encoding: chunked\r\n";
  } else if (!request.body.empty() || request.method == "POST" || request.method == "PUT") {
    TUSK_TRY(AppendRequestHeader("Content-Length", std::to_string(request.body.size()), &bytes));
  }
  for (const auto& [name, value] : request.headers) TUSK_TRY(AppendRequestHeader(name, value, &bytes));
  bytes.append("\r\n").append(request.body);
  return bytes;
}

class ResponseParser::Impl {
 public:
  Impl(uint64_t max_body_bytes, bool is_head_request) : max_body_bytes_(max_body_bytes), is_head_request_(is_head_request) {
    BeginMessage();
  }

  Status Add(std::string_view bytes) {
    if (!status_.ok() || done()) return status_;
    pending_.append(bytes);
    status_ = ParsePending();
    return status_;
  }

  Status Finish() {
    if (!status_.ok() || done()) return status_;
    if (!parser_->is_header_done()) return status_ = Corruption("the answer is not HTTP");
    boost::beast::error_code error;
    parser_->put_eof(error);
    if (error)
      status_ = Corruption(parser_->chunked() ? "the answer ends in the middle of a chunk" : "the answer ends before its length");
    return status_;
  }

  void AllowAnySuccessBody() { allows_any_success_body_ = true; }
  bool done() const { return status_.ok() && parser_->is_done(); }
  ClientResponse& response() { return response_; }

 private:
  void BeginMessage() {
    response_ = {};
    parser_.emplace(&response_, &allows_any_success_body_);
    parser_->header_limit(kMaxResponseHeaderBytes);
    parser_->body_limit(max_body_bytes_);
    parser_->skip(is_head_request_);
  }

  // Returns whether Beast can be given the pending bytes from `offset` on.
  bool PrepareInput(size_t offset) {
    const size_t available = pending_.size() - offset;
    if (parser_->is_header_done()) return available >= (parser_->chunked() ? kShortestLastChunk.size() : 1);
    if (parser_->got_some()) return available > 0;
    if (available <= kStatusLineStart.size()) return false;
    // Some servers leave out the space together with the reason phrase, and Beast insists on the space.
    if (const size_t end = offset + kStatusLineStart.size(); pending_[end] == '\r') pending_.insert(end, 1, ' ');
    return true;
  }

  Status ParsePending() {
    size_t offset = 0;
    while (!parser_->is_done() && PrepareInput(offset)) {
      const bool in_header = !parser_->is_header_done();
      boost::beast::error_code error;
      const size_t used = parser_->put(boost::asio::const_buffer(pending_.data() + offset, pending_.size() - offset), error);
      offset += used;
      // Beast's own limit begins anew with each call.
      if (in_header) header_bytes_ += used;
      if (header_bytes_ > kMaxResponseHeaderBytes) return ToStatus(boost::beast::http::error::header_limit);
      if (error == boost::beast::http::error::need_more) break;
      if (error) return ToStatus(error);
      if (parser_->is_done() && response_.status / 100 == 1) BeginMessage();
    }
    pending_.erase(0, offset);
    if (!parser_->is_done() && pending_.size() > kMaxResponseHeaderBytes)
      return ToStatus(boost::beast::http::error::header_limit);
    return OkStatus();
  }

  Status ToStatus(const boost::beast::error_code& error) const {
    if (error == boost::beast::http::error::header_limit) return ResourceExhausted("the answer has more than 64 KiB of headers");
    if (error == boost::beast::http::error::body_limit) {
      return ResourceExhausted("the answer has more than " + std::to_string(max_body_bytes_) + " bytes");
    }
    return Corruption("the answer is not HTTP: " + error.message());
  }

  const uint64_t max_body_bytes_;
  const bool is_head_request_;
  bool allows_any_success_body_ = false;
  ClientResponse response_;
  std::optional<BeastResponseParser> parser_;
  // The bytes that have arrived and that Beast has not consumed yet.
  std::string pending_;
  size_t header_bytes_ = 0;
  Status status_;
};

ResponseParser::ResponseParser(uint64_t max_body_bytes, bool is_head_request)
    : impl_(std::make_unique<Impl>(max_body_bytes, is_head_request)) {}
ResponseParser::ResponseParser(ResponseParser&&) noexcept = default;
ResponseParser& ResponseParser::operator=(ResponseParser&&) noexcept = default;
ResponseParser::~ResponseParser() = default;

Status ResponseParser::Add(std::string_view bytes) { return impl_->Add(bytes); }
Status ResponseParser::Finish() { return impl_->Finish(); }
void ResponseParser::AllowAnySuccessBody() { impl_->AllowAnySuccessBody(); }
bool ResponseParser::done() const { return impl_->done(); }
ClientResponse& ResponseParser::response() { return impl_->response(); }

}  // namespace tusk::http
