// The settings extra_float_digits and bytea_output, which choose the text forms of floating-point numbers and of bytea.
//
// Thread: the settings change only between queries, and any thread of a query may read them.
#pragma once

#include <string>
#include <string_view>

namespace duckdb {
class ClientContext;
}  // namespace duckdb

namespace tusk::sql::engine {

struct OutputSettings {
  int extra_float_digits = 1;
  bool escapes_bytea = false;
  bool operator==(const OutputSettings&) const = default;
};

// Returns the lines that follow those of times::EncodeSession, so that both reach the engine and the tasks of a job together.
std::string EncodeOutputSettings(std::string_view extra_float_digits, std::string_view bytea_output);
// A setting that `encoded` lacks gets its default. Returns whether a setting has changed, which outdates cached plans.
bool UseOutputSettings(duckdb::ClientContext& client, std::string_view encoded);
// Without a client, these are the defaults.
OutputSettings OutputSettingsOf(duckdb::ClientContext* client);

}  // namespace tusk::sql::engine
