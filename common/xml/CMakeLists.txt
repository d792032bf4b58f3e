tusk_library(common_xml SOURCES parser.cc DEPS tusk::common_base EXPAT::EXPAT)
