// Conditions of other Delta writers: any text is refused by name or translated, and any name can be quoted.
#include <glog/logging.h>

#include "sqlgateway/storage/tables/spark_expression.h"
#include "tests/fuzz/seeds.h"

namespace tusk::fuzz {

std::vector<std::string> Seeds() {
  return {"qty / 2 > 0", R"(`a b` != "x" AND qty <=> 'it\'s')", "CAST(qty AS INT) IN (1, 2.5)",
          sql::tables::SparkName("a b") + " LIKE 'x%'"};
}

}  // namespace tusk::fuzz

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
  using namespace tusk::sql::tables;  // NOLINT(google-build-using-namespace)
  const std::string_view expression = tusk::fuzz::View(data, size);
  const auto sql = SparkToEngineSql(expression, {{"qty", "long"}, {"a b", "string"}});
  CHECK(sql.ok() ||
        (sql.status().code() == tusk::Code::kUnimplemented && expression.find(sql.status().message()) != expression.npos));
  if (expression.empty()) return 0;
  const std::string name(expression);
  CHECK(RenameInSparkSql(SparkName(name) + " > 0", name, "x") == "x > 0") << name;
  return 0;
}
