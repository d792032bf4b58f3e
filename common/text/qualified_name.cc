#include "common/text/qualified_name.h"

#include "common/text/ascii.h"

namespace tusk::text {
namespace {

// Returns 0 if the text does not begin with a quoted name.
size_t LengthOfQuotedName(std::string_view written) {
  if (!written.starts_with('"')) return 0;
  for (size_t quote = written.find('"', 1); quote != std::string_view::npos; quote = written.find('"', quote + 2)) {
    if (!written.substr(quote + 1).starts_with('"')) return quote + 1;
  }
  return 0;
}

}  // namespace

std::string UnquoteName(std::string_view written, UnquotedName unquoted) {
  if (LengthOfQuotedName(written) != written.size())
    return unquoted == UnquotedName::kLowerCase ? ToLower(written) : std::string(written);
  std::string name;
  for (size_t at = 1; at + 1 < written.size(); at += written[at] == '"' ? 2 : 1) name += written[at];
  return name;
}

QualifiedTableName SplitQualifiedName(std::string_view written, UnquotedName unquoted) {
  const size_t dot = written.find('.', LengthOfQuotedName(written));
  if (dot == std::string_view::npos) return {std::nullopt, UnquoteName(written, unquoted)};
  return {UnquoteName(written.substr(0, dot), unquoted), UnquoteName(written.substr(dot + 1), unquoted)};
}

}  // namespace tusk::text
