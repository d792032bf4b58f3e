#include "workflow/plan/script_lineage.h"

#include <algorithm>
#include <cstdint>
#include <initializer_list>
#include <map>
#include <utility>
#include <vector>

#include "common/text/ascii.h"
#include "common/text/qualified_name.h"
#include "common/text/sql_span.h"
#include "common/text/sql_template.h"

namespace tusk::flow {
namespace {

struct ScriptToken {
  // A word is in lower case.
  enum class Kind { kSymbol, kWord, kQuotedName, kString };
  Kind kind = Kind::kSymbol;
  std::string text{};

  bool is_name() const { return kind == Kind::kWord || kind == Kind::kQuotedName; }
  bool Is(std::initializer_list<std::string_view> words) const {
    return kind <= Kind::kWord && std::ranges::count(words, text) > 0;
  }
};
using TokenList = std::vector<ScriptToken>;

bool IsPartOfWord(char c) {
  const char lower = text::ToLower(c);
  return (lower >= 'a' && lower <= 'z') || text::IsDigit(c) || c == '_' || c == '$' || (c & 0x80) != 0;
}

ScriptToken QuotedToken(std::string_view script, size_t at, const text::SqlSpan& span, const text::SqlSyntax& syntax) {
  const size_t begin = text::OpenSqlSpan(script, at, syntax).end;
  const std::string_view contents = script.substr(begin, span.contents_end() - begin);
  if (span.kind != text::SqlSpan::Kind::kName) return {ScriptToken::Kind::kString, std::string(contents)};
  if (syntax.name_quote == '`') return {ScriptToken::Kind::kQuotedName, text::ToLower(contents)};
  return {ScriptToken::Kind::kQuotedName, text::UnquoteName(script.substr(at, span.end - at), text::UnquotedName::kAsWritten)};
}

void ForEachStatement(std::string_view script, const text::SqlSyntax& syntax, const auto& visit) {
  TokenList tokens;
  for (size_t at = 0; at < script.size();) {
    const text::SqlSpan span = text::ScanSqlSpan(script, at, syntax);
    size_t end = std::max(span.end, at + 1);
    if (span.kind != text::SqlSpan::Kind::kNone) {
      if (!span.is_comment()) tokens.push_back(QuotedToken(script, at, span, syntax));
    } else if (IsPartOfWord(script[at])) {
      while (end < script.size() && IsPartOfWord(script[end])) ++end;
      tokens.push_back({ScriptToken::Kind::kWord, text::ToLower(script.substr(at, end - at))});
    } else if (script[at] == ';') {
      visit(std::exchange(tokens, {}));
    } else if (text::kWhitespace.find(script[at]) == std::string_view::npos) {
      tokens.push_back({ScriptToken::Kind::kSymbol, std::string(1, script[at])});
    }
    at = end;
  }
  visit(std::move(tokens));
}

class SqlLineageScanner {
 public:
  explicit SqlLineageScanner(Lineage* lineage) : lineage_(*lineage) {}

  void Scan(TokenList statement) {
    tokens_ = std::move(statement);
    if (At(0).Is({"use"})) schema_ = At(1).text;
    const size_t setting = Skip(1, {"local", "session"});
    if (At(0).Is({"set"}) && At(setting).Is({"search_path"})) {
      schema_ = At(setting + 2).text;
      has_several_schemas_ = At(setting + 3).Is({","});
    }
    if (At(0).Is({"alter"}) && At(1).Is({"table"})) ScanRename();
    if (At(0).Is({"do", "call", "execute", "source", "\\"})) lineage_.is_partial = true;
    if (At(0).Is({"set", "grant", "revoke", "show", "fetch", "move", "drop", "alter", "comment", "explain"})) return;
    FindQueryNames();
    levels_ = {{.is_query = true}};
    for (size_t at = 0; at < tokens_.size(); ++at) {
      if (At(at - 1).Is({"."})) continue;
      ScanTarget(at);
      ScanSource(at);
    }
  }

 private:
  // A pair of parentheses. FROM also occurs in those of functions such as extract.
  struct Level {
    bool is_query = false, is_in_from = false;
  };

