#include "common/compress/format.h"

#include <algorithm>
#include <array>

namespace tusk::compress {
namespace {

constexpr std::string_view kHadoopPackage = "org.apache.hadoop.io.compress.";

constexpr std::array<Format, 6> kFormats = {{
    {"gzip", ".gz", "GzipCodec", MakeZlibDecoder, MakeGzipEncoder},
    {"deflate", ".deflate", "DefaultCodec", MakeZlibDecoder, MakeZlibEncoder},
    {"bzip2", ".bz2", "BZip2Codec", MakeBzip2Decoder, MakeBzip2Encoder, true},
    {"zstd", ".zst", "ZStandardCodec", MakeZstdDecoder, MakeZstdEncoder},
    {"lz4", ".lz4", "Lz4Codec", MakeLz4Decoder, MakeHadoopLz4Encoder},
    {"snappy", ".snappy", "SnappyCodec", MakeHadoopSnappyDecoder, MakeHadoopSnappyEncoder},
}};

template <class Matches>
const Format* FindFormat(Matches matches) {
  const auto found = std::find_if(kFormats.begin(), kFormats.end(), matches);
  return found == kFormats.end() ? nullptr : &*found;
}

// Text can begin with the whole mark of bzip2, and shows itself if the caller has more bytes. After the mark and a checksum, a block
// has a flag and a position below 900,000 in 24 bits, so that its next byte is no character of text.
bool ContinuesAsText(std::string_view start) {
  constexpr size_t kPositionOffset = kMarkBytes + 4;
  return start.size() > kPositionOffset ? (start[kPositionOffset] & 0x7F) > (900'000 >> 17) : start.ends_with('\n');
}

}  // namespace

std::span<const Format> Formats() { return kFormats; }

const Format* FormatNamed(std::string_view name) {
  return FindFormat([name](const Format& format) { return format.name == name; });
}

const Format* FormatOfFile(std::string_view path) {
  return FindFormat([path](const Format& format) { return path.ends_with(format.extension); });
}

const Format* FormatOfClass(std::string_view java_class) {
  if (!java_class.starts_with(kHadoopPackage)) return nullptr;
  const std::string_view name = java_class.substr(kHadoopPackage.size());
  if (name == "DeflateCodec") return FormatNamed("deflate");
  return FindFormat([name](const Format& format) { return format.hadoop == name; });
}

const Format* FormatOfMark(std::string_view start) {
  if (start.starts_with("\x1f\x8b")) return FormatNamed("gzip");
  if (start.starts_with("\x28\xb5\x2f\xfd")) return FormatNamed("zstd");
  if (start.starts_with("\x04\x22\x4d\x18")) return FormatNamed("lz4");
  // "BZh", the size of its blocks, and pi: a text may begin with the first three.
  const bool is_bzip2 = start.starts_with("BZh") && start.substr(std::min<size_t>(4, start.size())).starts_with("1AY&SY");
  return is_bzip2 && !ContinuesAsText(start) ? FormatNamed("bzip2") : nullptr;
}

}  // namespace tusk::compress
