// PostgreSQL's messages from the server to the client. Thread: any.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "sqlgateway/values/protocol/sql_error.h"

namespace tusk::sql {

enum class Severity { kError, kFatal, kWarning, kNotice };

// A message: type, length, body.
void AppendMessage(char type, std::string_view body, std::string* out);
void AppendError(Severity severity, const SqlError& error, std::string* out);
void AppendParameter(std::string_view name, std::string_view value, std::string* out);
void AppendReady(char transaction, std::string* out);

}  // namespace tusk::sql
