// The codecs with which the blocks of an Avro container file are compressed.
//
// Errors: kCorruption for damaged data, and kResourceExhausted for a block that exceeds kMaxBlockBytes.
// Thread: pure functions.
#pragma once

#include <string>
#include <string_view>

#include "common/base/result.h"

namespace tusk::avro {

inline constexpr size_t kMaxBlockBytes = 256 << 20;

enum class BlockCodec : uint8_t { kNull, kDeflate, kSnappy, kBzip2, kXz, kZstandard };

// Returns the value of avro.codec.
std::string_view NameOf(BlockCodec codec);
// This also accepts the names that Tusk has for compressions elsewhere: none, gzip (for deflate) and zstd.
// Errors: kUnimplemented, with a list of the codecs.
Result<BlockCodec> BlockCodecNamed(std::string_view name);

Result<std::string> CompressBlock(BlockCodec codec, std::string_view records);
// The result points into `stored` or into `buffer`.
Result<std::string_view> DecompressBlock(BlockCodec codec, std::string_view stored, std::string* buffer);

}  // namespace tusk::avro
