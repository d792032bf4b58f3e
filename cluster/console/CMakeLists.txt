# The console's editor and charts come from Debian's packages libjs-codemirror and libjs-chart.js, and are put into the program.
find_path(TUSK_CODEMIRROR_DIR lib/codemirror.js PATHS /usr/share/javascript/codemirror NO_DEFAULT_PATH)
find_path(TUSK_CHARTJS_DIR chart.min.js PATHS /usr/share/javascript/chart.js NO_DEFAULT_PATH)
if(NOT TUSK_CODEMIRROR_DIR OR NOT TUSK_CHARTJS_DIR)
  message(STATUS "The console is not built: it needs libjs-codemirror and libjs-chart.js, which cluster/setup installs")
  return()
endif()

foreach(module web pages sql daemons rates command)
  add_subdirectory(${module})
endforeach()
