# What `cmake --install` brings, and the package that find_package(Tusk) finds: Tusk::client (the C++ client), Tusk::mapreduce (job
# binaries), Tusk::hdfs (libhdfs.so) and Tusk::hdfs_static (libhdfs.a). The target `installable` builds it, without tests.
include(GNUInstallDirs)
include(CMakePackageConfigHelpers)
# Components are packages (TuskDebian): what says nothing else is for programmers.
set(CMAKE_INSTALL_DEFAULT_COMPONENT_NAME dev)

set(tusk_headers_dir ${CMAKE_INSTALL_INCLUDEDIR}/tusk)
set(tusk_package_dir ${CMAKE_INSTALL_LIBDIR}/cmake/Tusk)

# The public headers, and what they include; tests/system/install/libraries/run compiles each alone.
set(tusk_headers
  common/base/byte_codec.h common/base/clock.h common/base/errno_code.h common/base/json_text.h common/base/lineage_item.h common/base/result.h common/base/status.h common/base/strong_id.h common/base/try.h common/base/units.h common/base/utf8.h
  common/avro/datum.h common/avro/datum_json.h common/avro/schema.h
  common/compress/decoder.h common/compress/encoder.h common/compress/format.h
  common/config/config.h common/config/setting.h
  common/net/endpoint.h
  common/security/settings.h
  common/seqfile/sequence_parser.h common/seqfile/writable.h
  common/storage/disk.h common/storage/key_value_store.h common/storage/temporary_files.h
  dfs/client/admin.h dfs/client/atomic_file.h dfs/client/file_system.h
  dfs/protocol/acl.h dfs/protocol/settings.h dfs/protocol/trash.h dfs/protocol/types.h dfs/protocol/xattr.h
  dfs/protocol/erasure_code.h dfs/protocol/storage_policy.h dfs/protocol/storage_type.h
  mapreduce/api/avro.h mapreduce/io/avro_files.h mapreduce/records/avro_record.h mapreduce/records/columns.h mapreduce/records/field_codecs.h mapreduce/records/vector_codec.h
  common/seqfile/quoted_text.h mapreduce/records/composite_types.h mapreduce/records/container_codecs.h mapreduce/records/container_text.h
  mapreduce/api/formats.h mapreduce/api/job.h
  mapreduce/api/job_signature.h mapreduce/api/job_spelling.h
  mapreduce/api/main.h mapreduce/api/test_job.h mapreduce/api/test_output.h mapreduce/api/values.h mapreduce/api/words.h
  mapreduce/client/job_client.h
  mapreduce/io/file_pack.h mapreduce/io/fixed_record_reader.h mapreduce/io/key_value_reader.h mapreduce/io/line_reader.h
  mapreduce/io/row_range_reader.h mapreduce/io/sequence_reader.h mapreduce/io/split_files.h mapreduce/io/split_source.h
  mapreduce/io/typed_records.h mapreduce/io/whole_file_reader.h
  mapreduce/protocol/file_pin.h mapreduce/protocol/settings.h
  mapreduce/records/codec.h mapreduce/records/codec_types.h mapreduce/records/context.h mapreduce/records/counter.h mapreduce/records/named_output.h mapreduce/records/out.h
  mapreduce/records/plain_codec.h mapreduce/records/progress.h mapreduce/records/record_end.h mapreduce/records/record_type.h mapreduce/records/text_form.h mapreduce/records/writable.h
  mapreduce/shuffle/block_codec.h mapreduce/shuffle/record_hash.h mapreduce/shuffle/segment.h mapreduce/shuffle/segment_reader.h mapreduce/shuffle/segment_writer.h
  mapreduce/task/bad_records.h mapreduce/task/combiner.h mapreduce/task/group_bytes.h mapreduce/task/job_program.h mapreduce/task/loser_tree.h mapreduce/task/map_failure.h
  mapreduce/io/splits.h mapreduce/task/line_number.h mapreduce/task/place_text.h mapreduce/task/merge.h)
if(TUSK_HAS_SQL)
  list(APPEND tusk_headers sqlgateway/api/columns.h sqlgateway/api/row_codec.h sqlgateway/api/table_job.h sqlgateway/api/table_reader.h
    sqlgateway/api/table_follower.h sqlgateway/api/table_sink.h sqlgateway/api/table_stream.h)
