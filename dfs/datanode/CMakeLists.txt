# Functions of these get another body in tests/faults/simulation, which plants bugs. The linker can do that where the callers are in another object: those of
# the second batch are called by the first.
tusk_batches(made dfs_datanode_planted SOURCES store/block_store.cc store/replica_recovery.cc store/replica_writer.cc)
tusk_batches(called dfs_datanode_planted_below SOURCES store/meta_file.cc store/startup_scan.cc store/sync_markers.cc)
# tests/faults/simulation links a copy of this batch, with planted bugs, in its place.
set(failover_sources namenode_link.cc store/folder_identity.cc store/node_identity.cc)
tusk_batches(failover dfs_datanode_failover SOURCES ${failover_sources})
# And of this one, for the simulation of stripes.
set(stripe_sources
  stripes/coding_tasks.cc stripes/decoded_block.cc stripes/member_source.cc stripes/reed_solomon.cc stripes/stripe_peers.cc stripes/stripe_reader.cc)
tusk_batches(stripes dfs_datanode_stripes SOURCES ${stripe_sources})
# Only this batch reads the headers of protocol buffers.
tusk_batches(hadoop dfs_datanode_hadoop
  SOURCES
    hadoop/client_reader.cc
    hadoop/client_stream.cc
    hadoop/client_writer.cc
    hadoop/data_login.cc
    hadoop/data_port.cc
    hadoop/packet_batch.cc
    hadoop/replica_calls.cc
    hadoop/transfer_frames.cc
    hadoop/transfer_service.cc
    hadoop/write_request.cc)
tusk_library(dfs_datanode
  SOURCES
    block_keys.cc
    block_recovery.cc
    command_runner.cc
    datanode.cc
    datanode_metrics.cc
    event_queue.cc
    folder_care.cc
    namenode_links.cc
    replica_probes.cc
    report_parts.cc
    recovery_decision.cc
    open_folders.cc
    pipeline/ack_relay.cc
    pipeline/block_copier.cc
    pipeline/block_receiver.cc
    pipeline/block_sender.cc
    pipeline/buffer_pool.cc
    pipeline/copy_pacer.cc
    pipeline/copy_stream.cc
    pipeline/data_service.cc
    pipeline/descriptor_sender.cc
    pipeline/downstream.cc
    pipeline/packet_source.cc
    pipeline/peer_repair.cc
    pipeline/replica_query.cc
    pipeline/upstream.cc
    pipeline/wire_reply.cc
    store/chunk_checksums.cc
    store/data_folders.cc
    store/duplicate_replicas.cc
    store/left_over_check.cc
    store/folder_balancer.cc
    store/folder_balancing.cc
    store/folder_choice.cc
    store/folder_lock.cc
    store/folder_probe.cc
    store/folder_sync.cc
    store/folders_in_use.cc
    store/journal.cc store/journal_format.cc store/journal_replay.cc store/layout.cc
    store/packed_commit.cc
    store/packed_compaction.cc
    store/packed_record.cc
    store/packed_replicas.cc
    store/packed_scan.cc
    store/packed_store.cc
    store/replica_check.cc
    store/replica_move.cc
    store/recycled_files.cc
    store/replica_reader.cc
    store/replica_repair.cc
    store/scrub_cursor.cc
    store/scrubber.cc
    store/space_ledger.cc
    store/unfinished_check.cc
    store/writeback.cc
  ALONE ${made} ${called} ${failover} ${stripes} ${hadoop}
  DEPS
    tusk::common_base
    tusk::common_config
    tusk::common_fault
    tusk::common_http
    tusk::common_net
    tusk::common_observe
    tusk::common_rpc
    tusk::common_runtime
    tusk::common_storage
    tusk::dfs_client
    tusk::dfs_hadoop_datanode_proto
    tusk::dfs_hadoop_rpc
    tusk::dfs_protocol
    PkgConfig::isal)
