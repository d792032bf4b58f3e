# Mirrors the tree: tests/unit/<top>/<folder>. A folder takes part by having a CMakeLists.txt; tests/lint checks that every *_test.cc is built.
file(GLOB unit_lists CONFIGURE_DEPENDS */*/CMakeLists.txt */*/*/CMakeLists.txt)
foreach(unit_list ${unit_lists})
  cmake_path(GET unit_list PARENT_PATH unit_folder)
  add_subdirectory(${unit_folder})
endforeach()
