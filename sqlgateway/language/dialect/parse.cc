#include "sqlgateway/language/dialect/parse.h"

#include <algorithm>
#include <utility>

#include "common/base/try.h"
#include "sqlgateway/language/dialect/duck_queries.h"
#include "sqlgateway/language/dialect/file_names.h"
#include "sqlgateway/language/dialect/limits.h"
#include "sqlgateway/language/dialect/model_syntax.h"
#include "sqlgateway/language/dialect/optimize_syntax.h"
#include "sqlgateway/language/dialect/query_extensions.h"
#include "sqlgateway/language/dialect/scanner.h"
#include "sqlgateway/language/dialect/source.h"
#include "sqlgateway/language/dialect/statements.h"
#include "sqlgateway/language/dialect/syntax_tree.h"
#include "sqlgateway/language/dialect/undo_syntax.h"
#include "sqlgateway/language/dialect/value_rows.h"
#include "sqlgateway/language/dialect/wait_syntax.h"
#include "sqlgateway/language/dialect/window_calls.h"

namespace tusk::sql::dialect {
namespace {

using ParsedStatements = Result<std::vector<Statement>>;

bool MayBeDuckSyntax(const ParsedStatements& parsed) {
  if (parsed.ok()) return false;
  // DuckDB would take a string with an invalid Unicode escape, and give it another meaning.
  const SqlError error = FromStatus(parsed.status());
  return error.code == sqlstate::kSyntaxError && !error.message.starts_with("invalid Unicode");
}

size_t CountCharacters(std::string_view text) {
  return static_cast<size_t>(std::count_if(text.begin(), text.end(), [](char c) { return (c & 0xC0) != 0x80; }));
}

struct TextRange {
  size_t begin = 0, end = 0;
};

// Without the space, comments and semicolons around it.
TextRange StatementRange(std::string_view text, size_t begin, size_t end) {
  Scanner scanner(text.substr(begin, end - begin));
  TextRange range{end, end};
  for (Token token = scanner.Next(); token.kind != Token::Kind::kEnd; token = scanner.Next()) {
    if (scanner.TextOf(token) == ";") continue;
    range.begin = std::min(range.begin, begin + token.begin);
    range.end = begin + token.end;
  }
  return range;
}

std::string StatementText(std::string_view text) {
  const TextRange range = StatementRange(text, 0, text.size());
  return std::string(text.substr(range.begin, range.end - range.begin));
}

// PREPARE name (types) AS ...
std::string TextBehindAs(std::string_view text) {
  Scanner scanner(text);
  Token token = scanner.Next();
  while (token.kind != Token::Kind::kEnd && !scanner.Is(token, "as")) token = scanner.Next();
  return std::string(text.substr(scanner.Next().begin));
}

// A parameter within PREPARE or within the definition of a function is not one of the statement itself.
int ParametersOf(const Statement& statement) {
  const PgQuery__Node__NodeCase kind = statement.syntax->node_case;
  if (kind == PG_QUERY__NODE__NODE_PREPARE_STMT || kind == PG_QUERY__NODE__NODE_CREATE_FUNCTION_STMT) return 0;
  return statement.text.find('$') == std::string::npos ? 0 : HighestParameter(statement.text);
}

// `text` is what the parser has got.
ParsedStatements StatementsOf(const std::shared_ptr<const Source>& source, std::string_view text) {
  const std::string_view original = source->text;
  std::vector<Statement> statements;
  size_t counted_bytes = 0, position = source->offset;
  for (const PgQuery__RawStmt* raw : source->tree.statements()) {
    const size_t begin = static_cast<size_t>(std::max(raw->stmt_location, 0));
    const size_t length = raw->stmt_len > 0 ? static_cast<size_t>(raw->stmt_len) : text.size() - begin;
    const TextRange range = StatementRange(original, begin, begin + length);
    TranslationContext context{.source = text, .files = source->files};
    TranslatedStatement translated = TranslateTopLevelStatement(*raw->stmt, &context);
    if (context.error) return ToStatus(*context.error);
    position += CountCharacters(original.substr(counted_bytes, range.begin - counted_bytes));
    counted_bytes = range.begin;
    Statement& statement = statements.emplace_back();
    statement.text = original.substr(range.begin, range.end - range.begin);
    statement.position = position;
    statement.tag = std::move(translated.tag);
    statement.body = std::move(translated.body);
    statement.syntax = raw->stmt;
    statement.source = source;
    statement.parameters = ParametersOf(statement);
    if (auto* prepare = std::get_if<Prepare>(&statement.body)) prepare->text = TextBehindAs(statement.text);
  }
  return statements;
}

// What PostgreSQL's grammar takes, and names of files where tables stand. With `rows`, all but the first of these are skipped.
ParsedStatements ParsePostgres(std::string_view original, size_t offset, const ValueRows& rows = {}) {
  std::string text(original.substr(0, rows.first_end > 0 ? rows.first_end : original.size()));
  std::vector<std::string> files;
  std::vector<TextEdit> edits;
  bool has_extensions = false;
  while (true) {
    Result<SyntaxTree> parsed = ParseEdited(text, edits);
    if (parsed.ok())
      return StatementsOf(std::make_shared<const Source>(
                              Source{std::move(*parsed), std::string(original), std::move(files), offset, rows, has_extensions}),
                          text);
    const SqlError error = FromStatus(parsed.status());
    if (edits.empty() && files.empty()) {
      TUSK_ASSIGN(edits, RespellModelSyntax(text, offset));
      RespellOptimize(text, &edits);
      RespellUndo(text, &edits);
      RespellWait(text, &edits);
      has_extensions = RespellQueryExtensions(text, &edits);
      if (!edits.empty()) continue;
    }
    if (files.empty() && RespellWindowCalls(&text)) continue;
    if (!ReplaceFileName(&text, error.position, &files)) return parsed.status();
  }
}

// The parser cuts a name to 63 bytes. What is left of a path, or of a table's version, could name other rows.
Status CheckLongNames(std::string_view text) {
  constexpr size_t kMaxQuotedBytes = 63 + 2;
  if (text.find('"') == std::string_view::npos) return OkStatus();
  Scanner scanner(text);
  for (Token before, token = scanner.Next(); token.kind != Token::Kind::kEnd; before = token, token = scanner.Next()) {
    const std::string_view name = scanner.TextOf(token);
    if (token.kind != Token::Kind::kQuotedName || name.size() <= kMaxQuotedBytes || scanner.Is(before, "as")) continue;
    if (name.starts_with("\"dfs:") || name.starts_with("\"/") || name.find('@') != std::string_view::npos) {
      return Refuse("42622", "the name " + std::string(name.substr(0, kMaxQuotedBytes)) + "...\" has more than 63 bytes",
                    "Write a path, or a table with its version, in single quotes.");
    }
  }
  return OkStatus();
}

ParsedStatements ParseWithRoom(std::string_view text, size_t offset = 0) {
  TUSK_ASSIGN(const size_t depth, DepthOf(text));
  TUSK_TRY(CheckLongNames(text));
  ParsedStatements parsed = std::vector<Statement>();
  if (!RunWithStackFor(depth, [&] { parsed = ParsePostgres(text, offset); })) {
    return ToStatus({std::string(sqlstate::kOutOfMemory),
                     "there is no memory to parse so deep a statement; try again, or send a simpler one"});
  }
  return parsed;
}

std::vector<TextRange> SplitAtSemicolons(std::string_view text) {
  std::vector<TextRange> ranges;
  Scanner scanner(text);
  bool open = false;
  for (Token token = scanner.Next(); token.kind != Token::Kind::kEnd; token = scanner.Next()) {
    if (scanner.TextOf(token) == ";") {
      open = false;
      continue;
    }
    if (!open) ranges.push_back({token.begin, token.end});
    open = true;
    ranges.back().end = token.end;
  }
  return ranges;
}

ParsedStatements ParseInsertOfRows(std::string_view text, const ValueRows& rows) {
  ParsedStatements parsed = ParsePostgres(text, 0, rows);
  if (parsed.ok() && parsed->size() == 1) parsed->front().text = StatementText(text);
  return parsed;
}

// DuckDB would read 0x10 as the number 0 with the alias x10. It reads 1_000 as one number.
bool HasLettersAfterNumber(const Status& error) {
  const std::string message = FromStatus(error).message;
  return message.starts_with("trailing junk after numeric literal") && message.find('_') == std::string::npos;
}

// One statement that PostgreSQL's parser has refused.
ParsedStatements ParseWithDuck(const std::string& text, size_t offset, const Status& error, const Accepts& accepts) {
  if (HasLettersAfterNumber(error)) return error;
  if (accepts(text))
    return std::vector<Statement>{{text, 0, "SELECT", HighestParameter(text), Query{text}, nullptr, nullptr, true}};
  const std::optional<EmbeddedQuery> place = FindEmbeddedQuery(text);
  if (!place) return error;
  std::string around = text;
  around.replace(place->begin, place->end - place->begin, "SELECT 1");
  const std::string query = text.substr(place->begin, place->end - place->begin);
  ParsedStatements parsed = ParseWithRoom(around, offset);
  if (!parsed.ok() || parsed->size() != 1 || !accepts(query)) return error;
  parsed->front().text = text;
  ReplaceQuery(query, &parsed->front());
  return parsed;
}

}  // namespace

std::optional<Statement> WithEngineQuery(const Statement& statement, const Accepts& accepts) {
  if (statement.has_engine_query || !statement.source || !statement.source->has_extensions) return std::nullopt;
  // The extension may belong to another statement of the same text.
  if (std::vector<TextEdit> edits; !RespellQueryExtensions(statement.text, &edits)) return std::nullopt;
  ParsedStatements parsed =
      ParseWithDuck(statement.text, statement.position, Refuse(sqlstate::kSyntaxError, "no query"), accepts);
  return parsed.ok() ? std::optional(std::move(parsed->front())) : std::nullopt;
}

ParsedStatements Parse(std::string_view text, const Accepts& accepts) {
  if (const std::optional<ValueRows> rows = FindValueRows(text)) return ParseInsertOfRows(text, *rows);
  ParsedStatements whole = ParseWithRoom(text);
  if (!MayBeDuckSyntax(whole) || !accepts) return whole;
  // One statement that only DuckDB knows makes PostgreSQL's parser refuse the whole text.
  std::vector<Statement> statements;
  for (const TextRange& range : SplitAtSemicolons(text)) {
    const std::string part(text.substr(range.begin, range.end - range.begin));
    const size_t position = CountCharacters(text.substr(0, range.begin));
    ParsedStatements parsed = ParseWithRoom(part, position);
    if (MayBeDuckSyntax(parsed)) parsed = ParseWithDuck(part, position, parsed.status(), accepts);
    if (!parsed.ok()) {
      SqlError error = FromStatus(parsed.status());
      if (error.position > 0) error.position += position;
      return ToStatus(error);
    }
    for (Statement& statement : *parsed) {
      statement.position = position;
      statements.push_back(std::move(statement));
    }
  }
  return statements;
}

}  // namespace tusk::sql::dialect
