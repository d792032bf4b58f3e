#include "sqlgateway/execution/engine/engine.h"

#include <gtest/gtest.h>

#include "sqlgateway/execution/engine/scans/dfs_files.h"
#include "sqlgateway/execution/engine/scans/virtual_scan.h"
#include "tests/harness/fake_file_system.h"
#include "tests/harness/java_answers/answers.h"

namespace tusk::sql::engine {
namespace {

class EngineTest : public ::testing::Test {
 protected:
  EngineTest() : engine_(Engine::Open({.memory_bytes = 256 << 20}).value()) {}

  std::string Ask(const std::string& sql, std::vector<Parameter> parameters = {}) {
    auto rows = engine_->Run(sql, parameters);
    if (!rows.ok()) return FromStatus(rows.status()).code + " " + FromStatus(rows.status()).message;
    std::string all;
    while (true) {
      const auto count = rows.value()->Next();
      if (!count.ok()) return FromStatus(count.status()).code + " " + FromStatus(count.status()).message;
      if (count.value() == 0) return all;
      for (size_t row = 0; row < count.value(); ++row) {
        for (size_t column = 0; column < rows.value()->columns().size(); ++column)
          all += rows.value()->Text(row, column).value_or("NULL") + "|";
      }
    }
  }

  std::unique_ptr<Engine> engine_;
};

TEST_F(EngineTest, CountsAsPostgresDoes) {
  EXPECT_EQ(Ask("SELECT 7 / 2, 7 / 2.0, NULL"), "3|3.50000000000000000000|NULL|");
  EXPECT_EQ(Ask("SELECT 1 / 0"), "22012 division by zero");
  EXPECT_EQ(Ask("SELECT x FROM (VALUES (1), (NULL), (2)) t(x) ORDER BY x"), "1|2|NULL|");
}

// In the engine's own dialect, which stored defaults and checks use, a quotient has 20 decimals, or 19 if it can be as large as a
// bigint. The analyzer's division has PostgreSQL's scale.
TEST_F(EngineTest, DividesExactly) {
  EXPECT_EQ(Ask("SELECT 1 / 3.0, 2 / 2.0, 20000 / 3.0, -1 / 8.0"),
            "0.33333333333333333333|1.00000000000000000000|6666.66666666666666666667|-0.12500000000000000000|");
  EXPECT_EQ(Ask("SELECT 1.0 / 0"), "22012 division by zero");
  EXPECT_EQ(Ask("SELECT avg(x), avg(x) * avg(x), sum(x), sum(x) / 2 FROM (VALUES (1), (2)) t(x)"),
            "1.50000000000000000000|2.25000000000000000000|3|1|");
  EXPECT_EQ(Ask("SELECT avg(x) FROM (VALUES (9223372036854775807), (9223372036854775805)) t(x)"),
            "9223372036854775806.0000000000000000000|");
  EXPECT_EQ(Ask("SELECT avg(x) * 64 FROM (VALUES (1::BIGINT), (2)) t(x)"), "96.0000000000000000000|");
}

TEST_F(EngineTest, AddsFloatsWithoutRoundingInBetween) {
  EXPECT_EQ(Ask("SELECT sum(x), avg(x), sum(x) FILTER (false) FROM (VALUES (1e17), (3e0), (-1e17), (NULL)) t(x)"), "3|1|NULL|");
  EXPECT_EQ(Ask("SELECT sum(x) FROM (VALUES (1e308), (1e308)) t(x)"), "22003 value out of range: overflow");
}

TEST_F(EngineTest, KeepsDecimalsBesideASum) {
  EXPECT_EQ(Ask("SELECT sum(x) > 1.5, coalesce(sum(x) FILTER (false), 0.25) FROM (VALUES (1::BIGINT)) t(x)"), "f|0.25|");
}

TEST_F(EngineTest, CastsTextAsPostgresDoes) {
  EXPECT_EQ(Ask("SELECT ' 42 '::integer, '+7'::smallint, 1e0::double::varchar, (1 / 4.0)::varchar"),
            "42|7|1|0.25000000000000000000|");
  EXPECT_EQ(Ask("SELECT '1.5'::integer"), "22P02 invalid input syntax for type integer: \"1.5\"");
  EXPECT_EQ(Ask("SELECT '3000000000'::integer"), "22003 value \"3000000000\" is out of range for type integer");
  EXPECT_EQ(Ask("SELECT TRY_CAST('x' AS integer)"), "NULL|");
}

TEST_F(EngineTest, NamesErrorsAsPostgresDoes) {
  EXPECT_EQ(Ask("SELECT * FROM nowhere"), "42P01 relation \"nowhere\" does not exist");
  EXPECT_EQ(Ask("SELECT b FROM (SELECT 1 AS a) t"), "42703 column \"b\" does not exist");
  EXPECT_EQ(Ask("SELECT 'x'::integer"), "22P02 invalid input syntax for type integer: \"x\"");
}

TEST_F(EngineTest, ReachesNothingOfTheMachine) {
  for (const char* sql : {"SELECT * FROM read_text('/etc/hostname')", "COPY (SELECT 1) TO '/tmp/tusk_engine_test.csv'",
                          "ATTACH '/tmp/tusk_engine_test.db'", "SELECT * FROM glob('/etc/*')", "INSTALL httpfs",
                          "SET enable_external_access = true"}) {
    const std::string answer = Ask(sql);
    EXPECT_TRUE(answer.starts_with("42501") || answer.starts_with("22023") || answer.starts_with("58030"))
        << sql << ": " << answer;
  }
}

TEST_F(EngineTest, AnswersATextAnewEachTimeItComes) {
  int calls = 0;
  engine_->Add(VirtualTable{.name = "counted", .columns = {{"n", "INTEGER"}}, .rows = [&calls](const VirtualScan&) {
                              return std::vector<std::vector<Cell>>{{std::to_string(++calls)}};
                            }});
  const std::string moment = "SELECT TIMESTAMPTZ '2026-01-01 00:00:00+00'";
  for (int i = 1; i < 5; ++i) {
    EXPECT_EQ(Ask("SELECT 1 + 1"), "2|");
    EXPECT_EQ(Ask("SELECT n FROM counted()"), std::to_string(i) + "|");
    EXPECT_EQ(Ask(moment), "2026-01-01 00:00:00+00|");
  }
  EXPECT_TRUE(engine_->SetTimeZone("Asia/Riyadh").ok());
  EXPECT_EQ(Ask(moment), "2026-01-01 03:00:00+03|");
}

TEST_F(EngineTest, AVirtualTableIsAskedOnlyForTheKeysOfALongList) {
  size_t read = 0;
  const auto letters = [&read](const VirtualScan& scan) {
    const VirtualScan::Values* const wanted = scan.ValuesOf("name");
    std::vector<std::vector<Cell>> rows;
    for (char letter = 'a'; letter <= 'z'; ++letter) {
      const std::string name(1, letter);
      if (wanted == nullptr || wanted->contains(name)) rows.push_back({name});
    }
    read = rows.size();
    return rows;
  };
  engine_->Add(VirtualTable{.name = "letters", .columns = {{"name", "VARCHAR"}}, .rows = letters, .keys = {"name"}});
  const std::string count = "SELECT count(*) FROM letters() WHERE ", is_listed = "name IN ('a', 'c', 'e', 'g', 'i', 'k', 'none')";
  EXPECT_EQ(Ask(count + is_listed), "6|");
  EXPECT_EQ(read, 6u);
  EXPECT_EQ(Ask(count + "NOT " + is_listed), "20|");
  EXPECT_EQ(Ask(count + is_listed + " OR name = 'z'"), "7|");
  EXPECT_EQ(Ask(count + is_listed + " OR name > 'x'"), "8|");
  EXPECT_EQ(Ask("SELECT count(*), count_if(" + is_listed + ") FROM letters()"), "26|6|");
}

TEST_F(EngineTest, RepeatedQueriesOfLiteralsKeepTheirClauses) {
  for (int i = 0; i < 4; ++i) {
    EXPECT_EQ(Ask("SELECT CAST(1 AS INTEGER), 'a text of more than twelve bytes', CAST(NULL AS BIGINT)"),
              "1|a text of more than twelve bytes|NULL|");
    EXPECT_EQ(Ask("SELECT 1 WHERE 1 = 2"), "");
    EXPECT_EQ(Ask("SELECT 1 LIMIT 0"), "");
    EXPECT_EQ(Ask("SELECT 1 FROM range(2)"), "1|1|");
    EXPECT_EQ(Ask("SELECT 1 UNION ALL SELECT 1"), "1|1|");
    EXPECT_EQ(Ask("SELECT 'x'::integer"), "22P02 invalid input syntax for type integer: \"x\"");
  }
}

TEST_F(EngineTest, ReadsAStreamOfManyPiecesWithAllThreads) {
  std::string lines;
  for (int i = 0; i < 3'000'000; ++i) lines += std::to_string(i % 1000) + ",some text that makes it long\n";
  size_t at = 0;
  engine_->UseStream([&] {
    const std::string piece = lines.substr(at, 1'000'003);
    at += piece.size();
    return piece;
  });
  EXPECT_EQ(Ask("SELECT count(*) || ' ' || sum(n) || ' ' || count(DISTINCT t) FROM read_csv('dfs://copy', auto_detect = false, "
                "header = false, "
                "columns = {'n': 'BIGINT', 't': 'VARCHAR'}, max_line_size = 16000000, buffer_size = 32000000)"),
            "3000000 1498500000 1|");
}

// Of all the files that the log names one is there.
TEST_F(EngineTest, OpensOnlyPartitionsThatCanMatch) {
  engine_->UseFiles(std::make_shared<testing::FakeFileSystem>());
  EXPECT_EQ(Ask("COPY (SELECT 42 AS id) TO 'dfs:///table/4000.parquet' (FORMAT parquet)"), "1|");
  auto snapshot = std::make_shared<tables::Snapshot>();
  snapshot->metadata.fields = {
      {.name = "id", .type = "integer"}, {.name = "day", .type = "date"}, {.name = "key", .type = "long"}};
  snapshot->metadata.partition_columns = {"day", "key"};
  for (int i = 0; i < 5000; ++i) {
    tables::DataFile file{
        .path = std::to_string(i) + ".parquet", .partition = {{"key", std::to_string(i)}, {"day", std::nullopt}}, .size = 500};
    if (i == 4000) file.partition["day"] = "2026-05-01";
    snapshot->files.push_back(std::move(file));
  }
  engine_->UseTables([&](const std::string&, const std::string&) -> Found { return TableData{snapshot, "/table"}; });
  EXPECT_EQ(Ask("SELECT id, day, key FROM t WHERE key = 4000"), "42|2026-05-01|4000|");
  EXPECT_EQ(Ask("SELECT id FROM t WHERE key + 1 = 4001 AND id = 42"), "42|");
  EXPECT_EQ(Ask("SELECT id FROM t WHERE day > '2026-04-30' AND key > 100"), "42|");
  EXPECT_EQ(Ask("SELECT id FROM t WHERE day IS NOT NULL AND key <> 4000"), "");
  EXPECT_TRUE(Ask("SELECT id FROM t WHERE key = 17").starts_with("58P01")) << "the file is not there";
}

TEST_F(EngineTest, LeavesOutRowsThatADeletionVectorNames) {
  engine_->UseFiles(std::make_shared<testing::FakeFileSystem>());
  EXPECT_EQ(Ask("COPY (SELECT id FROM range(5000) AS r(id)) TO 'dfs:///table/a.parquet' (FORMAT parquet, ROW_GROUP_SIZE 2048)"),
            "5000|");
  auto snapshot = std::make_shared<tables::Snapshot>();
  snapshot->metadata.fields = {{.name = "id", .type = "long"}};
  snapshot->files = {{.path = "a.parquet", .partition = {}, .size = 500}};
  engine_->UseTables([&](const std::string&, const std::string& name) -> Found {
    return TableData{snapshot, "/table", name == "places"};
  });
  EXPECT_EQ(Ask("SELECT count(*) FROM t"), "5000|");
  // The protocol's example: 3, 4, 7, 11, 18 and 29.
  snapshot->files[0].deletion_vector =
      R"({"storageType":"i","pathOrInlineDv":"wi5b=000010000siXQKl0rr91000f55c8Xg0@@D72lkbi5=-{L","sizeInBytes":40,"cardinality":6})";
  EXPECT_EQ(Ask("SELECT count(*) FROM t"), "4994|");
  EXPECT_EQ(Ask("SELECT count(*), min(id), max(id), sum(id) FROM t"), "4994|0|4999|12497428|");
  EXPECT_EQ(Ask("SELECT id FROM t WHERE id BETWEEN 3 AND 8"), "5|6|8|");
  EXPECT_EQ(Ask("SELECT id FROM t WHERE id > 2 ORDER BY id LIMIT 2"), "5|6|");
  EXPECT_EQ(Ask("SELECT file_row_number FROM places WHERE id IN (4, 5, 4999)"), "5|4999|");
  snapshot->files[0].deletion_vector =
      R"({"storageType":"u","pathOrInlineDv":"ab^-aqEH.-t@S}K{vb[*k^","offset":1,"sizeInBytes":40,"cardinality":6})";
  EXPECT_TRUE(Ask("SELECT count(*) FROM t").starts_with("58P01")) << "the file with the vector is not there";
}

TEST_F(EngineTest, AsksForNamesThatItDoesNotKnow) {
  engine_->UseTables([](const std::string& schema, const std::string& name) -> Result<Found> {
    if (name == "shut") return ToStatus({"42501", "permission denied for table shut"});
    if (schema == "shop" && name == "orders") return Found(SubQuery{"SELECT 42 AS id"});
    return Found();
  });
  EXPECT_EQ(Ask("SELECT o.id FROM shop.orders AS o"), "42|");
  EXPECT_EQ(Ask("SELECT * FROM shut"), "42501 permission denied for table shut");
}

TEST_F(EngineTest, RenamesColumnsInExpressions) {
  EXPECT_EQ(engine_->RenameColumn("n", "n", "m"), "m");
  EXPECT_EQ(engine_->RenameColumn("\"a\" + length('a') > \"b\"", "a", "of b"), "((\"of b\" + length('a')) > b)");
  EXPECT_EQ(engine_->RenameColumn("place.zip > 0", "zip", "x"), std::nullopt);
  EXPECT_EQ(engine_->RenameColumn("a >", "a", "x"), std::nullopt);
}

TEST_F(EngineTest, TakesParametersAsTextAndBinary) {
  EXPECT_EQ(Ask("SELECT $1 + 1, $2, $3[2]", {{"41", 23}, {std::nullopt, 25}, {"{7,8,NULL}", 1007}}), "42|NULL|8|");
  EXPECT_EQ(Ask("SELECT $1 + 1", {{std::string("\0\0\0\x29", 4), 23, true}}), "42|");
  EXPECT_EQ(Ask("SELECT $1", {{std::string("\0\1", 2), 23, true}}), "22P03 incorrect binary data format for type integer");
}

TEST_F(EngineTest, TellsColumnsThoughAParameterHasNoType) {
  const auto description = engine_->Describe("SELECT $1, 5 AS five");
  ASSERT_TRUE(description.ok()) << FromStatus(description.status()).message;
  EXPECT_EQ(description.value().columns.size(), 2u);
  EXPECT_EQ(description.value().columns[1].name, "five");
}

TEST(EnginePatterns, MatchAsInHadoop) {
  const auto fs = std::make_shared<tusk::testing::FakeFileSystem>();
  for (const std::string name : java_answers::kFileNames) fs->Put("/in/" + name, "x");
  const auto source = std::make_shared<FileSource>();
  source->files = fs;
  for (const auto& row : java_answers::kGlobs) {
    std::multiset<std::string> paths;
    for (const auto& file : MakeDfsFiles(source)->Glob(std::string("dfs:///in/") + row.pattern)) paths.insert(file.path);
    EXPECT_EQ(java_answers::Answer(paths), row.names) << row.pattern;
  }
}

}  // namespace
}  // namespace tusk::sql::engine
