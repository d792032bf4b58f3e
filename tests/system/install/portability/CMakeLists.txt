# tests/system/install/portability/run builds the same check for aarch64.
add_executable(words_check words_check.cc)
target_link_libraries(words_check PRIVATE tusk::flags)
add_test(NAME words_check COMMAND words_check)
set_tests_properties(words_check PROPERTIES LABELS unit TIMEOUT 300)
