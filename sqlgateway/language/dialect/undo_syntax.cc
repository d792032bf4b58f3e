#include "sqlgateway/language/dialect/undo_syntax.h"

#include <algorithm>
#include <array>
#include <span>
#include <utility>

#include "common/text/sql_template.h"
#include "sqlgateway/language/dialect/scanner.h"

namespace tusk::sql::dialect {
namespace {

// In the order of Undo::Kind.
constexpr std::array<std::string_view, 6> kUndoOptions{
    "tusk.undrop", "tusk.restore_version", "tusk.restore_time", "tusk.restore_directory", "tusk.restore_schema", "tusk.purge"};

// The tokens of one statement. Keywords are taken from both ends, and the name remains.
class UndoText {
 public:
  UndoText(std::string_view text, std::span<const Token> tokens) : text_(text), words_(text), rest_(tokens) {}

  // What is incomplete is not respelled, so that the parser reports it.
  std::optional<std::string> Respelled() {
    if (TakeFirst("purge")) return TakeFirst("dropped") && rest_.empty() ? AsVacuum(Undo::Kind::kPurge, "") : std::nullopt;
    if (TakeFirst("undrop")) {
      if (TakeFirst("materialized"))
        return TakeFirst("view") ? AsVacuum(Undo::Kind::kUndrop, "'materialized view'") : std::nullopt;
      for (const char* noun : {"table", "view", "sequence", "schema"}) {
        if (TakeFirst(noun)) return AsVacuum(Undo::Kind::kUndrop, FormatSql("{}", SqlString(noun)));
      }
      return std::nullopt;
    }
    if (!TakeFirst("restore") || rest_.size() < 2) return std::nullopt;
    if (auto of_schema = RestoreSchemaAsVacuum()) return of_schema;
    TakeFirst("table");
    const std::string_view argument = words_.TextOf(rest_.back());
    rest_ = rest_.first(rest_.size() - 1);
    if (TakeLast("from")) return AsVacuum(Undo::Kind::kRestoreDirectory, argument);
    if (!TakeLast("of") || !TakeLast("as")) return std::nullopt;
    const bool is_version = TakeLast("version");
    if (!is_version && !TakeLast("timestamp")) return std::nullopt;
    TakeLast("to");
    return AsVacuum(is_version ? Undo::Kind::kRestoreVersion : Undo::Kind::kRestoreTime, argument);
  }

 private:
  // A table may be named schema, too, but its statements have other lengths or words.
  std::optional<std::string> RestoreSchemaAsVacuum() const {
    const bool has_original = rest_.size() == 6 && words_.Is(rest_[4], "originally");
    if ((rest_.size() != 4 && !has_original) || !words_.Is(rest_[0], "schema") || !words_.Is(rest_[2], "from"))
      return std::nullopt;
    const Sql vacuum("VACUUM ({} {}) {}", SqlName(kUndoOptions[static_cast<size_t>(Undo::Kind::kRestoreSchema)]),
                     RawSql(words_.TextOf(rest_[3])), RawSql(words_.TextOf(rest_[1])));
    return has_original ? FormatSql("{}, {}", vacuum, RawSql(words_.TextOf(rest_[5]))) : vacuum.sql();
  }

  bool TakeFirst(std::string_view word) {
    if (rest_.empty() || !words_.Is(rest_.front(), word)) return false;
    rest_ = rest_.subspan(1);
    return true;
  }

  bool TakeLast(std::string_view word) {
    if (rest_.empty() || !words_.Is(rest_.back(), word)) return false;
    rest_ = rest_.first(rest_.size() - 1);
    return true;
  }

  std::optional<std::string> AsVacuum(Undo::Kind kind, std::string_view argument) const {
    const std::string_view name = rest_.empty() ? "" : text_.substr(rest_.front().begin, rest_.back().end - rest_.front().begin);
    return FormatSql("VACUUM ({} {}) {}", SqlName(kUndoOptions[static_cast<size_t>(kind)]), RawSql(argument), RawSql(name));
  }

  const std::string_view text_;
  const Scanner words_;
  std::span<const Token> rest_;
};

}  // namespace

void RespellUndo(std::string_view text, std::vector<TextEdit>* edits) {
  Scanner scanner(text);
  for (Token token = scanner.Next(); token.kind != Token::Kind::kEnd; token = scanner.Next()) {
    const bool is_undo = scanner.Is(token, "undrop") || scanner.Is(token, "restore") || scanner.Is(token, "purge");
    std::vector<Token> tokens;
    for (; token.kind != Token::Kind::kEnd && scanner.TextOf(token) != ";"; token = scanner.Next()) {
      if (is_undo) tokens.push_back(token);
    }
    std::optional<std::string> respelled = UndoText(text, tokens).Respelled();
    if (!respelled) continue;
    const auto next = std::ranges::lower_bound(*edits, tokens.front().begin, {}, &TextEdit::begin);
    if (next == edits->end() || next->begin >= tokens.back().end)
      edits->insert(next, {tokens.front().begin, tokens.back().end, *std::move(respelled)});
  }
}

std::optional<TranslatedStatement> UndoStatement(const PgQuery__VacuumStmt& statement, TranslationContext* context) {
  Maintain maintain{.vacuum = true, .options = OptionsOf(List(statement.n_options, statement.options))};
  const std::optional<Undo> undo = UndoOf(maintain);
  if (!undo || statement.is_vacuumcmd == 0) return std::nullopt;
  if (undo->kind == Undo::Kind::kPurge) return TranslatedStatement{"PURGE", std::move(maintain)};
  const char* const tag = undo->kind == Undo::Kind::kUndrop ? "UNDROP" : "RESTORE";
  const bool has_original = undo->kind == Undo::Kind::kRestoreSchema && statement.n_rels == 2;
  if ((statement.n_rels == 1 || has_original) && statement.rels[0]->vacuum_relation->n_va_cols == 0) {
    for (size_t i = 0; i < statement.n_rels; ++i)
      maintain.tables.push_back(NameOf(*statement.rels[i]->vacuum_relation->relation));
  } else {
    context->Refuse(sqlstate::kSyntaxError, std::string(tag) + " takes one name");
  }
  return TranslatedStatement{tag, std::move(maintain)};
}

std::optional<Undo> UndoOf(const Maintain& maintain) {
  if (maintain.options.size() != 1) return std::nullopt;
  const auto* const option = std::ranges::find(kUndoOptions, maintain.options[0].first);
  if (option == kUndoOptions.end()) return std::nullopt;
  return Undo{static_cast<Undo::Kind>(option - kUndoOptions.begin()), maintain.tables.empty() ? Name() : maintain.tables[0],
              maintain.options[0].second, maintain.tables.empty() ? Name() : maintain.tables.back()};
}

}  // namespace tusk::sql::dialect
