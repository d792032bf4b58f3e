// A table `t` in memory, and followers of its column `id`. Thread: the test's.
#pragma once

#include <gmock/gmock.h>

#include "sqlgateway/api/table_follower.h"
#include "tests/harness/fake_file_system.h"
#include "tests/unit/sqlgateway/api/test_tables.h"

namespace tusk::sql {

class Following : public ::testing::Test {
 protected:
  struct Id {
    int64_t id = 0;
    template <class Self>
    static auto Parts(Self& self) {
      return Columns("id", self.id);
    }
  };

  Following() { tables_.Do("CREATE TABLE t (id bigint)"); }

  template <class Row = Id>
  FollowedTable Described(const std::string& name = "t", FollowOptions options = {}) {
    return {files_, std::string(kWarehouse.default_text), name, FieldsOf<Row>(), options};
  }
  std::unique_ptr<TableFollower> Follow(const std::string& position = "", FollowOptions options = {},
                                        const std::string& name = "t") {
    return TableFollower::Open(Described(name, options), position, clock_).value();
  }
  // One batch, a while after the last: its rows as CSV, or its error.
  template <class Row = Id>
  Lines Read(TableFollower& follower, uint64_t rows = 1'000'000, Duration after = std::chrono::seconds(1)) {
    clock_.Advance(after);
    Lines lines;
    const auto more = follower.Read(rows, [&lines](std::string_view bytes, size_t* column) {
      Row row;
      row_internal::Taken taken{};
      *column = row_internal::TakeRow(bytes, &row, &taken);
      char text[1000];
      if (taken == row_internal::Taken::kValue) lines.emplace_back(text, mr::TextForm<Row>::Put(row, text));
      return taken;
    });
    if (more.ok()) return lines;
    return {(more.status().code() == Code::kInvalidArgument ? "stops: " : "fails: ") + more.status().message()};
  }
  static auto Stops(const std::string& why) {
    return ::testing::ElementsAre(::testing::AllOf(::testing::StartsWith("stops: "), ::testing::HasSubstr(why)));
  }

  const std::shared_ptr<testing::FakeFileSystem> files_ = std::make_shared<testing::FakeFileSystem>();
  TestTables tables_{*files_};
  SimulatedClock clock_;
};

}  // namespace tusk::sql
