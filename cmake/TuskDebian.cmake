# `cpack` makes Debian packages of what is installed (TuskInstall, TuskHadoop, TuskService), each a component. cluster/package runs it.
set(TUSK_MAINTAINER "Tusk maintainers <maintainers@tusk.example>" CACHE STRING "Who answers for the packages")
set(debian ${CMAKE_SOURCE_DIR}/cluster/packaging/debian)
set(CPACK_GENERATOR DEB)
set(CPACK_PACKAGE_NAME tusk)
set(CPACK_PACKAGE_VERSION ${PROJECT_VERSION})
set(CPACK_PACKAGE_CONTACT ${TUSK_MAINTAINER})
set(CPACK_STRIP_FILES ON)
# Settings and units have absolute paths.
set(CPACK_SET_DESTDIR ON)
set(CPACK_INSTALL_PREFIX /usr)
set(CPACK_INSTALL_DEFAULT_DIRECTORY_PERMISSIONS OWNER_READ OWNER_WRITE OWNER_EXECUTE GROUP_READ GROUP_EXECUTE WORLD_READ WORLD_EXECUTE)

set(CPACK_DEB_COMPONENT_INSTALL ON)
set(CPACK_COMPONENTS_GROUPING IGNORE)
set(CPACK_COMPONENTS_ALL tusk dev hadoop)
set(CPACK_DEBIAN_FILE_NAME DEB-DEFAULT)
set(CPACK_DEBIAN_PACKAGE_CONTROL_STRICT_PERMISSION ON)
# Version, changelog and copyright of each package; also with `cpack -R VERSION`.
set(CPACK_PROJECT_CONFIG_FILE ${CMAKE_SOURCE_DIR}/cmake/debian_version.cmake)
set(CPACK_PRE_BUILD_SCRIPTS ${CMAKE_SOURCE_DIR}/cmake/debian_documents.cmake)
set(CPACK_TUSK_DEBIAN_FOLDER ${debian})

set(CPACK_DEBIAN_TUSK_PACKAGE_NAME tusk)
set(CPACK_DEBIAN_TUSK_PACKAGE_SECTION net)
set(CPACK_DEBIAN_TUSK_PACKAGE_SHLIBDEPS ON)
set(CPACK_DEBIAN_PACKAGE_SHLIBDEPS_PRIVATE_DIRS ${CMAKE_SOURCE_DIR}/build/duckdb/lib ${CMAKE_SOURCE_DIR}/build/orc/lib)
set(CPACK_DEBIAN_TUSK_PACKAGE_DEPENDS "adduser, tzdata")
# The example wordcount has moved.
set(CPACK_DEBIAN_TUSK_PACKAGE_REPLACES "tusk-dev (<< 0.2.0)")
set(CPACK_DEBIAN_TUSK_PACKAGE_BREAKS "tusk-dev (<< 0.2.0)")
# Loaded if they are there (common/net/gcm.h, sqlgateway/learning/xgboost.h). Since Debian 13, tzdata lacks names such as US/Pacific.
set(CPACK_DEBIAN_TUSK_PACKAGE_RECOMMENDS "libgcrypt20, libipsec-mb1, libxgboost0, tzdata-legacy")
set(CPACK_DEBIAN_TUSK_PACKAGE_SUGGESTS "fuse3, libgssapi-krb5-2, libldap-2.5-0 | libldap2, libpq5, python3, tusk-dev, tusk-hadoop, tusk-monitoring")
set(CPACK_DEBIAN_TUSK_PACKAGE_CONTROL_EXTRA ${debian}/postinst ${debian}/prerm ${debian}/postrm ${debian}/conffiles ${debian}/shlibs ${debian}/triggers)
set(CPACK_DEBIAN_TUSK_DESCRIPTION "distributed file system, MapReduce, streams, SQL and coordination
One program with the daemons and the commands of a cluster. It does what
HDFS, Hadoop MapReduce, Flink, Hive and ZooKeeper do, for the scripts,
clients and jobs that people have for them.")

set(CPACK_DEBIAN_DEV_PACKAGE_NAME tusk-dev)
set(CPACK_DEBIAN_DEV_PACKAGE_SECTION libdevel)
set(CPACK_DEBIAN_DEV_PACKAGE_SHLIBDEPS ON)
# C programs with libhdfs need none of them.
set(CPACK_DEBIAN_DEV_PACKAGE_RECOMMENDS "libcapnp-dev, libleveldb-dev, libboost1.81-dev | libboost-dev (>= 1.81), libgoogle-glog-dev, libisal-dev, libssl-dev, libsnappy-dev, zlib1g-dev, \
libzstd-dev, libbz2-dev, liblz4-dev, liblzma-dev, libexpat1-dev, librdkafka-dev, pkg-config")
set(CPACK_DEBIAN_DEV_DESCRIPTION "distributed file system and MapReduce - headers and libraries
For programs in C and C++ that use the file system, and for jobs: headers,
static libraries, libhdfs, the package that CMake's find_package finds, and
example jobs.")

set(CPACK_DEBIAN_HADOOP_PACKAGE_NAME tusk-hadoop)
set(CPACK_DEBIAN_HADOOP_PACKAGE_SECTION net)
set(CPACK_DEBIAN_HADOOP_PACKAGE_ARCHITECTURE all)
set(CPACK_DEBIAN_HADOOP_PACKAGE_CONTROL_EXTRA ${debian}/hadoop/postinst ${debian}/hadoop/prerm)
set(CPACK_DEBIAN_HADOOP_DESCRIPTION "distributed file system and MapReduce - commands hadoop, hdfs and mapred
Other names for tusk, hive and sqoop among them, for scripts and tools that
call them, and a folder that is laid out as Hadoop's home.")

if(IS_DIRECTORY ${CMAKE_SOURCE_DIR}/cluster/monitoring)
  list(APPEND CPACK_COMPONENTS_ALL monitoring)
  set(CPACK_DEBIAN_MONITORING_PACKAGE_NAME tusk-monitoring)
  set(CPACK_DEBIAN_MONITORING_PACKAGE_SECTION net)
  set(CPACK_DEBIAN_MONITORING_PACKAGE_ARCHITECTURE all)
  set(CPACK_DEBIAN_MONITORING_PACKAGE_SUGGESTS "prometheus, prometheus-alertmanager")
  set(CPACK_DEBIAN_MONITORING_DESCRIPTION "distributed file system and MapReduce - alerts and dashboards
Configuration for Prometheus and Alertmanager, and dashboards for Grafana.")
endif()
include(CPack)
