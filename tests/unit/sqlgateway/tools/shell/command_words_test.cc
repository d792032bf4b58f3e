#include "sqlgateway/tools/shell/command_words.h"

#include <gtest/gtest.h>

namespace tusk::sql::shell {
namespace {

TEST(CommandWords, SplitsArgumentsWithQuotes) {
  const CommandWords words = SplitCommand("\\dt  sales.* 'it''s\\t' \"Q 1\".x ");
  EXPECT_EQ(words.name, "dt");
  EXPECT_EQ(words.arguments, (std::vector<std::string>{"sales.*", "it's\t", "\"Q 1\".x"}));
  EXPECT_EQ(SplitCommand("\\x").arguments.size(), 0u);
  EXPECT_EQ(SplitCommand("\\echo 'open").arguments, std::vector<std::string>{"open"});
  EXPECT_EQ(SplitCommand("\\echo \"open").arguments, std::vector<std::string>{"\"open"});
}

TEST(CommandWords, TurnsNamesIntoPatternsOfLike) {
  EXPECT_EQ(ParseNamePattern("Sales.Q*"), (NamePattern{"sales", "q%"}));
  EXPECT_EQ(ParseNamePattern("a_b%?"), (NamePattern{"", "a!_b!%_"}));
  EXPECT_EQ(ParseNamePattern("\"Q.1*\"\"\""), (NamePattern{"", "Q.1*\""}));
  EXPECT_EQ(ParseNamePattern("s."), (NamePattern{"s", ""}));
}

TEST(CopyCommand, KnowsFilesProgramsAndTheShellItself) {
  using Place = CopyCommand::Place;
  const auto order = [](std::string_view text) { return ParseCopyCommand(text).value(); };
  EXPECT_EQ(order("t from 'a b.csv' (format csv, header)"),
            (CopyCommand{"COPY t FROM STDIN (format csv, header)", true, Place::kFile, "a b.csv"}));
  EXPECT_EQ(order("s.t (a, b) FROM x.csv csv;"), (CopyCommand{"COPY s.t (a, b) FROM STDIN csv", true, Place::kFile, "x.csv"}));
  EXPECT_EQ(order("(select ' to ' from t) to program 'gzip >x.gz' csv"),
            (CopyCommand{"COPY (select ' to ' from t) TO STDOUT csv", false, Place::kProgram, "gzip >x.gz"}));
  EXPECT_EQ(order("t to stdout"), (CopyCommand{"COPY t TO STDOUT", false, Place::kShell, ""}));
  EXPECT_EQ(order("t to 'stdout'"), (CopyCommand{"COPY t TO STDOUT", false, Place::kFile, "stdout"}));
}

TEST(CopyCommand, SaysHowItIsWrittenWhenSomethingIsMissing) {
  for (const char* text : {"", "t", "t from", "from x", "t to program ls"}) {
    EXPECT_EQ(ParseCopyCommand(text).status().code(), Code::kInvalidArgument) << text;
  }
}

}  // namespace
}  // namespace tusk::sql::shell
