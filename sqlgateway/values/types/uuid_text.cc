#include "sqlgateway/values/types/uuid_text.h"

#include "common/text/ascii.h"
#include "common/text/hex.h"
#include "sqlgateway/values/protocol/sql_error.h"
#include "sqlgateway/values/protocol/value_bytes.h"

namespace tusk::sql::types {

Result<Uuid> ParseUuid(std::string_view text) {
  const auto invalid = [text] {
    return Refuse(sqlstate::kInvalidText, "invalid input syntax for type uuid: " + QuoteForError(text));
  };
  std::string_view rest = text.starts_with('{') && text.ends_with('}') ? text.substr(1, text.size() - 2) : text;
  Uuid uuid{};
  for (size_t i = 0; i < uuid.size(); ++i) {
    if (i > 0 && i % 2 == 0 && rest.starts_with('-')) rest.remove_prefix(1);
    if (rest.size() < 2) return invalid();
    const int high = text::HexDigitValue(rest[0]), low = text::HexDigitValue(rest[1]);
    if (high < 0 || low < 0) return invalid();
    uuid[i] = static_cast<uint8_t>(high << 4 | low);
    rest.remove_prefix(2);
  }
  if (!rest.empty()) return invalid();
  return uuid;
}

void AppendUuid(const Uuid& uuid, std::string* out) {
  text::AppendUuid({reinterpret_cast<const char*>(uuid.data()), uuid.size()}, out);
}

}  // namespace tusk::sql::types
