// Computes members of a stripe from any code.data others, with ISA-L's vector code.
//
// The generator is the identity above a Cauchy matrix over GF(2^8), of which every square choice of rows can be inverted. It is part
// of the stored format.
//
// Thread: any; Run is const.
#pragma once

#include <cstddef>
#include <span>
#include <vector>

#include "dfs/protocol/erasure_code.h"

namespace tusk::dfs::datanode {

class ReedSolomon {
 public:
  // `sources` are code.data different members, and `wanted` any members, both in any order.
  ReedSolomon(ErasureCode code, std::span<const size_t> sources, std::span<const size_t> wanted);
  // Each buffer has `bytes` bytes. They are in the order of `sources` and of `wanted`.
  void Run(size_t bytes, std::span<std::byte* const> inputs, std::span<std::byte* const> outputs) const;

 private:
  size_t sources_;
  size_t wanted_;
  std::vector<unsigned char> tables_;
};

}  // namespace tusk::dfs::datanode
