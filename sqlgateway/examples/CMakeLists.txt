# Not with tusk_binary: the engine is a shared library, and both must have the same C++ runtime for exceptions to pass.
if(TUSK_HAS_SQL)
  foreach(source day_totals.cc good_visits.cc mirror_accounts.cc)
    cmake_path(GET source STEM job)
    add_executable(${job} ${source})
    tusk_apply_common(${job})
    target_link_libraries(${job} PRIVATE tusk::sqlgateway_api)
  endforeach()
endif()
