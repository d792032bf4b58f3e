#include "cluster/trace/waterfall.h"

#include <algorithm>
#include <array>
#include <cstdio>

#include "common/base/json_writer.h"
#include "common/text/json_fields.h"

namespace tusk::cluster {

void SortSpans(std::vector<DaemonSpan>* spans) {
  std::ranges::stable_sort(*spans, {}, [](const DaemonSpan& one) { return std::pair(one.span.begin_us, -one.span.took_us); });
}

std::string Waterfall(const std::vector<DaemonSpan>& spans, size_t bar_columns) {
  if (spans.empty()) return {};
  int64_t begin = spans.front().span.begin_us, end = begin;
  for (const DaemonSpan& one : spans) {
    begin = std::min(begin, one.span.begin_us);
    end = std::max(end, one.span.begin_us + std::max<int64_t>(0, one.span.took_us));
  }
  const double whole = std::max(1.0, static_cast<double>(end - begin));
  const auto column = [&](int64_t at) {
    return static_cast<size_t>(static_cast<double>(bar_columns) * static_cast<double>(at - begin) / whole);
  };
  std::string text;
  for (const auto& [daemon, span] : spans) {
    const size_t from = std::min(column(span.begin_us), bar_columns - 1);
    const size_t to = std::clamp(column(span.begin_us + span.took_us), from + 1, bar_columns);
    std::array<char, 64> times{};
    std::snprintf(times.data(), times.size(), "%9.2f %9.2f ms ", static_cast<double>(span.begin_us - begin) / 1000,
                  static_cast<double>(span.took_us) / 1000);
    text +=
        times.data() + ("|" + std::string(from, ' ')) + std::string(to - from, '=') + std::string(bar_columns - to, ' ') + "| ";
    text += daemon + "  " + span.what + (span.failure.empty() ? "" : "  failed: " + span.failure) + "\n";
  }
  std::ranges::replace_if(
      text, [](char c) { return c != '\n' && static_cast<unsigned char>(c) < ' '; }, ' ');
  return text;
}

std::string ToJson(const std::vector<trace::Span>& spans) {
  return JsonObject([&](JsonWriter& json) {
    json.Array("spans", [&] {
      for (const trace::Span& span : spans) {
        json.Object("trace", span.trace, "what", span.what, "peer", span.peer, "begin_us", span.begin_us, "took_us", span.took_us,
                    "failure", span.failure);
      }
    });
  });
}

std::vector<trace::Span> ParseSpans(std::string_view text) {
  const auto document = text::ParseJson(text);
  std::vector<trace::Span> spans;
  for (const auto& entry : text::ListOf(text::ObjectOf(&document), "spans")) {
    const auto& json = text::ObjectOf(&entry);
    constexpr int64_t kMaxJsonInteger = int64_t{1} << 53;  // what JSON's numbers hold
    const auto micros = [&](const char* name) { return std::clamp<int64_t>(text::WholeOf(json, name), 0, kMaxJsonInteger); };
    spans.push_back({static_cast<uint32_t>(text::WholeOf(json, "trace")), text::TextOf(json, "what"), text::TextOf(json, "peer"),
                     micros("begin_us"), micros("took_us"), text::TextOf(json, "failure")});
  }
  return spans;
}

}  // namespace tusk::cluster
