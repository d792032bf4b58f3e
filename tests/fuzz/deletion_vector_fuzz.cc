// Deletion vectors: any bytes are refused as damaged, or name rows in order that are as many as their ranges say.
#include <glog/logging.h>

#include "sqlgateway/storage/tables/deletion_vector.h"
#include "sqlgateway/storage/tables/deletion_vector_writer.h"
#include "tests/fuzz/seeds.h"

namespace tusk::fuzz {

using sql::tables::ParseDeletionVector;

// As the Delta protocol has them; the bytes of the first are those of a bitmap.
std::vector<std::string> Seeds() {
  const std::string native =
      R"({"storageType":"i","pathOrInlineDv":"wi5b=000010000siXQKl0rr91000f55c8Xg0@@D72lkbi5=-{L","sizeInBytes":40,"cardinality":6})";
  const std::string portable =
      R"({"storageType":"i","pathOrInlineDv":"^Bg9^0rr910000000000iXQKl0rr91000f55c8Xg0@@D72lkbi5=-{L","sizeInBytes":44,"cardinality":6})";
  const std::string bytes = ParseDeletionVector(portable)->bytes;
  std::string runs = bytes.substr(0, 16);
  runs += std::string("\x3b\x30\x01\x00\x03\x00\x00\x0b\x00\x02\x00\x01\x00", 13);
  runs += std::string("\x01\x00\x05\x00\x09\x00\x01\x00\x00\x00\x08\x00", 12);
  std::string bits = bytes.substr(0, 16) + std::string("\x3a\x30\x00\x00\x01\x00\x00\x00\x00\x00\x87\x13\x10\x00\x00\x00", 16);
  bits += std::string(625, '\xff') + std::string(8192 - 625, '\0');
  return {native,
          ParseDeletionVector(native)->bytes,
          R"({"storageType":"u","pathOrInlineDv":"ab^-aqEH.-t@S}K{vb[*k^","offset":4,"sizeInBytes":40,"cardinality":6})",
          bytes,
          runs,
          bits};
}

}  // namespace tusk::fuzz

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
  using namespace tusk::sql::tables;  // NOLINT(google-build-using-namespace)
  const std::string_view bytes = tusk::fuzz::View(data, size);
  (void)ParseDeletionVector(bytes);
  const auto rows = ParseDeletedRows(bytes);
  if (!rows.ok()) {
    CHECK(rows.status().code() == tusk::Code::kCorruption) << rows.status();
    return 0;
  }
  uint64_t count = 0, end = 0;
  for (const RowRange& range : *rows) {
    CHECK(range.begin < range.end && (count == 0 || range.begin > end))
        << range.begin << " to " << range.end << " behind " << end;
    count += range.end - range.begin;
    end = range.end;
  }
  CHECK(ParseDeletedRows(SerializeDeletedRows(*rows)).value() == *rows);
  DeletionVector vector{.bytes = std::string(bytes), .size = size, .rows = count};
  const auto no_file = [](const std::string& path, uint64_t, uint64_t) -> tusk::Result<std::string> {
    return tusk::NotFound(path);
  };
  CHECK(ReadDeletedRows(vector, no_file).ok());
  vector.rows = count + 1;
  CHECK(!ReadDeletedRows(vector, no_file).ok());
  return 0;
}
