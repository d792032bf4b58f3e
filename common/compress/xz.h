// Reads the xz format, in which logrotate is often told to compress. Hadoop has no such codec, so it is not among Formats().
//
// Errors and thread: as decoder.h. A file that needs more than 256 MiB to decompress is refused.
#pragma once

#include <string_view>

#include "common/compress/format.h"

namespace tusk::compress {

// The format has no encoder.
const Format& XzFormat();

// As FormatOfMark and FormatOfFile, and these also know xz.
const Format* ReadableFormatOfMark(std::string_view start);
const Format* ReadableFormatOfFile(std::string_view path);

}  // namespace tusk::compress
