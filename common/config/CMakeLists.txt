tusk_library(common_config SOURCES config.cc live_settings.cc toml_file.cc usual_file.cc value_text.cc DEPS tusk::common_base tusk::common_storage)
# toml++ 3.3 asserts on some malformed table headers, such as "[=", just before it would report them. A release has no assertions.
target_compile_options(tusk_bundle_io PRIVATE "$<$<NOT:$<CONFIG:Release>>:-DTOML_ASSERT(condition)=static_assert(true)>")
