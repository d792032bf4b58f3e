// The line at which an Expat parser stands. A library that includes this links Expat itself.
#pragma once

#include <expat.h>

#include <cstdint>

namespace tusk {

// Expat 2.9 deprecates the only function that earlier versions have.
inline uint64_t CurrentLine(XML_Parser parser) {
#if XML_MAJOR_VERSION > 2 || XML_MINOR_VERSION >= 9
  return XML_GetCurrentLineNumber64(parser);
#else
  return XML_GetCurrentLineNumber(parser);
#endif
}

}  // namespace tusk
