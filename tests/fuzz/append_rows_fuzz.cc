// AppendRows requests in all forms: any bytes are refused, or give one entry for each row, and all that they have is taken by the engine that moves it.
#include <glog/logging.h>

#include "common/base/byte_codec.h"
#include "ingest/write_api/check_rows.h"
#include "ingest/write_api/names.h"
#include "ingest/write_api/row_decoder.h"
#include "ingest/write_api/rows/json_value.h"
#include "sqlgateway/storage/rowlog/packed_row.h"
#include "tests/fuzz/seeds.h"
#include "tests/unit/ingest/write_api/samples.h"

namespace tusk::fuzz {

namespace samples = sql::ingest::samples;

std::vector<std::string> Seeds() {
  auto json = samples::Json(
      {R"({"n":1,"s":"ab","m":-1.5e2,"at":"2026-01-31T23:59:59.5+01:00","a":[1,null],"p":{"x":0.5},"tags":{"k":true}})",
       R"({"day":"2026-1-2","civil":1700000000,"raw":"AP8=","f":"NaN","big":"0.1","clock":"7:05:09"})",
       R"({"span":"1-2 3 4:05:06","doc":{"a":[1.10,"\u00e4"]},"id":"123e4567-e89b-12d3-a456-426614174000"})"});
  json.set_write_stream("projects/p/datasets/public/tables/t/streams/00000000000000a1");
  const auto proto = samples::Proto(
      R"(name: 'Row' field { name: 'a' number: 7 type: TYPE_SINT64 label: LABEL_REPEATED } field { name: 'p' number: 2 type_name: 'P' }
         field { name: 'at' number: 1 type_name: '.google.protobuf.Timestamp' } field { name: 'big' number: 3 type: TYPE_BYTES }
         field { name: 'clock' number: 4 type: TYPE_INT64 default_value: '5' } field { name: 'span' number: 5 type_name: 'Duration' }
         nested_type { name: 'P' field { name: 'x' number: 1 type: TYPE_FLOAT } })",
      {"\x38\x01\x3a\x02\x02\x03\x12\x05\x0d\x01\x02\x03\x04",
       "\x0a\x04\x08\x01\x10\x02\x1a\x03\x01\x02\xff\x20\x01\x2a\x02\x08\x7f"});
  return {json.SerializeAsString(), proto.SerializeAsString(), samples::Arrow().SerializeAsString()};
}

}  // namespace tusk::fuzz

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
  using namespace tusk::sql;          // NOLINT(google-build-using-namespace)
  using namespace tusk::sql::ingest;  // NOLINT(google-build-using-namespace)
  static const SchemaPtr kSchema = *SchemaOf(samples::AllKinds());
  static engine::Engine& duck = *engine::Engine::Open({}).value().release();
  static std::string unchecked;  // a query takes as long as hundreds of inputs
  const google::protobuf::LogSilencer quiet;
  api::AppendRowsRequest request;
  if (!request.ParseFromArray(data, static_cast<int>(size))) return 0;
  if (const auto stream = ParseStreamPath(request.write_stream()); stream.ok() && stream->id)
    CHECK(ParseStreamPath(StreamPathOf(stream->table, *stream->id))->id == stream->id);
  RowDecoder form;
  form.Note(request);
  const auto rows = form.RowsOf(request, kSchema);
  if (std::holds_alternative<Refusal>(rows)) return 0;
  const auto packed = PackRows(*std::get<0>(rows), {.dead_letters = true});
  if (!packed.ok()) return 0;
  size_t count = 0;
  std::string_view entries = packed->entries;
  for (; const auto entry = rowlog::TakeEntry(&entries); ++count) {
    if (!entry->dead) continue;
    tusk::ByteReader letter(entry->row);
    CHECK(letter.Skip(1) && !letter.Text().empty() && letter.Skip(1) && CheckJson(letter.Text()).ok() && letter.AtEnd());
  }
  CHECK(entries.empty() && count == std::get<0>(rows)->size());
  if ((unchecked += packed->entries).size() < 100'000) return 0;
  const auto misfits = CheckRows(duck, kSchema->metadata, std::exchange(unchecked, {}));
  CHECK(misfits.ok()) << misfits.status();
  CHECK(misfits->empty()) << misfits->begin()->second;
  return 0;
}
