#include "cluster/console/sql/script.h"

#include <algorithm>

#include "common/base/utf8.h"
#include "common/text/ascii.h"
#include "sqlgateway/tools/shell/script_scanner.h"

namespace tusk::console {
namespace {

bool ContinuesCharacter(char byte) { return (byte & 0xC0) == 0x80; }

size_t CountUtf16Units(std::string_view utf8, size_t max_characters = SIZE_MAX) {
  size_t units = 0;
  for (const char byte : utf8) {
    if (ContinuesCharacter(byte)) continue;
    if (max_characters-- == 0) break;
    units += static_cast<unsigned char>(byte) >= 0xF0 ? 2 : 1;
  }
  return units;
}

}  // namespace

size_t ScriptStatement::PlaceOf(size_t position) const {
  return offset + CountUtf16Units(sql, std::max<size_t>(position, 1) - 1);
}

Result<std::vector<ScriptStatement>> SplitScript(std::string_view script) {
  if (!IsUtf8(script) || script.find('\0') != script.npos)
    return InvalidArgument("the script has a zero byte or is not valid Unicode; remove that character");
  sql::shell::ScriptScanner scanner;
  scanner.Add(script);
  std::vector<ScriptStatement> statements;
  size_t byte = 0, offset = 0;
  while (true) {
    auto part = scanner.Next();
    if (!part) part = scanner.TakeOpen();
    if (!part) break;
    // The scanner takes \; and \\ out of a statement, whose text is then not in the script.
    const size_t begin = script.find(part->text, byte);
    if (part->kind == sql::shell::ScriptPart::Kind::kCommand || begin == script.npos) {
      return InvalidArgument("line " + std::to_string(part->line) +
                             " has a backslash command, so nothing was run; such commands work only in tusk sql and psql");
    }
    if (statements.size() == kMaxScriptStatements) {
      return InvalidArgument("the script has more than " + std::to_string(kMaxScriptStatements) +
                             " statements, so nothing was run; run it with tusk sql -f");
    }
    offset += CountUtf16Units(script.substr(byte, begin - byte));
    byte = begin + part->text.size();
    statements.push_back({std::move(part->text), offset});
    offset += CountUtf16Units(statements.back().sql);
  }
  if (statements.empty()) return InvalidArgument("the script has no statement");
  return statements;
}

std::string_view FirstBytes(std::string_view utf8, size_t max_bytes) {
  while (max_bytes > 0 && max_bytes < utf8.size() && ContinuesCharacter(utf8[max_bytes])) --max_bytes;
  return utf8.substr(0, max_bytes);
}

}  // namespace tusk::console
