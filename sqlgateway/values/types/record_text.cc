#include "sqlgateway/values/types/record_text.h"

#include "common/text/ascii.h"
#include "sqlgateway/values/protocol/sql_error.h"
#include "sqlgateway/values/protocol/value_bytes.h"

namespace tusk::sql::types {
namespace {

// Removes a field from the front of `rest`, and leaves the comma or parenthesis that ends it. Returns false if there is none.
bool TakeRecordField(std::string_view* rest, std::optional<std::string>* field) {
  bool is_quoted = false;
  while (!rest->empty() && (is_quoted || (rest->front() != ',' && rest->front() != ')'))) {
    if (!*field) field->emplace();
    const bool is_escape = (rest->front() == '\\' && rest->size() > 1) || (is_quoted && rest->starts_with("\"\""));
    if (is_escape) rest->remove_prefix(1);
    if (!is_escape && rest->front() == '"') {
      is_quoted = !is_quoted;
    } else {
      **field += rest->front();
    }
    rest->remove_prefix(1);
  }
  return !rest->empty();
}

}  // namespace

Result<std::vector<std::optional<std::string>>> ParseRecordText(std::string_view text, size_t count) {
  const auto malformed = [text](const char* detail) {
    return ToStatus({std::string(sqlstate::kInvalidText), "malformed record literal: " + QuoteForError(text), detail});
  };
  std::string_view rest = text::Trim(text);
  if (!rest.starts_with('(')) return malformed("Missing left parenthesis.");
  rest.remove_prefix(1);
  std::vector<std::optional<std::string>> fields(count);
  for (size_t i = 0; i < count; ++i) {
    if (i > 0 && !rest.starts_with(',')) return malformed("Too few columns.");
    if (i > 0) rest.remove_prefix(1);
    if (!TakeRecordField(&rest, &fields[i])) return malformed("Unexpected end of input.");
  }
  if (!rest.starts_with(')')) return malformed("Too many columns.");
  if (rest.size() > 1) return malformed("Junk after right parenthesis.");
  return fields;
}

void QuoteRecordField(size_t begin, std::string* out) {
  if (begin < out->size() && out->find_first_of("(),\"\\ \t\n\r\v\f", begin) == std::string::npos) return;
  const std::string plain = out->substr(begin);
  out->resize(begin);
  *out += '"';
  for (const char c : plain) out->append(c == '"' || c == '\\' ? 2 : 1, c);
  *out += '"';
}

}  // namespace tusk::sql::types
