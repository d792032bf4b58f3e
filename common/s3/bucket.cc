#include "common/s3/bucket.h"

#include <algorithm>
#include <set>
#include <thread>
#include <utility>

#include "common/base/clock.h"
#include "common/base/random.h"
#include "common/base/try.h"
#include "common/http/url.h"

namespace tusk::s3 {
namespace {

// Returns false instead if the request is not to be repeated.
bool PauseBeforeRetry(const Status& outcome, int failures) {
  constexpr int kMaxFailures = 8;
  if (outcome.code() != Code::kUnavailable || failures >= kMaxFailures) return false;
  const uint64_t half_ms = uint64_t{25} << failures;
  std::this_thread::sleep_for(std::chrono::milliseconds(half_ms + SecureRandom64() % half_ms));
  return true;
}

Status CheckRangeReply(const Request& request, const Reply& head, uint64_t offset) {
  if (request.headers.contains("if-match") && request.headers.at("if-match") != head.Header("etag"))
    return Aborted("the object was replaced while it was read");
  const bool begins_there =
      head.status == 206 ? head.Header("content-range").starts_with("bytes " + std::to_string(offset) + "-") : offset == 0;
  return begins_there ? OkStatus() : Corruption("the server sends another range than the one that was asked for");
}

}  // namespace

Status Bucket::WithPlace(const Request& request, const Status& status) const {
  return status.WithContext(request.method + " s3://" + name_ + "/" + request.key + " at " + account_.endpoint);
}

Result<Reply> Bucket::SendOnce(const Request& request, const Receiver& receiver) {
  return transport_.Send(Sign(account_, name_, request, Clock::System().WallMillis()), receiver);
}

Result<Reply> Bucket::Send(const Request& request) {
  for (int failures = 1;; ++failures) {
    Result<Reply> reply = SendOnce(request, nullptr);
    const Status outcome = reply.ok() ? StatusOf(*reply) : reply.status();
    if (outcome.ok()) return reply;
    if (!PauseBeforeRetry(outcome, failures)) return WithPlace(request, outcome);
  }
}

Result<Object> Bucket::Head(const std::string& key) {
  TUSK_ASSIGN(const Reply reply, Send({"HEAD", key}));
  TUSK_ASSIGN(Object object, ParseObjectHeaders(reply));
  object.key = key;
  return object;
}

Status Bucket::Get(const std::string& key, uint64_t offset, uint64_t length,
                   const std::function<Status(std::string_view)>& sink) {
  constexpr int kRangeAfterEnd = 416;
  const uint64_t end = offset + std::min(length, UINT64_MAX - offset);
  Request request{"GET", key};
  for (int failures = 1; offset < end; ++failures) {
    if (offset > 0 || end != UINT64_MAX)
      request.headers["range"] = "bytes=" + std::to_string(offset) + "-" + (end == UINT64_MAX ? "" : std::to_string(end - 1));
    const uint64_t first = offset;
    Status taken;
    const Result<Reply> reply = SendOnce(request, [&](const Reply& head, std::string_view bytes) {
      if (offset == first) {
        TUSK_TRY(CheckRangeReply(request, head, first));
        request.headers["if-match"] = head.Header("etag");
      }
      bytes = bytes.substr(0, end - offset);
      offset += bytes.size();
      taken = sink(bytes);
      return taken;
    });
    TUSK_TRY(taken);
    if (reply.ok() && reply->status == kRangeAfterEnd) break;
    if (offset > first) failures = 1;
    const Status outcome = reply.ok() ? StatusOf(*reply) : reply.status();
    if (!PauseBeforeRetry(outcome, failures)) return WithPlace(request, outcome);
  }
  return OkStatus();
}

Status Bucket::Put(const std::string& key, std::string_view bytes, Pairs headers) {
  return Send({"PUT", key, {}, std::move(headers), bytes}).status();
}

Status Bucket::Delete(const std::string& key) {
  const Status deleted = Send({"DELETE", key}).status();
  return deleted.code() == Code::kNotFound ? OkStatus() : deleted;
}

Result<Listing> Bucket::List(const std::string& prefix, Depth depth) {
  Request request{"GET", "", {{"list-type", "2"}, {"encoding-type", "url"}, {"prefix", prefix}, {"delimiter", "/"}}};
  if (depth == Depth::kAny) request.query["max-keys"] = "2";
  Listing all;
  for (std::set<std::string> tokens;;) {
    const Result<Reply> reply = Send(request);
    if (reply.status().code() == Code::kNotFound)
      return FailedPrecondition(reply.status().message() + "; check the bucket's name");
    TUSK_TRY(reply.status());
    Result<Listing> page = ParseListing(reply->body);
    TUSK_TRY(WithPlace(request, page.status()));
    const auto is_below = [&prefix](const std::string& key) { return key.starts_with(prefix); };
    if (!std::ranges::all_of(page->objects, is_below, &Object::key) || !std::ranges::all_of(page->prefixes, is_below))
      return WithPlace(request, Corruption("the listing of " + prefix + " has other keys"));
    std::ranges::move(page->objects, std::back_inserter(all.objects));
    std::ranges::move(page->prefixes, std::back_inserter(all.prefixes));
    if (page->next_token.empty() || (depth == Depth::kAny && all.objects.size() + all.prefixes.size() > 0)) return all;
    if (!tokens.insert(page->next_token).second) return WithPlace(request, Corruption("the listing does not advance"));
    request.query["continuation-token"] = page->next_token;
  }
}

Result<Bucket::Upload> Bucket::BeginUpload(const std::string& key, Pairs headers) {
  TUSK_ASSIGN(const Reply reply, Send({"POST", key, {{"uploads", ""}}, std::move(headers)}));
  TUSK_ASSIGN(std::string id, ElementText(reply.body, "/InitiateMultipartUploadResult/UploadId"));
  return Upload{key, std::move(id)};
}

Status Bucket::AddPart(std::string_view bytes, Upload* upload) {
  const Pairs query{{"partNumber", std::to_string(upload->etags.size() + 1)}, {"uploadId", upload->id}};
  TUSK_ASSIGN(const Reply reply, Send({"PUT", upload->key, query, {}, bytes}));
  upload->etags.push_back(reply.Header("etag"));
  return OkStatus();
}

Status Bucket::CompleteUpload(const Upload& upload) {
  std::string xml = "<CompleteMultipartUpload>";
  for (size_t i = 0; i < upload.etags.size(); ++i)
    xml += "<Part><PartNumber>" + std::to_string(i + 1) + "</PartNumber><ETag>" + http::EscapeHtml(upload.etags[i]) +
           "</ETag></Part>";
  xml += "</CompleteMultipartUpload>";
  const Result<Reply> reply = Send({"POST", upload.key, {{"uploadId", upload.id}}, {}, xml});
  // The upload is unknown if an earlier try has completed it, which only a look at the object can tell.
  if (reply.status().code() == Code::kFailedPrecondition) return Aborted(reply.status().message());
  TUSK_TRY(reply.status());
  return ElementText(reply->body, "/CompleteMultipartUploadResult/ETag").status();
}

Status Bucket::AbortUpload(const Upload& upload) { return Send({"DELETE", upload.key, {{"uploadId", upload.id}}}).status(); }

}  // namespace tusk::s3
