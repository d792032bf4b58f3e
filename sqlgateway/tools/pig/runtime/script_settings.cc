#include "sqlgateway/tools/pig/runtime/script_settings.h"

#include <utility>

#include "common/base/try.h"
#include "common/config/value_text.h"
#include "common/text/ascii.h"

namespace tusk::sql::pig {

Result<bool> ScriptSettings::Set(std::string_view name, std::string_view value) {
  const std::pair<config::Setting<config::Bytes>, uint64_t*> sizes[] = {{{"tusk.memory", 0, "", 64 << 20}, &memory_bytes},
                                                                        {{"tusk.interactive_bytes", 0, ""}, &interactive_bytes},
                                                                        {{"tusk.split_bytes", 0, "", 1 << 10}, &split_bytes}};
  for (const auto& [setting, bytes] : sizes) {
    if (name != setting.name) continue;
    TUSK_ASSIGN(const config::Scalar parsed, config::ParseScalar(setting, value));
    TUSK_TRY(config::CheckRange(setting, parsed).WithContext(name));
    *bytes = static_cast<uint64_t>(parsed.integer);
    return true;
  }
  if (name == "job.name" || name == "mapreduce.job.name" || name == "mapred.job.name") {
    job_name = value;
  } else if (name == "tusk.queue" || name == "mapreduce.job.queuename" || name == "mapred.job.queue.name") {
    queue = value;
  } else if (name == "output.compression.enabled" || name == "mapreduce.output.fileoutputformat.compress" ||
             name == "mapred.output.compress") {
    compresses = text::EqualsIgnoreCase(value, "true");
  } else if (name == "output.compression.codec" || name == "mapreduce.output.fileoutputformat.compress.codec" ||
             name == "mapred.output.compression.codec") {
    codec = value;
  } else if (name == "tusk.mode") {
    using enum Mode;
    if (value != "auto" && value != "interactive" && value != "batch")
      return InvalidArgument("tusk.mode is auto, interactive or batch");
    mode = value == "auto" ? kAuto : value == "batch" ? kBatch : kInteractive;
  } else if (name.starts_with("tusk.")) {
    return InvalidArgument(
        std::string(name) +
        " is unknown; Pig has tusk.mode, tusk.interactive_bytes, tusk.memory, tusk.split_bytes and tusk.queue");
  } else {
    return false;
  }
  return true;
}

Result<const compress::Format*> ScriptSettings::CompressionOf(const std::string& path) const {
  if (!compresses) return path.ends_with(".bz") ? compress::FormatNamed("bzip2") : compress::FormatOfFile(path);
  const compress::Format* const format = codec.empty() ? compress::FormatNamed("deflate") : compress::FormatOfClass(codec);
  if (format == nullptr)
    return InvalidArgument("the output's compression codec is '" + codec + "', which is no codec that Tusk has");
  return format;
}

}  // namespace tusk::sql::pig
