// Keys with a secondary sort: their beginning says to which group, and so to which reducer, they belong (mapreduce/records/codec.h,
// Grouped).
#pragma once

#include <cstddef>
#include <string_view>

namespace tusk::mr {

// How many bytes of an encoded key are the group.
using GroupBytes = size_t (*)(std::string_view key);

}  // namespace tusk::mr
