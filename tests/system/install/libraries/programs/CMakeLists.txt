# Programs of somebody who has Tusk installed; not part of Tusk's own build. tests/system/install/libraries/run builds them.
cmake_minimum_required(VERSION 3.25)
project(tusk_package_programs LANGUAGES C CXX)
find_package(Tusk 0.1 REQUIRED COMPONENTS client mapreduce streams hdfs hdfs_static)

set(CMAKE_C_STANDARD 11)
set(CMAKE_C_EXTENSIONS OFF)
add_compile_options(-Wall -Wextra -Werror)

add_executable(with_libhdfs_so c_program.c)
target_link_libraries(with_libhdfs_so PRIVATE Tusk::hdfs)

# The archive is C++ inside, so C++ links it.
add_executable(with_libhdfs_a c_program.c)
target_link_libraries(with_libhdfs_a PRIVATE Tusk::hdfs_static)
set_target_properties(with_libhdfs_a PROPERTIES LINKER_LANGUAGE CXX)

add_executable(client client.cc)
target_link_libraries(client PRIVATE Tusk::client)

add_executable(word_lengths word_lengths.cc)
target_link_libraries(word_lengths PRIVATE Tusk::mapreduce)
add_executable(numbers numbers.cc)
target_link_libraries(numbers PRIVATE Tusk::streams)
if(TARGET Tusk::sql)
  add_executable(day_totals day_totals.cc)
  target_link_libraries(day_totals PRIVATE Tusk::sql)
  add_executable(follow_rows follow_rows.cc)
  target_link_libraries(follow_rows PRIVATE Tusk::sql)
endif()
if(TARGET Tusk::ingest)
  add_executable(write_readings write_readings.cc)
  target_link_libraries(write_readings PRIVATE Tusk::ingest)
endif()
