#include "common/s3/bucket.h"

#include <algorithm>
#include <cstdio>
#include <set>
#include <thread>
#include <utility>

#include "common/base/clock.h"
#include "common/base/random.h"
#include "common/base/try.h"
#include "common/base/units.h"
#include "common/http/url.h"

namespace tusk::s3 {
namespace {

constexpr int kBadRequest = 400, kForbidden = 403;
// A file that has other keys at each look must not keep a request alive.
constexpr int kMaxRenewalsWithoutPause = 3;
constexpr size_t kCheapMd5Bytes = 64 << 10;

bool IsRefusal(const Result<Reply>& reply) { return reply.ok() && (reply->status == kBadRequest || reply->status == kForbidden); }

Status CheckRangeReply(const Request& request, const Reply& head, uint64_t offset) {
  if (request.headers.contains("if-match") && request.headers.at("if-match") != head.Header("etag"))
    return Aborted("the object was replaced while it was read");
  const bool begins_there =
      head.status == 206 ? head.Header("content-range").starts_with("bytes " + std::to_string(offset) + "-") : offset == 0;
  return begins_there ? OkStatus() : Corruption("the server sends another range than the one that was asked for");
}

}  // namespace

Bucket::Bucket(Account account, std::string name)
    : name_(std::move(name)),
      transport_(account.authorities),
      patience_(std::chrono::milliseconds(account.retry_time_ms), account.IsHandedOn()),
      account_(std::move(account)) {}

Status Bucket::WithPlace(const Request& request, const Status& status) const {
  if (status.ok()) return status;
  return status.WithContext(request.method + " s3://" + name_ + "/" + request.key + " at " + account_.Get()->endpoint);
}

Result<Reply> Bucket::SendOnce(const Request& request, const Receiver& receiver, Tries* tries) {
  tries->account = account_.Get();
  const auto send = [&](const Request& one) {
    return transport_.Send(Sign(*tries->account, name_, one, Clock::System().WallMillis()), receiver);
  };
  Result<Reply> reply = send(request);
  if (request.method != "HEAD" || !IsRefusal(reply)) return reply;
  // The reason for a refusal is in the body, which a reply to HEAD lacks.
  Result<Reply> explained = send({"GET", request.key, {}, {{"range", "bytes=0-0"}}});
  if (IsRefusal(explained) || !explained.ok() || StatusOf(*explained).code() == Code::kUnavailable) return explained;
  return reply;
}

std::optional<Status> Bucket::Conclude(const Request& request, const Result<Reply>& reply, Tries* tries) {
  Status outcome = WithPlace(request, reply.ok() ? StatusOf(*reply) : reply.status());
  if (outcome.ok() || outcome.code() == Code::kNotFound) {
    patience_.NoteAccepted(request.method);
    return outcome;
  }
  if (reply.ok()) patience_.NoteAnswer();
  bool has_stale_keys = reply.ok() && RefusesKeys(*reply);
  if (outcome.code() == Code::kPermissionDenied) {
    const Result<bool> renewed = account_.Renew(*tries->account);
    if (renewed.ok() && *renewed && ++tries->renewals <= kMaxRenewalsWithoutPause) return std::nullopt;
    // Some servers answer an expired token with a plain AccessDenied, so a task waits until it has seen its submitter's keys.
    if (!renewed.ok() && tries->account->IsHandedOn() && !tries->account->session_token.empty()) has_stale_keys = true;
    if (!renewed.ok() && has_stale_keys)
      outcome = outcome.WithMessage(outcome.message() + " (" + renewed.status().message() + ")");
  }
  if (!has_stale_keys && outcome.code() != Code::kUnavailable) return outcome;

  const TimePoint now = Clock::System().Now();
  const std::optional<Duration> pause = patience_.PauseAfter(has_stale_keys ? Setback::kStaleKeys : Setback::kUnavailable,
                                                             request.method, now, SecureRandom64(), &tries->failures);
  const Duration waited = now - tries->failures.first, limit = std::chrono::milliseconds(tries->account->retry_time_ms);
  if (!pause && waited < limit && tries->failures.may_wait) return outcome;
  if (!pause) return outcome.WithMessage(outcome.message() + "; s3.retry_time (" + FormatDuration(limit) + ") is over");
  if (patience_.TakeNotice(tries->failures, now)) {
    std::fprintf(stderr, "waiting for S3 (%s of %s): %s\n", FormatDuration(waited).c_str(), FormatDuration(limit).c_str(),
                 outcome.message().c_str());
  }
  std::this_thread::sleep_for(*pause);
  return std::nullopt;
}

// A bucket with Object Lock refuses a PUT without a checksum. Content-MD5 is the one that every server knows, and the only one
// that a part can have without being announced. But it takes twice the time of the signature's SHA-256, which protects the body
// already, so a large body has it only when it is sent again, or once the bucket has refused one without.
Result<Reply> Bucket::Send(Request request) {
  Tries tries;
  for (bool is_first = true;; is_first = false) {
    bool lacks_md5 = request.method == "PUT" && !request.headers.contains("content-md5");
    if (lacks_md5 && (!is_first || needs_md5_ || request.body.size() <= kCheapMd5Bytes)) {
      if (std::optional<std::string> md5 = ContentMd5(request.body)) request.headers["content-md5"] = *std::move(md5);
      lacks_md5 = false;
    }
    Result<Reply> reply = SendOnce(request, nullptr, &tries);
    if (lacks_md5 && reply.ok() && reply->status == kBadRequest && StatusOf(*reply).code() == Code::kFailedPrecondition) {
      needs_md5_ = true;
      continue;
    }
    const std::optional<Status> outcome = Conclude(request, reply, &tries);
    if (!outcome) continue;
    TUSK_TRY(*outcome);
    return reply;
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
  for (Tries tries; offset < end;) {
    if (offset > 0 || end != UINT64_MAX)
      request.headers["range"] = "bytes=" + std::to_string(offset) + "-" + (end == UINT64_MAX ? "" : std::to_string(end - 1));
    const uint64_t first = offset;
    Status taken;
    const auto receive = [&](const Reply& head, std::string_view bytes) {
      if (offset == first) {
        TUSK_TRY(CheckRangeReply(request, head, first));
        request.headers["if-match"] = head.Header("etag");
      }
      bytes = bytes.substr(0, end - offset);
      offset += bytes.size();
      taken = sink(bytes);
      return taken;
    };
    const Result<Reply> reply = SendOnce(request, receive, &tries);
    TUSK_TRY(taken);
    if (reply.ok() && reply->status == kRangeAfterEnd) break;
    if (offset > first) {
      patience_.NoteAccepted(request.method);
      tries = {tries.account};
    }
    if (const std::optional<Status> outcome = Conclude(request, reply, &tries)) return *outcome;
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

Result<Listing> Bucket::List(const std::string& prefix, Depth depth, const std::function<Status(const Listing&)>& on_page) {
  Request request{"GET", "", {{"list-type", "2"}, {"encoding-type", "url"}, {"prefix", prefix}}};
  if (depth != Depth::kTree) request.query["delimiter"] = "/";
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
    if (depth == Depth::kTree && !page->prefixes.empty())
      return WithPlace(request, FailedPrecondition("the server lists only one directory at a time"));
    if (on_page) TUSK_TRY(on_page(*page));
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
