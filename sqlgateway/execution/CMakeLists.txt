add_subdirectory(engine)
add_subdirectory(jobs)
add_subdirectory(warehouse)
add_subdirectory(models)
