// Which file a client of WebHDFS means by a name with characters that stand for bytes.
#include "dfs/webhdfs/shown_names.h"

#include <gtest/gtest.h>

#include "tests/harness/fake_file_system.h"

namespace tusk::dfs::webhdfs {
namespace {

class ShownNames : public ::testing::Test {
 protected:
  testing::FakeFileSystem fs;
};

TEST_F(ShownNames, LeadBackToTheNamesThatTheyAreShownFor) {
  for (const std::string name : {"caf\xE9", "\xC3", "10:30", "\xE9:\xE9"}) {
    fs.Put("/d/" + name, "old");
    EXPECT_EQ(*StoredPath(fs, "/d/" + ShownName(name, true)), "/d/" + name);
    EXPECT_EQ(*StoredPath(fs, "/d/" + ShownName(name, false)), "/d/" + name);
  }
}

TEST_F(ShownNames, OfFilesThatAreThereAreMeantAsTheyAre) {
  fs.Put("/caf\xE9", "old");
  fs.Put("/caf\xEF\x83\xA9", "new");
  EXPECT_EQ(*StoredPath(fs, "/caf\xEF\x83\xA9"), "/caf\xEF\x83\xA9");
}

TEST_F(ShownNames, AreNotGuessedWhenALookupFails) {
  fs.SetFault([](std::string_view, const std::string&) { return Unavailable("no answer"); });
  EXPECT_EQ(StoredPath(fs, "/caf\xEF\x83\xA9").status().code(), Code::kUnavailable);
}

TEST_F(ShownNames, NeverLeadToAFileWhoseNameEveryClientCanRead) {
  for (const std::string name : {"A", "what?", "\xC3\xA9"}) {
    fs.Put("/" + name, "another file");
    std::string icons;  // U+F0xx, as fonts of icons and Windows programs have them
    for (const unsigned char byte : name)
      icons += {'\xEF', static_cast<char>(0x80 | byte >> 6), static_cast<char>(0x80 | (byte & 0x3F))};
    EXPECT_EQ(*StoredPath(fs, "/" + icons), "/" + icons) << name;
  }
}

}  // namespace
}  // namespace tusk::dfs::webhdfs
