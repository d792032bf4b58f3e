#include "sqlgateway/execution/warehouse/files/checkpoint_format.h"

#include <gtest/gtest.h>

#include "tests/harness/fake_file_system.h"

namespace tusk::sql::warehouse {
namespace {

TEST(CheckpointFormat, KeepsWhatOthersHaveWritten) {
  auto opened = engine::Engine::Open({});
  ASSERT_TRUE(opened.ok());
  const auto engine = std::move(opened.value());
  engine->UseFiles(std::make_shared<testing::FakeFileSystem>());
  const tables::CheckpointFormat format = MakeCheckpointFormat(*engine);
  const std::string vector =
      R"("deletionVector":{"storageType":"u","pathOrInlineDv":"ab","offset":1,"sizeInBytes":36,"cardinality":2})";
  const std::string lines = R"({"domainMetadata":{"domain":"delta.x","configuration":"{\"a\":1}","removed":false}})"
                            "\n"
                            R"({"remove":{"path":"a","deletionTimestamp":5,"dataChange":true,)" +
                            vector + "}}\n";
  const Status written = format.write("/checkpoint.parquet", lines);
  ASSERT_TRUE(written.ok()) << written;
  const auto read = format.read({"/checkpoint.parquet"});
  ASSERT_TRUE(read.ok()) << read.status();
  for (const std::string& part : {std::string(R"("domain":"delta.x","configuration":"{\"a\":1}")"), vector})
    EXPECT_NE(read->find(part), read->npos) << part << " in " << *read;
}

}  // namespace
}  // namespace tusk::sql::warehouse
