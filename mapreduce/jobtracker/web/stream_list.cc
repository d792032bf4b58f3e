#include "mapreduce/jobtracker/web/stream_list.h"

#include <algorithm>

#include "common/base/json_writer.h"
#include "mapreduce/datastream/status/stream_arguments.h"
#include "mapreduce/datastream/status/why_stuck.h"

namespace tusk::mr::jobtracker {
namespace {

void AddStreamStatus(const stream::StreamStatus& status, JsonWriter& json) {
  const stream::StallCause why = WhyStuck(status);
  json.Add("state", why.stuck() ? "stuck" : "flowing", "detail", why.sentence, "records", status.records);
  std::optional<int64_t> lowest_ms;
  for (const stream::StreamStatus::Split& split : status.splits) {
    if (split.state == "active" && split.watermark_ms) lowest_ms = std::min(lowest_ms.value_or(INT64_MAX), *split.watermark_ms);
  }
  // The times come from a user's program, so their difference may not fit an integer.
  if (lowest_ms) json.Add("lag_ms", std::max(0.0, static_cast<double>(status.now_ms) - static_cast<double>(*lowest_ms)));
}

}  // namespace

std::string StreamListJson(const std::vector<ListedStream>& streams) {
  constexpr std::string_view kJobPrefix = "stream ";
  return JsonObject([&](JsonWriter& json) {
    json.Array("streams", [&] {
      for (const ListedStream& one : streams) {
        json.Object([&] {
          const std::string name = one.job.name.substr(one.job.name.starts_with(kJobPrefix) ? kJobPrefix.size() : 0);
          json.Add("id", one.job.id, "name", name, "user", one.job.user, "submitted_ms", one.job.submitted_ms);
          for (const auto& [key, value] : one.job.arguments) {
            if (one.status && key == stream::kFolderArgument) json.Add("folder", value);
          }
          if (!one.status) {
            json.Add("state", "hidden");
          } else if (!one.job.waiting.empty()) {
            json.Add("state", "stuck", "detail", one.job.waiting);
          } else if (!one.status->ok()) {
            json.Add("state", "silent", "detail", one.status->status().message());
          } else {
            AddStreamStatus(**one.status, json);
          }
        });
      }
    });
  });
}

}  // namespace tusk::mr::jobtracker