endif()
if(TUSK_HAS_INGEST)
  list(APPEND tusk_headers ingest/client/ingest_client.h ingest/client/proto_row.h ingest/client/row_writer.h)
endif()
# Streams: mapreduce/datastream/main.h, and what it includes.
file(GLOB tusk_stream_headers RELATIVE ${CMAKE_SOURCE_DIR} mapreduce/datastream/*.h mapreduce/datastream/operators/*.h)
list(APPEND tusk_headers ${tusk_stream_headers}
  mapreduce/datastream/connectors/avro.h mapreduce/datastream/connectors/collection.h mapreduce/datastream/connectors/folder_source.h mapreduce/datastream/connectors/generator.h
  mapreduce/datastream/connectors/kafka.h mapreduce/datastream/connectors/postgres.h mapreduce/datastream/connectors/sinks.h mapreduce/datastream/connectors/socket_source.h
  mapreduce/datastream/runtime/driver.h mapreduce/datastream/checkpoint/log_record.h mapreduce/datastream/checkpoint/match_operators.h
  mapreduce/datastream/checkpoint/operator_names.h mapreduce/datastream/checkpoint/output_files.h mapreduce/datastream/checkpoint/progress_log.h
  mapreduce/datastream/checkpoint/poison_isolation.h mapreduce/datastream/checkpoint/state_image.h mapreduce/datastream/checkpoint/stream_files.h
  mapreduce/datastream/runtime/task.h mapreduce/datastream/runtime/task_group.h)
foreach(header ${tusk_headers})
  cmake_path(GET header PARENT_PATH folder)
  install(FILES ${header} DESTINATION ${tusk_headers_dir}/${folder})
endforeach()
# A header that has moved since a release is also installed under its old path, as one that includes the new one.
set(forwarding_dir ${CMAKE_SOURCE_DIR}/cluster/packaging/forwarding_headers)
file(GLOB_RECURSE forwarding_headers CONFIGURE_DEPENDS RELATIVE ${forwarding_dir} ${forwarding_dir}/*.h)
foreach(header ${forwarding_headers})
  file(STRINGS ${forwarding_dir}/${header} include_line REGEX "^#include \"" LIMIT_COUNT 1)
  string(REGEX REPLACE "^#include \"(.*)\"$" "\\1" new_path "${include_line}")
  if(new_path IN_LIST tusk_headers)
    cmake_path(GET header PARENT_PATH folder)
    install(FILES ${forwarding_dir}/${header} DESTINATION ${tusk_headers_dir}/${folder})
  endif()
endforeach()
# Programs include it under either name.
install(FILES dfs/capi/hdfs.h DESTINATION ${CMAKE_INSTALL_INCLUDEDIR})
install(FILES dfs/capi/hdfs.h DESTINATION ${CMAKE_INSTALL_INCLUDEDIR}/hdfs)

set(tusk_libraries
  tusk_boost tusk_asio tusk_bundle_dfs_client tusk_bundle_formats tusk_bundle_io tusk_bundle_job tusk_bundle_stream
  tusk_common_avro tusk_common_base tusk_common_cli tusk_common_compress tusk_common_config tusk_common_http tusk_common_json tusk_common_net tusk_common_observe tusk_common_rpc tusk_common_rpc_schema tusk_common_security_schema tusk_common_security tusk_common_trace
  tusk_common_http_client tusk_common_postgres tusk_common_process tusk_common_runtime tusk_common_java tusk_common_java_numbers tusk_common_seqfile tusk_common_storage tusk_common_text
  tusk_dfs_schema tusk_dfs_protocol tusk_dfs_client tusk_dfs_capi
  tusk_mapreduce_schema tusk_mapreduce_protocol tusk_mapreduce_api tusk_mapreduce_io tusk_mapreduce_shuffle tusk_mapreduce_client
  tusk_mapreduce_task tusk_mapreduce tusk_mapreduce_stream_status tusk_mapreduce_datastream_core tusk_mapreduce_datastream_kafka
  tusk_mapreduce_datastream tusk_mapreduce_filter_process tusk_mapreduce_streaming)
foreach(library ${tusk_libraries})
  string(REPLACE tusk_ "" name ${library})
  set_target_properties(${library} PROPERTIES EXPORT_NAME ${name})
endforeach()
set_target_properties(tusk_dfs_client PROPERTIES EXPORT_NAME client)
set_target_properties(tusk_mapreduce_datastream PROPERTIES EXPORT_NAME streams)
set_target_properties(tusk_dfs_capi PROPERTIES EXPORT_NAME hdfs_static)
set_target_properties(tusk_hdfs PROPERTIES EXPORT_NAME hdfs)
target_include_directories(tusk_dfs_capi INTERFACE $<INSTALL_INTERFACE:${CMAKE_INSTALL_INCLUDEDIR}>)
target_compile_features(tusk_common_base INTERFACE $<INSTALL_INTERFACE:cxx_std_20>)

# libhdfs.so is an export of its own: who uses it needs none of the packages that the static libraries need.
install(TARGETS tusk_hdfs EXPORT TuskSharedTargets LIBRARY DESTINATION ${CMAKE_INSTALL_LIBDIR} COMPONENT tusk NAMELINK_COMPONENT dev
  INCLUDES DESTINATION ${CMAKE_INSTALL_INCLUDEDIR})
install(TARGETS ${tusk_libraries} EXPORT TuskTargets ARCHIVE DESTINATION ${CMAKE_INSTALL_LIBDIR}
  INCLUDES DESTINATION ${tusk_headers_dir})
install(TARGETS tusk tusk_distcp tusk_streaming RUNTIME DESTINATION ${CMAKE_INSTALL_BINDIR} COMPONENT tusk)
if(TUSK_HAS_INGEST)
  install(TARGETS tusk_ingest RUNTIME DESTINATION ${CMAKE_INSTALL_BINDIR} COMPONENT tusk)
endif()
if(TUSK_HAS_TABLETS)
  install(TARGETS tusk_tablets RUNTIME DESTINATION ${CMAKE_INSTALL_BINDIR} COMPONENT tusk)
endif()
# Not on the PATH, where one would hide the system's grep: `hadoop jar ...examples.jar NAME` runs them.
set(tusk_examples grep log_alerts log_events teragen terasort teravalidate tf_idf)
install(TARGETS ${tusk_examples} RUNTIME DESTINATION lib/tusk/examples)
install(TARGETS wordcount RUNTIME DESTINATION lib/tusk/examples COMPONENT tusk)  # cluster/demo runs it
set(tusk_sql_programs "")
if(TUSK_HAS_SQL)
  set(tusk_sql_programs tusk_sqlworker tusk_sqlviews tusk_sql_batch tusk_python tusk_pig tusk_pig_batch tusk_mahout)
  if(TARGET tusk_sql)
    list(APPEND tusk_sql_programs tusk_sql)
  endif()
  if(TARGET tusk_sqltablets)
    list(APPEND tusk_sql_programs tusk_sqltablets)
  endif()
  if(TARGET tusk_sqoop)
    list(APPEND tusk_sql_programs tusk_sqoop)
  endif()
  if(TARGET tusk_sqlsubscriptions)
    list(APPEND tusk_sql_programs tusk_sqlforeign tusk_sqlsubscriptions)
  endif()
  install(TARGETS ${tusk_sql_programs} RUNTIME DESTINATION ${CMAKE_INSTALL_BINDIR} COMPONENT tusk)
  # The Python package, with a private copy of cloudpickle if cluster/cloudpickle has run.
  install(DIRECTORY python/tusk DESTINATION lib/tusk/python COMPONENT tusk PATTERN __pycache__ EXCLUDE)
  install(DIRECTORY build/cloudpickle/cloudpickle DESTINATION lib/tusk/python/tusk/_runtime OPTIONAL COMPONENT tusk PATTERN __pycache__ EXCLUDE)
  # fsspec finds the scheme dfs:// by the entry point of python/pyproject.toml.
  set(python_metadata ${CMAKE_BINARY_DIR}/installed/tusk_streams.egg-info)
  file(WRITE ${python_metadata}/PKG-INFO "Metadata-Version: 2.1\nName: tusk-streams\nVersion: ${PROJECT_VERSION}\n")
  file(WRITE ${python_metadata}/entry_points.txt "[fsspec.specs]\ndfs = tusk.fs:DfsFileSystem\n")
  install(DIRECTORY ${python_metadata} DESTINATION lib/tusk/python COMPONENT tusk)
  # Where the programs look for it (INSTALL_RPATH), and TaskTrackers for those of jobs.
  install(PROGRAMS ${duckdb_file} DESTINATION lib/tusk RENAME ${duckdb_soname} COMPONENT tusk)
  if(TUSK_HAS_ORC)
    install(FILES ${orc_file} DESTINATION lib/tusk RENAME liborc.so COMPONENT tusk)
    # CMake strips only its own targets.
    install(CODE "if(CMAKE_INSTALL_DO_STRIP)
      execute_process(COMMAND \"${CMAKE_STRIP}\" --strip-unneeded \"\$ENV{DESTDIR}\${CMAKE_INSTALL_PREFIX}/lib/tusk/liborc.so\" COMMAND_ERROR_IS_FATAL ANY)
    endif()" COMPONENT tusk)
  endif()
  # Jobs and streams on tables.
  set(tusk_sql_libraries tusk_bundle_sql tusk_bundle_tables tusk_common_xlsx tusk_common_xml tusk_sqlgateway_analyzer tusk_sqlgateway_api tusk_sqlgateway_batch_plan tusk_sqlgateway_catalog tusk_sqlgateway_dialect
    tusk_sqlgateway_engine tusk_sqlgateway_file_names tusk_sqlgateway_files tusk_sqlgateway_functions tusk_sqlgateway_jobs tusk_sqlgateway_protocol tusk_sqlgateway_rowlog tusk_sqlgateway_strings tusk_sqlgateway_tables tusk_sqlgateway_times tusk_sqlgateway_types tusk_sqlgateway_view_plan tusk_sqlgateway_warehouse
    tusk_sqlgateway_hive tusk_sqlgateway_hive_functions tusk_sqlgateway_learning tusk_sqlgateway_view_discovery tusk_sqlgateway_worker)
  foreach(library ${tusk_sql_libraries})
    string(REPLACE tusk_ "" name ${library})
    set_target_properties(${library} PROPERTIES EXPORT_NAME ${name})
  endforeach()
  set_target_properties(tusk_sqlgateway_api PROPERTIES EXPORT_NAME sql)
  install(TARGETS ${tusk_sql_libraries} EXPORT TuskSqlTargets ARCHIVE DESTINATION ${CMAKE_INSTALL_LIBDIR}
    INCLUDES DESTINATION ${tusk_headers_dir})
  install(EXPORT TuskSqlTargets NAMESPACE Tusk:: DESTINATION ${tusk_package_dir})
  list(APPEND tusk_sql_programs tusk_sqlgateway_api)
endif()
install(EXPORT TuskSharedTargets NAMESPACE Tusk:: DESTINATION ${tusk_package_dir})
install(EXPORT TuskTargets NAMESPACE Tusk:: DESTINATION ${tusk_package_dir})

configure_package_config_file(cmake/TuskConfig.cmake.in ${CMAKE_BINARY_DIR}/TuskConfig.cmake INSTALL_DESTINATION ${tusk_package_dir})
write_basic_package_version_file(${CMAKE_BINARY_DIR}/TuskConfigVersion.cmake COMPATIBILITY SameMajorVersion)
install(FILES ${CMAKE_BINARY_DIR}/TuskConfig.cmake ${CMAKE_BINARY_DIR}/TuskConfigVersion.cmake DESTINATION ${tusk_package_dir})

add_custom_target(installable DEPENDS wordcount ${tusk_examples} ${tusk_sql_programs} tusk tusk_distcp tusk_streaming tusk_hdfs tusk_dfs_capi tusk_mapreduce tusk_mapreduce_datastream)

# Tusk::ingest, an export of its own: only who uses it needs gRPC.
if(TUSK_HAS_INGEST)
  set_target_properties(tusk_ingest_client PROPERTIES EXPORT_NAME ingest)
  set_target_properties(tusk_ingest_client_core PROPERTIES EXPORT_NAME sqlgateway_client_core)
  set_target_properties(tusk_ingest_protocol PROPERTIES EXPORT_NAME sqlgateway_ingest_protocol)
  install(TARGETS tusk_ingest_client tusk_ingest_client_core tusk_ingest_protocol EXPORT TuskIngestTargets
    ARCHIVE DESTINATION ${CMAKE_INSTALL_LIBDIR} INCLUDES DESTINATION ${tusk_headers_dir})
  install(EXPORT TuskIngestTargets NAMESPACE Tusk:: DESTINATION ${tusk_package_dir})
  add_dependencies(installable tusk_ingest_client)
endif()

if(TUSK_HAS_TABLETS)
  include(TuskInstallTablets)
endif()
