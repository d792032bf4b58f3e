#include "common/config/toml_file.h"

#include <gtest/gtest.h>

namespace tusk::config {
namespace {

// TOML 1.0 allows only ASCII letters, digits, underscores and dashes in a bare key.
TEST(TomlFile, RefusesCharactersThatCannotBeginAKey) {
  for (const char* text : {"\xC3\xA9 = 1\n", "a = 1 \xD0\x96\n", "[=\n", "\xEF\xBB\xBE = 1\n"}) {
    EXPECT_EQ(ParseToml(text, "tusk.toml").status().code(), Code::kInvalidArgument) << text;
  }
}

}  // namespace
}  // namespace tusk::config
