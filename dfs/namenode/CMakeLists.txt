add_subdirectory(edits)
add_subdirectory(records)
find_package(PkgConfig REQUIRED)
pkg_check_modules(zstd REQUIRED IMPORTED_TARGET libzstd)
# Functions of these get another body in tests/faults/simulation, which plants bugs. The linker can do that where the callers are in another object.
set(planted
  namespace/retry_answers.cc
  ops/bump_generation.cc
  ops/delete.cc
  ops/open_file.cc
  ops/rename.cc
  ops/update_pipeline.cc)
tusk_batches(apart dfs_namenode_planted SOURCES ${planted})
# tests/faults/simulation links a copy of this batch, with planted bugs, in its place.
set(failover_sources core.cc service.cc blocks/leadership.cc edits/proposals.cc ops/block_events.cc)
tusk_batches(failover dfs_namenode_failover SOURCES ${failover_sources})
# And of this one, for the simulation of stripes.
set(stripe_sources
  blocks/stripe_counts.cc blocks/stripe_placement.cc blocks/stripe_planner.cc namespace/stripes.cc ops/stripe_steps.cc
  stripes/cold_search.cc stripes/decisions.cc stripes/encoder.cc stripes/erasure_coding.cc stripes/reviewer.cc)
tusk_batches(stripes dfs_namenode_stripes SOURCES ${stripe_sources})
# Each operation has a file of its own: a new one is built without a word here.
file(GLOB operations RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} CONFIGURE_DEPENDS ops/*.cc)
list(REMOVE_ITEM operations ${planted} ${failover_sources} ${stripe_sources})
# One library: the folders below are parts of one state machine. namespace/ and edits/ know nothing of the wire; ops/ joins all.
tusk_library(dfs_namenode
  SOURCES
    access_times.cc
    backup_service.cc
    file_recovery.cc
    hadoop_backend.cc
    host_lists.cc
    lease_table.cc
    level_service.cc
    live_options.cc
    member.cc
    watch_table.cc
    namenode.cc
    operator_state.cc
    recent_events.cc
    policy_satisfier.cc
    reclaimer.cc
    status_report.cc
    storage_folder.cc
    system_groups.cc
    token_keys.cc
    trash_emptier.cc
    user_groups.cc
    audit/audit_log.cc
    audit/audit_record.cc
    blocks/balancer.cc
    blocks/block_manager.cc
    blocks/block_records.cc
    blocks/block_reports.cc
    blocks/block_table.cc
    blocks/copies_under_way.cc
    blocks/generation_history.cc
    blocks/inventory.cc
    blocks/node_admin.cc
    blocks/node_admission.cc
    blocks/node_orders.cc
    blocks/node_sampler.cc
    blocks/node_standing.cc
    blocks/node_table.cc
    blocks/open_block_plan.cc
    blocks/open_blocks.cc
    blocks/placement.cc
    blocks/planner_view.cc
    blocks/policy_moves.cc
    blocks/replica_locator.cc
    blocks/replica_moves.cc
    blocks/replication.cc
    blocks/replication_planner.cc
    blocks/safe_mode.cc
    blocks/slow_nodes.cc
    blocks/typed_placement.cc
    blocks/unfinished_replicas.cc
    blocks/write_targets.cc
    edits/edit_codec.cc
    image/image_folder.cc
    image/image_reader.cc
    image/image_writer.cc
    image/restore.cc
    image/snapshots.cc
    image/state_recovery.cc
    namespace/acl.cc
    namespace/delta_keys.cc
    namespace/entry_arena.cc
    namespace/guards.cc
    namespace/history.cc
    namespace/name_filter.cc
    namespace/namespace.cc
    namespace/permission.cc
    namespace/reclaim.cc
    namespace/quota.cc
    namespace/snapshot_table.cc
    namespace/state_flush.cc
    namespace/state_store.cc
    namespace/tree.cc
    namespace/tree_cursor.cc
    namespace/user_quota.cc
    namespace/visible_view.cc
    namespace/xattrs.cc
    ${operations}
  ALONE ${apart} ${failover} ${stripes}
  DEPS
    tusk::common_base tusk::common_config tusk::common_http tusk::common_metadata tusk::common_observe tusk::common_rpc tusk::common_runtime
    tusk::common_security
    tusk::common_storage tusk::coordination_log tusk::coordination_master tusk::dfs_hadoop_namenode
    tusk::dfs_namenode_edit tusk::dfs_namenode_records tusk::dfs_protocol PkgConfig::zstd)
