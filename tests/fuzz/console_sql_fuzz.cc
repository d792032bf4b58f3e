// The scripts that the console's editor sends.
#include <glog/logging.h>

#include <algorithm>

#include "cluster/console/sql/script.h"
#include "common/base/utf8.h"
#include "sqlgateway/values/protocol/hidden_passwords.h"
#include "tests/fuzz/seeds.h"

namespace tusk::fuzz {

std::vector<std::string> Seeds() {
  return {"SELECT '\xF0\x9F\x98\x80;' AS a, $x$;$x$; -- ;\n SELECT /* ; */ 2", "SELECT 1 \\; SELECT 2;\n\\dt",
          "CREATE USER MAPPING FOR ann SERVER s OPTIONS (password 'x')",
          "ALTER ROLE a PASSWORD E'x'; SELECT 'postgresql://a:x@db/b'"};
}

}  // namespace tusk::fuzz

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
  using namespace tusk;  // NOLINT(google-build-using-namespace)
  const std::string_view script = fuzz::View(data, size);
  const std::string shown = sql::HidePasswords(script);
  CHECK(shown == script ? !sql::MayHavePassword(script) : shown.ends_with("<hidden>"));
  const auto dialect = size % 2 == 0 ? console::Dialect::kPostgres : console::Dialect::kHive;
  const auto statements = console::SplitScript(script, dialect);
  if (!statements.ok()) return 0;
  CHECK(IsUtf8(shown) && IsUtf8(console::FirstBytes(script, size / 2)));
  const console::ScriptStatement& middle = (*statements)[statements->size() / 2];
  const auto inside = console::StatementAtCursor(script, dialect, middle.PlaceOf(SIZE_MAX));
  CHECK(inside.ok() && middle.sql.ends_with(inside->sql) && inside->PlaceOf(SIZE_MAX) == middle.PlaceOf(SIZE_MAX));
  const auto anywhere = console::StatementAtCursor(script, dialect, size / 2);
  CHECK(!anywhere.ok() || std::ranges::any_of(*statements, [&](const auto& one) { return one.sql.ends_with(anywhere->sql); }));
  size_t end = 0;
  for (const console::ScriptStatement& statement : *statements) {
    CHECK_LE(end, statement.offset);
    CHECK_EQ(statement.PlaceOf(1), statement.offset);
    end = statement.PlaceOf(SIZE_MAX);
  }
  CHECK_LE(end, (console::ScriptStatement{std::string(script)}.PlaceOf(SIZE_MAX)));
  return 0;
}
