#include "sqlgateway/views/view_queries.h"

#include <array>
#include <ctime>
#include <utility>

#include "common/base/try.h"
#include "common/text/delimited.h"
#include "common/text/sql_template.h"
#include "sqlgateway/execution/warehouse/names/analysis.h"
#include "sqlgateway/execution/warehouse/properties/field_properties.h"
#include "sqlgateway/language/dialect/parse.h"
#include "sqlgateway/language/dialect/scanner.h"

namespace tusk::sql::views {
namespace {

Result<dialect::Statement> ParseViewQuery(const std::string& text) {
  TUSK_ASSIGN(std::vector<dialect::Statement> parsed, dialect::Parse(text, {}));
  if (parsed.size() != 1) return Refuse(sqlstate::kSyntaxError, "one statement is expected here");
  return std::move(parsed.front());
}

// The client has not sent the text that a position would refer to.
Status WithoutPosition(const Status& status) {
  SqlError error = FromStatus(status);
  return std::exchange(error.position, 0) == 0 ? status : ToStatus(error);
}

std::string ClockLiteral(int64_t time_ms) {
  const time_t seconds = time_ms / 1000;
  tm parts{};
  std::array<char, 40> text{};
  std::strftime(text.data(), text.size(), "%F %T.", ::gmtime_r(&seconds, &parts));
  return FormatSql("CAST({} AS timestamptz)", SqlString(text.data() + std::to_string(1000 + time_ms % 1000).substr(1) + "+00"));
}

}  // namespace

std::string ReplaceCalls(const std::string& text, std::string_view function, const std::string& replacement) {
  constexpr std::string_view kNoArguments = "()";
  if (text.find(function) == std::string::npos) return text;
  std::string replaced;
  size_t copied = 0;
  dialect::Scanner scanner(text);
  for (dialect::Token token = scanner.Next(); token.kind != dialect::Token::Kind::kEnd; token = scanner.Next()) {
    if (scanner.TextOf(token) != function || text.compare(token.end, kNoArguments.size(), kNoArguments) != 0) continue;
    replaced.append(text, copied, token.begin - copied).append(replacement);
    copied = token.end + kNoArguments.size();
  }
  return replaced.append(text, copied);
}

void ViewQueries::SetClock(int64_t earlier_ms, int64_t now_ms) {
  earlier_ms_ = earlier_ms;
  now_ms_ = now_ms;
}

ViewQueries::ViewQueries(warehouse::Context& context)
    : TemporaryTables(context), stored_(warehouse::MakeAnalyzerCatalog(context.names)) {}

void ViewQueries::UseJobs(RunnerForBytes runner_for, std::string scratch) {
  runner_for_ = std::move(runner_for);
  staged_.emplace(context(), std::move(scratch));
}

Result<KeptRows> ViewQueries::StoreBy(const std::string& select, const warehouse::WriteRunner& writer) {
  if (runner_ && staged_) {
    TUSK_ASSIGN(std::optional<KeptRows> staged, staged_->Write(select, writer));
    if (staged) return std::move(*staged);
  }
  TUSK_ASSIGN(std::string table, Keep(select));
  return KeptRows{std::move(table)};
}

// As with ordinary views, a query that was accepted with loose types needs them again.
Result<Relation> ViewQueries::Analyze(const std::string& text) {
  const Result<dialect::Statement> statement = ParseViewQuery(
      ReplaceCalls(ReplaceCalls(text, kClockName, ClockLiteral(now_ms_)), kEarlierClockName, ClockLiteral(earlier_ms_)));
  if (!statement.ok()) return WithoutPosition(statement.status());
  Result<Relation> relation = analyzer::AnalyzeView(*statement, {}, {}, *this);
  if (!relation.ok()) relation = analyzer::AnalyzeView(*statement, {}, {.has_loose_types = true}, *this);
  if (!relation.ok()) return WithoutPosition(relation.status());
  return relation;
}

Result<Relation> ViewQueries::Apply(const std::string& text, const std::string& name, Relation relation) {
  Bind(name, std::move(relation));
  return Analyze(text);
}

Result<Relation> ViewQueries::UnionAll(Relation first, Relation second) {
  Bind("tusk_first", std::move(first));
  return Apply("SELECT * FROM tusk_first UNION ALL SELECT * FROM tusk_second", "tusk_second", std::move(second));
}

Result<Relation> ViewQueries::Materialize(Relation relation) {
  TUSK_ASSIGN(const KeptRows kept, Store("SELECT * FROM " + relation.sql));
  relation.sql = kept.from;
  return relation;
}

Result<std::optional<Relation>> ViewQueries::UnlessEmpty(const std::optional<Relation>& relation) {
  if (!relation) return relation;
  TUSK_ASSIGN(Relation kept, Materialize(*relation));
  TUSK_ASSIGN(const uint64_t count, CountRows(kept.sql));
  return count == 0 ? std::optional<Relation>() : std::optional(std::move(kept));
}

Result<std::vector<engine::Cell>> ViewQueries::FirstRow(const std::string& text) {
  TUSK_ASSIGN(const Relation relation, Analyze(text));
  TUSK_ASSIGN(auto rows, warehouse::ReadAllRows(context(), "SELECT * FROM " + relation.sql));
  if (rows.empty()) return Internal("a query of a continuous view has returned no row");
  return std::move(rows.front());
}

Result<dialect::Query> ViewQueries::QueryForTable(Relation relation) {
  Bind("tusk_result", std::move(relation));
  TUSK_ASSIGN(const dialect::Statement statement, ParseViewQuery("CREATE TABLE refreshed AS SELECT * FROM tusk_result"));
  TUSK_ASSIGN(const analyzer::Analyzed analyzed, analyzer::Analyze(statement, {}, *this));
  dialect::Query query = std::get<dialect::CreateTable>(analyzed.statement.body).source.value();
  query.syntax = nullptr;
  return query;
}

Result<std::string> ViewQueries::StoredForm(Relation relation, const warehouse::Target& table) {
  TUSK_ASSIGN(const dialect::Query query, QueryForTable(std::move(relation)));
  return warehouse::FittedRows(table, query.sql);
}

Result<Relation> ViewQueries::FindRelation(const dialect::Name& name) {
  const auto found = bound_.find(name.name);
  if (found == bound_.end() || !name.schema.empty()) return warehouse::NoRelation(name);
  return found->second;
}

Result<Relation> ViewQueries::FindTarget(const dialect::Name& name) { return warehouse::NoRelation(name); }

Result<std::vector<types::Field>> ViewQueries::Describe(const std::string& engine_query, bool reads_data) {
  return stored_->Describe(engine_query, reads_data);
}

Result<std::shared_ptr<const types::UserType>> ViewQueries::FindType(const dialect::Name& name) {
  return stored_->FindType(name);
}

// The plan refuses the functions of users, and one that is created later must not change the meaning of a call.
Result<std::vector<analyzer::SqlFunction>> ViewQueries::FindFunctions(const dialect::Name&) {
  return std::vector<analyzer::SqlFunction>();
}

std::string ShownRows(const tables::Metadata& metadata, const std::string& stored, const std::string& more_columns) {
  std::vector<std::string> columns;
  for (const tables::Field& field : metadata.fields) {
    const Sql column = SqlName(field.name);
    const std::string shown = warehouse::ShownType(field);
    columns.push_back(shown.empty() ? column.sql() : FormatSql("CAST({} AS {}) AS {}", column, RawSql(shown), column));
  }
  return "(SELECT " + text::Join(columns) + more_columns + " FROM " + stored + ")";
}

std::string WithColumnNames(const Relation& relation) {
  std::vector<std::string> names;
  for (const analyzer::RelationColumn& column : relation.columns) names.push_back(text::QuoteSqlName(column.name));
  return "(SELECT * FROM " + relation.sql + " AS named(" + text::Join(names) + "))";
}

std::string UnionOf(const std::string& first, const std::string& second) {
  if (first.empty() || second.empty()) return first + second;
  return "(SELECT * FROM " + first + " UNION ALL SELECT * FROM " + second + ")";
}

std::string NoRowsOf(const catalog::Definition& definition) {
  std::vector<std::string> columns;
  for (const catalog::DefinedColumn& column : definition.columns)
    columns.push_back(FormatSql("CAST(NULL AS {}) AS {}", RawSql(column.type), SqlName(column.name)));
  return "(SELECT " + text::Join(columns) + " WHERE false)";
}

}  // namespace tusk::sql::views
