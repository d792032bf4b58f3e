#include "common/trace/spans.h"

#include <glog/logging.h>

#include <algorithm>
#include <chrono>
#include <deque>
#include <mutex>

#include "common/base/units.h"
#include "common/trace/trace.h"

namespace tusk::trace {
namespace {

constexpr size_t kMaxSpans = 4096, kMaxSlowTraces = 256;

struct Spans {
  std::mutex mutex;
  std::deque<Span> with_id, slow;
};

Spans& OfProcess() {
  static auto* const spans = new Spans;  // threads may end after main
  return *spans;
}

void Keep(const Span& span, size_t most, std::deque<Span>* spans) {
  if (spans->size() >= most) spans->pop_front();
  spans->push_back(span);
}

}  // namespace

void Record(Span span) {
  const std::chrono::microseconds took(span.took_us);
  if (took >= kSlow) {  // a daemon that stands still makes all its requests slow: one record a second tells that
    LOG_EVERY_T(INFO, 1) << "slow request: " << span.what << " of " << span.peer << " took " << FormatDuration(took)
                         << (span.trace == 0 ? "" : " request=" + ShortIdText(span.trace));
  }
  Spans& spans = OfProcess();
  std::lock_guard lock(spans.mutex);
  if (span.trace != 0) Keep(span, kMaxSpans, &spans.with_id);
  if (took >= kSlow) Keep(span, kMaxSlowTraces, &spans.slow);
}

void RecordEnded(uint32_t trace, std::string what, std::string peer, std::chrono::nanoseconds took, std::string failure) {
  using std::chrono::microseconds;
  const auto now = std::chrono::system_clock::now().time_since_epoch();
  const auto lasted = std::chrono::duration_cast<microseconds>(took);
  Record({trace, std::move(what), std::move(peer), (std::chrono::duration_cast<microseconds>(now) - lasted).count(),
          lasted.count(), std::move(failure)});
}

std::vector<Span> SpansOf(uint32_t trace) {
  Spans& spans = OfProcess();
  std::lock_guard lock(spans.mutex);
  std::vector<Span> found;
  std::ranges::copy_if(spans.with_id, std::back_inserter(found), [&](const Span& span) { return span.trace == trace; });
  return found;
}

std::vector<Span> SlowSpans() {
  Spans& spans = OfProcess();
  std::lock_guard lock(spans.mutex);
  return {spans.slow.begin(), spans.slow.end()};
}

}  // namespace tusk::trace
