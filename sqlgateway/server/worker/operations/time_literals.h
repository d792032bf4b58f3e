// What a literal of a date or a time means depends on the clock ('now', 'today') and on the settings TimeZone and DateStyle.
// PostgreSQL reads such a literal once, when the default, check or view is created. Tusk stores texts, so it writes the value out.
//
// Thread: that of the operation.
#pragma once

#include <functional>
#include <string>

#include "sqlgateway/server/worker/work.h"

namespace tusk::sql::worker {

// Translates a text in PostgreSQL's dialect to the engine's.
using Translator = std::function<Result<std::string>(const std::string& text)>;

// Returns the text with each such literal in ISO 8601's form, with its offset from UTC if it has a time zone.
Result<std::string> FreezeTimeLiterals(Work& work, std::string text, const Translator& translate);
// The same for the query of a view.
Result<std::string> FreezeTimeLiteralsOfQuery(Work& work, std::string query);

// Evaluates a constant in the engine's dialect. The result is NULL or a quoted literal, whose meaning depends on no setting.
Result<std::string> LiteralOfConstant(Work& work, const std::string& sql, const std::string& type_text);

}  // namespace tusk::sql::worker
