# The C API: libhdfs.a (Tusk::hdfs_static, needs the client's other libraries) and libhdfs.so (has them).
tusk_library(dfs_capi
  SOURCES
    builder.cc
    connect.cc
    copy.cc
    file_info.cc
    fork.cc
    handles.cc
    last_error.cc
    names.cc
    open.cc
    open_future.cc
    places.cc
    program_settings.cc
    read.cc
    read_statistics.cc
    write.cc
    zero_copy.cc
  DEPS tusk::common_base tusk::common_config tusk::common_security tusk::dfs_client)

# Position-independent code of all that is in libhdfs.so, without the right of others to replace its functions, which costs inlining.
set(in_libhdfs
  tusk_pch_pic tusk_asio tusk_bundle_dfs_client tusk_bundle_io tusk_common_base tusk_common_process tusk_common_rpc_schema
  tusk_dfs_capi tusk_dfs_schema)
foreach(library ${in_libhdfs})
  set_target_properties(${library} PROPERTIES POSITION_INDEPENDENT_CODE ON)
  target_compile_options(${library} PRIVATE -fno-semantic-interposition)
  get_target_property(precompiled ${library} PRECOMPILE_HEADERS_REUSE_FROM)
  if(precompiled)
    set_target_properties(${library} PROPERTIES PRECOMPILE_HEADERS_REUSE_FROM tusk_pch_pic)
  endif()
endforeach()
set_target_properties(tusk_dfs_capi PROPERTIES OUTPUT_NAME hdfs)

add_library(tusk_hdfs SHARED $<TARGET_OBJECTS:tusk_dfs_capi>)
target_link_libraries(tusk_hdfs PRIVATE tusk::common_security tusk::dfs_client)
target_link_options(tusk_hdfs PRIVATE
  LINKER:--version-script=${CMAKE_CURRENT_SOURCE_DIR}/libhdfs.map LINKER:--as-needed)
set_target_properties(tusk_hdfs PROPERTIES
  OUTPUT_NAME hdfs
  LINKER_LANGUAGE CXX
  LINK_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/libhdfs.map
  VERSION 0.0.0 SOVERSION 0.0.0)  # Hadoop's, so that its loader name is ours
