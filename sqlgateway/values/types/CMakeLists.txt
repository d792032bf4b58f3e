tusk_library(sqlgateway_types
  SOURCES
    array_text.cc
    float_math.cc
    number_format.cc
    number_pattern.cc
    number_text.cc
    numeric.cc
    numeric_bytes.cc
    numeric_math.cc
    record_text.cc
    tsvector_text.cc
    type.cc
    type_text.cc
    uuid_text.cc
  DEPS tusk::common_base tusk::common_text tusk::sqlgateway_protocol)
