if(TUSK_HAS_GRPC)
  tusk_library(common_grpc SOURCES grpc_security.cc DEPS tusk::common_base tusk::common_net ${grpc_LINK_LIBRARIES})
endif()
