if(TUSK_HAS_GRPC)
  tusk_library(common_grpc SOURCES call.cc grpc_security.cc header_text.cc methods.cc refusal.cc session.cc
    DEPS tusk::common_base tusk::common_compress tusk::common_net tusk::common_serve ${grpc_LINK_LIBRARIES} ${TUSK_NGHTTP2})
endif()
