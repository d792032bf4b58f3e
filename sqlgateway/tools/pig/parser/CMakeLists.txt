find_path(TUSK_PEGTL_INCLUDE_DIR tao/pegtl.hpp REQUIRED)
tusk_library(sqlgateway_pig_parser
  SOURCES alias_mask.cc build_expressions.cc build_statements.cc parameters.cc parser.cc source_text.cc
  ALONE grammar.cc
  DEPS tusk::common_base tusk::common_text)
