// BigQuery ML's syntax, and the stored definitions of models.
#include <glog/logging.h>

#include "common/base/utf8.h"
#include "common/text/ascii.h"
#include "sqlgateway/language/analyzer/model_definition.h"
#include "sqlgateway/language/dialect/limits.h"
#include "sqlgateway/language/dialect/model_syntax.h"
#include "sqlgateway/language/dialect/parse.h"
#include "tests/fuzz/seeds.h"

namespace tusk::fuzz {

std::vector<std::string> Seeds() {
  using sql::analyzer::ModelColumn;
  sql::analyzer::ModelDefinition model{"id", "logistic_reg", sql::analyzer::ModelDefinition::Task::kClassification};
  model.features = {{"x", ModelColumn::Kind::kNumber, "float8", "", "a + 1", "f"}};
  model.label = ModelColumn{"label", ModelColumn::Kind::kCategory, "bool", "label"};
  model.classes = {"false", "true"};
  model.input_types = {{"a", "int4"}};
  model.sources = {{"public.t", 3}, {"dfs:///a", std::nullopt}};
  model.metrics = {{"0.5", std::nullopt}};
  return {sql::analyzer::EncodeModelDefinition(model),
          "SELECT 'é'; CREATE OR REPLACE MODEL `a.b` TRANSFORM (* EXCEPT (x, `y`), ML.BUCKETIZE(`x`, [1, 2]) AS b) OPTIONS (a = "
          "-1.5, "
          "b = ['it''s', \"c\"], c = TRUE) AS SELECT * FROM `t`; DROP MODEL IF EXISTS a, `b`",
          "CREATE TABLE ml.runs (model text); INSERT INTO ml.runs (TABLE t); DROP FUNCTION f, ml.f(model text)",
          "OPTIMIZE s.t WHERE ML.BUCKETIZE(a, [1]) = 'b' ZORDER BY (a, b); DROP MODEL m; OPTIMIZE t ZORDER BY a",
          "CREATE MODEL IF NOT EXISTS m OPTIONS (a = ARRAY[]) AS (TABLE t);",
          "CREATE VIEW v AS SELECT ML.FEATURE_CROSS(STRUCT(a, f(b) AS \"C\"), 3) FROM ML.PREDICT(MODEL `s.m@1`, TABLE s.t, "
          "STRUCT($1 AS threshold)) AS p, 'dfs:///a.csv'",
          "SELECT ml.f(model ISNULL, a[1]), 'ML.F(MODEL `m`)' /* ml.f([ */ FROM ml.model AS ml -- `"};
}

namespace {

void CheckModelSyntax(const std::string& text) {
  namespace dialect = sql::dialect;
  const Result<size_t> depth = dialect::DepthOf(text);
  if (!depth.ok() || *depth > 100) return;
  if (const auto edits = dialect::RespellModelSyntax(text, 0); edits.ok()) {
    size_t end = 0;
    for (const dialect::TextEdit& edit : *edits) {
      CHECK(end <= edit.begin && edit.begin <= edit.end && edit.end <= text.size());
      end = edit.end;
    }
    // What PostgreSQL accepts stays as it is, even beside another statement. No operator of Tusk has a backquote.
    CHECK(edits->empty() || text.find('`') != std::string::npos || !dialect::SyntaxTree::Parse(text).ok());
  }
  const auto parsed = dialect::Parse(text, {});
  if (!parsed.ok()) {
    CHECK_LE(sql::FromStatus(parsed.status()).position, text.size() + 1);
    return;
  }
  for (const dialect::Statement& statement : *parsed) {
    CHECK(text.find(statement.text) != std::string::npos);
    const auto* const table = std::get_if<dialect::CreateTable>(&statement.body);
    if (table == nullptr || table->options.empty() || text::ToLower(text).find(dialect::kCreateModelOption) != std::string::npos)
      continue;
    if (table->options[0].first != dialect::kCreateModelOption) continue;
    CHECK(dialect::ReadCreateModel(statement.text).ok());
    CHECK_EQ(table->options[0].second, std::to_string(statement.position));
  }
}

void CheckModelDefinition(std::string_view text) {
  const auto model = sql::analyzer::DecodeModelDefinition(text);
  if (!model.ok()) return;
  const std::string encoded = sql::analyzer::EncodeModelDefinition(*model);
  const auto again = sql::analyzer::DecodeModelDefinition(encoded);
  CHECK(again.ok() && sql::analyzer::EncodeModelDefinition(*again) == encoded);
}

}  // namespace
}  // namespace tusk::fuzz

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
  const std::string text(tusk::fuzz::View(data, size));
  tusk::fuzz::CheckModelDefinition(text);
  if (tusk::IsUtf8(text) && text.find('\0') == std::string::npos) tusk::fuzz::CheckModelSyntax(text);
  return 0;
}