  const ScriptToken& At(size_t at) const { return at < tokens_.size() ? tokens_[at] : nothing_; }
  size_t Skip(size_t at, std::initializer_list<std::string_view> words) const {
    const size_t end = at + words.size();
    while (at < end && At(at).Is(words)) ++at;
    return at;
  }
  size_t EndOfName(size_t at) const { return At(at + 1).Is({"."}) ? at + 3 : at + 1; }

  // Those of WITH name [(columns)] AS [NOT] [MATERIALIZED] (...). Unless it is recursive, its own query does not see the name.
  void FindQueryNames() {
    query_names_.clear();
    size_t last_opening = 0, body = SIZE_MAX, name = 0;
    bool is_recursive = false;
    std::vector<std::string> open;
    for (size_t at = 0; at < tokens_.size(); ++at) {
      is_recursive |= At(at).Is({"recursive"});
      if (At(at).Is({"as"})) {
        name = (At(at - 1).Is({")"}) ? last_opening : at) - 1;
        if (At(name - 1).Is({"with", "recursive", ","})) body = Skip(at + 1, {"not", "materialized"});
      } else if (At(at).Is({"("})) {
        last_opening = at;
        open.push_back(at == body ? At(name).text : "");
      } else if (At(at).Is({")"}) && !open.empty()) {
        query_names_.emplace(open.back(), is_recursive ? 0 : at);
        open.pop_back();
      }
    }
  }
  bool IsQueryName(size_t at) const {
    const auto found = query_names_.find(At(at).text);
    return found != query_names_.end() && found->second < at;
  }

  // A script may fill a new table, and then give it the name of the old one.
  void ScanRename() {
    const size_t name = Skip(2, {"if", "exists"}), verb = EndOfName(name);
    if (!At(verb).Is({"rename"}) || !At(verb + 1).Is({"to"})) return;
    const std::string schema = verb == name + 1 ? schema_ : At(name).text;
    lineage_.writes.erase(TableDataset(schema, At(verb - 1).text));
    lineage_.writes.insert(TableDataset(schema, At(EndOfName(verb + 2) - 1).text));
  }

  void Add(size_t at, std::set<LineageItem>* to) const {
    const ScriptToken& first = At(at);
    if (first.kind == ScriptToken::Kind::kString) to->insert({"path", first.text});
    if (!first.is_name() || first.Is({"stdin", "stdout", "select", "rows", "information_schema"}) ||
        first.text.starts_with("pg_"))
      return;
    if (At(at + 1).Is({"."})) {
      if (At(at + 2).is_name()) to->insert(TableDataset(first.text, At(at + 2).text));
    } else if (!IsQueryName(at) && !temporary_.contains(first.text)) {
      lineage_.is_partial |= has_several_schemas_;
      if (!has_several_schemas_) to->insert(TableDataset(schema_, first.text));
    }
  }

  void ScanTarget(size_t at) {
    const ScriptToken& word = At(at);
    const size_t name = Skip(at + 1, {"table", "only", "directory", "materialized", "view", "concurrently"});
    if (word.Is({"into"}) && At(name).Is({"temp", "temporary"}) && !At(at - 1).Is({"insert"})) {
      temporary_.insert(At(Skip(name + 1, {"table"})).text);
    } else if ((word.Is({"into"}) && !At(name + 1).Is({"buckets"})) ||
               (word.Is({"overwrite"}) && At(at + 1).Is({"table", "directory"})) ||
               (word.Is({"from"}) && At(at - 1).Is({"delete"})) ||
               (word.Is({"update"}) && (at == 0 || At(at - 1).Is({"(", ")"}))) ||
               (At(0).Is({"truncate", "refresh"}) && (at == 0 || word.Is({","})))) {
      Add(name, &lineage_.writes);
    } else if (at == 0 && word.Is({"create"})) {
      ScanCreate();
    } else if (At(0).Is({"copy"}) && levels_.size() == 1 && word.Is({"from", "to"})) {
      Add(1, word.Is({"from"}) ? &lineage_.writes : &lineage_.reads);
      Add(at + 1, word.Is({"from"}) ? &lineage_.reads : &lineage_.writes);
    }
  }

