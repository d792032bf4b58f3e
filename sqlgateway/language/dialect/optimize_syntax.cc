#include "sqlgateway/language/dialect/optimize_syntax.h"

#include <algorithm>
#include <utility>

#include "common/text/sql_template.h"
#include "sqlgateway/language/dialect/scanner.h"

namespace tusk::sql::dialect {
namespace {

constexpr std::string_view kOptimizeOption = "tusk.optimize", kZOrderOption = "tusk.zorder";

// The tokens of one statement that begins with OPTIMIZE.
class OptimizeText {
 public:
  OptimizeText(std::string_view text, std::vector<Token> tokens) : text_(text), words_(text), tokens_(std::move(tokens)) {}

  // What is incomplete gets no edit, so that the parser reports it.
  void AppendEdits(std::vector<TextEdit>* edits) const {
    const size_t count = tokens_.size(), zorder = FindZOrder();
    size_t where = 1;
    while (where < zorder && !Is(where, "where")) ++where;
    const bool has_condition = where + 1 < zorder, has_columns = zorder + 2 < count;
    std::string_view condition;
    if (has_condition) condition = text_.substr(tokens_[where + 1].begin, tokens_[zorder - 1].end - tokens_[where + 1].begin);
    std::string options = FormatSql("{} {}", SqlName(kOptimizeOption), SqlString(condition));
    if (has_columns) options += FormatSql(", {}", SqlName(kZOrderOption));
    edits->push_back({tokens_[0].begin, tokens_[Is(1, "table") ? 1 : 0].end, FormatSql("VACUUM ({})", RawSql(options))});
    if (has_condition) edits->push_back({tokens_[where].begin, tokens_[zorder - 1].end, " "});
    if (!has_columns) return;
    const bool has_parentheses = words_.TextOf(tokens_[zorder + 2]) == "(";
    edits->push_back({tokens_[zorder].begin, tokens_[zorder + 1].end, has_parentheses ? " " : "("});
    const Token& last = tokens_.back();
    if (!has_parentheses) edits->push_back({last.begin, last.end, std::string(words_.TextOf(last)) + ")"});
  }

 private:
  bool Is(size_t index, std::string_view word) const { return index < tokens_.size() && words_.Is(tokens_[index], word); }

  size_t FindZOrder() const {
    size_t index = 1;
    while (index < tokens_.size() && !(Is(index, "zorder") && Is(index + 1, "by"))) ++index;
    return index;
  }

  const std::string_view text_;
  const Scanner words_;
  const std::vector<Token> tokens_;
};

}  // namespace

void RespellOptimize(std::string_view text, std::vector<TextEdit>* edits) {
  Scanner scanner(text);
  std::vector<TextEdit> all;
  auto earlier = edits->begin();
  for (Token token = scanner.Next(); token.kind != Token::Kind::kEnd; token = scanner.Next()) {
    const bool is_optimize = scanner.Is(token, "optimize");
    std::vector<Token> tokens;
    for (; token.kind != Token::Kind::kEnd && scanner.TextOf(token) != ";"; token = scanner.Next()) {
      if (is_optimize) tokens.push_back(token);
    }
    if (!is_optimize) continue;
    for (; earlier != edits->end() && earlier->begin <= tokens.back().end; ++earlier) {
      if (earlier->begin < tokens.front().begin) all.push_back(std::move(*earlier));
    }
    OptimizeText(text, std::move(tokens)).AppendEdits(&all);
  }
  all.insert(all.end(), earlier, edits->end());
  *edits = std::move(all);
}

bool IsOptimize(const PgQuery__VacuumStmt& statement) {
  return statement.is_vacuumcmd != 0 && statement.n_options > 0 && statement.options[0]->def_elem->defname == kOptimizeOption;
}

TranslatedStatement OptimizeStatement(const PgQuery__VacuumStmt& statement, TranslationContext* context) {
  const Options options = OptionsOf(List(statement.n_options, statement.options));
  Maintain maintain{.vacuum = true, .options = {options[0]}};
  const bool has_zorder = options.size() > 1;
  if (statement.n_rels != 1 || has_zorder != (statement.rels[0]->vacuum_relation->n_va_cols > 0)) {
    context->Refuse(sqlstate::kSyntaxError,
                    "OPTIMIZE takes one table: OPTIMIZE table [WHERE condition] [ZORDER BY (column, ...)]");
    return {"OPTIMIZE", std::move(maintain)};
  }
  const PgQuery__VacuumRelation& table = *statement.rels[0]->vacuum_relation;
  maintain.tables = {NameOf(*table.relation)};
  for (std::string& column : StringsOf(List(table.n_va_cols, table.va_cols)))
    maintain.options.emplace_back(kZOrderOption, std::move(column));
  return {"OPTIMIZE", std::move(maintain)};
}

std::optional<Optimize> OptimizeOf(const Maintain& maintain) {
  if (maintain.options.empty() || maintain.options[0].first != kOptimizeOption) return std::nullopt;
  Optimize optimize{.table = maintain.tables.at(0), .where = maintain.options[0].second};
  for (size_t i = 1; i < maintain.options.size(); ++i) optimize.zorder_columns.push_back(maintain.options[i].second);
  return optimize;
}

}  // namespace tusk::sql::dialect
