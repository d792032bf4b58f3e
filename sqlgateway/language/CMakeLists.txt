add_subdirectory(dialect)
add_subdirectory(functions)
add_subdirectory(analyzer)
add_subdirectory(hive)