  void ScanCreate() {
    const size_t modifier = Skip(1, {"or", "replace"});
    const size_t noun = Skip(modifier, {"temp", "temporary", "unlogged", "materialized"});
    const size_t name = Skip(noun + 1, {"if", "not", "exists"});
    if (At(modifier).Is({"temp", "temporary"})) {
      temporary_.insert(At(name).text);
    } else if (At(noun).Is({"table"}) && At(EndOfName(name)).Is({"as", "stored", "row"})) {
      Add(name, &lineage_.writes);
    }
  }

  void ScanSource(size_t at) {
    const ScriptToken& word = At(at);
    if (word.Is({")"}) && levels_.size() > 1) levels_.pop_back();
    if (word.Is({"("})) levels_.push_back({.is_query = At(at + 1).Is({"select", "with", "from", "insert", "update", "delete"})});
    if (word.Is({"inpath"}) && !At(at - 1).Is({"local"})) Add(at + 1, &lineage_.reads);
    Level& level = levels_.back();
    if (word.Is({"select", "where", "group", "order", "having", "window", "limit", "set", "returning", "view", "insert", "by",
                 "[", "values"}))
      level.is_in_from = false;
    const bool begins_list = level.is_query && ((word.Is({"from"}) && !At(at - 1).Is({"delete", "distinct"})) ||
                                                (word.Is({"using"}) && At(0).Is({"merge", "delete"})));
    if (begins_list) level.is_in_from = true;
    const bool is_table_query = word.Is({"table"}) && !At(at - 1).Is({"into", "overwrite"}) &&
                                (At(0).Is({"insert"}) || At(at - 1).Is({"(", "as", "all", "union"}));
    if (!begins_list && !is_table_query && !word.Is({"join"}) && !(level.is_in_from && word.Is({","}))) return;
    const size_t name = Skip(at + 1, {"only", "lateral"});
    const bool is_call = At(EndOfName(name)).Is({"("});
    if (!is_call) Add(name, &lineage_.reads);
    if (is_call && At(name).text.starts_with("read_") && !At(name + 2).is_name()) Add(name + 2, &lineage_.reads);
  }

  Lineage& lineage_;
  const ScriptToken nothing_;
  std::string schema_;
  bool has_several_schemas_ = false;
  std::set<std::string> temporary_;
  // With the position from which each is known.
  std::map<std::string, size_t> query_names_;
  TokenList tokens_;
  std::vector<Level> levels_;
};

void AddQueryLineage(std::string_view script, const text::SqlSyntax& syntax, Lineage* lineage) {
  SqlLineageScanner scanner(lineage);
  ForEachStatement(script, syntax, [&scanner](TokenList statement) { scanner.Scan(std::move(statement)); });
}

}  // namespace

LineageItem TableDataset(std::string_view schema, std::string_view table) {
  const bool is_public = schema.empty() || schema == "default";
  return {"table", FormatSql("{}.{}", SqlName(is_public ? "public" : schema), SqlName(table))};
}

LineageItem TableDataset(std::string_view written) {
  const text::QualifiedTableName name = text::SplitQualifiedName(written, text::UnquotedName::kLowerCase);
  return TableDataset(name.schema.value_or(""), name.table);
}

void AddSqlLineage(std::string_view script, Lineage* lineage) { AddQueryLineage(script, text::kPostgresSyntax, lineage); }

void AddHiveLineage(std::string_view script, Lineage* lineage) { AddQueryLineage(script, text::kHiveSyntax, lineage); }

void AddPigLineage(std::string_view script, Lineage* lineage) {
  ForEachStatement(script, text::kHiveSyntax, [lineage](const TokenList& tokens) {
    const bool is_table = std::ranges::any_of(tokens, [](const ScriptToken& one) {
      return one.Is({"hcatloader", "hcatstorer"});
    });
    for (size_t at = 1; at < tokens.size(); ++at) {
      if (tokens[at].kind != ScriptToken::Kind::kString || !tokens[at - 1].Is({"load", "into"})) continue;
      std::set<LineageItem>& to = tokens[at - 1].Is({"load"}) ? lineage->reads : lineage->writes;
      to.insert(is_table ? TableDataset(tokens[at].text) : LineageItem{"path", tokens[at].text});
    }
  });
}

}  // namespace tusk::flow
