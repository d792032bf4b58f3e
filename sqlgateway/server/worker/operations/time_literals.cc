#include "sqlgateway/server/worker/operations/time_literals.h"

#include <algorithm>
#include <map>
#include <utility>
#include <vector>

#include "common/base/try.h"
#include "common/text/sql_template.h"
#include "sqlgateway/execution/warehouse/names/analysis.h"
#include "sqlgateway/execution/warehouse/rows/write_rows.h"
#include "sqlgateway/language/dialect/scanner.h"
#include "sqlgateway/language/dialect/writer.h"
#include "sqlgateway/server/worker/session_time.h"

namespace tusk::sql::worker {
namespace {

// A quoted literal, and the type text with which it is read.
using TypedLiteral = std::pair<std::string, std::string>;

bool IsDateOrTime(const std::string& type_text) {
  namespace oid = types::oid;
  const uint32_t type = types::ParseTypeText(type_text).value_or(types::Type()).oid;
  return type == oid::kDate || type == oid::kTime || type == oid::kTimeTz || type == oid::kTimestamp || type == oid::kTimestampTz;
}

// Counts the calls tusk_input('literal', 'type') in the engine's text.
std::map<TypedLiteral, size_t> TimeLiteralsIn(std::string_view sql) {
  std::map<TypedLiteral, size_t> found;
  dialect::Scanner scanner(sql);
  for (dialect::Token token = scanner.Next(); token.kind != dialect::Token::Kind::kEnd; token = scanner.Next()) {
    if (!scanner.Is(token, "tusk_input")) continue;
    dialect::Scanner call = scanner;
    const auto next = [&call] { return std::string(call.TextOf(call.Next())); };
    const std::string open = next(), literal = next(), comma = next(), quoted_type = next();
    if (!literal.starts_with('\'') || comma != "," || !quoted_type.starts_with('\'')) continue;
    const std::string type = quoted_type.substr(1, quoted_type.size() - 2);
    if (IsDateOrTime(type)) ++found[{literal, type}];
  }
  return found;
}

// Returns where the literal stands in the text, from the last place to the first.
std::vector<size_t> PlacesOfLiteral(std::string_view text, const std::string& literal) {
  std::vector<size_t> places;
  dialect::Scanner scanner(text);
  for (dialect::Token token = scanner.Next(); token.kind != dialect::Token::Kind::kEnd; token = scanner.Next()) {
    if (scanner.TextOf(token) == literal) places.push_back(token.begin);
  }
  std::ranges::reverse(places);
  return places;
}

}  // namespace

Result<std::string> LiteralOfConstant(Work& work, const std::string& sql, const std::string& type_text) {
  // The second part of DateStyle, the order of the fields, is needed for reading.
  const std::string style = SettingOf(work.state, "datestyle").value_or("");
  SessionState with_iso{.settings = work.state.settings};
  with_iso.settings["datestyle"] = "ISO" + style.substr(std::min(style.find(','), style.size()));
  TUSK_TRY(work.engine.SetTimeZone(SessionTime(with_iso)));
  const auto rows = warehouse::ReadAllRows(work, FormatSql("SELECT tusk_output({}, {})", RawSql(sql), SqlString(type_text)));
  TUSK_TRY(work.engine.SetTimeZone(SessionTime(work.state)));
  TUSK_TRY(rows.status());
  return rows->at(0).at(0) ? text::QuoteSqlString(*(*rows)[0][0]) : "NULL";
}

Result<std::string> FreezeTimeLiterals(Work& work, std::string text, const Translator& translate) {
  if (text.find('\'') == std::string::npos) return text;
  TUSK_ASSIGN(const std::string sql, translate(text));
  const std::map<TypedLiteral, size_t> written = TimeLiteralsIn(sql);
  std::map<TypedLiteral, size_t> current = written;
  for (const auto& [typed, count] : written) {
    const auto& [literal, type] = typed;
    // Others come from the functions and views that the text uses.
    const std::vector<size_t> places = PlacesOfLiteral(text, literal);
    if (places.empty()) continue;
    TUSK_ASSIGN(const std::string frozen,
                LiteralOfConstant(work, FormatSql("tusk_input({}, {})", RawSql(literal), SqlString(type)), type));
    if (frozen == literal) continue;
    // The same characters may also stand for a string or another type. The translation shows which of the places are meant.
    for (const size_t place : places) {
      std::string changed = std::string(text).replace(place, literal.size(), frozen);
      const Result<std::string> changed_sql = translate(changed);
      if (!changed_sql.ok()) continue;
      std::map<TypedLiteral, size_t> after = TimeLiteralsIn(*changed_sql);
      if (after[{frozen, type}] <= current[{frozen, type}]) continue;
      text = std::move(changed);
      current = std::move(after);
    }
  }
  return text;
}

Result<std::string> FreezeTimeLiteralsOfQuery(Work& work, std::string query) {
  return FreezeTimeLiterals(work, std::move(query), [&work](const std::string& text) -> Result<std::string> {
    TUSK_ASSIGN(const analyzer::Analyzed analyzed, warehouse::AnalyzeText(work, text));
    const auto* const body = std::get_if<dialect::Query>(&analyzed.statement.body);
    // The engine reads the literals of a query that only its parser accepts.
    return body != nullptr && body->syntax != nullptr ? body->sql : std::string();
  });
}

}  // namespace tusk::sql::worker
