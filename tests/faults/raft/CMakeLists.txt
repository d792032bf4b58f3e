# A cluster-hour takes about a second; tests/release simulates thousands.
tusk_binary(raft_simulation SOURCES nemesis.cc simulation.cc simulation_main.cc DEPS tusk::coordination_raft tusk::common_cli)
if(CMAKE_BUILD_TYPE STREQUAL "Release")
  set(hours 10)
else()
  set(hours 5)
endif()
add_test(NAME raft_simulation COMMAND raft_simulation --hours ${hours})
set_tests_properties(raft_simulation PROPERTIES LABELS "simulation;patient" TIMEOUT 1800)

# The core once more, with planted bugs that a switch in the program chooses; found by its unit tests and the simulation.
if(NOT TUSK_SANITIZE AND NOT TUSK_COVERAGE)
  set(planted ${CMAKE_CURRENT_BINARY_DIR}/planted)
  file(GLOB core CONFIGURE_DEPENDS ${CMAKE_SOURCE_DIR}/coordination/raft/*.cc ${CMAKE_SOURCE_DIR}/coordination/raft/*.h)
  list(TRANSFORM core REPLACE "^${CMAKE_SOURCE_DIR}" ${planted} OUTPUT_VARIABLE copies)
  add_custom_command(
    OUTPUT ${planted}/planted.cc ${planted}/tests/faults/raft/planted_bugs.h ${copies}
    COMMAND tests/faults/raft/plant_bugs.py tests/faults/raft/planted_bugs.txt coordination/raft ${planted}
    WORKING_DIRECTORY ${CMAKE_SOURCE_DIR}
    DEPENDS plant_bugs.py planted_bugs.txt ${core} COMMENT "planting bugs into coordination/raft")
  set(tests ../../unit/coordination/raft)
  tusk_binary(raft_mutation_check
    SOURCES mutation_check_main.cc nemesis.cc simulation.cc ${planted}/planted.cc
      ${tests}/configuration_test.cc ${tests}/raft_members_test.cc ${tests}/raft_reads_test.cc ${tests}/raft_replication_test.cc
      ${tests}/raft_roles_test.cc ${tests}/raft_rules_test.cc ${tests}/raft_votes_test.cc
    DEPS tusk::common_cli tusk::coordination_log GTest::gtest)
  target_include_directories(raft_mutation_check BEFORE PRIVATE ${planted})
  if(CMAKE_BUILD_TYPE STREQUAL "Release")
    add_test(NAME raft_mutation_check COMMAND raft_mutation_check)
    set_tests_properties(raft_mutation_check PROPERTIES LABELS simulation TIMEOUT 1800)
  endif()
endif()
