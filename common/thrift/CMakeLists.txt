# The static library adds only the few objects that are used, and no dependency to the packages.
find_library(TUSK_THRIFT libthrift.a REQUIRED)
tusk_library(common_thrift SOURCES codec.cc transport.cc value.cc DEPS tusk::common_base ${TUSK_THRIFT})
if(TUSK_SANITIZE)
  # Thrift's headers cast any byte of the input to an enumeration, before ThriftReader can check it.
  # The option must follow those of tusk_flags, and a target's own options would precede them.
  add_library(tusk_thrift_options INTERFACE)
  target_compile_options(tusk_thrift_options INTERFACE -fno-sanitize=enum)
  target_link_libraries(tusk_common_thrift PRIVATE $<BUILD_INTERFACE:tusk_thrift_options>)
endif()
