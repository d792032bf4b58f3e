# Job binaries link only this library, and therefore nothing of common_text.
tusk_library(common_java_numbers SOURCES float_text.cc DEPS tusk::common_base)
tusk_library(common_java SOURCES date_format.cc date_parser.cc date_pattern.cc joda_parser.cc regex.cc regex_characters.cc replacement.cc
  DEPS tusk::common_base tusk::common_java_numbers tusk::common_text)
find_library(TUSK_RE2 re2 REQUIRED)
tusk_library(common_java_linear_regex SOURCES linear_regex.cc DEPS tusk::common_java ${TUSK_RE2})
