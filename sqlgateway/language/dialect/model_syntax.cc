#include "sqlgateway/language/dialect/model_syntax.h"

#include <algorithm>
#include <tuple>
#include <utility>

#include "common/base/try.h"
#include "common/text/ascii.h"
#include "common/text/sql_template.h"
#include "sqlgateway/language/dialect/scanner.h"
#include "sqlgateway/language/dialect/writer.h"

namespace tusk::sql::dialect {
namespace {

// The tokens of one statement. A name in backquotes is one kQuotedName.
class ModelTokens {
 public:
  // Reads from `begin` up to a semicolon.
  ModelTokens(std::string_view text, size_t begin) : text_(text), next_(begin) {
    while (true) {
      const Token token = Scan();
      if (token.kind == Token::Kind::kEnd || TextOf(token) == ";") {
        end_ = token.begin;
        return;
      }
      tokens_.push_back(token);
    }
  }

  size_t size() const { return tokens_.size(); }
  size_t next_statement() const { return next_; }
  Token At(size_t i) const { return i < tokens_.size() ? tokens_[i] : Token{Token::Kind::kEnd, end_, end_}; }
  std::string_view TextAt(size_t i) const { return TextOf(At(i)); }
  // Returns the text from the token `first` up to the one before `end`.
  std::string_view Between(size_t first, size_t end) const {
    return first < end ? text_.substr(At(first).begin, At(end - 1).end - At(first).begin) : std::string_view();
  }
  bool Is(size_t i, std::string_view word) const { return text::EqualsIgnoreCase(TextAt(i), word); }
  bool IsName(size_t i) const { return At(i).kind == Token::Kind::kWord || At(i).kind == Token::Kind::kQuotedName; }
  bool IsBackquoted(size_t i) const { return IsName(i) && TextAt(i).starts_with('`'); }
  bool EndsItem(size_t i) const { return Is(i, ",") || Is(i, ")"); }
  // CREATE TABLE ml.runs (model text) has no call.
  bool BeginsMlCall(size_t i) const {
    if (i == 0 || !Is(i, "ml") || !Is(i + 1, ".") || !IsName(i + 2) || !Is(i + 3, "(")) return false;
    return !Is(i - 1, "table") && !Is(i - 1, "exists") && !Is(i - 1, "function") && !Is(i - 1, "type");
  }

  // Returns the token after a name with its qualifiers, or `i` if no name begins there.
  size_t EndOfName(size_t i) const {
    if (!IsName(i)) return i;
    while (Is(i + 1, ".") && IsName(i + 2)) i += 2;
    return i + 1;
  }
  // Returns the content of a plain string or of a name in double quotes.
  std::optional<std::string> Unquoted(size_t i) const {
    const std::string_view quoted = TextAt(i);
    if (quoted.size() < 2 || (quoted[0] != '\'' && quoted[0] != '"')) return std::nullopt;
    std::string content;
    for (size_t at = 1; at < quoted.size(); ++at) {
      if (quoted[at] == quoted[0]) {
        if (++at == quoted.size()) return content;
        if (quoted[at] != quoted[0]) return std::nullopt;
      }
      content += quoted[at];
    }
    return std::nullopt;
  }
  // As in Hive, the letter case of a name in backquotes does not count.
  std::string NameAt(size_t i) const {
    if (IsBackquoted(i)) return text::ToLower(TextAt(i).substr(1, TextAt(i).size() - 2));
    return Unquoted(i).value_or(text::ToLower(TextAt(i)));
  }

  Status Unexpected(size_t i, std::string hint) const {
    const std::string where = i < size() ? "at or near \"" + std::string(TextAt(i)) + "\"" : "at end of input";
    return ToStatus({std::string(sqlstate::kSyntaxError),
                     "syntax error " + where,
                     {},
                     std::move(hint),
                     PositionOf(text_, static_cast<int>(At(i).begin))});
  }

 private:
  std::string_view TextOf(const Token& token) const { return text_.substr(token.begin, token.end - token.begin); }

  // PostgreSQL's scanner takes a backquote for a part of an operator.
  Token Scan() {
    Token token = Scanner(text_.substr(next_)).Next();
    token.begin += next_;
    token.end += next_;
    const size_t quote = token.kind == Token::Kind::kOperator ? TextOf(token).find('`') : std::string_view::npos;
    if (quote == 0) {
      const size_t closing = text_.find('`', token.begin + 1);
      if (closing != std::string_view::npos) token = {Token::Kind::kQuotedName, token.begin, closing + 1};
    } else if (quote != std::string_view::npos) {
      token.end = token.begin + quote;
    }
    next_ = token.end;
    return token;
  }

