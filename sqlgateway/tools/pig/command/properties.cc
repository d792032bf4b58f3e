#include "sqlgateway/tools/pig/command/properties.h"

#include <string>
#include <utility>

#include "common/text/ascii.h"

namespace tusk::sql::pig {

Status CheckProperty(std::string_view name, std::string_view value) {
  // Each has the value with which Pig does what Tusk does.
  constexpr std::pair<std::string_view, std::string_view> kFixed[] = {
      {"pig.datetime.default.tz", "UTC"},
      {"user.timezone", "UTC"},
      {"file.encoding", "UTF-8"},
      {"textinputformat.record.delimiter", "\n"},
      {"mapreduce.output.basename", "part"},
      {"mapreduce.fileoutputcommitter.marksuccessfuljobs", "true"},
      {"mapreduce.input.linerecordreader.line.maxlength", "2147483647"},
      {"pig.default.load.func", "PigStorage"},
      {"pig.default.store.func", "PigStorage"},
      {"pig.error-handling.enabled", "false"},
      {"pig.load.default.statements", ""},
      {"pig.blacklist", ""},
      {"pig.whitelist", ""},
      {"fs.defaultFS", ""},
      {"fs.default.name", ""},
  };
  for (const auto& [fixed_name, fixed_value] : kFixed) {
    if (name == fixed_name && !text::EqualsIgnoreCase(value, fixed_value))
      return {Code::kUnimplemented,
              "the property " + std::string(name) + " is not supported with the value '" + std::string(value) + "'"};
  }
  return OkStatus();
}

}  // namespace tusk::sql::pig
