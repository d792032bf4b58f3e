// The queries of a folder, each answered in three ways that must agree: by the gateway's engine, as stages of a job, and by plain DuckDB.
//
// usage: sql_ways FOLDER [--partitions 0] [--gtest_filter=*q07*]     --partitions: tasks behind each shuffle; 0: 1 to 5, by turns; 6: each of them
// With TUSK_DYING_TASKS, the path of sql_dying_tasks, the jobs run on a cluster in this process.
// FOLDER has TABLE.parquet or TABLE/*.parquet, and NAME.sql. A query with the line "-- in order" answers in an order that only equal rows share. A file
// TABLE/columns.parquet has no rows, but tells the columns of a table that may have no files. A query whose first line is "-- typed" must succeed, and
// is not given to plain DuckDB. The other two ways get the analyzer's translation of each query. A query with the line
// "-- distributed" must have a plan in which no task gets all rows of an operator.
#include <glog/logging.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <cmath>
#include <cstdio>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <sstream>

#include "sqlgateway/language/dialect/system_names.h"
#include "tests/harness/fake_file_system.h"
#include "tests/integration/mapreduce/job_cluster.h"
#include "tests/system/sql/ways/plain_engine.h"
#include "tests/system/sql/ways/translation.h"
#include "tests/unit/sqlgateway/execution/jobs/local_job.h"
#include "tests/unit/sqlgateway/execution/jobs/query_tables.h"

namespace tusk::sql::jobs {
namespace {

constexpr uint32_t kMaxPartitions = 5;

std::string BytesOfFile(const std::filesystem::path& path) {
  std::ostringstream bytes;
  bytes << std::ifstream(path, std::ios::binary).rdbuf();
  return bytes.str();
}

// Plain DuckDB has other types for sums and quotients.
bool IsSameValue(const std::string& one, const std::string& other) {
  if (one == other) return true;
  char *end_of_one = nullptr, *end_of_other = nullptr;
  const double a = std::strtod(one.c_str(), &end_of_one), b = std::strtod(other.c_str(), &end_of_other);
  return !one.empty() && !other.empty() && *end_of_one == '\0' && *end_of_other == '\0' &&
         std::abs(a - b) <= 1e-9 * std::max(std::abs(a), std::abs(b));
}

// How a query is cut.
struct Way {
  uint32_t partitions = 1;
  bool small_tables = false;  // some are read whole by each task
  bool copies = false;        // of one side of a join
  bool by_ranges = false;     // of keys, wherever that is possible
  bool all_large = false;     // joins get filters and a look for hot keys, and sorts are divided by ranges
  bool restarts = false;      // with tiny limits, whenever a measured size suggests another plan
};

class Ways {
 public:
  explicit Ways(const std::filesystem::path& folder) {
    CHECK(tables_.engine().Define(std::string(dialect::FunctionsSql())).ok());
    for (const auto& entry : std::filesystem::directory_iterator(folder)) {
      if (entry.path().extension() == ".sql") continue;
      const std::string table = entry.path().stem();
      std::vector<std::filesystem::path> files{entry.path()};
      if (entry.is_directory()) files.assign(std::filesystem::directory_iterator(entry), {});
      std::vector<std::string> local;
      for (const auto& file : files) {
        const Status written = dfs::WriteWholeFile(*fs_, "/" + table + "/" + file.filename().string(), BytesOfFile(file), {});
        CHECK(written.ok()) << written;
        local.push_back(file);
      }
      tables_.Register(table);
      plain_.Add(table, local);
    }
  }

