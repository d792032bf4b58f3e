# tusk_orc: Apache's ORC library, with which SQL reads ORC files. TUSK_HAS_ORC says whether it was found. Without it, SQL refuses ORC.
# It is looked for in ORC_ROOT (environment or cache variable), a directory with include/ and lib/liborc.so, or else in build/orc, which
# cluster/orc fills.
set(orc_root "${ORC_ROOT}")
if(NOT orc_root)
  set(orc_root "$ENV{ORC_ROOT}")
endif()
if(NOT orc_root)
  # The glob makes the build configure itself again when cluster/orc has run.
  file(GLOB orc_version_file CONFIGURE_DEPENDS ${CMAKE_SOURCE_DIR}/build/orc/version)
  if(orc_version_file)
    set(orc_root ${CMAKE_SOURCE_DIR}/build/orc)
  endif()
endif()

set(TUSK_HAS_ORC OFF)
if(NOT TUSK_HAS_SQL)
  return()
elseif(NOT orc_root)
  message(STATUS "ORC files: not supported, because the library was not found; run cluster/orc")
elseif(NOT EXISTS ${orc_root}/lib/liborc.so OR NOT EXISTS ${orc_root}/include/orc/OrcFile.hh)
  message(FATAL_ERROR "Cannot use ORC: ${orc_root} lacks lib/liborc.so or include/orc. Run cluster/orc, or correct ORC_ROOT (docs/install.md).")
else()
  set(TUSK_HAS_ORC ON)
  file(REAL_PATH ${orc_root}/lib/liborc.so orc_file)
  # Confined tasks may load the libraries in lib/tusk beside the programs, as in an installation.
  file(CREATE_LINK ${orc_file} ${CMAKE_BINARY_DIR}/lib/tusk/liborc.so SYMBOLIC)
  add_library(tusk_orc SHARED IMPORTED GLOBAL)
  set_target_properties(tusk_orc PROPERTIES IMPORTED_LOCATION ${orc_root}/lib/liborc.so INTERFACE_INCLUDE_DIRECTORIES ${orc_root}/include)
endif()