  const std::string_view text_;
  size_t next_ = 0, end_ = 0;
  std::vector<Token> tokens_;
};

// Counts the characters before places that only move forward.
class CharacterCounter {
 public:
  explicit CharacterCounter(std::string_view text) : text_(text) {}
  size_t Before(size_t byte) {
    for (; bytes_ < byte; ++bytes_) characters_ += (text_[bytes_] & 0xC0) != 0x80 ? 1 : 0;
    return characters_;
  }

 private:
  const std::string_view text_;
  size_t bytes_ = 0, characters_ = 0;
};

// Returns the token after CREATE [OR REPLACE] MODEL, or 0.
size_t EndOfCreateModel(const ModelTokens& tokens) {
  const size_t noun = tokens.Is(1, "or") && tokens.Is(2, "replace") ? 3 : 1;
  return tokens.Is(0, "create") && tokens.Is(noun, "model") ? noun + 1 : 0;
}

class CreateModelReader {
 public:
  CreateModelReader(const ModelTokens& tokens, CharacterCounter& characters) : tokens_(tokens), characters_(characters) {}

  Result<CreateModelClauses> Read() {
    at_ = EndOfCreateModel(tokens_);
    if (at_ == 0) return Unexpected();
    clauses_.replaces = tokens_.Is(1, "or");
    if (tokens_.Is(at_, "if") && tokens_.Is(at_ + 1, "not") && tokens_.Is(at_ + 2, "exists")) {
      if (clauses_.replaces) return tokens_.Unexpected(at_, "Write either OR REPLACE or IF NOT EXISTS.");
      at_ += 3;
    }
    if (!tokens_.IsName(at_)) return Unexpected();
    end_of_name_ = at_ = tokens_.EndOfName(at_);
    if (Take("transform")) TUSK_TRY(ReadList(&CreateModelReader::ReadTransformItem, &clauses_.transform_text));
    if (Take("options")) TUSK_TRY(ReadList(&CreateModelReader::ReadOption, &clauses_.options_text));
    if (!tokens_.Is(at_, "as")) return Unexpected();
    clauses_.query_text = tokens_.Between(at_ + 1, tokens_.size());
    return std::move(clauses_);
  }
  // These are the indexes of two tokens, after Read.
  size_t end_of_name() const { return end_of_name_; }
  size_t as() const { return at_; }

 private:
  Status Unexpected() const {
    return tokens_.Unexpected(
        at_, "Write CREATE MODEL name [TRANSFORM (expression AS name, ...)] OPTIONS (name = value, ...) AS query.");
  }
  bool Take(std::string_view word) { return tokens_.Is(at_, word) && (++at_, true); }
  size_t Position() { return characters_.Before(tokens_.At(at_).begin) + 1; }

  Status ReadList(Status (CreateModelReader::*read_item)(), std::string* text) {
    constexpr size_t kMaxItems = 10'000;
    if (!Take("(")) return Unexpected();
    const size_t first = at_;
    size_t items = 0;
    do {
      if (++items > kMaxItems) return Refuse(sqlstate::kTooComplex, "TRANSFORM and OPTIONS can have at most 10000 items");
      TUSK_TRY((this->*read_item)());
    } while (Take(","));
    *text = tokens_.Between(first, at_);
    return Take(")") ? OkStatus() : Unexpected();
  }

  Status ReadTransformItem() {
    CreateModelClauses::TransformItem& item = clauses_.transform.emplace_back();
    item.position = Position();
    if (Take("*")) return Take("except") ? ReadExceptions(&item.exceptions) : OkStatus();
    const size_t first = at_;
    for (size_t depth = 0; depth > 0 || !tokens_.EndsItem(at_); ++at_) {
      if (at_ == tokens_.size() || (depth == 0 && tokens_.Is(at_, "]"))) return Unexpected();
      if (tokens_.At(at_).kind == Token::Kind::kParameter)
        return tokens_.Unexpected(at_, "TRANSFORM is stored, so write the value.");
      if (tokens_.Is(at_, "(") || tokens_.Is(at_, "[")) ++depth;
      if (tokens_.Is(at_, ")") || tokens_.Is(at_, "]")) --depth;
    }
    item.text = tokens_.Between(first, at_);
    for (size_t i = first; i < at_; ++i) {
      if (!tokens_.IsBackquoted(i)) continue;
      if (tokens_.TextAt(i).find('"') != std::string_view::npos)
        return tokens_.Unexpected(i, "Write this name in double quotes.");
      item.text.replace(tokens_.At(i).begin - tokens_.At(first).begin, tokens_.TextAt(i).size(), '"' + tokens_.NameAt(i) + '"');
    }
    return item.text.empty() ? Unexpected() : OkStatus();
  }

  Status ReadExceptions(std::vector<std::string>* names) {
    if (!Take("(")) return Unexpected();
    do {
      if (!tokens_.IsName(at_)) return Unexpected();
      names->push_back(tokens_.NameAt(at_++));
    } while (Take(","));
    return Take(")") ? OkStatus() : Unexpected();
  }

