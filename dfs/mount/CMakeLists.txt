pkg_check_modules(fuse3 REQUIRED IMPORTED_TARGET fuse3)

tusk_library(dfs_mount
  SOURCES
    attribute_operations.cc
    directory_cursor.cc
    file_operations.cc
    file_writer.cc
    hidden_files.cc
    id_names.cc
    mount.cc
    name_operations.cc
    open_file.cc
    posix_acl.cc
    session.cc
  DEPS tusk::common_base tusk::dfs_client tusk::dfs_protocol PkgConfig::fuse3)
