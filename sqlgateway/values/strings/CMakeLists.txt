tusk_library(sqlgateway_strings
  SOURCES binary_strings.cc character_sets.cc character_types.cc json_conversion.cc json_document.cc json_functions.cc jsonb.cc jsonb_changes.cc
          patterns.cc quoting.cc regex.cc regex_automaton.cc regex_functions.cc regex_parser.cc regex_translation.cc text_functions.cc utf8.cc
  DEPS tusk::common_base tusk::common_text tusk::sqlgateway_protocol tusk::sqlgateway_types OpenSSL::Crypto)
