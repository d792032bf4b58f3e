# The real daemons and clients in one process under a simulated clock, network and disks (docs/developing/testing.md). The kernel takes the
# place of the C library's functions, so its objects go into the program itself, whose symbols the libraries then find.
if(NOT TUSK_SANITIZE AND CMAKE_SYSTEM_PROCESSOR STREQUAL "x86_64")
  tusk_batches(kernel tusk_simulation_kernel SOURCES
    forked_runs.cc model.cc planted_bugs.cc
    kernel/descriptor.cc kernel/fiber.cc kernel/file_calls.cc kernel/leveldb_env.cc kernel/machine.cc kernel/machine_disk.cc
    kernel/network.cc kernel/pthread_calls.cc kernel/scheduler.cc kernel/simulated_time.cc kernel/socket_calls.cc kernel/time_calls.cc)
  add_library(tusk_simulation_kernel OBJECT ${kernel})
  tusk_apply_common(tusk_simulation_kernel)
  target_link_libraries(tusk_simulation_kernel PUBLIC tusk::common_net tusk::common_storage tusk::tests_leveldb_disk_env)

  # tusk_simulated(NAME SOURCES ... DEPS ...): a program whose threads, clock, network and disks are simulated.
  function(tusk_simulated name)
    cmake_parse_arguments(ARG "" "" "SOURCES;DEPS" ${ARGN})
    tusk_binary(${name} SOURCES ${ARG_SOURCES} $<TARGET_OBJECTS:tusk_simulation_kernel> DEPS ${ARG_DEPS} tusk::tests_leveldb_disk_env)
    set_target_properties(${name} PROPERTIES ENABLE_EXPORTS ON)
    target_link_options(${name} PRIVATE -Wl,-z,now)  # symbols are looked up once, not in each forked run
    if(TUSK_COVERAGE)
      target_link_options(${name} PRIVATE -Wl,--undefined=__gcov_dump)
    endif()
    # Without optimization, the linker may take a library's object for a template that it instantiates. The program's own come first.
    target_link_options(${name} PRIVATE -Wl,--allow-multiple-definition)
  endfunction()

  tusk_batches(faults tusk_simulation_faults SOURCES
    bit_rot.cc disk_faults.cc failover_watch.cc nemesis.cc node_config.cc operator.cc rare_branches.cc run_plan.cc seed_runs.cc
    stored_replicas.cc)
  set(dfs tusk::common_cli tusk::common_config tusk::dfs_client tusk::dfs_datanode tusk::dfs_namenode)
  add_library(tusk_simulation_faults OBJECT ${faults})
  tusk_apply_common(tusk_simulation_faults)
  target_link_libraries(tusk_simulation_faults PUBLIC ${dfs})
  set(faults $<TARGET_OBJECTS:tusk_simulation_faults>)

  tusk_batches(world tusk_simulation_world SOURCES
    failover_drill.cc job_workload.cc shared_log.cc snapshots.cc verifier.cc workload.cc world.cc)
  set(daemons ${dfs} tusk::mapreduce_jobtracker)
  add_library(tusk_simulation_world OBJECT ${world})
  tusk_apply_common(tusk_simulation_world)
  target_link_libraries(tusk_simulation_world PUBLIC ${daemons})
  set(world $<TARGET_OBJECTS:tusk_simulation_world> ${faults})

  tusk_simulated(simulation
    SOURCES simulation_main.cc ${world}
    DEPS ${daemons})
  # A budget of time, not of seeds; tests/release runs many more.
  if(CMAKE_BUILD_TYPE STREQUAL "Release")
    add_test(NAME simulation COMMAND simulation --kept --seeds 100000 --seconds 10)
    set_tests_properties(simulation PROPERTIES LABELS simulation TIMEOUT 600)
  else()
    add_test(NAME simulation COMMAND simulation --seeds 100)
    set_tests_properties(simulation PROPERTIES LABELS simulation TIMEOUT 600)
  endif()

  # The row log's writer is in a library that links the SQL engine, which is never called here.
  if(TUSK_HAS_INGEST)
    tusk_simulated(table_simulation
      SOURCES tables/backup_operator.cc tables/final_check.cc tables/ingest_client.cc tables/loss_drill.cc tables/row_history.cc
        tables/sql_client.cc tables/stored_tables.cc tables/table_simulation_main.cc ${world}
      DEPS ${daemons} tusk::cluster_full_backup tusk::ingest_write_api)
    add_test(NAME table_simulation COMMAND table_simulation --seeds 20 --kept)
    set_tests_properties(table_simulation PROPERTIES LABELS simulation TIMEOUT 600)
  endif()

  # tusk_planted(NAME TABLE FOLDERS ... FILES ...): compiles these sources into the program once more, with the bugs of the table.
  function(tusk_planted name table)
    cmake_parse_arguments(ARG "" "" "FOLDERS;FILES" ${ARGN})
    cmake_path(GET table STEM stem)
    cmake_path(REPLACE_EXTENSION table .h OUTPUT_VARIABLE header)
    set(planted ${CMAKE_CURRENT_BINARY_DIR}/planted_${stem})
    list(TRANSFORM ARG_FILES PREPEND ${CMAKE_SOURCE_DIR}/ OUTPUT_VARIABLE patterns)
    foreach(folder ${ARG_FOLDERS})
      list(APPEND patterns ${CMAKE_SOURCE_DIR}/${folder}/*.cc ${CMAKE_SOURCE_DIR}/${folder}/*.h)
    endforeach()
    file(GLOB originals CONFIGURE_DEPENDS ${patterns})
    list(TRANSFORM originals REPLACE "^${CMAKE_SOURCE_DIR}" ${planted} OUTPUT_VARIABLE copies)
    string(JOIN "," buggy ${ARG_FOLDERS} ${ARG_FILES})
    add_custom_command(
      OUTPUT ${planted}/planted.cc ${planted}/tests/faults/simulation/${header} ${copies}
      COMMAND tests/faults/raft/plant_bugs.py tests/faults/simulation/${table} ${buggy} ${planted}
      WORKING_DIRECTORY ${CMAKE_SOURCE_DIR}
      DEPENDS ../raft/plant_bugs.py ${table} ${originals} COMMENT "planting ${table}")
    target_sources(${name} PRIVATE ${planted}/planted.cc)
    target_include_directories(${name} BEFORE PRIVATE ${planted})
  endfunction()

  tusk_simulated(master_simulation SOURCES master_simulation_main.cc master_world.cc ${world} DEPS ${daemons})
  # The files are exactly the failover_sources of dfs/namenode and dfs/datanode, so that these two objects of the libraries are not linked.
  tusk_planted(master_simulation master_bugs.txt
    FOLDERS coordination/raft coordination/group coordination/master
    FILES
      dfs/namenode/core.cc dfs/namenode/service.cc dfs/namenode/blocks/leadership.cc dfs/namenode/edits/proposals.cc
      dfs/namenode/ops/block_events.cc dfs/datanode/namenode_link.cc dfs/datanode/store/folder_identity.cc dfs/datanode/store/node_identity.cc)
  add_test(NAME master_simulation COMMAND master_simulation --seeds 40)
  add_test(NAME master_simulation_counter COMMAND master_simulation --counter --seeds 10)
  set_tests_properties(master_simulation master_simulation_counter PROPERTIES LABELS simulation TIMEOUT 600)

  tusk_batches(stripes stripe_simulation_histories SOURCES
    stripes/disk_audit.cc stripes/loss_budget.cc stripes/owed_files.cc stripes/reference_parity.cc stripes/safety_oracle.cc
    stripes/stripe_cluster.cc stripes/stripe_history.cc stripes/stripe_plan.cc stripes/stripe_workload.cc)
  tusk_simulated(stripe_simulation SOURCES stripes/stripe_simulation_main.cc ${stripes} ${faults} DEPS ${dfs})
  set(buggy_files "")
  foreach(daemon dfs/namenode dfs/datanode)
    get_directory_property(sources DIRECTORY ${CMAKE_SOURCE_DIR}/${daemon} DEFINITION stripe_sources)
    list(TRANSFORM sources PREPEND ${daemon}/)
    list(APPEND buggy_files ${sources})
  endforeach()
  tusk_planted(stripe_simulation stripes/stripe_bugs.txt FILES ${buggy_files})
  add_test(NAME stripe_simulation COMMAND stripe_simulation --seeds 10000 --seconds 10)
  set_tests_properties(stripe_simulation PROPERTIES LABELS simulation TIMEOUT 600)

  # Each function named here has a wrong body in planted_calls.cc.
  tusk_simulated(mutation_check
    SOURCES mutation_check_main.cc planted_calls.cc ${world}
      ../crash/block_format.cc ../crash/explorer.cc ../crash/log_format.cc ../crash/namenode_format.cc ../crash/state_format.cc
    DEPS ${daemons} tusk::coordination_log)
  foreach(symbol IN ITEMS
      _ZN4tusk3dfs8datanode13ReplicaWriter4SyncEv
      _ZN4tusk3dfs8datanode13ReplicaWriter8FinalizeEb
      _ZN4tusk3dfs8datanode13ReplicaWriter6AppendEmSt4spanIKSt4byteLm18446744073709551615EES6_
      _ZN4tusk3dfs8datanode10BlockStore7RecoverERKNS0_5BlockENS_8StrongIdINS0_13GenerationTagEmEEmj
      _ZN4tusk3dfs8datanode10BlockStore10InvalidateERKNS0_5BlockE
      _ZN4tusk3dfs12PacketWindow11AcknowledgeEm
      _ZN4tusk3dfs8namenode12RetryAnswers4KeepERNS1_11TransactionENS1_8ClientIdEmNS1_9RetryMarkERKNS1_6AnswerE
      _ZN4tusk3dfs8namenode5ApplyERNS1_11TransactionERKNS1_11EditContextENS1_6EditOfILNS0_4edit4Edit5WhichE5EEERNS1_6AnswerE
      _ZN4tusk3dfs8namenode5ApplyERNS1_11TransactionERKNS1_11EditContextENS1_6EditOfILNS0_4edit4Edit5WhichE6EEERNS1_6AnswerE
      _ZN4tusk3dfs8namenode15FinishLastBlockERNS1_11TransactionERNS1_8OpenFileERKNS0_5BlockE
      _ZN4tusk3dfs8namenode6EncodeB5cxx11ERKNS1_4MetaE
      _ZN4tusk7storage13Crc32cCombineEjjm
      _ZN4tusk3dfs8datanode15WriteMetaHeaderERNS_7storage4FileERKNS1_10MetaHeaderE
      _ZN4tusk3dfs8datanode10ScanFolderERNS_7storage4DiskERKNS1_6LayoutE
      _ZN4tusk3dfs8namenode5ApplyERNS1_11TransactionERKNS1_11EditContextENS1_6EditOfILNS0_4edit4Edit5WhichE8EEERNS1_6AnswerE
      _ZN4tusk3dfs8namenode5ApplyERNS1_11TransactionERKNS1_11EditContextENS1_6EditOfILNS0_4edit4Edit5WhichE9EEERNS1_6AnswerE)
    target_link_options(mutation_check PRIVATE "-Wl,--wrap=${symbol}")
  endforeach()
  # A check of the simulation: with fewer seeds some bugs stay hidden for long.
  if(CMAKE_BUILD_TYPE STREQUAL "Release")
    add_test(NAME mutation_check COMMAND mutation_check --seeds 3000)
    set_tests_properties(mutation_check PROPERTIES LABELS simulation TIMEOUT 1800)
  endif()
endif()
