#include "common/s3/transport.h"

#include <curl/curl.h>
#include <glog/logging.h>

#include <utility>

#include "common/base/try.h"
#include "common/text/ascii.h"

namespace tusk::s3 {
namespace {

constexpr size_t kMaxKeptBodyBytes = 16 << 20, kMaxReplyHeaders = 1000;
constexpr long kConnectSeconds = 10, kSilenceSeconds = 60, kBufferBytes = 512 << 10;

struct Exchange {
  CURL* handle;
  const Receiver& receiver;
  Reply reply{};
  Status failure{};
};

size_t OnHeaderLine(char* data, size_t /*one*/, size_t bytes, void* context) {
  Exchange& exchange = *static_cast<Exchange*>(context);
  long status = 0;
  curl_easy_getinfo(exchange.handle, CURLINFO_RESPONSE_CODE, &status);
  exchange.reply.status = static_cast<int>(status);
  const std::string_view line(data, bytes);
  if (const size_t colon = line.find(':'); colon != std::string_view::npos)
    exchange.reply.headers[text::ToLower(line.substr(0, colon))] = text::Trim(line.substr(colon + 1));
  return exchange.reply.headers.size() <= kMaxReplyHeaders ? bytes : 0;
}

size_t OnBodyPiece(char* data, size_t /*one*/, size_t bytes, void* context) {
  Exchange& exchange = *static_cast<Exchange*>(context);
  if (exchange.receiver && exchange.reply.status / 100 == 2) {
    exchange.failure = exchange.receiver(exchange.reply, {data, bytes});
  } else if (exchange.reply.body.size() + bytes > kMaxKeptBodyBytes) {
    exchange.failure = Corruption("the reply has more than 16 MiB; check s3.endpoint");
  } else {
    exchange.reply.body.append(data, bytes);
  }
  return exchange.failure.ok() ? bytes : 0;
}

void SetRequestOptions(CURL* handle, const SignedRequest& request) {
  curl_easy_setopt(handle, CURLOPT_URL, request.url.c_str());
  curl_easy_setopt(handle, CURLOPT_PATH_AS_IS, 1L);
  curl_easy_setopt(handle, CURLOPT_NOSIGNAL, 1L);
  curl_easy_setopt(handle, CURLOPT_CONNECTTIMEOUT, kConnectSeconds);
  curl_easy_setopt(handle, CURLOPT_LOW_SPEED_LIMIT, 1L);
  curl_easy_setopt(handle, CURLOPT_LOW_SPEED_TIME, kSilenceSeconds);
  curl_easy_setopt(handle, CURLOPT_BUFFERSIZE, kBufferBytes);
  curl_easy_setopt(handle, CURLOPT_UPLOAD_BUFFERSIZE, kBufferBytes);
  curl_easy_setopt(handle, CURLOPT_CUSTOMREQUEST, request.method.c_str());
  if (request.method == "HEAD") curl_easy_setopt(handle, CURLOPT_NOBODY, 1L);
  if (request.method != "PUT" && request.method != "POST") return;
  curl_easy_setopt(handle, CURLOPT_POSTFIELDSIZE_LARGE, static_cast<curl_off_t>(request.body.size()));
  // With a null pointer, libcurl would read the standard input.
  curl_easy_setopt(handle, CURLOPT_POSTFIELDS, request.body.empty() ? "" : request.body.data());
}

}  // namespace

Transport::Transport(std::string authorities) : authorities_(std::move(authorities)) {
  static const CURLcode kInitialized = curl_global_init(CURL_GLOBAL_DEFAULT);
  CHECK_EQ(kInitialized, CURLE_OK);
}

Transport::Handle Transport::TakeHandle() {
  const std::lock_guard lock(mutex_);
  if (idle_.empty()) return {CHECK_NOTNULL(curl_easy_init()), curl_easy_cleanup};
  Handle handle = std::move(idle_.back());
  idle_.pop_back();
  return handle;
}

Result<Reply> Transport::Send(const SignedRequest& request, const Receiver& receiver) {
  Handle handle = TakeHandle();
  Exchange exchange{handle.get(), receiver};
  SetRequestOptions(handle.get(), request);
  // libcurl would call a body a form.
  const std::unique_ptr<curl_slist, void (*)(curl_slist*)> headers(curl_slist_append(nullptr, "Content-Type:"),
                                                                   curl_slist_free_all);
  for (const auto& [name, value] : request.headers)
    CHECK_NOTNULL(curl_slist_append(headers.get(), (name + ": " + value).c_str()));
  curl_blob authorities{authorities_.data(), authorities_.size(), CURL_BLOB_COPY};
  if (!authorities_.empty()) curl_easy_setopt(handle.get(), CURLOPT_CAINFO_BLOB, &authorities);
  char detail[CURL_ERROR_SIZE] = "";
  curl_easy_setopt(handle.get(), CURLOPT_ERRORBUFFER, detail);
  curl_easy_setopt(handle.get(), CURLOPT_HTTPHEADER, headers.get());
  curl_easy_setopt(handle.get(), CURLOPT_HEADERFUNCTION, OnHeaderLine);
  curl_easy_setopt(handle.get(), CURLOPT_HEADERDATA, &exchange);
  curl_easy_setopt(handle.get(), CURLOPT_WRITEFUNCTION, OnBodyPiece);
  curl_easy_setopt(handle.get(), CURLOPT_WRITEDATA, &exchange);
  const CURLcode code = curl_easy_perform(handle.get());
  const std::string message = detail[0] != '\0' ? detail : curl_easy_strerror(code);
  curl_easy_reset(handle.get());
  TUSK_TRY(exchange.failure);
  if (code == CURLE_PEER_FAILED_VERIFICATION || code == CURLE_SSL_CACERT_BADFILE)
    return FailedPrecondition(message + "; check s3.ca_file");
  if (code != CURLE_OK) return Unavailable(message);
  const std::lock_guard lock(mutex_);
  idle_.push_back(std::move(handle));
  return std::move(exchange.reply);
}

}  // namespace tusk::s3
