# Each verb has a file of its own: a new one is built and listed without a word here.
file(GLOB verbs RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} CONFIGURE_DEPENDS verbs/*.cc)
tusk_library(dfs_shell
  SOURCES
    # These include CLI11, which is most of what they compile: together, they do it once.
    admin_commands.cc
    commands.cc
    debug_command.cc
    erasure/command.cc
    verb.cc
    admin/all.cc
    admin/datanode.cc
    admin/namespace.cc
    admin/needless.cc
    admin/node_orders.cc
    admin/quota.cc
    admin/report.cc
    admin/snapshot.cc
    columns.cc
    copy_trees.cc
    dfsadmin.cc
    each_file.cc
    erasure/hdfs_verbs.cc
    erasure/policy_lookup.cc
    erasure/status.cc
    follow.cc
    find_expression.cc
    format.cc
    fsck/fsck.cc
    fsck/late_reports.cc
    fsck/lost_found.cc
    fsck/report.cc
    fsck/storage_summary.cc
    fsck/stripes.cc
    glob.cc
    in_flight.cc
    local_file.cc
    local_tree.cc
    make_symlink.cc
    mode_change.cc
    path_completion.cc
    preserve.cc
    shell.cc
    snapshot_commands.cc
    spelling.cc
    text/avro_file.cc
    text/decompress.cc
    text/sequence_file.cc
    settings_orders.cc
    storage_policies.cc
    transfer.cc
    tree.cc
    verb_tree.cc
    ${verbs}
  DEPS tusk::common_avro tusk::common_base tusk::common_cli tusk::common_compress tusk::common_config tusk::common_http tusk::common_seqfile tusk::common_storage tusk::dfs_client
       tusk::dfs_protocol)
set(verb_list ${CMAKE_BINARY_DIR}/gen/dfs/shell/verb_list.h)
add_custom_command(OUTPUT ${verb_list}
  COMMAND ${CMAKE_COMMAND} -DOUT=${verb_list} -DFOLDER=${CMAKE_CURRENT_SOURCE_DIR}/verbs -P ${CMAKE_CURRENT_SOURCE_DIR}/list_verbs.cmake
  DEPENDS ${verbs} list_verbs.cmake VERBATIM COMMENT "verbs of tusk dfs")
tusk_generated(dfs_shell ${verb_list})
