# What makes an installation a service (cluster/packaging): units for systemd, settings, manual pages, completion. Only packages have the part with absolute
# paths; `cmake --install --prefix DIR` writes nothing outside of DIR.
set(packaging ${CMAKE_SOURCE_DIR}/cluster/packaging)
set(tusk_units ${CMAKE_BINARY_DIR}/installed/systemd)

# A unit for each daemon, out of one template. tusk_unit(DAEMON TITLE [SECTION of its manual page] [AFTER "units"] [more lines of its service])
function(tusk_unit daemon title)
  cmake_parse_arguments(unit "" "SECTION;AFTER" "" SECTION 8 ${ARGN})
  string(JOIN " " after network-online.target ${unit_AFTER})
  list(JOIN unit_UNPARSED_ARGUMENTS "\n" more)
  configure_file(${packaging}/daemon.service.in ${tusk_units}/tusk-${daemon}.service @ONLY)
endfunction()
# These run nobody's programs but their own, and need little of the kernel.
set(closed ProtectHome=yes PrivateDevices=yes ProtectControlGroups=yes ProtectHostname=yes ProtectKernelLogs=yes RestrictNamespaces=yes RestrictSUIDSGID=yes
  LockPersonality=yes MemoryDenyWriteExecute=yes CapabilityBoundingSet= "RestrictAddressFamilies=AF_UNIX AF_INET AF_INET6 AF_NETLINK"
  SystemCallArchitectures=native SystemCallFilter=@system-service SystemCallErrorNumber=EPERM)
tusk_unit(namenode "NameNode: the namespace of the DFS" ${closed})
tusk_unit(datanode "DataNode: blocks of the DFS" ${closed})
tusk_unit(jobtracker "JobTracker: schedules jobs" ${closed})
tusk_unit(scheduler "scheduler: runs workflows" ${closed})
tusk_unit(console "console: one web site for the cluster" ${closed})
tusk_unit(s3gateway "S3 gateway: the DFS for S3's clients" ${closed})
tusk_unit(coordinator "coordinator: locks, membership and configuration" ${closed})
# A statement that takes too much memory ends its worker, not the gateway.
tusk_unit(sqlgateway "SQL gateway for PostgreSQL clients" OOMPolicy=continue ${closed})
# As it ends it moves its rows into Parquet, so it stops before the DFS of its machine.
tusk_unit(ingest "ingest server: rows into tables" AFTER "tusk-namenode.service tusk-datanode.service" ${closed})
# As it ends it flushes its tablets and gives them away, so it stops before the DFS and the coordinator of its machine.
tusk_unit(tabletserver "tablet server: sorted tables" AFTER "tusk-namenode.service tusk-datanode.service tusk-coordinator.service" ${closed})
# It reads what the group adm may, the journal, and logs in home directories, and takes syslog on port 514.
list(TRANSFORM closed REPLACE "^ProtectHome=.*" ProtectHome=read-only OUTPUT_VARIABLE reading)
list(TRANSFORM reading REPLACE "^CapabilityBoundingSet=$" CapabilityBoundingSet=CAP_NET_BIND_SERVICE)
tusk_unit(collect "agent for logs" SECTION 1 "SupplementaryGroups=adm systemd-journal" AmbientCapabilities=CAP_NET_BIND_SERVICE ${reading})
# Tasks are programs of users: compilers, virtual machines, what drives a graphics card. What they may not do is little, and one that takes too much memory
# ends alone.
tusk_unit(tasktracker "TaskTracker: runs tasks" OOMPolicy=continue ProtectHome=read-only)

install(DIRECTORY ${tusk_units}/ DESTINATION /lib/systemd/system COMPONENT tusk EXCLUDE_FROM_ALL)
install(FILES ${packaging}/tusk.target ${packaging}/tusk-backup.service ${packaging}/tusk-backup.timer
  DESTINATION /lib/systemd/system COMPONENT tusk EXCLUDE_FROM_ALL)
install(FILES ${packaging}/tusk.toml DESTINATION /etc/tusk COMPONENT tusk EXCLUDE_FROM_ALL)
install(FILES ${packaging}/tusk.default DESTINATION /etc/default RENAME tusk PERMISSIONS OWNER_READ OWNER_WRITE COMPONENT tusk EXCLUDE_FROM_ALL)
install(PROGRAMS ${packaging}/container/run_node DESTINATION lib/tusk COMPONENT tusk EXCLUDE_FROM_ALL)

install(DIRECTORY ${packaging}/profiles DESTINATION share/tusk COMPONENT tusk)
install(FILES ${packaging}/completion/tusk.bash DESTINATION share/bash-completion/completions RENAME tusk COMPONENT tusk)
install(FILES ${packaging}/completion/_tusk DESTINATION share/zsh/vendor-completions COMPONENT tusk)
install(FILES ${packaging}/completion/tusk.fish DESTINATION share/fish/vendor_completions.d COMPONENT tusk)
if(IS_DIRECTORY ${CMAKE_SOURCE_DIR}/cluster/monitoring)
  install(DIRECTORY cluster/monitoring DESTINATION share/tusk COMPONENT monitoring)
endif()

# The program writes its pages out of what its commands say with --help. It asks the programs beside it for theirs.
set(manual ${CMAKE_BINARY_DIR}/installed/manual)
add_custom_command(OUTPUT ${manual}/tusk.1
  COMMAND ${CMAKE_COMMAND} -E rm -rf ${manual}
  COMMAND ${CMAKE_COMMAND} -E make_directory ${manual}
  COMMAND tusk manual ${manual}
  DEPENDS tusk tusk_flow ${tusk_sql_programs} COMMENT "manual pages")
add_custom_target(tusk_manual DEPENDS ${manual}/tusk.1)
add_dependencies(installable tusk_manual)
if(TUSK_HAS_INGEST)
  add_dependencies(installable tusk_ingest)
endif()
if(TUSK_HAS_TABLETS)
  add_dependencies(installable tusk_tablets)
endif()
install(TARGETS tusk_backups tusk_flow tusk_s3gateway tusk_step RUNTIME DESTINATION ${CMAKE_INSTALL_BINDIR} COMPONENT tusk)
add_dependencies(installable tusk_backups tusk_flow tusk_s3gateway)
if(TARGET tusk_console)
  install(TARGETS tusk_console RUNTIME DESTINATION ${CMAKE_INSTALL_BINDIR} COMPONENT tusk)
  add_dependencies(installable tusk_console)
endif()
foreach(section 1 5 8)
  install(DIRECTORY ${manual}/ DESTINATION share/man/man${section} COMPONENT tusk FILES_MATCHING PATTERN "*.${section}")
endforeach()
