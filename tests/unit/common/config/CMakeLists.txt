tusk_test(common_config_test SOURCES config_test.cc live_settings_test.cc toml_file_test.cc value_text_test.cc DEPS tusk::common_config)
