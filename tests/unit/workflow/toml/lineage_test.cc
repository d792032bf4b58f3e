#include <gtest/gtest.h>

#include "workflow/plan/flow_lineage.h"
#include "workflow/toml/toml_flow.h"

namespace tusk::flow {
namespace {

// Returns such a text as "a s.b > c", without quotes and without the schema public.
std::string Arrow(const Lineage& lineage) {
  const auto names = [](const std::set<LineageItem>& items) {
    std::string text;
    for (LineageItem item : items) {
      std::erase(item.name, '"');
      text += " " + item.name.substr(item.name.starts_with("public.") ? 7 : 0);
    }
    return text;
  };
  return (names(lineage.reads) + " >" + names(lineage.writes)).substr(1);
}

std::string Scanned(std::string_view script, void (*add)(std::string_view, Lineage*) = AddSqlLineage) {
  Lineage lineage;
  add(script, &lineage);
  return Arrow(lineage);
}

FlowLineage LineageOfFile(const std::string& text) {
  constexpr int64_t kNowMs = 1'706'668'200'000;
  return LineageOf(*ReadTomlFlow({.format = "toml", .main = "f.toml", .files = {{"f.toml", text}}}).value(), "ann", kNowMs);
}

TEST(ScriptLineage, FindsWhatEachStatementReadsAndWrites) {
  EXPECT_EQ(Scanned("INSERT INTO T (x) SELECT x, y FROM a, s.\"B\" b JOIN c USING (x), d ORDER BY x, y"), "a c d s.B > t");
  EXPECT_EQ(Scanned("UPDATE ONLY t SET x = 1, y = (SELECT y FROM a) FROM b RETURNING x, y"), "a b > t");
  EXPECT_EQ(Scanned("DELETE FROM t USING a, b; TRUNCATE TABLE u"), "a b > t u");
  EXPECT_EQ(Scanned("MERGE INTO t USING a ON true WHEN MATCHED THEN UPDATE SET x = 1, y = 2"), "a > t");
  EXPECT_EQ(Scanned("CREATE TABLE IF NOT EXISTS s.t AS TABLE a; REFRESH MATERIALIZED VIEW CONCURRENTLY v"), "a > v s.t");
  EXPECT_EQ(Scanned("COPY t (x) FROM '/in'; COPY (SELECT * FROM a) TO '/out'"), "/in a > /out t");
  EXPECT_EQ(Scanned("SET search_path TO s; INSERT INTO t SELECT * FROM read_csv('/in')"), "/in > s.t");
}

TEST(ScriptLineage, TakesNothingElseForATable) {
  EXPECT_EQ(Scanned("SELECT extract(day FROM x), x IS DISTINCT FROM y, 'FROM b', $$FROM c$$ FROM a -- FROM d"), "a >");
  EXPECT_EQ(Scanned("WITH w (x) AS (SELECT 1 FROM a), v AS MATERIALIZED (SELECT 1) SELECT * FROM w, v, unnest(x, y)"), "a >");
  EXPECT_EQ(Scanned("CREATE TEMP TABLE w AS SELECT * FROM a; INSERT INTO t SELECT * FROM w, pg_class"), "a > t");
  EXPECT_EQ(Scanned("INSERT INTO t VALUES (1) ON CONFLICT (x) DO UPDATE SET x = 2; REVOKE ALL ON t FROM bob"), "> t");
}

TEST(ScriptLineage, FollowsRenamesListsAndHiddenTables) {
  EXPECT_EQ(Scanned("CREATE TABLE s.n AS TABLE a; DROP TABLE s.t; ALTER TABLE s.n RENAME TO t"), "a > s.t");
  EXPECT_EQ(Scanned("TRUNCATE t, u; INSERT INTO t TABLE a"), "a > t u");
  EXPECT_EQ(Scanned("WITH a AS (SELECT * FROM a) SELECT * FROM a; WITH RECURSIVE r AS (SELECT * FROM r) SELECT 1"), "a >");
}

TEST(ScriptLineage, DoesNotGuessAmongSchemas) {
  Lineage lineage;
  AddSqlLineage("SET search_path = s, public; INSERT INTO s.t SELECT * FROM a", &lineage);
  EXPECT_EQ(Arrow(lineage), "> s.t");
  EXPECT_TRUE(lineage.is_partial);
}

TEST(ScriptLineage, ReadsHiveAndPig) {
  EXPECT_EQ(
      Scanned("USE s; FROM default.`A` LATERAL VIEW explode(m) e AS k, v INSERT OVERWRITE TABLE t SELECT k, v", AddHiveLineage),
      "a > s.t");
  EXPECT_EQ(Scanned("LOAD DATA INPATH '/in' OVERWRITE INTO TABLE t", AddHiveLineage), "/in > t");
  EXPECT_EQ(Scanned("A = LOAD '/in' AS (x); STORE A INTO 's.t' USING org.apache.hive.hcatalog.pig.HCatStorer();", AddPigLineage),
            "/in > s.t");
}

TEST(FlowLineage, HasStarsForWhatDiffersBetweenRuns) {
  EXPECT_EQ(
      Arrow(LineageOfFile("wait = ['/v2/day=${day}', { table = 'A' }]\nstep.a = { run = 'x', makes = '/o/${hour:%Y/%m}' }")),
      "/v2/day=* a > /o/*/*");
}

TEST(FlowLineage, FindsCommandsAndImportsAndNamesTheOtherSteps) {
  const FlowLineage lineage = LineageOfFile(R"(
    step.a.run = "cd /; true && tusk sql -qc 'INSERT INTO t SELECT 1'\nmapred streaming -input /i/${day} -output $OUT"
    step.b.import = ["--table", "Far", "--hive-import"]
    step.c.run = "./own # tusk sql -c 'TRUNCATE u'"
  )");
  EXPECT_EQ(Arrow(lineage), "/i/* Far > far t");
  EXPECT_EQ(lineage.opaque_steps, (std::vector<std::string>{"a", "c"}));
}

}  // namespace
}  // namespace tusk::flow
