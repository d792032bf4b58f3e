if(TARGET tusk_sqlgateway_shell)
  tusk_test(sqlgateway_shell_test
    SOURCES command_words_test.cc completion_test.cc connection_test.cc json_format_test.cc row_format_test.cc script_scanner_test.cc statement_text_test.cc
    DEPS tusk::sqlgateway_shell)
endif()
