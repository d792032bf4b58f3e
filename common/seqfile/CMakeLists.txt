tusk_library(common_seqfile SOURCES sequence_parser.cc sequence_writer.cc typed_text.cc writable.cc DEPS tusk::common_base tusk::common_compress tusk::common_java_numbers)
