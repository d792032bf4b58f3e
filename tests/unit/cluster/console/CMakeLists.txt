add_subdirectory(command)
add_subdirectory(operations)
add_subdirectory(sql)
