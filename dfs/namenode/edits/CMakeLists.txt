tusk_schema(dfs_namenode_edit edit.capnp)
