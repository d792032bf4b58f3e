// A table with a column of each kind, and requests for it in all three forms. Thread: pure functions.
#pragma once

#include <google/protobuf/text_format.h>

#include <string>
#include <vector>

#include "ingest/write_api/messages.h"
#include "ingest/write_api/rows/base64.h"

namespace tusk::sql::ingest::samples {

inline tables::Field Shown(std::string name, const std::string& type) {
  return {std::move(name), "string", true, {{"tusk.type", '"' + type + '"'}}};
}

inline tables::Metadata AllKinds() {
  tables::Metadata table;
  table.fields = {{"n", "integer"},
                  {"s", "string", true, {{"tusk.type_name", R"j("varchar(5)")j"}, {"tusk.default", R"("'none'")"}}},
                  {"m", "decimal(10,2)"},
                  {"at", "timestamp"},
                  {"a", R"({"type":"array","elementType":"long","containsNull":true})"},
                  {"p", R"({"type":"struct","fields":[{"name":"x","type":"double","nullable":false,"metadata":{}}]})"},
                  {"tags", R"({"type":"map","keyType":"string","valueType":"boolean","valueContainsNull":true})"},
                  {"day", "date"},
                  {"civil", "timestamp_ntz"},
                  {"raw", "binary"},
                  {"f", "float"},
                  {"big", "decimal(38,20)"},
                  Shown("clock", "TIME"),
                  Shown("span", "INTERVAL"),
                  Shown("doc", "JSON"),
                  Shown("id", "UUID")};
  return table;
}

inline api::AppendRowsRequest Json(const std::vector<std::string>& rows) {
  api::AppendRowsRequest request;
  for (const std::string& row : rows) request.mutable_json_rows()->add_rows(row);
  return request;
}

// `fields`: of a DescriptorProto, as text.
inline api::AppendRowsRequest Proto(const std::string& fields, const std::vector<std::string>& rows) {
  api::AppendRowsRequest request;
  auto& proto = *request.mutable_proto_rows();
  if (!google::protobuf::TextFormat::ParseFromString(fields, proto.mutable_writer_schema()->mutable_proto_descriptor()))
    std::abort();
  for (const std::string& row : rows) proto.mutable_rows()->add_serialized_rows(row);
  return request;
}

// pyarrow's bytes of n int32, s string, m decimal128(10, 2), at timestamp[ms, UTC], a list<int64>:
// (1, "x", -1.25, 1000, [1, null]), (null, "yz", null, null, []).
inline api::AppendRowsRequest Arrow() {
  api::AppendRowsRequest request;
  request.mutable_arrow_rows()->mutable_writer_schema()->set_serialized_schema(*FromBase64(
      "/////3gBAAAQAAAAAAAKAAwABgAFAAgACgAAAAABBAAMAAAACAAIAAAABAAIAAAABAAAAAUAAAAUAQAA2AAAAKAAAABgAAAABAAAABD///8AAAEMFAAAABgA"
      "AAAEAAAAAQAAABAAAAABAAAAYQAAADz///84////AAABAhAAAAAYAAAABAAAAAAAAAAEAAAAaXRlbQAAAAAs////AAAAAUAAAABo////AAABChAAAAAcAAAA"
      "BAAAAAAAAAACAAAAYXQAAAgADAAGAAgACAAAAAAAAQAEAAAAAwAAAFVUQwCk////AAABBxAAAAAcAAAABAAAAAAAAAABAAAAbQAAAAgADAAEAAgACAAAAAoA"
      "AAACAAAA2P///wAAAQUQAAAAGAAAAAQAAAAAAAAAAQAAAHMAAAAEAAQABAAAABAAFAAIAAYABwAMAAAAEAAQAAAAAAABAhAAAAAcAAAABAAAAAAAAAABAAAA"
      "bgAAAAgADAAIAAcACAAAAAAAAAEgAAAA"));
  request.mutable_arrow_rows()->mutable_rows()->set_serialized_record_batch(*FromBase64(
      "/////4gBAAAUAAAAAAAAAAwAFgAGAAUACAAMAAwAAAAAAwQAGAAAAJAAAAAAAAAAAAAKABgADAAEAAgACgAAAOwAAAAQAAAAAgAAAAAAAAAAAAAADQAAAAAA"
      "AAAAAAAAAQAAAAAAAAAIAAAAAAAAAAgAAAAAAAAAEAAAAAAAAAAAAAAAAAAAABAAAAAAAAAADAAAAAAAAAAgAAAAAAAAAAMAAAAAAAAAKAAAAAAAAAABAAAA"
      "AAAAADAAAAAAAAAAIAAAAAAAAABQAAAAAAAAAAEAAAAAAAAAWAAAAAAAAAAQAAAAAAAAAGgAAAAAAAAAAAAAAAAAAABoAAAAAAAAAAwAAAAAAAAAeAAAAAAA"
      "AAABAAAAAAAAAIAAAAAAAAAAEAAAAAAAAAAAAAAABgAAAAIAAAAAAAAAAQAAAAAAAAACAAAAAAAAAAAAAAAAAAAAAgAAAAAAAAABAAAAAAAAAAIAAAAAAAAA"
      "AQAAAAAAAAACAAAAAAAAAAAAAAAAAAAAAgAAAAAAAAABAAAAAAAAAAEAAAAAAAAAAQAAAAAAAAAAAAAAAQAAAAMAAAAAAAAAeHl6AAAAAAABAAAAAAAAAIP/"
      "//////////////////8AAAAAAAAAAAAAAAAAAAAAAQAAAAAAAADoAwAAAAAAAAAAAAAAAAAAAAAAAAIAAAACAAAAAAAAAAEAAAAAAAAAAQAAAAAAAAAAAAAA"
      "AAAAAA=="));
  return request;
}

}  // namespace tusk::sql::ingest::samples
