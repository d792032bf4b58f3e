// The forms of log lines, and what each becomes: one JSON object with the same keys for all lines of a form
// (docs/ingest/collect.md).
//
// A function that converts appends the object, without a line end, or appends nothing and answers why the line is none of its
// form. Lines are UTF-8. Thread: pure functions.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "common/base/json_writer.h"
#include "common/base/result.h"

namespace tusk::collect {

enum class Format { kLines, kJson, kLogfmt, kAccessLog, kCsv, kSyslog, kMultiline, kCri, kDocker };

// In any case of letters. kInvalidArgument names those that there are.
Result<Format> FormatNamed(std::string_view name);
std::string_view NameOf(Format format);

inline constexpr size_t kMaxFields = 1000;  // of a row, or pairs of a line

Status ConvertJson(std::string_view line, std::string* out);       // an object stays as it is
Status ConvertLogfmt(std::string_view line, std::string* out);     // level=info msg="it works"
Status ConvertAccessLog(std::string_view line, std::string* out);  // Apache's and nginx's: common, combined, vhost_combined
Status ConvertSyslog(std::string_view line, std::string* out);     // RFC 5424, RFC 3164, and rsyslog's files

// Appends a name that `names` does not have yet: "id", else "id_2", "id_3" ...
void AddUniqueName(std::string_view name, std::vector<std::string>* names);
// Logs say with a dash that there is nothing.
inline bool IsAbsent(std::string_view text) { return text.empty() || text == "-"; }
// Returns null for an absent text.
JsonValue TextOrNull(std::string_view text);
// The front of `text` up to a space; takes both away.
std::string_view TakeWord(std::string_view* text);
// Of a text that begins with a quote: where the closing one is, that no backslash stands before.
std::optional<size_t> ClosingQuote(std::string_view text);

}  // namespace tusk::collect
