// Writes a datum in Avro's JSON encoding, which ignores logical types.
//
// Errors: those of the decoder.
// Thread: pure functions.
#pragma once

#include <string>

#include "common/avro/datum.h"

namespace tusk::avro {

// Avro's encoding names the branch of a union, as in {"string":"a"}. Ordinary JSON has only the value.
enum class UnionStyle : uint8_t { kNamed, kBare };

void AppendJson(const Node& node, Decoder& in, UnionStyle style, std::string* out, int depth = 0);

}  // namespace tusk::avro
