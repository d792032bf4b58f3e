#include "sqlgateway/tools/shell/completion.h"

#include <algorithm>
#include <array>
#include <cctype>

#include "common/text/ascii.h"
#include "common/text/sql_quoting.h"
#include "sqlgateway/tools/shell/command_words.h"

namespace tusk::sql::shell {
namespace {

// Between commas, by where they stand; the last ones are of CREATE, ALTER and DROP.
constexpr std::string_view kBeginnings =
    "ALTER,ANALYZE,BEGIN,COMMENT ON,COMMIT,COPY,CREATE,DELETE FROM,DROP,EXECUTE,EXPLAIN,FETCH,GRANT,"
    "INSERT INTO,MERGE INTO,OPTIMIZE,PREPARE,RESET,REVOKE,ROLLBACK,SELECT,SET,SHOW,TABLE,TRUNCATE,UPDATE,VACUUM,VALUES,"
    "WITH";
constexpr std::string_view kWithin =
    "ALL,AND,ANY,AS,ASC,BETWEEN,BY,CASE,CAST,CROSS,CURRENT_DATE,CURRENT_TIMESTAMP,CURRENT_USER,DEFAULT,"
    "DELETE,DESC,DISTINCT,ELSE,END,EXCEPT,EXISTS,FALSE,FILTER,FIRST,FROM,FULL,GROUP BY,HAVING,ILIKE,IN,"
    "INNER,INSERT,INTERSECT,INTERVAL,INTO,IS,JOIN,LAST,LATERAL,LEFT,LIKE,LIMIT,NATURAL,NOT,NULL,NULLS,"
    "OFFSET,ON,OR,ORDER BY,OUTER,OVER,PARTITION BY,RETURNING,RIGHT,SELECT,SET,THEN,TO,TRUE,UNION,UPDATE,"
    "USING,VALUES,WHEN,WHERE,WINDOW,WITH";
constexpr std::string_view kDefinitions =
    "ADD,AS,BIGINT,BOOLEAN,CASCADE,CHECK,COLUMN,CONSTRAINT,DATE,DEFAULT,DOUBLE PRECISION,DROP,EXISTS,IF,"
    "INTEGER,JSONB,NOT,NULL,NUMERIC,OWNER TO,PARTITION BY,PRIMARY KEY,RENAME,REPLACE,SCHEMA,SELECT,SET,"
    "SMALLINT,TABLE,TEMPORARY,TEXT,TIMESTAMP,TIMESTAMPTZ,TO,TYPE,UNIQUE,USING,VARCHAR,VIEW,WITH";
constexpr auto kCommandNames = std::to_array<std::string_view>(
    {"\\!",  "\\?",  "\\a",    "\\c", "\\cd",   "\\conninfo",   "\\copy",   "\\d",  "\\df",    "\\di", "\\dn",
     "\\dt", "\\du", "\\dv",   "\\e", "\\echo", "\\errverbose", "\\g",      "\\gx", "\\h",     "\\i",  "\\l",
     "\\o",  "\\p",  "\\pset", "\\q", "\\r",    "\\t",          "\\timing", "\\w",  "\\watch", "\\x"});

bool BelongsToName(char c) {
  return std::isalnum(static_cast<unsigned char>(c)) != 0 || c == '_' || c == '$' || static_cast<uint8_t>(c) >= 0x80;
}

// The words, names with their schema, and other characters of a statement; without comments and texts.
std::vector<std::string> Tokens(std::string_view text) {
  std::vector<std::string> tokens;
  for (size_t at = 0; at < text.size();) {
    const char c = text[at];
    if (text.substr(at).starts_with("--")) {
      at = std::min(text.find('\n', at), text.size());
    } else if (c == '\'') {
      at = std::min(text.find('\'', at + 1), text.size() - 1) + 1;
    } else if (BelongsToName(c) || c == '"') {
      std::string& token = tokens.emplace_back();
      for (bool quoted = false; at < text.size() && (quoted || BelongsToName(text[at]) || text[at] == '"' || text[at] == '.');
           ++at) {
        if (text[at] == '"') quoted = !quoted;
        token += text[at];
      }
    } else {
      if (std::isspace(static_cast<unsigned char>(c)) == 0) tokens.emplace_back(1, c);
      ++at;
    }
  }
  return tokens;
}

bool IsOneOf(std::string_view token, std::initializer_list<std::string_view> words) {
  const std::string lower = text::ToLower(token);
  return std::find(words.begin(), words.end(), lower) != words.end();
}

struct NamedTable {
  std::string table, alias;
};
// What stands after FROM, JOIN, UPDATE, INTO and the commas of FROM.
std::vector<NamedTable> TablesOf(const std::vector<std::string>& tokens) {
  std::vector<NamedTable> tables;
  bool in_from = false;
  for (size_t i = 0; i + 1 < tokens.size(); ++i) {
    const bool from = IsOneOf(tokens[i], {"from", "join"});
    if (from) in_from = true;
    if (IsOneOf(tokens[i], {"where", "group", "order", "select", "on", "set", "limit", "having", "(", ")"})) in_from = false;
    if (!from && !IsOneOf(tokens[i], {"into", "update", "table", "copy", "truncate"}) && !(in_from && tokens[i] == ",")) continue;
    const std::string& name = tokens[i + 1];
    if (!BelongsToName(name[0]) && name[0] != '"') continue;
    size_t next = i + 2;
    if (next < tokens.size() && IsOneOf(tokens[next], {"as"})) ++next;
    const bool has_alias =
        next < tokens.size() && BelongsToName(tokens[next][0]) &&
        !IsOneOf(tokens[next], {"where", "join", "on", "group", "order", "left", "right", "inner", "full", "cross", "natural",
                                "set", "limit", "using", "union", "values", "select", "having"});
    tables.push_back({name, has_alias ? tokens[next] : name.substr(name.rfind('.') + 1)});
  }
  return tables;
}

CompletionPlace PlaceInCommand(std::string_view before) {
  CompletionPlace place;
  const size_t blank = before.find_last_of(" \t");
  if (blank == std::string_view::npos) {
    place.word = before;
    place.commands = true;
    return place;
  }
  place.word = before.substr(blank + 1);
  const CommandWords words = SplitCommand(before);
  if (words.name == "i" || words.name == "o" || words.name == "cd" || words.name == "e" || words.name == "w" || words.name == "g")
    place.files = true;
  if (words.name == "copy") {
    const std::string last =
        words.arguments.size() > 1 ? words.arguments[words.arguments.size() - (place.word.empty() ? 1 : 2)] : "";
    (IsOneOf(last, {"from", "to"}) ? place.files : place.relations) = true;
  }
  if (words.name == "dn") place.schemas = true;
  if (words.name.starts_with('d') && !place.schemas) place.relations = true;
  if (place.relations) {
    if (const size_t point = place.word.rfind('.'); point != std::string::npos) {
      place.qualifier = place.word.substr(0, point);
      place.word.erase(0, point + 1);
    }
  }
  return place;
}

template <class Names>
std::vector<std::string> BeginningWith(std::string_view lower_word, const Names& names) {
  std::vector<std::string> found;
  for (const auto& name : names) {
    if (text::ToLower(name).starts_with(lower_word)) found.emplace_back(name);
  }
  return found;
}

}  // namespace

CompletionPlace FindCompletionPlace(std::string_view before, std::string_view after) {
  if (before.starts_with('\\')) return PlaceInCommand(before);
  CompletionPlace place;
  size_t begin = before.size();
  while (begin > 0 && (BelongsToName(before[begin - 1]) || before[begin - 1] == '.' || before[begin - 1] == '"')) --begin;
  place.word = before.substr(begin);
  if (const size_t point = place.word.rfind('.'); point != std::string::npos) {
    place.qualifier = place.word.substr(0, point);
    place.word.erase(0, point + 1);
  }
  const std::vector<std::string> tokens = Tokens(before.substr(0, begin));
  const std::string last = tokens.empty() ? "" : tokens.back();
  std::vector<std::string> all = tokens;
  for (std::string& token : Tokens(after)) all.push_back(std::move(token));
  const std::vector<NamedTable> tables = TablesOf(all);

  place.relations = IsOneOf(
      last, {"from", "join", "into", "update", "table", "view", "copy", "truncate", "analyze", "vacuum", "optimize", "exists"});
  place.schemas = IsOneOf(last, {"schema"});
  if (place.relations || place.schemas) return place;
  if (!place.qualifier.empty()) {
    place.columns = place.relations = true;
    const auto named = std::find_if(tables.begin(), tables.end(), [&](const NamedTable& one) {
      return text::EqualsIgnoreCase(one.alias, place.qualifier) || text::EqualsIgnoreCase(one.table, place.qualifier);
    });
    if (named != tables.end()) {
      place.tables = {named->table};
      place.relations = false;
    }
    return place;
  }
  if (tokens.empty()) {
    place.keywords = kBeginnings;
  } else if (IsOneOf(tokens.front(), {"create", "alter", "drop"})) {
    place.keywords = kDefinitions;
  } else {
    place.keywords = kWithin;
  }
  place.columns = !tables.empty();
  for (const NamedTable& one : tables) place.tables.push_back(one.table);
  return place;
}

std::vector<std::string> MatchingKeywords(std::string_view word, std::string_view keywords) {
  std::vector<std::string> all;
  for (size_t at = 0; at < keywords.size();) {
    const size_t end = std::min(keywords.find(',', at), keywords.size());
    all.emplace_back(keywords.substr(at, end - at));
    at = end + 1;
  }
  auto found = BeginningWith(text::ToLower(word), all);
  const bool upper = !word.empty() && std::isupper(static_cast<unsigned char>(word[0])) != 0;
  if (!upper) {
    for (std::string& each : found) each = text::ToLower(each);
  }
  return found;
}

std::vector<std::string> MatchingCommands(std::string_view word) { return BeginningWith(text::ToLower(word), kCommandNames); }

std::vector<std::string> MatchingNames(std::string_view word, const std::vector<std::string>& names) {
  const bool quoted = word.starts_with('"');
  if (quoted) word.remove_prefix(1);
  std::vector<std::string> found;
  for (const std::string& name : names) {
    if (quoted ? name.starts_with(word) : text::StartsWithIgnoreCase(name, word))
      found.push_back(text::QuoteSqlNameIfNeeded(name));
  }
  std::sort(found.begin(), found.end());
  found.erase(std::unique(found.begin(), found.end()), found.end());
  return found;
}

std::string CommonPrefix(const std::vector<std::string>& words) {
  if (words.empty()) return {};
  std::string_view prefix = words[0];
  for (const std::string& word : words) {
    prefix = prefix.substr(
        0, static_cast<size_t>(std::mismatch(prefix.begin(), prefix.end(), word.begin(), word.end()).first - prefix.begin()));
  }
  // Not within a letter of several bytes.
  while (prefix.size() < words[0].size() && !prefix.empty() && (static_cast<uint8_t>(words[0][prefix.size()]) & 0xC0) == 0x80)
    prefix.remove_suffix(1);
  return std::string(prefix);
}

}  // namespace tusk::sql::shell
