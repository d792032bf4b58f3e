// Reed-Solomon parity, computed byte by byte without the product's code or ISA-L. It pins the stored format.
//
// Source: the field and the matrix are those of ISA-L's gf_gen_cauchy1_matrix. Thread: pure functions.
#pragma once

#include <cstddef>
#include <span>
#include <string>

namespace tusk::sim {

// Returns the stripe's member at `index`, which is at least the number of data blocks. Short ones count as padded with zeros.
std::string ReferenceParity(std::span<const std::string> data, size_t index);

}  // namespace tusk::sim