  void Compare(const std::string& query, const Way& way) {
    const bool in_order = query.find("-- in order\n") != query.npos;
    const Result<std::string> translated = TranslateQuery(tables_.engine(), query);
    ASSERT_TRUE(translated.ok()) << FromStatus(translated.status()).message << "\n" << query;
    const std::string& sql = *translated;
    const Lines interactive = tables_.Plain(sql, in_order);
    BatchOptions options;
    options.partitions = way.partitions;
    options.small_bytes = way.small_tables ? kSmallBytes : 0;
    if (!way.copies) options.broadcast_bytes = 0;
    if (way.by_ranges) options.max_read_amplification = kAnyOrder;
    if (way.all_large) options.large_bytes = 0;
    options.macros = dialect::FunctionsSql();
    options.planner = &planner_;
    options.split_bytes = 1;
    options.folder = "/staging/query" + std::to_string(++queries_);
    options.draw_seed = [&]() -> Result<uint64_t> { return std::hash<std::string>()(query); };
    if (way.restarts) ForceRestarts(way, options);
    const RunJob run = cluster_ ? WithDyingTasks() : RunJob(LocalJob(fs_));
    auto rows = RunBatch(fs_, sql, tables_.find(), options, [&](mr::JobDescription job, const KeepRunning& keep_running) {
      return run(std::move(job), [&](JobCounters counters) {
        // A large result would otherwise get thousands of tasks.
        for (auto& [name, value] : counters) value = std::min(value, 10 * static_cast<int64_t>(options.partition_bytes));
        return keep_running(counters);
      });
    });
    const Lines stages = rows.ok() ? QueryTables::TextOf(**rows, in_order) : Lines{"error: " + FromStatus(rows.status()).message};
    EXPECT_EQ(Difference(interactive, stages), "") << "one engine | stages\n"
                                                   << query << "\n"
                                                   << sql << "\n"
                                                   << Explain(sql, options);
    if (query.find("-- distributed\n") != query.npos && way.all_large && way.partitions > 1) {
      const std::string plan = Explain(sql, options);
      EXPECT_EQ(plan.find("not distributed"), plan.npos) << query << "\n" << plan;
    }
    if (!query.starts_with("-- typed")) return ExpectAsPlain(query, in_order, interactive);
    EXPECT_FALSE(interactive[0].starts_with("error: ")) << interactive[0] << "\n" << query;
  }

  void PrintEvents() const {
    for (const auto& [event, count] : events_) std::printf("event: %u %s\n", count, event.c_str());
  }

 private:
  static constexpr uint64_t kSmallBytes = 10'000;  // some tables are, some are not
  static constexpr double kAnyOrder = 1e9;         // of a table's files: they are shared out by keys wherever that is possible

  void ForceRestarts(const Way& way, BatchOptions& options) {
    options.min_gain_bytes = 0;
    options.slots = way.partitions == 4 ? 2 : way.partitions;
    options.broadcast_bytes = way.copies ? 500 : 0;
    if (way.partitions == 2) options.partition_bytes = 3000;
    options.on_restart = [this](const std::string& reason) {
      for (const char* kind : {"little enough to broadcast", "too much to broadcast", "will share", "which need", "need only"}) {
        if (reason.find(kind) != reason.npos) ++events_[std::string("restarts: ") + kind];
      }
    };
  }
  RunJob WithDyingTasks() {
    return OnCluster(*client_, dying_tasks_, "a query", [this](const mr::JobStatus& job) {
      if (job.finished()) events_["failed attempts"] += job.failed_attempts;
    });
  }
  static std::string Difference(const Lines& one, const Lines& other) {
    if (one.size() != other.size())
      return std::to_string(one.size() - 1) + " | " + std::to_string(other.size() - 1) + " rows\n" + one.back() + "\n" +
             other.back();
    const auto [a, b] = std::mismatch(one.begin(), one.end(), other.begin());
    return a == one.end() ? "" : "row " + std::to_string(a - one.begin()) + ":\n" + *a + "\n" + *b;
  }
  std::string Explain(const std::string& sql, const BatchOptions& options) {
    const auto plan = PlanBatch(fs_, sql, tables_.find(), options);
    return plan.ok() ? PlanText(*plan) : FromStatus(plan.status()).message;
  }
  void ExpectAsPlain(const std::string& sql, bool in_order, const Lines& interactive) {
    auto [expected, error] = plain_.Run(sql);
    if (!error.empty()) {
      EXPECT_TRUE(interactive[0].starts_with("error: ")) << sql << "\nplain DuckDB: " << error;
      return;
    }
    ASSERT_EQ(interactive.size() - 1, expected.size()) << interactive[0] << "\n" << sql;
    if (!in_order) {
      const auto line = [](const std::vector<std::string>& row) {
        std::string all;
        for (const std::string& value : row) all += value + "|";
        return all;
      };
      std::sort(expected.begin(), expected.end(), [&](const auto& a, const auto& b) { return line(a) < line(b); });
    }
    for (size_t row = 0; row < expected.size(); ++row) {
      std::istringstream values(interactive[row + 1]);
      std::string value;
      for (const std::string& theirs : expected[row]) {
        std::getline(values, value, '|');
        ASSERT_TRUE(IsSameValue(value, theirs)) << "one engine: " << interactive[row + 1] << "\nplain DuckDB: " << theirs << "\n"
                                                << sql;
      }
    }
  }

