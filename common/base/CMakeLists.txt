tusk_library(common_base
  SOURCES clock.cc errno_code.cc json_text.cc json_writer.cc login_name.cc nearest.cc random.cc released_wording.cc status.cc time_text.cc units.cc
  ALONE version.cc)
set_source_files_properties(version.cc PROPERTIES COMPILE_DEFINITIONS TUSK_VERSION="${PROJECT_VERSION}")
