tusk_schema(cluster_schema control.capnp)
tusk_library(cluster_launcher
  SOURCES commands.cc control_client.cc earlier_settings.cc layout.cc master_changes.cc monitoring.cc process.cc readiness.cc supervisor.cc
  DEPS tusk::cluster_schema tusk::common_base tusk::common_net tusk::common_storage tusk::common_cli tusk::common_http tusk::common_json tusk::common_security tusk::common_process tusk::common_http_client
       tusk::common_config tusk::dfs_protocol)
tusk_pages(cluster_launcher MonitoringFiles ../monitoring/prometheus.yml ../monitoring/alertmanager.yml)
file(GLOB monitoring_rules RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/cluster/monitoring/rules/*.yml)
tusk_pages(cluster_launcher MonitoringRules ${monitoring_rules})
