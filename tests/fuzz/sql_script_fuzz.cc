// Scripts, names and orders that people and files give the SQL shell.
#include <glog/logging.h>

#include "common/text/lenient_decoder.h"
#include "sqlgateway/tools/shell/command_words.h"
#include "sqlgateway/tools/shell/completion.h"
#include "sqlgateway/tools/shell/display_text.h"
#include "sqlgateway/tools/shell/json_format.h"
#include "sqlgateway/tools/shell/script_scanner.h"
#include "tests/fuzz/seeds.h"

namespace tusk::fuzz {
namespace {

using namespace sql::shell;  // NOLINT(google-build-using-namespace)

std::vector<ScriptPart> Parts(std::string_view script, bool by_lines) {
  ScriptScanner scanner;
  std::vector<ScriptPart> parts;
  while (!script.empty()) {
    const size_t size = by_lines ? std::min(script.find('\n'), script.size() - 1) + 1 : script.size();
    scanner.Add(script.substr(0, size));
    script.remove_prefix(size);
    while (auto part = scanner.Next()) parts.push_back(std::move(*part));
  }
  if (auto rest = scanner.TakeOpen()) parts.push_back(std::move(*rest));
  return parts;
}

void CheckScript(std::string_view script) {
  const auto parts = Parts(script, false);
  CHECK(parts == Parts(script, true)) << "the parts depend on how the script arrives";
  size_t size = 0, line = 1;
  for (const ScriptPart& part : parts) {
    CHECK(!part.text.empty());
    size += part.text.size();
    if (part.kind == ScriptPart::Kind::kStatement) continue;
    CHECK_GE(part.line, line);
    line = part.line;
    const CommandWords words = SplitCommand(part.text);
    CHECK_LE(words.name.size() + words.rest.size(), part.text.size());
  }
  CHECK_LE(size, script.size());
}

void CheckDecoder(std::string_view bytes) {
  std::string whole, pieces;
  text::LenientDecoder one, many;
  one.Add(bytes, &whole);
  one.Finish(&whole);
  for (const char& byte : bytes) many.Add({&byte, 1}, &pieces);
  many.Finish(&pieces);
  CHECK_EQ(whole, pieces) << "the text depends on how it arrives";
}

}  // namespace

std::vector<std::string> Seeds() {
  return {"select 'a;''b', E'c\\';', \"d;\"\"e\", $x$f;$$;$x$; -- g;\nselect /* h; /* i */ ; */ (1;2) \\g x.txt\n",
          "create or replace function f() returns int begin atomic select case when true then 1 end; end;\nselect 1;",
          "\\dt \"Q 1\".a* 'b''c\\n' \\x \\\\ select 1\\; select 2;\n\\copy (select 1) to program 'gzip >x' csv\n",
          "\\copy s.t (a, b) from 'x y.csv' with (format csv, header)\n",
          "\xEF\xBB\xBFselect 1;\r\n",
          std::string("\xFF\xFEs\0;\0\x3D\xD8\x18\xDC", 10),
          "{1,NULL,\"a\\\"b\",{2,3}}",
          "select s.a, from sales as s join \"b c\".d on x where y"};
}

}  // namespace tusk::fuzz

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
  using namespace tusk::fuzz;
  const std::string_view text = View(data, size);
  CheckScript(text);
  CheckDecoder(text);
  (void)ParseCopyCommand(text);
  (void)ParseNamePattern(text);
  (void)FindCompletionPlace(text.substr(0, text.size() / 2), text.substr(text.size() / 2));
  std::string json;
  AppendJsonValue(1009, text, &json);
  CHECK(json.find('\n') == std::string::npos);
  CHECK_GE(DisplayLines(text).size(), 1u);
  return 0;
}
