tusk_library(common_xlsx
  SOURCES cell_text.cc sheet_rows.cc sheet_text.cc workbook.cc zip_archive.cc
  DEPS tusk::common_base tusk::common_text tusk::common_xml PkgConfig::zlib)