  const char* const dying_tasks_ = std::getenv("TUSK_DYING_TASKS");
  const std::unique_ptr<mr::JobCluster> cluster_ = dying_tasks_ == nullptr ? nullptr : std::make_unique<mr::JobCluster>();
  const std::shared_ptr<dfs::FileSystem> fs_ = cluster_
                                                   ? std::shared_ptr<dfs::FileSystem>(std::shared_ptr<void>(), &cluster_->fs())
                                                   : std::make_shared<testing::FakeFileSystem>();
  const std::unique_ptr<mr::JobClient> client_ =
      cluster_ ? std::move(mr::JobClient::Connect(cluster_->config(), fs_).value()) : nullptr;
  std::map<std::string, uint32_t> events_;
  uint64_t queries_ = 0;
  QueryTables tables_{fs_};
  PlainEngine plain_;
  std::shared_ptr<Database> planner_;
};

class Query : public ::testing::Test {
 public:
  Query(Ways& ways, std::string sql, const Way& way) : ways_(ways), sql_(std::move(sql)), way_(way) {}
  void TestBody() override { ways_.Compare(sql_, way_); }

 private:
  Ways& ways_;
  const std::string sql_;
  const Way way_;
};

int RunAll(int argc, char** argv) {
  ::testing::InitGoogleTest(&argc, argv);
  if (argc < 2) {
    std::fprintf(stderr, "usage: sql_ways FOLDER [--partitions 0]; tests/system/sql/ways/run makes such a folder\n");
    return 2;
  }
  const uint32_t given = argc == 4 ? static_cast<uint32_t>(std::strtoul(argv[3], nullptr, 10)) : 0;
  Ways ways(argv[1]);
  std::vector<std::filesystem::path> queries;
  for (const auto& entry : std::filesystem::directory_iterator(argv[1])) {
    if (entry.path().extension() == ".sql") queries.push_back(entry.path());
  }
  std::sort(queries.begin(), queries.end());
  for (size_t i = 0; i < queries.size(); ++i) {
    std::string sql = BytesOfFile(queries[i]);
    sql.resize(sql.find_last_not_of("; \n") + 1);
    for (uint32_t partitions = 1; partitions <= kMaxPartitions; ++partitions) {
      const bool is_chosen = given == 0 ? partitions == 1 + i % kMaxPartitions : given > kMaxPartitions || partitions == given;
      if (!is_chosen) continue;
      const Way way{.partitions = partitions,
                    .small_tables = i % 3 == 0,
                    .copies = (i + partitions) % 2 == 0,
                    .by_ranges = (i / 2 + partitions) % 2 == 0,
                    .all_large = (i / 4 + partitions) % 3 != 0,
                    .restarts = queries[i].parent_path().filename() == "random" && i / 10 % 2 == 0};
      ::testing::RegisterTest("Queries", (queries[i].stem().string() + "_in_" + std::to_string(partitions)).c_str(), nullptr,
                              nullptr, __FILE__, __LINE__, [&ways, sql, way]() -> Query* { return new Query(ways, sql, way); });
    }
  }
  const int code = RUN_ALL_TESTS();
  ways.PrintEvents();
  return code;
}

}  // namespace
}  // namespace tusk::sql::jobs

int main(int argc, char** argv) { return tusk::sql::jobs::RunAll(argc, argv); }
