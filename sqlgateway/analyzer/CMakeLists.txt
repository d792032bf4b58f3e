if(NOT TUSK_HAS_SQL)
  return()
endif()
tusk_library(sqlgateway_analyzer
  SOURCES
    ../functions/signature.cc
    analyzer.cc
    calls.cc
    casts.cc
    coercion.cc
    columns.cc
    data_changes.cc
    engine_calls.cc
    expressions.cc
    from_functions.cc
    from_items.cc
    grouping.cc
    inserted_rows.cc
    numeric_rules.cc
    operators.cc
    ordering.cc
    overloads.cc
    queries.cc
    special_calls.cc
    sql_functions.cc
    subqueries.cc
    subscripts.cc
    templates.cc
    translator.cc
    type_names.cc
    value.cc
    with_queries.cc
  DEPS tusk::common_base tusk::common_text tusk::sqlgateway_dialect tusk::sqlgateway_protocol tusk::sqlgateway_types)

set(folder ${CMAKE_SOURCE_DIR}/sqlgateway/functions)
file(GLOB signature_files CONFIGURE_DEPENDS ${folder}/*.sig)
set(embedded ${CMAKE_CURRENT_BINARY_DIR}/embedded_signatures.cc)
add_custom_command(OUTPUT ${embedded}
  COMMAND ${CMAKE_COMMAND} -DOUT=${embedded} -DFOLDER=${folder} -P ${folder}/embed_signatures.cmake
  DEPENDS ${signature_files} ${folder}/embed_signatures.cmake VERBATIM COMMENT "Signatures of SQL functions")
tusk_generated(sqlgateway_analyzer ${embedded})
