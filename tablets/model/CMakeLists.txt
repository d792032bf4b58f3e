find_library(TUSK_RE2 re2 REQUIRED)
tusk_library(tablets_model
  SOURCES cell_key.cc cell_visitor.cc change_stream.cc filter_compiler.cc key_range.cc loaded_rows.cc open_loads.cc permissions.cc
    read_plan.cc row_buffer.cc row_change.cc row_filter.cc row_page.cc table.cc
  DEPS tusk::common_base tusk::common_net tusk::tablets_protocol ${TUSK_RE2})
