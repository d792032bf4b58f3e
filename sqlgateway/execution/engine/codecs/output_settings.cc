#include "sqlgateway/execution/engine/codecs/output_settings.h"

#include <algorithm>
#include <charconv>
#include <utility>

#include <duckdb/main/client_context.hpp>
#include <duckdb/main/client_context_state.hpp>
#include "common/text/ascii.h"

namespace tusk::sql::engine {
namespace {

constexpr char kOutputStateKey[] = "tusk_output_settings";
constexpr std::string_view kFloatDigitsLine = "\nextra_float_digits=", kEscapesByteaLine = "\nbytea_output=escape";

struct OutputState final : duckdb::ClientContextState {
  OutputSettings settings{};
};

}  // namespace

std::string EncodeOutputSettings(std::string_view extra_float_digits, std::string_view bytea_output) {
  return std::string(kFloatDigitsLine)
      .append(extra_float_digits)
      .append(text::EqualsIgnoreCase(bytea_output, "escape") ? kEscapesByteaLine : "");
}

bool UseOutputSettings(duckdb::ClientContext& client, std::string_view encoded) {
  OutputSettings settings{.escapes_bytea = encoded.ends_with(kEscapesByteaLine)};
  if (const size_t line = encoded.find(kFloatDigitsLine); line != encoded.npos)
    std::from_chars(encoded.data() + line + kFloatDigitsLine.size(), encoded.data() + encoded.size(),
                    settings.extra_float_digits);
  // SET checks the range, but a startup packet may have any value.
  settings.extra_float_digits = std::clamp(settings.extra_float_digits, -15, 3);
  return std::exchange(client.registered_state->GetOrCreate<OutputState>(kOutputStateKey)->settings, settings) != settings;
}

OutputSettings OutputSettingsOf(duckdb::ClientContext* client) {
  const auto state = client == nullptr ? nullptr : client->registered_state->Get<OutputState>(kOutputStateKey);
  return state ? state->settings : OutputSettings{};
}

}  // namespace tusk::sql::engine
