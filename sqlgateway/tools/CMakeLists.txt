add_subdirectory(pig)
add_subdirectory(mahout)
add_subdirectory(shell)
