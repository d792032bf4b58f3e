// Lines of a table's log: any bytes are refused as damaged, or say the same when they are written again.
#include <glog/logging.h>

#include "sqlgateway/storage/tables/action.h"
#include "sqlgateway/storage/tables/file_bounds.h"
#include "sqlgateway/storage/tables/file_stats.h"
#include "sqlgateway/storage/tables/replay.h"
#include "tests/fuzz/seeds.h"

namespace tusk::fuzz {
namespace {

using namespace sql::tables;  // NOLINT(google-build-using-namespace)

template <class Kind>
std::string LineOf(const Kind& kind) {
  std::string line;
  if constexpr (requires { AppendLine(kind, &line); }) AppendLine(kind, &line);
  return line;
}

template <class Kind>
void CheckSurvives(const Kind& kind) {
  const std::string line = LineOf(kind);
  if (line.empty()) return;  // it is only read
  const auto again = LineReader().Read(line);
  CHECK(again.ok()) << again.status() << ": " << line;
  CHECK(std::get<Kind>(*again) == kind) << "an action does not survive being written: " << line;
  CHECK(LineOf(std::get<Kind>(*again)) == line) << line;
}

}  // namespace

std::vector<std::string> Seeds() {
  DataFile file{.path = "p=a b/x%.parquet",
                .partition = {{"p", "a b"}, {"q", std::nullopt}},
                .size = 7,
                .modified_ms = 5,
                .stats = R"({"numRecords":3,"minValues":{"a":1,"t":"2024-01-01T00:00:00.001Z"},"nullCount":{"a":0}})",
                .deletion_vector = R"({"storageType":"u","pathOrInlineDv":"ab","offset":1,"sizeInBytes":36,"cardinality":2})"};
  Metadata metadata{.id = "id",
                    .name = "t",
                    .fields = {{.name = "a", .type = "long", .nullable = false, .metadata = {{"comment", "\"x\""}, {"n", "1.5"}}},
                               {.name = "l", .type = R"({"type":"array","elementType":"long","containsNull":true})"}},
                    .partition_columns = {"a"},
                    .configuration = {{"delta.appendOnly", "true"}}};
  return {LineOf(Addition{.file = file, .data_change = false}),
          LineOf(Removal{.file = file, .deleted_ms = 4, .data_change = true}),
          LineOf(metadata),
          LineOf(Protocol{3, 7, {"deletionVectors"}, {"deletionVectors"}}),
          LineOf(Transaction{"stream", 4}),
          LineOf(CommitInfo{1, 2, "INSERT", "INSERT INTO t VALUES (1)", "ann", "id"}),
          LineOf(Protocol{1, 2}) + LineOf(metadata) + LineOf(Addition{.file = file, .data_change = true}),
          file.stats};
}

}  // namespace tusk::fuzz

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
  using namespace tusk::fuzz;         // NOLINT(google-build-using-namespace)
  using namespace tusk::sql::tables;  // NOLINT(google-build-using-namespace)
  const std::string_view text = View(data, size);
  const auto action = LineReader().Read(text);
  if (action.ok()) std::visit([](const auto& kind) { CheckSurvives(kind); }, *action);

  DataFile file;
  file.stats = text;
  (void)ReadStats(file, {{.name = "a", .type = "long"}, {.name = "t", .type = "timestamp"}});
  for (const char* type : {"long", "string", "date", "timestamp", "decimal(20,2)"}) {
    const ColumnBounds bounds = ReadBounds(file, {.name = "a", .type = type});
    CHECK(bounds.may_have_null || bounds.may_have_value) << text;
  }

  auto entry = ReadCommit(text, "a file");
  if (!entry.ok()) {
    const tusk::Code code = entry.status().code();
    CHECK(code == tusk::Code::kCorruption || code == tusk::Code::kUnimplemented) << entry.status();
    return 0;
  }
  Replay replay;
  replay.Apply(std::move(*entry));
  const auto snapshot = replay.Finish();
  if (!snapshot.ok()) return 0;
  for (size_t i = 1; i < snapshot->files.size(); ++i) CHECK(snapshot->files[i - 1].path < snapshot->files[i].path);
  return 0;
}
