// Inputs and expected values for the tests of everything that reads or writes hex, Base64 or invalid UTF-8.
//
// Thread: constants.
#pragma once

#include <string>
#include <utility>

namespace tusk::text {

struct EncodedSample {
  std::string bytes, hex, base64;
};

// Source: RFC 4648, section 10. The last two are from Python's base64 module.
inline const EncodedSample kEncodedSamples[] = {{"", "", ""},
                                                {"f", "66", "Zg=="},
                                                {"fo", "666f", "Zm8="},
                                                {"foo", "666f6f", "Zm9v"},
                                                {"foob", "666f6f62", "Zm9vYg=="},
                                                {"fooba", "666f6f6261", "Zm9vYmE="},
                                                {"foobar", "666f6f626172", "Zm9vYmFy"},
                                                {"\xFB\xFF\xBF", "fbffbf", "+/+/"},
                                                {std::string("\0\x80\0\0", 4), "00800000", "AIAAAA=="}};

// Python's b64decode with validate=True refuses these.
inline const std::string kMalformedBase64[] = {"Z",    "Zg",       "Zg=",  "Z===", "====",   "Zg=A",
                                               "=Zm9", "Zg==Zg==", "Zm 9", "-_-_", "Zm9\xFF"};
inline const std::string kMalformedHex[] = {"6", "666", "6g", "g6", "-1", "6\xFF"};

// Bytes, and what Java 17's `new String(bytes, UTF_8)` makes of them.
inline const std::pair<std::string, std::string> kInvalidUtf8Samples[] = {{"é€", "é€"},
                                                                          {"x\xFFy", "x\uFFFDy"},
                                                                          {"\xC0\x80", "\uFFFD\uFFFD"},
                                                                          {"\xE2\x80", "\uFFFD"},
                                                                          {"\xE2\x80x", "\uFFFDx"},
                                                                          {"\xE0\x80\x80", "\uFFFD\uFFFD\uFFFD"},
                                                                          {"\xED\xA0\x80", "\uFFFD"},
                                                                          {"\xF0\x9F\x90x", "\uFFFDx"},
                                                                          {"\xF4\x90\x80", "\uFFFD\uFFFD\uFFFD"}};

}  // namespace tusk::text
