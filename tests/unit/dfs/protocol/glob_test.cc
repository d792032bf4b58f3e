#include "dfs/protocol/glob.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include "tests/harness/java_answers/answers.h"

namespace tusk::dfs {
namespace {

using ::testing::ElementsAre;

TEST(Glob, StarsMatchAnyRun) {
  EXPECT_TRUE(GlobMatches("*", ""));
  EXPECT_TRUE(GlobMatches("*", "anything"));
  EXPECT_TRUE(GlobMatches("part-*-0?", "part-r-07"));
  EXPECT_TRUE(GlobMatches("a*b*c", "a--b--b-c"));
  EXPECT_FALSE(GlobMatches("a*b*c", "a--b--b-"));
  EXPECT_FALSE(GlobMatches("?", ""));
  EXPECT_FALSE(GlobMatches("abc", "abcd"));
}

TEST(Glob, ManyStarsDoNotTakeForEver) {
  EXPECT_FALSE(GlobMatches(std::string(60, '*') + "b", std::string(5000, 'a')));
  EXPECT_FALSE(GlobMatches("*a*a*a*a*a*a*a*a*b", std::string(5000, 'a')));
}

TEST(Glob, ClassesHaveRangesAndNegation) {
  EXPECT_TRUE(GlobMatches("[a-c]x", "bx"));
  EXPECT_FALSE(GlobMatches("[a-c]x", "dx"));
  EXPECT_TRUE(GlobMatches("[^a-c]x", "dx"));
  EXPECT_TRUE(GlobMatches("[]]", "]"));
  EXPECT_TRUE(GlobMatches("[a-]", "-"));
  EXPECT_TRUE(GlobMatches("[ab", "[ab")) << "an unclosed bracket stands for itself";
}

TEST(Glob, ABackslashTakesTheNextCharacterAsItIs) {
  EXPECT_TRUE(GlobMatches("a\\*", "a*"));
  EXPECT_FALSE(GlobMatches("a\\*", "ab"));
}

TEST(Glob, BracesGiveEveryAlternative) {
  EXPECT_THAT(*ExpandBraces("/a"), ElementsAre("/a"));
  EXPECT_THAT(*ExpandBraces("/{a,b{c,d}}/x"), ElementsAre("/a/x", "/bc/x", "/bd/x"));
  EXPECT_THAT(*ExpandBraces("/{a"), ElementsAre("/{a"));
  std::string bomb = "/";
  for (int i = 0; i < 20; ++i) bomb += "{a,b}";
  EXPECT_EQ(ExpandBraces(bomb).status().code(), Code::kInvalidArgument);
}

TEST(Glob, SeesCharactersOfUtf8) {
  EXPECT_TRUE(GlobMatches("Gr?ße", "Größe"));
  EXPECT_FALSE(GlobMatches("Gr??ße", "Größe"));
  EXPECT_TRUE(GlobMatches("[ä-ö]x", "äx"));
  EXPECT_TRUE(GlobMatches("[ä-ö]x", "éx"));
  EXPECT_FALSE(GlobMatches("[ä-ö]x", "üx"));
  EXPECT_FALSE(GlobMatches("[!ä]", "ä"));
  EXPECT_TRUE(GlobMatches("[a-z€]?", "€😀"));
  EXPECT_FALSE(GlobMatches("*??", "€")) << "a star does not take a part of a character";
  EXPECT_TRUE(GlobMatches("*ö*", "Größe"));
}

TEST(Glob, TakesEachByteThatIsNoUtf8ForACharacter) {
  EXPECT_TRUE(GlobMatches("caf?", "caf\xe9"));
  EXPECT_TRUE(GlobMatches("caf\xe9*", "caf\xe9.txt"));
  EXPECT_TRUE(GlobMatches("[\xe0-\xef]", "\xe9"));
  EXPECT_FALSE(GlobMatches("?", "\xe9\xe9"));
}

TEST(GlobClasses, KnowPosixNames) {
  EXPECT_TRUE(GlobMatches("[[:digit:]x][[:digit:]x]", "7x"));
  EXPECT_FALSE(GlobMatches("[[:digit:]]", "d"));
  EXPECT_TRUE(GlobMatches("[![:alpha:]]", "é"));
}

}  // namespace
}  // namespace tusk::dfs
