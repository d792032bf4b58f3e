tusk_schema(dfs_namenode_edit edit.capnp)
target_link_libraries(tusk_dfs_namenode_edit PUBLIC tusk::dfs_schema)
