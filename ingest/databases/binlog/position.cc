#include "ingest/databases/binlog/position.h"

#include <charconv>

#include "common/base/try.h"

namespace tusk::databases::binlog {

Result<LogPosition> LogPosition::Parse(Flavor flavor, std::string_view text) {
  const Status refusal = InvalidArgument("\"" + std::string(text) + "\" is no position in a binary log");
  // Removes the last field if it has this name, and returns its value.
  const auto take_last = [&text](std::string_view name) -> std::optional<std::string_view> {
    const size_t at = text.rfind(name);
    if (at == text.npos) return std::nullopt;
    const std::string_view value = text.substr(at + name.size());
    text = text.substr(0, at);
    return value;
  };
  LogPosition position{.delivered = GtidSet(flavor)};
  if (const auto replay = take_last(" replay=")) {
    TUSK_ASSIGN(position.replay_from, GtidSet::Parse(flavor, *replay));
  }
  for (const auto& [name, number] : {std::pair{" time=", &position.time_s}, {" server=", &position.server_id}}) {
    const std::string_view digits = take_last(name).value_or("");
    const auto [end, error] = std::from_chars(digits.begin(), digits.end(), *number);
    if (error != std::errc() || end != digits.end()) return refusal;
  }
  TUSK_ASSIGN(position.delivered, GtidSet::Parse(flavor, text));
  return position;
}

std::string LogPosition::ToString() const {
  return delivered.ToString() + " server=" + std::to_string(server_id) + " time=" + std::to_string(time_s) +
         (replay_from ? " replay=" + replay_from->ToString() : "");
}

}  // namespace tusk::databases::binlog
