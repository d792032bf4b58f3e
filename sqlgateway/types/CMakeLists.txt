tusk_library(sqlgateway_types
  SOURCES
    type.cc
    type_text.cc
  DEPS tusk::common_base tusk::common_text tusk::sqlgateway_protocol)
