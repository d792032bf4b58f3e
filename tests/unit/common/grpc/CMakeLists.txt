if(TUSK_HAS_GRPC)
  tusk_test(common_grpc_test SOURCES session_test.cc DEPS tusk::common_grpc)
endif()
