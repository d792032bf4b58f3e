// INSERT OVERWRITE in a plain session: the target is written as in Hive, and the query in PostgreSQL's dialect.
#include <algorithm>

#include "common/base/try.h"
#include "common/text/ascii.h"
#include "common/text/delimited.h"
#include "common/text/sql_template.h"
#include "sqlgateway/execution/warehouse/names/analysis.h"
#include "sqlgateway/language/dialect/result_columns.h"
#include "sqlgateway/language/dialect/scanner.h"
#include "sqlgateway/server/worker/hive/hive.h"
#include "sqlgateway/server/worker/hive/statements.h"
#include "sqlgateway/server/worker/operations/operations.h"
#include "sqlgateway/server/worker/typed_statement.h"
#include "sqlgateway/values/strings/utf8.h"

namespace tusk::sql::worker {
namespace {

struct OverwriteSyntax {
  std::string with{};
  hive::TableName table{};
  hive::PartitionSpec partition{};
  std::vector<std::string> columns{};
  std::string query{};
};

// Reads [WITH ...] INSERT OVERWRITE [TABLE] name [PARTITION (column [= literal], ...)] [(column, ...)] query.
class OverwriteReader {
 public:
  explicit OverwriteReader(std::string_view text) : text_(text), scanner_(text), token_(scanner_.Next()) {}

  std::optional<OverwriteSyntax> Read() {
    if (scanner_.Is(token_, "with")) {
      for (int depth = 0; token_.kind != Kind::kEnd && (depth > 0 || !scanner_.Is(token_, "insert"));) {
        const std::string_view text = Take();
        depth += text == "(" ? 1 : text == ")" ? -1 : 0;
      }
    }
    OverwriteSyntax syntax{std::string(text_.substr(0, token_.begin))};
    if (!Accept("insert") || !Accept("overwrite")) return std::nullopt;
    Accept("table");
    syntax.table.name = Name();
    if (Accept(".")) syntax.table = {syntax.table.name, Name()};
    if (Accept("partition")) {
      List([&] {
        syntax.partition.push_back({Name()});
        if (Accept("=")) syntax.partition.back().value = Literal();
      });
    }
    if (SeesColumnList()) List([&] { syntax.columns.push_back(Name()); });
    if (!is_valid_ || token_.kind == Kind::kEnd) return std::nullopt;
    syntax.query = text_.substr(token_.begin);
    return syntax;
  }

 private:
  using Kind = dialect::Token::Kind;

  std::string_view Take() { return scanner_.TextOf(std::exchange(token_, scanner_.Next())); }
  bool Accept(std::string_view word) { return text::EqualsIgnoreCase(scanner_.TextOf(token_), word) && !Take().empty(); }

  bool SeesColumnList() const {
    dialect::Scanner ahead = scanner_;
    const dialect::Token first = ahead.Next();
    const std::string_view second = ahead.TextOf(ahead.Next());
    return scanner_.TextOf(token_) == "(" && (first.kind == Kind::kWord || first.kind == Kind::kQuotedName) &&
           (second == "," || second == ")");
  }

  template <class ReadItem>
  void List(const ReadItem& read_item) {
    is_valid_ = is_valid_ && Accept("(");
    do read_item();
    while (is_valid_ && Accept(","));
    is_valid_ = is_valid_ && Accept(")");
  }

  // Only plain quotes are read, without a prefix such as E or U&.
  std::string Unquoted(char quote) {
    const std::string_view text = Take();
    is_valid_ = is_valid_ && text.size() >= 2 && text.front() == quote && text.back() == quote;
    std::string content;
    for (size_t at = 1; at + 1 < text.size(); ++at) {
      content += text[at];
      if (text[at] == quote && text[++at] != quote) is_valid_ = false;
    }
    return content;
  }

  std::string Name() { return token_.kind == Kind::kWord ? text::ToLower(Take()) : Unquoted('"'); }

  std::string Literal() {
    if (scanner_.Is(token_, "true") || scanner_.Is(token_, "false")) return text::ToLower(Take());
    if (!Accept("date")) Accept("timestamp");
    const std::string sign = Accept("-") ? "-" : "";
    is_valid_ = is_valid_ && (sign.empty() || token_.kind == Kind::kNumber);
    if (token_.kind != Kind::kNumber) return Unquoted('\'');
    std::string_view digits = Take();
    while (digits.size() > 1 && digits[0] == '0' && text::IsDigit(digits[1])) digits.remove_prefix(1);
    return sign + std::string(digits);
  }

