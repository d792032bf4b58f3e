#include "tests/faults/simulation/stripes/reference_parity.h"

#include <algorithm>
#include <array>

namespace tusk::sim {
namespace {

constexpr unsigned kFieldPolynomial = 0x11D;

unsigned FieldProduct(unsigned a, unsigned b) {
  unsigned product = 0;
  for (; b != 0; b >>= 1) {
    if ((b & 1) != 0) product ^= a;
    a = (a << 1) ^ ((a & 0x80) != 0 ? kFieldPolynomial : 0);
  }
  return product;
}

}  // namespace

std::string ReferenceParity(std::span<const std::string> data, size_t index) {
  std::string parity;
  for (size_t column = 0; column < data.size(); ++column) {
    // The coefficient is the inverse of index + column, so each byte is divided by that sum.
    std::array<char, 256> quotients{};
    for (unsigned i = 0; i < quotients.size(); ++i)
      quotients[FieldProduct(i, static_cast<unsigned>(index ^ column))] = static_cast<char>(i);
    const std::string& block = data[column];
    parity.resize(std::max(parity.size(), block.size()));
    for (size_t i = 0; i < block.size(); ++i) parity[i] ^= quotients[static_cast<unsigned char>(block[i])];
  }
  return parity;
}

}  // namespace tusk::sim
