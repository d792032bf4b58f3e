#include "sqlgateway/tools/shell/script_scanner.h"

#include <gtest/gtest.h>

namespace tusk::sql::shell {
namespace {

std::vector<std::string> PartsOf(const std::string& script) {
  ScriptScanner scanner;
  scanner.Add(script);
  std::vector<std::string> parts;
  while (auto part = scanner.Next()) parts.push_back(part->text);
  if (const auto rest = scanner.TakeOpen()) parts.push_back("open: " + rest->text);
  return parts;
}
using Parts = std::vector<std::string>;

TEST(ScriptScanner, EndsStatementsAtSemicolons) {
  EXPECT_EQ(PartsOf("select 1; select 2 ;\n ; select 3"), (Parts{"select 1;", "select 2 ;", "open: select 3"}));
}

TEST(ScriptScanner, LeavesSemicolonsInQuotesAndComments) {
  for (const char* statement :
       {"select 'a;''b;' ;", "select \"a;\"\"b;\";", "select 1 -- a;'\n;", "select /* a; /* b; */ ' ; */ 1;", "select (1;2);",
        "select E'a\\';' ;", "select e'\\\\';", "select 'a\\';", "select $$a;'$$;", "select $x$a;$$;$y$;$x$;", "select $1;",
        "select a$b$;", "select U&'a\\';", "select E'a'';\\';';"}) {
    EXPECT_EQ(PartsOf(std::string(statement) + " select 2;"), (Parts{statement, "select 2;"}));
  }
}

TEST(ScriptScanner, KeepsTheBodyOfAFunctionTogether) {
  const std::string function =
      "create or replace function f() returns int begin atomic select case when true then 1 end; select 2; end;";
  EXPECT_EQ(PartsOf(function + "select 1;"), (Parts{function, "select 1;"}));
  EXPECT_EQ(PartsOf("begin; select 1; end;"), (Parts{"begin;", "select 1;", "end;"}));
}

TEST(ScriptScanner, FindsCommandsBetweenAndWithinStatements) {
  EXPECT_EQ(PartsOf("\\dt a.b \nselect 1 \\g x.txt\n"), (Parts{"\\dt a.b", "\\g x.txt", "open: select 1 "}));
  EXPECT_EQ(PartsOf("\\x \\dt\n"), (Parts{"\\x", "\\dt"}));
  EXPECT_EQ(PartsOf("\\x \\\\ select 1;"), (Parts{"\\x", "select 1;"}));
  EXPECT_EQ(PartsOf("\\echo 'a\\\\b' \"c\\d\"\n"), (Parts{"\\echo 'a\\\\b' \"c\\d\""}));
  EXPECT_EQ(PartsOf("\\copy t from 'C:\\x' \n"), (Parts{"\\copy t from 'C:\\x'"}));
  EXPECT_EQ(PartsOf("select 1\\; select 2;"), (Parts{"select 1; select 2;"}));
}

TEST(ScriptScanner, SaysInWhichLineAPartBegins) {
  ScriptScanner scanner;
  scanner.Add("\n-- first\nselect\n1;\n\\dt\nselect 2;\n");
  EXPECT_EQ(scanner.Next()->line, 2u);
  EXPECT_EQ(scanner.Next()->line, 5u);
  EXPECT_EQ(scanner.Next()->line, 6u);
}

TEST(ScriptScanner, CountsLinesThatOthersHaveTaken) {
  ScriptScanner scanner;
  scanner.Add("copy t from stdin;\n", 1);
  EXPECT_EQ(scanner.Next()->line, 1u);
  scanner.Add("select 1;\n", 5);
  EXPECT_EQ(scanner.Next()->line, 5u);
}

TEST(ScriptScanner, TakesAScriptLineByLineLikeAsAWhole) {
  const std::string script = "select 'a\nb;' ; select $t$\n;\n$t$;\n/* a\n;*/ select 1\n;\n";
  ScriptScanner scanner;
  Parts parts;
  for (size_t at = 0; at < script.size();) {
    const size_t end = script.find('\n', at) + 1;
    scanner.Add(std::string_view(script).substr(at, end - at));
    while (auto part = scanner.Next()) parts.push_back(part->text);
    at = end;
  }
  EXPECT_EQ(parts, PartsOf(script));
  EXPECT_EQ(parts.size(), 3u);
}

TEST(ScriptScanner, SaysWhatItWaitsFor) {
  for (const auto& [text, mark] : std::vector<std::pair<std::string, char>>{{"select 1;\n", '='},
                                                                            {"select 1\n", '-'},
                                                                            {"select 'a\n", '\''},
                                                                            {"select \"a\n", '"'},
                                                                            {"select $$a\n", '$'},
                                                                            {"select (\n", '('},
                                                                            {"/* a\n", '*'}}) {
    ScriptScanner scanner;
    scanner.Add(text);
    while (scanner.Next()) continue;
    EXPECT_EQ(scanner.WaitsFor(), mark) << text;
  }
}

TEST(ScriptScanner, DoesNotSendCommentsAlone) { EXPECT_EQ(PartsOf("-- a\n/* b */ ; -- c\n"), Parts{}); }

}  // namespace
}  // namespace tusk::sql::shell