  const std::string_view text_;
  dialect::Scanner scanner_;
  dialect::Token token_;
  bool is_valid_ = true;
};

// A position in a text that the client has not written would point to the wrong place.
Status WithoutErrorPosition(const Status& status) {
  SqlError error = FromStatus(status);
  error.position = 0;
  return ToStatus(error);
}

Result<dialect::Statement> ParseRewritten(const std::string& text, const dialect::Accepts& accepts) {
  auto parsed = dialect::Parse(text, accepts);
  if (!parsed.ok()) return WithoutErrorPosition(parsed.status());
  return std::move(parsed->at(0));
}

std::string InsertTextOf(const OverwriteSyntax& syntax, const dialect::Name& table, const std::vector<std::string>& columns) {
  std::vector<std::string> quoted;
  for (const std::string& column : columns) quoted.push_back(text::QuoteSqlName(column));
  return FormatSql("{}INSERT INTO {}{}{}{}", RawSql(syntax.with),
                   RawSql(table.schema.empty() ? "" : FormatSql("{}.", SqlName(table.schema))), SqlName(table.name),
                   RawSql(columns.empty() ? " " : " (" + text::Join(quoted) + ") "), RawSql(syntax.query));
}

Result<std::vector<dialect::Statement>> ParseOnePlainStatement(const std::string& text, const dialect::Accepts& accepts) {
  const auto syntax = OverwriteReader(text).Read();
  if (!syntax) return dialect::Parse(text, accepts);
  TUSK_ASSIGN(const dialect::Statement insert, ParseRewritten(InsertTextOf(*syntax, {"", "t"}, {}), accepts));
  return std::vector<dialect::Statement>{{text, 0, "INSERT", insert.parameters, dialect::Hive{text, true}}};
}

struct AnalyzedOverwrite {
  HiveTable table;
  PartitionFilter filter;
  // These are positions in `table.columns`.
  std::vector<size_t> columns;
  // This is an INSERT for a Delta table, and only the query for an external table.
  analyzer::Analyzed analyzed;
};

Result<AnalyzedOverwrite> AnalyzeOverwrite(Work& work, const std::string& text, std::vector<engine::Parameter>* parameters) {
  const OverwriteSyntax syntax = OverwriteReader(text).Read().value();
  TUSK_ASSIGN(HiveTable table, OpenHiveTarget(work, syntax.table));
  TUSK_ASSIGN(PartitionFilter filter, PartitionFilter::Of(table, syntax.partition));
  TUSK_TRY(CheckOrderOfDynamicColumns(table, syntax.partition));
  TUSK_ASSIGN(std::vector<size_t> columns, InsertedColumns(table, filter, syntax.columns));
  std::vector<std::string> names;
  for (const size_t column : columns) names.push_back(table.columns[column].name);
  // Without PARTITION, the columns are in the table's own order, as for INSERT INTO.
  if (table.snapshot && syntax.partition.empty() && syntax.columns.empty()) {
    names.clear();
    for (const tables::Field& field : table.snapshot->metadata.fields) names.push_back(field.name);
  }
  const std::string rewritten =
      table.snapshot ? InsertTextOf(syntax, table.name(), names) : syntax.with + "SELECT * FROM (" + syntax.query + "\n) AS q";
  TUSK_ASSIGN(const dialect::Statement parsed,
              ParseRewritten(rewritten, [&work](const std::string& query) { return work.engine.IsQuery(query); }));
  auto analyzed = AnalyzeWithParameters(work, parsed, parameters);
  if (!analyzed.ok()) return WithoutErrorPosition(analyzed.status());
  const auto* const insert = std::get_if<dialect::Insert>(&analyzed->statement.body);
  if (table.snapshot ? insert == nullptr || insert->conflict || !insert->returning.empty() || insert->sql.empty()
                     : !std::holds_alternative<dialect::Query>(analyzed->statement.body) || !analyzed->columns)
    return Refuse(sqlstate::kNotSupported,
                  "INSERT OVERWRITE supports only a query, without RETURNING, ON CONFLICT or a WITH query that changes data");
  return AnalyzedOverwrite{std::move(table), std::move(filter), std::move(columns), std::move(*analyzed)};
}

Result<uint64_t> OverwriteDeltaTable(Work& work, const AnalyzedOverwrite& overwrite) {
  dialect::Insert insert = std::get<dialect::Insert>(overwrite.analyzed.statement.body);
  std::string constants;
  for (size_t i = 0; i < overwrite.table.partition_count; ++i) {
    const hive::Column& column = overwrite.table.partition_columns()[i];
    const std::optional<std::string>* const text = overwrite.filter.ValueOf(i);
    if (text == nullptr) continue;
    if (std::ranges::count(insert.columns, column.name) > 0)
      return Refuse(sqlstate::kNotSupported, "a value in PARTITION is not supported for \"" + column.name + "\"",
                    "Select it in the query.");
    TUSK_ASSIGN(
        const analyzer::Expression value,
        warehouse::AnalyzeExpression(work, *text ? text::QuoteSqlString(**text) : "NULL", {}, DeltaColumnOf(column).resolved));
    insert.columns.push_back(column.name);
    constants += ", " + value.sql;
  }
  if (!constants.empty()) insert.sql = "SELECT *" + constants + " FROM (" + insert.sql + ") AS q";
  uint64_t count = 0;
  TUSK_TRY(OverwriteDeltaPartitions(work, overwrite.table, overwrite.filter, [&]() -> Status {
    TUSK_ASSIGN(const Outcome outcome, Run(work, insert));
    return count = outcome.count, OkStatus();
  }));
  return count;
}

// The values are converted by PostgreSQL's rules, so one that does not fit is an error.
Result<uint64_t> OverwriteExternalTable(Work& work, FileChanges& files, const AnalyzedOverwrite& overwrite) {
  const std::vector<dialect::ResultColumn>& given = overwrite.analyzed.columns->columns;
  hive::Translation rows{.values = std::vector<hive::Value>(given.size())};
  for (size_t i = 0; i < std::min(given.size(), overwrite.columns.size()); ++i) {
    const hive::Column& column = overwrite.table.columns[overwrite.columns[i]];
    const dialect::ColumnDefinition definition = DeltaColumnOf(column);
    std::string sql = rows.names.emplace_back("c" + std::to_string(i));
    if (!definition.declared.empty()) {
      const bool is_parsed = given[i].type.Is(types::oid::kText) && !column.type.IsText();
      TUSK_ASSIGN(const analyzer::Expression value,
                  warehouse::AnalyzeExpression(work, is_parsed ? sql + "::" + definition.declared : sql, {{sql, given[i].type}},
                                               definition.resolved));
      sql = value.sql;
    }
    rows.values[i] = {"CAST(" + sql + " AS " + definition.type + ")", column.type};
  }
  rows.from =
      " FROM (" + std::get<dialect::Query>(overwrite.analyzed.statement.body).sql + ") AS q(" + text::Join(rows.names) + ")";
  return InsertRows(work, files, overwrite.table, overwrite.filter, overwrite.columns, rows, true);
}

}  // namespace

Result<std::vector<dialect::Statement>> ParseWithOverwrite(const std::string& text, const dialect::Accepts& accepts) {
  auto whole = dialect::Parse(text, accepts);
  if (whole.ok() || FromStatus(whole.status()).code != sqlstate::kSyntaxError ||
      text::ToLower(text).find("overwrite") == std::string::npos)
    return whole;
  std::vector<dialect::Statement> statements;
  dialect::Scanner scanner(text);
  size_t counted = 0, position = 0;
  for (dialect::Token token = scanner.Next(); token.kind != dialect::Token::Kind::kEnd; token = scanner.Next()) {
    size_t end = token.begin;
    position += strings::CountCharacters(std::string_view(text).substr(counted, token.begin - counted));
    counted = token.begin;
    for (; token.kind != dialect::Token::Kind::kEnd && scanner.TextOf(token) != ";"; token = scanner.Next()) end = token.end;
    auto parsed = ParseOnePlainStatement(text.substr(counted, end - counted), accepts);
    if (!parsed.ok()) {
      SqlError error = FromStatus(parsed.status());
      error.position = position + std::max<size_t>(error.position, 1);
      return ToStatus(error);
    }
    for (dialect::Statement& statement : *parsed) statement.position += position, statements.push_back(std::move(statement));
  }
  return statements;
}

Result<std::vector<types::Type>> ParametersOfPlainOverwrite(Work& work, const std::string& text,
                                                            std::vector<engine::Parameter> parameters) {
  TUSK_ASSIGN(AnalyzedOverwrite overwrite, AnalyzeOverwrite(work, text, &parameters));
  return std::move(overwrite.analyzed.parameters);
}

Result<Outcome> RunPlainOverwrite(Work& work, FileChanges& files, const std::string& text) {
  std::vector<engine::Parameter> parameters(work.parameters.begin(), work.parameters.end());
  TUSK_ASSIGN(const AnalyzedOverwrite overwrite, AnalyzeOverwrite(work, text, &parameters));
  const std::span<const engine::Parameter> given = std::exchange(work.parameters, parameters);
  const Result<uint64_t> count =
      overwrite.table.snapshot ? OverwriteDeltaTable(work, overwrite) : OverwriteExternalTable(work, files, overwrite);
  work.parameters = given;
  TUSK_TRY(count.status());
  return Outcome{"INSERT 0", nullptr, true, *count};
}

}  // namespace tusk::sql::worker
