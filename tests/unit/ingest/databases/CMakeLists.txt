add_subdirectory(drivers)
add_subdirectory(import)
add_subdirectory(capture)
add_subdirectory(binlog)