  Status ReadOption() {
    if (!tokens_.IsName(at_)) return Unexpected();
    CreateModelClauses::Option& option = clauses_.options.emplace_back();
    option.position = Position();
    option.name = text::ToLower(tokens_.NameAt(at_++));
    if (!Take("=")) return Unexpected();
    if (tokens_.Is(at_ + 1, "[")) Take("array");
    option.is_list = Take("[");
    if (option.is_list && Take("]")) return OkStatus();
    do TUSK_TRY(ReadOptionValue(&option));
    while (option.is_list && Take(","));
    return !option.is_list || Take("]") ? OkStatus() : Unexpected();
  }

  // BigQuery's strings may be in double quotes.
  Status ReadOptionValue(CreateModelClauses::Option* option) {
    const std::string sign = Take("-") ? "-" : "";
    std::optional<std::string> value = sign.empty() ? tokens_.Unquoted(at_) : std::nullopt;
    if (tokens_.At(at_).kind == Token::Kind::kNumber) value = sign + std::string(tokens_.TextAt(at_));
    if (sign.empty() && (tokens_.Is(at_, "true") || tokens_.Is(at_, "false"))) value = text::ToLower(tokens_.TextAt(at_));
    if (option->is_list && tokens_.Is(at_, "("))
      return ToStatus({std::string(sqlstate::kNotSupported),
                       "option \"" + option->name + "\" with a list of pairs is not supported",
                       {},
                       {},
                       option->position});
    if (!value)
      return tokens_.Unexpected(
          at_, "The option " + option->name + " takes a string, a number, TRUE, FALSE, or a list of them in brackets.");
    option->values.push_back(std::move(*value));
    ++at_;
    return OkStatus();
  }

  const ModelTokens& tokens_;
  CharacterCounter& characters_;
  CreateModelClauses clauses_;
  size_t at_ = 0, end_of_name_ = 0;
};

// Only statements that PostgreSQL's parser refuses are respelled, so the users' own schema or alias named ml keeps its meaning.
class ModelRespeller {
 public:
  ModelRespeller(const ModelTokens& tokens, std::vector<TextEdit>* edits) : tokens_(tokens), edits_(*edits) {}

  Status Run(CharacterCounter& characters, size_t offset) {
    if (const size_t end_of_verb = EndOfCreateModel(tokens_); end_of_verb > 0) {
      const size_t position = offset + characters.Before(tokens_.At(0).begin);
      CreateModelReader reader(tokens_, characters);
      TUSK_TRY(reader.Read().status());
      Replace(1, end_of_verb, "TABLE ");
      RespellTokens(end_of_verb, reader.end_of_name());
      Replace(reader.end_of_name(), reader.as() + 1,
              " WITH (\"" + std::string(kCreateModelOption) + "\" = " + std::to_string(position) + ") AS ");
      RespellTokens(reader.as() + 1, tokens_.size());
      return OkStatus();
    }
    const bool is_drop = tokens_.Is(0, "drop") && tokens_.Is(1, "model");
    bool is_ml = is_drop;
    for (size_t i = 0; i < tokens_.size() && !is_ml; ++i) is_ml = tokens_.BeginsMlCall(i);
    if (!is_ml || SyntaxTree::Parse(std::string(tokens_.Between(0, tokens_.size()))).ok()) return OkStatus();
    if (is_drop) Replace(1, 2, "TABLE ");
    RespellTokens(0, tokens_.size());
    return OkStatus();
  }

 private:
  // What an open parenthesis or bracket belongs to, and the first token of its current item.
  struct Group {
    enum class Kind : uint8_t { kOther, kCall, kStruct };
    Kind kind = Kind::kOther;
    size_t item = 0;
  };

  void Replace(size_t first, size_t end, std::string text) {
    edits_.push_back({tokens_.At(first).begin, tokens_.At(end - 1).end, std::move(text)});
  }
  void Insert(size_t byte, std::string text) { edits_.push_back({byte, byte, std::move(text)}); }

