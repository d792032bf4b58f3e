# Boost.JSON compiled once, apart from the server: command-line tools print JSON without linking Beast.
tusk_library(common_json SOURCES json.cc)
# The client is apart from the server too, because every job binary links it.
tusk_library(common_http_client SOURCES client_message.cc http_client.cc https_client.cc tls_socket.cc
  DEPS tusk::common_base tusk::common_net tusk::common_trace OpenSSL::SSL)
tusk_library(common_http
  SOURCES common_pages.cc daemon_pages.cc http_server.cc login.cc monitoring_targets.cc origin.cc page_files.cc page_frame.cc session.cc
          session_checks.cc session_stream.cc status_page.cc stream_exchange.cc traced_request.cc url.cc
  ALONE ssl.cc
  DEPS tusk::common_base tusk::common_json tusk::common_net tusk::common_observe tusk::common_runtime tusk::common_trace OpenSSL::SSL)
tusk_pages(common_http SharedPageFiles pages/console_address.js pages/console_link.js pages/icon.svg pages/page.js pages/refresh.js pages/tusk.css)
