#include "tests/system/sql/ways/translation.h"

#include <memory>
#include <vector>

#include "common/base/try.h"
#include "common/text/sql_quoting.h"
#include "sqlgateway/language/analyzer/analyzer.h"
#include "sqlgateway/language/dialect/parse.h"

namespace tusk::sql::jobs {
namespace {

class EngineCatalog final : public analyzer::Catalog {
 public:
  explicit EngineCatalog(engine::Engine& engine) : engine_(engine) {}

  Result<analyzer::Relation> FindRelation(const dialect::Name& name) override {
    analyzer::Relation relation{.sql = text::QuoteSqlName(name.name)};
    TUSK_ASSIGN(const std::vector<types::Field> fields, Describe("SELECT * FROM " + relation.sql, true));
    for (const types::Field& field : fields) relation.columns.push_back({field.name, field.type});
    return relation;
  }
  Result<analyzer::Relation> FindTarget(const dialect::Name& name) override { return FindRelation(name); }
  Result<std::vector<types::Field>> Describe(const std::string& engine_query, bool /*reads_data*/) override {
    // The tables never change, so every answer may be kept.
    TUSK_ASSIGN(const std::vector<engine::Column> columns, engine_.DescribeApart(engine_query, true));
    std::vector<types::Field> fields;
    for (const engine::Column& column : columns) fields.push_back({column.name, types::FromEngineType(column.engine_type)});
    return fields;
  }
  Result<std::shared_ptr<const types::UserType>> FindType(const dialect::Name&) override {
    return std::shared_ptr<const types::UserType>();
  }
  Result<std::vector<analyzer::SqlFunction>> FindFunctions(const dialect::Name&) override {
    return std::vector<analyzer::SqlFunction>();
  }

 private:
  engine::Engine& engine_;
};

}  // namespace

Result<std::string> TranslateQuery(engine::Engine& engine, const std::string& sql) {
  TUSK_ASSIGN(const auto statements, dialect::Parse(sql, [&](const std::string& query) { return engine.IsQuery(query); }));
  EngineCatalog catalog(engine);
  Result<analyzer::Analyzed> analyzed = analyzer::Analyze(statements.at(0), {}, catalog);
  // PostgreSQL lacks min and max of some types, such as boolean. A session falls back to loose types for them.
  const std::string refusal = analyzed.ok() ? "" : FromStatus(analyzed.status()).message;
  if (refusal.starts_with("function min(") || refusal.starts_with("function max("))
    analyzed = analyzer::Analyze(statements.at(0), {.has_loose_types = true}, catalog);
  TUSK_TRY(analyzed.status());
  return std::get<dialect::Query>(analyzed->statement.body).sql;
}

}  // namespace tusk::sql::jobs
