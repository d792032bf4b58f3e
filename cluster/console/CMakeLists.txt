# The console's editor and charts come from Debian's packages libjs-codemirror and libjs-chart.js, and are put into the program.
find_path(TUSK_CODEMIRROR_DIR lib/codemirror.js PATHS /usr/share/javascript/codemirror NO_DEFAULT_PATH)
find_path(TUSK_CHARTJS_DIR chart.min.js PATHS /usr/share/javascript/chart.js NO_DEFAULT_PATH)
if(NOT TUSK_CODEMIRROR_DIR OR NOT TUSK_CHARTJS_DIR)
  message(STATUS "The console is not built: it needs libjs-codemirror and libjs-chart.js, which cluster/setup installs")
  return()
endif()

# The grid's library has no package. The glob makes the build configure itself again when cluster/tabulator has run.
set(TUSK_TABULATOR_DIR ${PROJECT_SOURCE_DIR}/build/tabulator CACHE PATH "The directory dist of Tabulator's release")
file(GLOB tabulator_script CONFIGURE_DEPENDS ${TUSK_TABULATOR_DIR}/js/tabulator_esm.min.js)
if(NOT tabulator_script)
  message(STATUS "The console is not built: it needs Tabulator, which cluster/setup or cluster/tabulator downloads")
  return()
endif()

foreach(module web pages sql daemons operations rates command)
  add_subdirectory(${module})
endforeach()
