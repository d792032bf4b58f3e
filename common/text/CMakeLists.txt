# This library joins no bundle, so that libhdfs and job binaries carry no CSV or iconv code. They use only the headers that are inline.
tusk_library(common_text
  SOURCES calendar.cc csv_dialect.cc csv_layout.cc csv_record.cc csv_report.cc csv_spelling.cc csv_writer.cc date.cc date_pattern.cc
          encoding.cc json_record.cc json_scanner.cc lenient_decoder.cc number.cc qualified_name.cc
          sql_quoting.cc sql_span.cc sql_template.cc utf16.cc value_format.cc value_type.cc
  DEPS tusk::common_base)
