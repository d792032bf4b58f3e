tusk_library(console_pages SOURCES files.cc DEPS tusk::common_http)

file(GLOB_RECURSE pages CONFIGURE_DEPENDS RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} *.css *.js)
tusk_pages(console_pages ConsolePageFiles ${pages})

file(RELATIVE_PATH codemirror ${CMAKE_CURRENT_SOURCE_DIR} ${TUSK_CODEMIRROR_DIR})
file(RELATIVE_PATH chartjs ${CMAKE_CURRENT_SOURCE_DIR} ${TUSK_CHARTJS_DIR})
tusk_pages(console_pages ConsoleLibraryFiles
  ${codemirror}/lib/codemirror.js ${codemirror}/lib/codemirror.css ${codemirror}/mode/sql/sql.js
  ${codemirror}/addon/hint/show-hint.js ${codemirror}/addon/hint/show-hint.css ${codemirror}/addon/edit/matchbrackets.js
  ${codemirror}/addon/display/placeholder.js ${chartjs}/chart.min.js)
