#include "sqlgateway/language/dialect/scanner.h"

#include <gtest/gtest.h>

#include <string>
#include <vector>

namespace tusk::sql::dialect {
namespace {

std::vector<std::string> WordsOf(std::string_view text) {
  Scanner scanner(text);
  std::vector<std::string> words;
  for (Token token = scanner.Next(); token.kind != Token::Kind::kEnd; token = scanner.Next())
    words.emplace_back(scanner.TextOf(token));
  return words;
}

using Strings = std::vector<std::string>;

TEST(Scanner, DividesATextAsPostgresDoes) {
  const std::vector<std::pair<std::string, Strings>> cases = {
      {"select a.b", {"select", "a", ".", "b"}},
      {"a=-1", {"a", "=", "-", "1"}},
      {"a@-1", {"a", "@-", "1"}},
      {"1..2", {"1", "..", "2"}},
      {"1.5e-3 .5", {"1.5e-3", ".5"}},
      {"a::int[1:2]", {"a", "::", "int", "[", "1", ":", "2", "]"}},
      {"a /* b /* c */ d */ e -- f\n g", {"a", "e", "g"}},
      {"'it''s' \"a\"\"b\"", {"'it''s'", "\"a\"\"b\""}},
      {R"(E'a\'b' 'a\' b)", {R"(E'a\'b')", R"('a\')", "b"}},
      {"$1 $$a;b$$ $x$ $y$ $x$", {"$1", "$$a;b$$", "$x$ $y$ $x$"}},
      {"a*/*x*/b", {"a", "*", "b"}},
      {"'a' -- x\n 'b' 'c'", {"'a' -- x\n 'b'", "'c'"}},
      {"B'1''1' N'a'", {"B'1'", "'1'", "N", "'a'"}},
  };
  for (const auto& [text, words] : cases) EXPECT_EQ(WordsOf(text), words) << text;
}

TEST(Scanner, EndsWithAnOpenQuoteOrComment) {
  for (const std::string text : {"'a", "\"a", "$$a", "/* a", "E'a\\", "$a$ $a", "1e", "1.", "."}) {
    const Strings words = WordsOf(text);
    EXPECT_LE(words.size(), 2U) << text;
  }
}

TEST(Scanner, ComparesWordsWithoutRegardToCase) {
  Scanner scanner("SeLeCt \"select\"");
  EXPECT_TRUE(scanner.Is(scanner.Next(), "select"));
  EXPECT_FALSE(scanner.Is(scanner.Next(), "select"));
}

}  // namespace
}  // namespace tusk::sql::dialect
