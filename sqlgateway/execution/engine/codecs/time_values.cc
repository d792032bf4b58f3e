#include "sqlgateway/execution/engine/codecs/time_values.h"

#include <cstdlib>

#include <duckdb/main/client_context.hpp>
#include <duckdb/main/client_context_state.hpp>
#include <duckdb/transaction/meta_transaction.hpp>
#include "common/base/try.h"
#include "common/text/sql_template.h"
#include "sqlgateway/execution/engine/codecs/output_settings.h"
#include "sqlgateway/execution/engine/engine.h"
#include "sqlgateway/values/times/output.h"

namespace tusk::sql::engine {
namespace {

constexpr char kTimeStateKey[] = "tusk_times";

struct TimeState final : duckdb::ClientContextState {
  // Each query is a transaction of the engine. This makes the engine's now() the time of the session's transaction.
  void TransactionBegin(duckdb::MetaTransaction& transaction, duckdb::ClientContext& /*context*/) override {
    if (start.transaction_us != 0) transaction.start_timestamp = duckdb::timestamp_t(start.transaction_us);
  }
  std::optional<times::SettingTexts> texts;
  times::Settings settings;
  times::StartTimes start;
};

// DuckDB's own functions need the zone too. They know the database's names and offsets of whole minutes, but no POSIX rules.
std::string EngineZoneName(const times::Zone& zone) {
  const std::optional<int32_t> offset_s = zone.ConstantOffset();
  if (!offset_s) return zone.name().find(',') == std::string::npos && zone.has_history() ? zone.name() : "";
  if (*offset_s == 0) return "UTC";
  const int32_t minutes = std::abs(*offset_s) / 60;
  if (*offset_s % 60 != 0 || minutes >= 24 * 60) return "";
  std::string name = *offset_s < 0 ? "GMT-" : "GMT+";
  times::AppendPadded(minutes / 60, 2, &name);
  name.push_back(':');
  times::AppendPadded(minutes % 60, 2, &name);
  return name;
}

}  // namespace

Result<bool> UseTimeSettings(duckdb::Connection& connection, const std::string& encoded) {
  const auto state = connection.context->registered_state->GetOrCreate<TimeState>(kTimeStateKey);
  const times::SettingTexts texts = times::DecodeSession(encoded, &state->start);
  const bool has_output_changed = UseOutputSettings(*connection.context, encoded);
  if (texts == state->texts) return has_output_changed;
  TUSK_ASSIGN(times::Settings settings, times::Settings::Parse(texts));
  const std::string zone = EngineZoneName(*settings.zone.zone);
  if (zone.empty() || connection.Query(FormatSql("SET TimeZone = {}", SqlString(zone)))->HasError()) {
    return Refuse(sqlstate::kNotSupported, "\"" + texts.time_zone + "\" is not supported as the time zone of a session",
                  "Use a name such as Europe/London or an offset of whole minutes, or write AT TIME ZONE.");
  }
  state->texts = texts;
  state->settings = std::move(settings);
  return true;
}

const times::Settings& TimeSettingsOf(duckdb::ClientContext* client) {
  static const times::Settings kDefaults;
  const auto state = client == nullptr ? nullptr : client->registered_state->Get<TimeState>(kTimeStateKey);
  return state ? state->settings : kDefaults;
}

times::TimestampTz StatementTimeOf(duckdb::ClientContext& client) {
  const auto state = client.registered_state->Get<TimeState>(kTimeStateKey);
  if (state && state->start.statement_us != 0) return {state->start.statement_us};
  return {duckdb::MetaTransaction::Get(client).start_timestamp.value};
}

}  // namespace tusk::sql::engine
