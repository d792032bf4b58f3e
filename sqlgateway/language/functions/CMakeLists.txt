if(NOT TUSK_HAS_SQL)
  return()
endif()
tusk_library(sqlgateway_functions SOURCES signature.cc DEPS tusk::common_text tusk::sqlgateway_types)

file(GLOB signature_files CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/*.sig)
set(embedded ${CMAKE_CURRENT_BINARY_DIR}/embedded_signatures.cc)
add_custom_command(OUTPUT ${embedded}
  COMMAND ${CMAKE_COMMAND} -DOUT=${embedded} -DFOLDER=${CMAKE_CURRENT_SOURCE_DIR} -P ${CMAKE_CURRENT_SOURCE_DIR}/embed_signatures.cmake
  DEPENDS ${signature_files} ${CMAKE_CURRENT_SOURCE_DIR}/embed_signatures.cmake VERBATIM COMMENT "Signatures of SQL functions")
tusk_generated(sqlgateway_functions ${embedded})
