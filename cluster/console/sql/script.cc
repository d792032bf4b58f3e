#include "cluster/console/sql/script.h"

#include <algorithm>

#include "common/base/try.h"
#include "common/base/utf8.h"
#include "common/text/ascii.h"
#include "common/text/sql_span.h"
#include "sqlgateway/language/hive/script.h"
#include "sqlgateway/tools/shell/script_scanner.h"

namespace tusk::console {
namespace {

constexpr std::string_view kBetweenStatements = "; \t\r\n";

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

// Returns npos for a place after the end.
size_t ByteOfUtf16Place(std::string_view utf8, size_t place) {
  size_t byte = 0, units = 0;
  for (; byte < utf8.size() && (units < place || ContinuesCharacter(utf8[byte])); ++byte)
    units += CountUtf16Units(utf8.substr(byte, 1));
  return units < place ? utf8.npos : byte;
}

struct StatementBytes {
  size_t begin = 0, end = 0;
};

Result<std::vector<StatementBytes>> FindPostgresStatements(std::string_view script) {
  sql::shell::ScriptScanner scanner;
  scanner.Add(script);
  std::vector<StatementBytes> found;
  while (true) {
    auto part = scanner.Next();
    if (!part) part = scanner.TakeOpen();
    if (!part) return found;
    // The scanner takes \; and \\ out of a statement, whose text is then not in the script.
    const size_t begin = script.find(part->text, found.empty() ? 0 : found.back().end);
    if (part->kind == sql::shell::ScriptPart::Kind::kCommand || begin == script.npos) {
      return InvalidArgument("line " + std::to_string(part->line) +
                             " has a backslash command, so nothing was run; such commands work only in tusk sql and psql");
    }
    found.push_back({begin, begin + part->text.size()});
  }
}

Result<std::vector<StatementBytes>> FindStatements(std::string_view script, Dialect dialect) {
  if (!IsUtf8(script) || script.find('\0') != script.npos)
    return InvalidArgument("the script has a zero byte or is not valid Unicode; remove that character");
  if (dialect == Dialect::kPostgres) return FindPostgresStatements(script);
  std::vector<StatementBytes> found;
  for (const sql::hive::ScriptStatement& statement : sql::hive::SplitScript(script)) {
    const auto begin = static_cast<size_t>(statement.text.data() - script.data());
    found.push_back({begin, begin + statement.text.size()});
  }
  return found;
}

// The scanner gives a statement all comments since the previous one, also one at the end of the previous one's line.
void SkipLeadingComments(std::string_view script, StatementBytes* statement) {
  script = script.substr(0, statement->end);
  for (size_t at = statement->begin; (at = script.find_first_not_of(" \t\r\n\f\v", at)) != script.npos;) {
    statement->begin = at;
    const text::SqlSpan span = text::ScanSqlSpan(script, at, text::kPostgresSyntax);
    if (!span.is_comment()) return;
    at = span.end;
  }
}

}  // namespace

Result<Dialect> ParseDialect(std::string_view name) {
  for (const Dialect dialect : {Dialect::kPostgres, Dialect::kHive}) {
    if (name == DialectName(dialect)) return dialect;
  }
  return InvalidArgument("there is no dialect \"" + std::string(FirstBytes(name, 100)) + "\"; choose postgres or hive");
}

std::string_view DialectName(Dialect dialect) { return dialect == Dialect::kHive ? "hive" : "postgres"; }

size_t ScriptStatement::PlaceOf(size_t position) const {
  return offset + CountUtf16Units(sql, std::max<size_t>(position, 1) - 1);
}

Result<std::vector<ScriptStatement>> SplitScript(std::string_view script, Dialect dialect) {
  TUSK_ASSIGN(const auto found, FindStatements(script, dialect));
  if (found.empty()) return InvalidArgument("the script has no statement");
  if (found.size() > kMaxScriptStatements) {
    return InvalidArgument("the script has more than " + std::to_string(kMaxScriptStatements) +
                           " statements, so nothing was run; run it with tusk sql -f");
  }
  std::vector<ScriptStatement> statements;
  size_t byte = 0, offset = 0;
  for (const auto& [begin, end] : found) {
    offset += CountUtf16Units(script.substr(byte, begin - byte));
    byte = begin;
    statements.push_back({std::string(script.substr(begin, end - begin)), offset});
  }
  return statements;
}

Result<ScriptStatement> StatementAtCursor(std::string_view script, Dialect dialect, size_t cursor) {
  TUSK_ASSIGN(auto found, FindStatements(script, dialect));
  if (dialect == Dialect::kPostgres) {
    for (StatementBytes& bytes : found) SkipLeadingComments(script, &bytes);
  }
  const size_t at = ByteOfUtf16Place(script, cursor);
  if (at == script.npos) return InvalidArgument("\"cursor\" is after the end of the script");
  const auto statement = [script](StatementBytes bytes) {
    return ScriptStatement{std::string(script.substr(bytes.begin, bytes.end - bytes.begin)),
                           CountUtf16Units(script.substr(0, bytes.begin))};
  };
  const size_t line_end = std::min(script.find('\n', at), script.size());
  const auto next = std::ranges::lower_bound(found, at, {}, &StatementBytes::end);
  const bool has_next = next != found.end(), has_previous = next != found.begin();
  if (has_next && next->begin <= at) return statement(*next);
  if (has_previous && script.find('\n', next[-1].end) >= at) return statement(next[-1]);
  if (has_next && next->begin < line_end) return statement(*next);
  if (has_previous && script.find_first_not_of(kBetweenStatements, next[-1].end) >= line_end) return statement(next[-1]);
  return InvalidArgument("there is no statement at the cursor, so nothing was run; move the cursor into one");
}

std::string_view FirstBytes(std::string_view utf8, size_t max_bytes) {
  while (max_bytes > 0 && max_bytes < utf8.size() && ContinuesCharacter(utf8[max_bytes])) --max_bytes;
  return utf8.substr(0, max_bytes);
}

}  // namespace tusk::console