  void RespellTokens(size_t first, size_t end) {
    std::vector<Group> open(1);
    for (size_t i = first; i < end; ++i) {
      const Group group = open.back();
      if (group.kind == Group::Kind::kCall && i == group.item) RespellArgument(i);
      if (tokens_.IsBackquoted(i)) {
        Replace(i, i + 1, QualifiedName(tokens_.NameAt(i)));
      } else if (tokens_.Is(i, "(") || tokens_.Is(i, "[")) {
        const bool is_call = i >= 3 && tokens_.BeginsMlCall(i - 3);
        const bool is_struct = group.kind == Group::Kind::kCall && i == group.item + 1 && tokens_.Is(group.item, "struct");
        open.push_back({is_call ? Group::Kind::kCall : is_struct ? Group::Kind::kStruct : Group::Kind::kOther, i + 1});
      } else if (tokens_.Is(i, ")") || tokens_.Is(i, "]")) {
        if (open.size() > 1) open.pop_back();
      } else if (tokens_.Is(i, ",")) {
        open.back().item = i + 1;
      } else if (group.kind == Group::Kind::kStruct && i > group.item && tokens_.Is(i, "as") && tokens_.IsName(i + 1) &&
                 tokens_.EndsItem(i + 2)) {
        Insert(tokens_.At(group.item).begin, FormatSql("{} => ", ShortSqlName(tokens_.NameAt(i + 1))));
        Replace(i, i + 2, "");
        ++i;
      }
    }
  }

  void RespellArgument(size_t i) {
    if (tokens_.Is(i, "[")) return Replace(i, i + 1, "ARRAY[");
    const bool is_model = tokens_.Is(i, "model") && !tokens_.Is(i + 1, "isnull") && !tokens_.Is(i + 1, "notnull");
    if (!is_model && !tokens_.Is(i, "table")) return;
    const size_t end = tokens_.EndOfName(i + 1);
    if (end == i + 1 || !tokens_.EndsItem(end)) return;
    Replace(i, i + 1, is_model ? "model => (TABLE " : "(TABLE ");
    Insert(tokens_.At(end - 1).end, ")");
  }

  // A version, as in `m@2026-05-01 12:00:00.5`, may have a dot of its own.
  static std::string QualifiedName(std::string_view name) {
    std::string written = " ";
    const size_t version = name.find('@');
    size_t begin = 0;
    for (size_t dot = name.find('.'); dot < version; dot = name.find('.', begin)) {
      written += FormatSql("{}.", ShortSqlName(name.substr(begin, dot - begin)));
      begin = dot + 1;
    }
    return FormatSql("{}{} ", RawSql(written), ShortSqlName(name.substr(begin)));
  }

  const ModelTokens& tokens_;
  std::vector<TextEdit>& edits_;
};

}  // namespace

Result<std::vector<TextEdit>> RespellModelSyntax(std::string_view text, size_t offset) {
  std::vector<TextEdit> edits;
  CharacterCounter characters(text);
  for (size_t begin = 0; begin < text.size();) {
    const ModelTokens tokens(text, begin);
    TUSK_TRY(ModelRespeller(tokens, &edits).Run(characters, offset));
    begin = tokens.next_statement();
  }
  std::ranges::stable_sort(edits, {}, [](const TextEdit& edit) { return std::tie(edit.begin, edit.end); });
  return edits;
}

Result<CreateModelClauses> ReadCreateModel(std::string_view statement) {
  CharacterCounter characters(statement);
  return CreateModelReader(ModelTokens(statement, 0), characters).Read();
}

bool IsDropModel(std::string_view statement) {
  Scanner scanner(statement);
  return scanner.Is(scanner.Next(), "drop") && scanner.Is(scanner.Next(), "model");
}

std::string_view MlFunctionName(const PgQuery__FuncCall& call) {
  return call.n_funcname == 2 && StringOf(call.funcname[0]) == "ml" ? StringOf(call.funcname[1]) : std::string_view();
}

const PgQuery__RangeVar* ModelArgumentOf(const PgQuery__FuncCall& call) {
  if (MlFunctionName(call).empty() || call.n_args == 0 || call.args[0]->node_case != PG_QUERY__NODE__NODE_NAMED_ARG_EXPR)
    return nullptr;
  const PgQuery__NamedArgExpr& argument = *call.args[0]->named_arg_expr;
  if (std::string_view(argument.name) != "model" || argument.arg->node_case != PG_QUERY__NODE__NODE_SUB_LINK) return nullptr;
  const PgQuery__SelectStmt& select = *argument.arg->sub_link->subselect->select_stmt;
  if (select.n_from_clause != 1 || select.from_clause[0]->node_case != PG_QUERY__NODE__NODE_RANGE_VAR ||
      select.n_target_list != 1)
    return nullptr;
  const Node& target = *select.target_list[0]->res_target->val;
  const bool is_star = target.node_case == PG_QUERY__NODE__NODE_COLUMN_REF && StringOf(target.column_ref->fields[0]).empty();
  return is_star ? select.from_clause[0]->range_var : nullptr;
}

const PgQuery__FuncCall* OnlyCallOf(const PgQuery__RangeFunction& range) {
  const Node* const function = range.n_functions == 1 ? range.functions[0]->list->items[0] : nullptr;
  return function != nullptr && function->node_case == PG_QUERY__NODE__NODE_FUNC_CALL ? function->func_call : nullptr;
}

}  // namespace tusk::sql::dialect
