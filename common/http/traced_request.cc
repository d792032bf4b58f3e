#include "common/http/traced_request.h"

#include <glog/logging.h>

#include "common/observe/logging.h"
#include "common/trace/spans.h"

namespace tusk::http {
namespace {

trace::Context ContextOf(const Request& request) {
  const auto header = request.headers.find("traceparent");
  const auto context = header == request.headers.end() ? std::nullopt : trace::ParseTraceparent(header->second);
  return context.value_or(trace::Context{});
}

}  // namespace

TracedRequest::TracedRequest(const Request& request, bool streams)
    : request_(request), streams_(streams), context_(ContextOf(request)), scope_(context_), begin_(Clock::System().Now()) {
  if (context_.short_id() != 0) {
    fields_.emplace(
        std::initializer_list<std::pair<std::string, std::string>>{{"request", trace::ShortIdText(context_.short_id())}});
  }
}

TracedRequest::~TracedRequest() {
  const Duration took = Clock::System().Now() - begin_;
  // Without the query, which can hold a token.
  VLOG(1) << observe::kDebug << request_.method << " " << request_.path << " from " << request_.peer << " after "
          << std::chrono::duration<double, std::milli>(took).count() << " ms";
  if (context_.short_id() == 0 && (streams_ || took < trace::kSlow)) return;
  trace::RecordEnded(context_.short_id(), request_.method + " " + request_.path, request_.peer, took);
}

}  // namespace tusk::http
