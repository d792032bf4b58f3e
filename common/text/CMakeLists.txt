# This library joins no bundle, so that libhdfs and job binaries carry no CSV or iconv code. They use only ascii.h, which is inline.
tusk_library(common_text
  SOURCES calendar.cc csv_dialect.cc csv_header.cc csv_normalize.cc csv_record.cc date.cc encoding.cc lenient_decoder.cc number.cc utf16.cc
          value_format.cc
  DEPS tusk::common_base)
