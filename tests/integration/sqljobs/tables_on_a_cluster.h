// A cluster for jobs, with a warehouse. Thread: the test's.
#pragma once

#include <gmock/gmock.h>

#include <algorithm>
#include <sstream>

#include "tests/integration/mapreduce/job_cluster.h"
#include "tests/unit/sqlgateway/api/test_tables.h"

namespace tusk::sql {

class TablesOnACluster : public ::testing::Test {
 protected:
  static constexpr std::chrono::minutes kPatience{2};

  void Do(const std::string& sql) { tables_.Do(sql); }
  Lines Rows(const std::string& sql) { return tables_.Rows(sql); }
  // Of an output, in the order of their text.
  Lines LinesIn(const std::string& folder) {
    Lines lines;
    std::istringstream in(cluster_.fs().Exists(folder).value() ? cluster_.ReadOutput(folder) : "");
    for (std::string line; std::getline(in, line);) lines.push_back(line);
    std::ranges::sort(lines);
    return lines;
  }
  bool Gets(const std::string& folder, size_t lines) {
    return testing::Eventually([&] { return LinesIn(folder).size() >= lines; }, kPatience);
  }
  // Its text; a stream that is still there ends first.
  mr::JobCluster::Run EndOf(std::future<mr::JobCluster::Run> stream) {
    if (stream.wait_for(kPatience) != std::future_status::ready) static_cast<void>(cluster_.client().Kill(cluster_.Newest().id));
    return stream.get();
  }

  mr::JobCluster cluster_;
  TestTables tables_{cluster_.fs()};
};

}  // namespace tusk::sql
