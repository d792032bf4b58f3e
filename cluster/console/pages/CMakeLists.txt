tusk_library(console_pages SOURCES files.cc DEPS tusk::common_http)

file(GLOB_RECURSE pages CONFIGURE_DEPENDS RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} *.css *.js)
tusk_pages(console_pages ConsolePageFiles ${pages})

# In a cascade layer, Tabulator's rules yield to the console's, however specific they are.
file(READ ${TUSK_TABULATOR_DIR}/css/tabulator.min.css rules)
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${TUSK_TABULATOR_DIR}/css/tabulator.min.css)
file(CONFIGURE OUTPUT tabulator.css CONTENT "@layer library {\n@rules@\n}\n" @ONLY)

file(RELATIVE_PATH generated ${CMAKE_CURRENT_SOURCE_DIR} ${CMAKE_CURRENT_BINARY_DIR})
file(RELATIVE_PATH codemirror ${CMAKE_CURRENT_SOURCE_DIR} ${TUSK_CODEMIRROR_DIR})
file(RELATIVE_PATH chartjs ${CMAKE_CURRENT_SOURCE_DIR} ${TUSK_CHARTJS_DIR})
file(RELATIVE_PATH tabulator ${CMAKE_CURRENT_SOURCE_DIR} ${TUSK_TABULATOR_DIR})
tusk_pages(console_pages ConsoleLibraryFiles
  ${codemirror}/lib/codemirror.js ${codemirror}/lib/codemirror.css ${codemirror}/mode/sql/sql.js
  ${codemirror}/addon/hint/show-hint.js ${codemirror}/addon/hint/show-hint.css ${codemirror}/addon/edit/matchbrackets.js
  ${codemirror}/addon/display/placeholder.js ${chartjs}/chart.min.js
  ${tabulator}/js/tabulator_esm.min.js ${generated}/tabulator.css)
