#include "sqlgateway/views/view_options.h"

#include <boost/json.hpp>
#include <exception>

#include "common/base/try.h"
#include "sqlgateway/language/dialect/window_calls.h"
#include "sqlgateway/storage/catalog/user_objects.h"
#include "sqlgateway/values/protocol/sql_error.h"

namespace tusk::sql::views {
namespace {

constexpr const char* kContinuousProperty = "tusk.continuous";
constexpr int64_t kMinRefreshIntervalMillis = 10, kMaxRefreshIntervalMillis = 24 * 3'600'000;

Status InvalidViewOption(const std::string& name, const std::string& value, const std::string& hint) {
  return Refuse(sqlstate::kInvalidParameter, "invalid value for " + name + ": " + value, hint);
}

}  // namespace

bool IsViewOption(std::string_view name) { return name == "refresh" || name == "refresh_interval" || name == "watermark"; }

Result<std::optional<ViewOptions>> ParseViewOptions(const dialect::Options& options) {
  ViewOptions parsed;
  bool is_continuous = false;
  std::string dependent;
  for (const auto& [name, value] : options) {
    if (!IsViewOption(name)) continue;
    if (name == "refresh") {
      if (value != "continuous" && value != "manual") return InvalidViewOption(name, value, "Write 'continuous' or 'manual'.");
      is_continuous = value == "continuous";
      continue;
    }
    dependent = name;
    const Result<int64_t> length_us = dialect::ParseFixedInterval(value);
    if (!length_us.ok() || *length_us < 0) return InvalidViewOption(name, value, "Write an interval such as '5 seconds'.");
    if (name == "watermark") {
      parsed.watermark_delay_us = *length_us;
      continue;
    }
    parsed.interval_ms = *length_us / 1000;
    if (parsed.interval_ms < kMinRefreshIntervalMillis || parsed.interval_ms > kMaxRefreshIntervalMillis)
      return InvalidViewOption(name, value, "Write an interval from '10 ms' to '1 day'.");
  }
  if (is_continuous) return std::optional(parsed);
  if (dependent.empty()) return std::optional<ViewOptions>();
  return Refuse(sqlstate::kInvalidParameter, "the option \"" + dependent + "\" needs refresh = 'continuous'");
}

Result<std::optional<ViewOptions>> ViewOptionsOf(const tables::Metadata& metadata) {
  const auto property = metadata.configuration.find(kContinuousProperty);
  if (property == metadata.configuration.end()) return std::optional<ViewOptions>();
  try {
    const boost::json::value json = boost::json::parse(property->second);
    const auto text = [&json](const char* key) { return std::string(json.at(key).as_string()); };
    ViewOptions options{.generation = json.at("generation").as_int64(),
                        .interval_ms = json.at("interval_ms").as_int64(),
                        .time_zone = text("time_zone"),
                        .date_style = text("date_style"),
                        .interval_style = text("interval_style"),
                        .extra_float_digits = text("extra_float_digits"),
                        .bytea_output = text("bytea_output")};
    if (const auto* delay = json.as_object().if_contains("watermark_delay_us")) options.watermark_delay_us = delay->as_int64();
    const bool is_valid = options.interval_ms >= kMinRefreshIntervalMillis && options.interval_ms <= kMaxRefreshIntervalMillis &&
                          options.watermark_delay_us.value_or(0) >= 0;
    if (is_valid) return std::optional(options);
  } catch (const std::exception&) {
    // The error below covers this case, too.
  }
  return Refuse(sqlstate::kDataCorrupted, "the table property " + std::string(kContinuousProperty) + " cannot be read",
                "Drop the view, and create it again.");
}

void PutViewOptions(const ViewOptions& options, tables::Metadata* metadata) {
  boost::json::object json{{"generation", options.generation},         {"interval_ms", options.interval_ms},
                           {"time_zone", options.time_zone},           {"date_style", options.date_style},
                           {"interval_style", options.interval_style}, {"extra_float_digits", options.extra_float_digits},
                           {"bytea_output", options.bytea_output}};
  if (options.watermark_delay_us) json["watermark_delay_us"] = *options.watermark_delay_us;
  metadata->configuration[kContinuousProperty] = boost::json::serialize(json);
}

bool EraseViewOptions(tables::Metadata* metadata) { return metadata->configuration.erase(kContinuousProperty) > 0; }

void SetStreamingProperties(const std::string& retention, tables::Metadata* metadata) {
  metadata->configuration["delta.enableDeletionVectors"] = "true";
  metadata->configuration["delta.checkpointInterval"] = "200";
  metadata->configuration["delta.deletedFileRetentionDuration"] = retention;
  metadata->configuration["delta.logRetentionDuration"] = retention;
}

std::string StateDirectory(const std::string& folder) { return folder + "/" + std::string(catalog::kViewStateDirectory); }

std::string GenerationDirectory(const std::string& folder, int64_t generation) {
  return StateDirectory(folder) + "/" + std::to_string(generation);
}

}  // namespace tusk::sql::views
