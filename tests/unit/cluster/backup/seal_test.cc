#include "cluster/backup/full/seal.h"

#include <gtest/gtest.h>

#include "common/text/hex.h"

namespace tusk::cluster::backup {
namespace {

Key KeyOfLetter(char letter) { return *ParseKey(std::string(64, letter) + "\r\n"); }

TEST(Seal, FindsEveryChangedBitAndAnotherPlace) {
  Unsealer unsealer;
  for (const Key& key : {Key(), KeyOfLetter('a')}) {
    for (const std::string& bytes : {std::string(), std::string("a password"), std::string(5000, 'x')}) {
      std::string sealed;
      AppendSealed(key, "here", bytes, &sealed);
      EXPECT_LE(sealed.size(), std::min<size_t>(bytes.size(), 100) + kSealBytes);
      EXPECT_EQ(unsealer.Open(key, "here", sealed, bytes.size()), bytes);
      EXPECT_FALSE(unsealer.Open(key, "there", sealed, bytes.size()));
      EXPECT_FALSE(unsealer.Open(KeyOfLetter('b'), "here", sealed, bytes.size()));
      EXPECT_TRUE(bytes.empty() || !unsealer.Open(key, "here", sealed, bytes.size() - 1));
      for (size_t bit = 0; bit < 8 * sealed.size(); ++bit) {
        std::string changed = sealed;
        changed[bit / 8] = static_cast<char>(changed[bit / 8] ^ (1 << bit % 8));
        EXPECT_FALSE(unsealer.Open(key, "here", changed, bytes.size())) << bit;
      }
    }
  }
}

// Python's hmac and cryptography have sealed it as the page on the format says, with a nonce of zeros.
TEST(Seal, OpensWhatAnotherImplementationHasSealed) {
  const std::string sealed =
      text::FromHex("00000000000000000000000061abc45734de5bbe4436ea0b9365803d8590ccc930188cc8137996").value();
  EXPECT_EQ(Unsealer().Open(KeyOfLetter('a'), "here", sealed, 100), "a password");
}

TEST(Seal, RefusesAPasswordAsAKey) { EXPECT_EQ(ParseKey("correct horse\n").status().code(), Code::kInvalidArgument); }

}  // namespace
}  // namespace tusk::cluster::backup
