# Pig Latin: the parser, the compiler to SQL, the runtime, and the command.
foreach(part parser functions compiler runtime command)
  if(EXISTS ${CMAKE_CURRENT_SOURCE_DIR}/${part}/CMakeLists.txt)
    add_subdirectory(${part})
  endif()
endforeach()
