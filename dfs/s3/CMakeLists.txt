# wire/ is S3's protocol, without I/O. store/ keeps objects in the DFS, and calls/ joins the two.
tusk_library(dfs_s3
  SOURCES
    wire/authentication.cc wire/chunk_decoder.cc wire/conditions.cc wire/digest.cc wire/documents.cc wire/errors.cc wire/payload.cc
    wire/request.cc wire/routing.cc wire/xml_writer.cc
    store/bucket.cc store/completion.cc store/directory_settings.cc store/key_order.cc store/listing.cc store/names.cc
    store/record.cc store/uploads.cc
    calls/attribute_calls.cc calls/bucket_calls.cc calls/call.cc calls/keep_alive.cc calls/list_calls.cc calls/read_calls.cc
    calls/upload_calls.cc calls/write_calls.cc
    daemon.cc gateway.cc upload_sweeper.cc
  DEPS tusk::common_base tusk::common_cli tusk::common_config tusk::common_http tusk::common_observe tusk::common_s3_keys
       tusk::common_s3_signing tusk::common_storage tusk::common_xml tusk::dfs_client OpenSSL::Crypto PkgConfig::isal)
