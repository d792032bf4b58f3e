#include "dfs/datanode/stripes/reed_solomon.h"

#include <glog/logging.h>
#include <isa-l/erasure_code.h>

#include <algorithm>
#include <climits>

namespace tusk::dfs::datanode {
namespace {

constexpr size_t kTableBytesPerFactor = 32;

// ISA-L's declarations lack `const`.
unsigned char** AsIsalBuffers(std::span<std::byte* const> buffers) {
  return reinterpret_cast<unsigned char**>(const_cast<std::byte**>(buffers.data()));
}

}  // namespace

ReedSolomon::ReedSolomon(ErasureCode code, std::span<const size_t> sources, std::span<const size_t> wanted)
    : sources_(sources.size()), wanted_(wanted.size()), tables_(kTableBytesPerFactor * sources_ * wanted_) {
  const size_t k = code.data;
  CHECK_EQ(sources.size(), k);
  std::vector<unsigned char> generator(code.members() * k);
  gf_gen_cauchy1_matrix(generator.data(), static_cast<int>(code.members()), code.data);

  // The inverse of the sources' rows gives the data blocks, and a member's own row gives it from those.
  std::vector<unsigned char> rows;
  for (const size_t source : sources) {
    CHECK_LT(source, code.members());
    std::copy_n(&generator[source * k], k, std::back_inserter(rows));
  }
  std::vector<unsigned char> inverse(k * k);
  CHECK_EQ(gf_invert_matrix(rows.data(), inverse.data(), code.data), 0) << "a source is named twice";
  std::vector<unsigned char> factors(wanted_ * k);
  for (size_t row = 0; row < wanted_; ++row) {
    CHECK_LT(wanted[row], code.members());
    for (size_t column = 0; column < k; ++column) {
      for (size_t i = 0; i < k; ++i) factors[row * k + column] ^= gf_mul(generator[wanted[row] * k + i], inverse[i * k + column]);
    }
  }
  ec_init_tables(code.data, static_cast<int>(wanted_), factors.data(), tables_.data());
}

void ReedSolomon::Run(size_t bytes, std::span<std::byte* const> inputs, std::span<std::byte* const> outputs) const {
  CHECK(inputs.size() == sources_ && outputs.size() == wanted_ && bytes <= INT_MAX);
  ec_encode_data(static_cast<int>(bytes), static_cast<int>(sources_), static_cast<int>(wanted_),
                 const_cast<unsigned char*>(tables_.data()), AsIsalBuffers(inputs), AsIsalBuffers(outputs));
}

}  // namespace tusk::dfs::datanode
