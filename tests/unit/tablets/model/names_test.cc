// The expected answers are those of TableName and ColumnFamilyDescriptorBuilder in HBase 2.6.
#include "tablets/hbase/names.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "tablets/model/table.h"

namespace tusk::tablets::hbase {
namespace {

Status CheckWholeFamilyName(const std::string& name) {
  admin::Table definition;
  (*definition.mutable_column_families())[name];
  const Status stored = NewTableRecord("t", definition).status();
  return stored.ok() ? CheckNewFamilyName(name) : stored;
}

TEST(HbaseNames, TablesHaveTheLettersAndDigitsOfAnyLanguage) {
  for (const std::string name : {"t", "9", "_a-b.c", "9_:1", "default:plain", "größe", "склад:表", "٣", "कि", "zookeeper2"})
    EXPECT_EQ(TableNameParts::Of(name).Check(), OkStatus()) << name;
  EXPECT_EQ(TableNameParts::Of(std::string(255, 'n') + ":" + std::string(255, 't')).Check(), OkStatus());
}

// U+094D is a mark that is not alphabetic, and Java sees two surrogates in U+20000.
TEST(HbaseNames, OtherTablesAreRefused) {
  for (const std::string name : {"",    ":t",  "n:", "-t", ".t",     "n:.t",       "a:b:c", "n-s:t", "n.s:t",     "a b",
                                 "a,b", "a/b", "€",  "²",  "\u094d", "\U00020000", "\xff",  "\xc3",  "zookeeper", "zookeeper:t"})
    EXPECT_THAT(TableNameParts::Of(name).Check().message(), ::testing::HasSubstr("cannot be the name")) << name;
  EXPECT_FALSE(TableNameParts::Of(std::string("a\0b", 3)).Check().ok());
  EXPECT_FALSE(TableNameParts::Of(std::string(256, 't')).Check().ok());
}

TEST(HbaseNames, FamiliesAreAnyTextWithoutSeparators) {
  for (const std::string name : {"f", "-", "a b", "a#b,(c)*'\"", "größe €", "a.", "\U00020000"})
    EXPECT_EQ(CheckWholeFamilyName(name), OkStatus()) << name;
  EXPECT_EQ(CheckWholeFamilyName(std::string(127, 'f')), OkStatus());
  for (const std::string name : {"", ".f", "a:b", "a/b", "a\\b", "a\n", "\x7f", "recovered.edits"})
    EXPECT_THAT(CheckWholeFamilyName(name).message(), ::testing::HasSubstr("cannot be the name")) << name;
}

TEST(HbaseNames, FamiliesThatNoKeyCanHoldAreRefused) {
  for (const std::string& name : {std::string("\xff"), std::string("a\0b", 3), std::string(128, 'f')})
    EXPECT_THAT(CheckWholeFamilyName(name).message(), ::testing::HasSubstr("cannot be the name"));
}

}  // namespace
}  // namespace tusk::tablets::hbase
