#include "ingest/collect/settings.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace tusk::collect {
namespace {

Result<Settings> Parsed(const std::string& text) {
  return ParseSettings(config::ParseToml(text, "/etc/c.toml").value(), "/etc/c.toml", {"hdfs://here:8020"});
}

TEST(CollectSettings, TakeAUriOnlyOfThisCluster) {
  const auto to = [](const std::string& uri) { return Parsed("spool = 's'\n[flows.a]\nfiles = 'f'\nto = '" + uri + "'\n"); };
  EXPECT_EQ(to("hdfs://here/logs/%Y").value().flows.at(0).to, "/logs/%Y");
  EXPECT_THAT(to("hdfs://there/logs").status().message(), ::testing::HasSubstr("another cluster"));
  EXPECT_THAT(to("file:///logs").status().message(), ::testing::HasSubstr("another file system"));
}

TEST(CollectSettings, HaveFlowsWhoseFormatFitsTheirSource) {
  const auto settings = Parsed(R"(spool = "spool"
      [flows.a]
      files = ["logs/*.log", "/var/b"]
      format = "NGINX"
      to = "/logs/%Y/"
      roll_bytes = "1m"
      [flows.b]
      syslog = "127.0.0.1"
      to = "/")");
  ASSERT_TRUE(settings.ok()) << settings.status();
  EXPECT_EQ(settings->spool, "/etc/spool");
  ASSERT_EQ(settings->flows.size(), 2u);
  const FlowSettings &a = settings->flows[0], &b = settings->flows[1];
  EXPECT_THAT(a.files, ::testing::ElementsAre("/etc/logs/*.log", "/var/b"));
  EXPECT_EQ(std::tuple(a.format, a.to, a.roll_bytes), std::tuple(Format::kAccessLog, "/logs/%Y", 1u << 20));
  EXPECT_EQ(std::tuple(b.format, b.syslog.port), std::tuple(Format::kSyslog, 514));
}

TEST(CollectSettings, AreRefusedWithTheLineAndWhatToDo) {
  const std::pair<std::string, std::string> cases[] = {
      {"fromat = 'json'", "/etc/c.toml:4: flows.a.fromat: is no setting; did you mean format?"},
      {"files = [1]", "wants a text or a list of texts"},
      {"files = 'a'\nformat = 'xml'", "there is no format \"xml\"; take one of lines, json"},
      {"files = 'a'\nstdin = true", "/etc/c.toml:3: the flow a needs just one of files, journal, syslog and stdin"},
      {"files = 'a'\ncolumns = ['x']", "need format = \"csv\""},
      {"files = 'a'\nspool_bytes = 0", "wants more than 0 bytes"},
      {"files = 'a'\nformat = 'syslog'\nhost_field = 'host'", "would have the field host twice"},
      {"files = 'a'\narchive_dirs = 'old/*'", "not patterns"},
      {"files = 'a'\n[flows.b]\nto = '/logs/%s'", "knows %Y, %m, %d, %H and %M, not %s"},
      {"files = 'a'\n[flows.b]\nto = '/logs/%'", "knows %Y"},
      {"files = 'a'\ntable = 't'", "has both `to` and `table`"},
      {"files = 'a'\ntable = '/logs'", "is not the name of a table"},
      {"files = 'a'\nignore_unknown_fields = true", "but no table"},
      {"files = 'a'\n[flows.b]\nstdin = true", "the flow b needs a folder of the DFS"},
      {"files = 'a'\n[flows.'../b']\nstdin = true", "whose name has letters, digits"}};
  for (const auto& [more, said] : cases) {
    EXPECT_THAT(Parsed("spool = 's'\n[flows.a]\nto = '/a'\n" + more).status().message(), ::testing::HasSubstr(said));
  }
  EXPECT_THAT(Parsed("").status().message(), ::testing::HasSubstr("has no spool"));
}

TEST(FolderAt, PutsInTheTimeInUtc) {
  EXPECT_EQ(FolderAt("/logs/day=%Y-%m-%d/%H%M/x", 1'798'221'845'000), "/logs/day=2026-12-25/1804/x");
}

}  // namespace
}  // namespace tusk::collect
