#include "dfs/datanode/stripes/reed_solomon.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <bit>

#include "common/base/random.h"
#include "tests/harness/test_seed.h"

namespace tusk::dfs::datanode {
namespace {

using MemberBytes = std::vector<std::byte>;

// The field and the generator as docs/developing/formats/namespace.md specifies them, without ISA-L.
unsigned FieldProduct(unsigned a, unsigned b) {
  unsigned product = 0;
  for (; b != 0; b >>= 1) {
    if ((b & 1) != 0) product ^= a;
    a = (a << 1) ^ ((a & 0x80) != 0 ? 0x11D : 0);
  }
  return product;
}

unsigned FieldInverse(unsigned a) {
  unsigned inverse = 1;
  while (FieldProduct(a, inverse) != 1) ++inverse;
  return inverse;
}

std::vector<MemberBytes> SpecifiedStripe(ErasureCode code, size_t bytes, Random& random) {
  std::vector<MemberBytes> members(code.members(), MemberBytes(bytes));
  for (unsigned data = 0; data < code.data; ++data) {
    // A data block of any length, padded with zeros.
    std::generate_n(members[data].begin(), data == 0 ? bytes : random.Below(bytes + 1),
                    [&] { return static_cast<std::byte>(random()); });
    for (unsigned parity = code.data; parity < code.members(); ++parity) {
      const unsigned factor = FieldInverse(parity ^ data);
      for (size_t at = 0; at < bytes; ++at) {
        members[parity][at] ^= static_cast<std::byte>(FieldProduct(factor, static_cast<unsigned>(members[data][at])));
      }
    }
  }
  return members;
}

void ExpectDecoded(ErasureCode code, std::vector<MemberBytes>& members, unsigned lost, Random& random) {
  std::vector<size_t> sources;
  std::vector<size_t> wanted;
  for (size_t i = 0; i < members.size(); ++i) ((lost >> i & 1) != 0 ? wanted : sources).push_back(i);
  std::ranges::shuffle(sources, random);
  std::ranges::shuffle(wanted, random);
  sources.resize(code.data);
  const size_t bytes = members.front().size();
  std::vector<MemberBytes> decoded(wanted.size(), MemberBytes(bytes, std::byte{0xAB}));
  std::vector<std::byte*> inputs(sources.size());
  std::vector<std::byte*> outputs(wanted.size());
  std::ranges::transform(sources, inputs.begin(), [&](size_t source) { return members[source].data(); });
  std::ranges::transform(decoded, outputs.begin(), [](MemberBytes& member) { return member.data(); });
  ReedSolomon(code, sources, wanted).Run(bytes, inputs, outputs);
  for (size_t i = 0; i < wanted.size(); ++i) {
    EXPECT_TRUE(decoded[i] == members[wanted[i]])
        << Name(code) << ", member " << wanted[i] << " of the lost " << lost << ", " << bytes << " bytes";
  }
}

// Losing all parity is encoding. The lengths are around those of the vector instructions and of a checksum's chunk.
TEST(ReedSolomon, DecodesEveryLossOfUpToItsParityWithTheMembersInAnyOrder) {
  Random random(TestSeed());
  for (const ErasureCode code : kErasureCodes) {
    for (const size_t bytes : {1, 15, 16, 31, 33, 63, 64, 65, 511, 512, 513, 16'385}) {
      std::vector<MemberBytes> members = SpecifiedStripe(code, bytes, random);
      for (unsigned lost = 1; lost < 1U << code.members(); ++lost) {
        if (std::popcount(lost) <= code.parity) ExpectDecoded(code, members, lost, random);
      }
    }
  }
}

}  // namespace
}  // namespace tusk::dfs::datanode
