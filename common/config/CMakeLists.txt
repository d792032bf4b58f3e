tusk_library(common_config SOURCES config.cc live_settings.cc toml_file.cc usual_file.cc value_text.cc DEPS tusk::common_base tusk::common_storage)
