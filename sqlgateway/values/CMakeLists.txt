add_subdirectory(protocol)
add_subdirectory(types)
add_subdirectory(times)
add_subdirectory(strings)
