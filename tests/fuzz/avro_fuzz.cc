// Avro container files: read whole and in ranges, and resolved against their own schema and against another one.
#include <glog/logging.h>

#include "common/avro/evolution.h"
#include "common/avro/resolution.h"
#include "tests/fuzz/seeds.h"
#include "tests/unit/common/avro/avro_records.h"

namespace tusk::fuzz {
namespace {

using namespace std::string_literals;

constexpr std::string_view kAvroSchema =
    R"({"type":"record","name":"R","fields":[{"name":"a","type":"int","default":7},{"name":"b","type":["null","R"],"default":null},)"
    R"({"name":"c","aliases":["d"],"type":{"type":"map","values":{"type":"array","items":{"type":"enum","name":"E","symbols":["X"]}}},)"
    R"("default":{"k":["X"]}},{"name":"e","type":{"type":"bytes","logicalType":"decimal","precision":4,"scale":2},"default":"\u00ff"}]})";

// Whatever the resolver accepts, it turns into a valid datum of the reader's schema.
Result<std::string> ResolveAvro(const avro::Schema& writer, const avro::Schema& reader, avro::Decoder in) {
  TUSK_ASSIGN(const avro::Resolver resolver, avro::Resolver::Make(writer, reader));
  std::string datum;
  resolver.Resolve(in, &datum);
  TUSK_TRY(in.status());
  avro::Decoder check(datum);
  check.Skip(reader.root());
  CHECK(!check.ended_early() && check.left() == 0);
  return datum;
}

}  // namespace

std::vector<std::string> Seeds() {
  std::vector<std::string> seeds;
  const std::string record = "\x02\x02\x04\0\0\x02\x01\x02\x02k\x04\0\0\0\0\x02\x7f"s;
  for (const char* name : {"null", "deflate", "snappy", "bzip2", "xz", "zstandard"}) {
    const avro::BlockCodec codec = *avro::BlockCodecNamed(name);
    std::string file = avro::EncodeHeader(kAvroSchema, codec, "0123456789abcdef");
    for (int i = 0; i < 5; ++i) CHECK(avro::AppendBlock(2, record + record, codec, "0123456789abcdef", &file).ok());
    std::vector<std::string> records;
    CHECK_EQ(avro::ReadRange(file, 0, UINT64_MAX, &records), OkStatus());
    CHECK_EQ(records.size(), 10u);
    seeds.push_back(std::move(file));
  }
  return seeds;
}

}  // namespace tusk::fuzz

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
  namespace avro = tusk::avro;
  const std::string_view file = tusk::fuzz::View(data, size);
  std::vector<std::string> whole, ranges;
  const bool is_valid = avro::ReadRange(file, 0, UINT64_MAX, &whole).ok();
  if (avro::ReadRange(file, 0, size - size / 8, &ranges).ok() && avro::ReadRange(file, size - size / 8, UINT64_MAX, &ranges).ok())
    CHECK(is_valid && whole == ranges) << "the records depend on how the file is split";

  auto reader = avro::OpenInMemory(file);
  if (!reader.ok()) return 0;
  const auto block = reader->Next();
  if (!block.ok() || !*block || (*block)->count == 0) return 0;
  const avro::Schema& writer = reader->header().schema;
  const avro::Decoder in((*block)->data);
  const auto same = tusk::fuzz::ResolveAvro(writer, *avro::Schema::Parse(reader->header().schema_json()), in);
  if (is_valid) CHECK(same.ok()) << same.status();
  static const avro::Schema other = *avro::Schema::Parse(tusk::fuzz::kAvroSchema);
  (void)tusk::fuzz::ResolveAvro(writer, other, in);
  if (const auto extended = avro::ExtendSchema(writer, other)) {
    const auto resolved = tusk::fuzz::ResolveAvro(writer, *extended, in);
    if (is_valid) CHECK(resolved.ok()) << resolved.status();
  }
  return 0;
}
