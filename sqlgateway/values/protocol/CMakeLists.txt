tusk_library(sqlgateway_protocol
  SOURCES
    client_encoding.cc
    copy_fields.cc
    copy_format.cc
    copy_splitter.cc
    copy_writer.cc
    hidden_passwords.cc
    server_messages.cc
    session_state.cc
    sql_error.cc
  DEPS tusk::common_base tusk::common_text)
