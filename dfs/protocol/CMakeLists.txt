tusk_schema(dfs_schema types.capnp atomic_change.capnp namenode.capnp datanode.capnp data_transfer.capnp)
tusk_library(dfs_protocol SOURCES acl.cc atomic_change_wire.cc block_token.cc convert.cc erasure_code.cc glob.cc hadoop_settings.cc inventory_digest.cc left_over_length.cc md5_checksum.cc nameservice.cc new_name.cc object_record.cc packet.cc path.cc properties.cc storage_policy.cc stripe_layout.cc trash.cc user_path.cc xattr.cc DEPS tusk::dfs_schema tusk::common_base tusk::common_config tusk::common_rpc tusk::common_storage
  OpenSSL::Crypto)
