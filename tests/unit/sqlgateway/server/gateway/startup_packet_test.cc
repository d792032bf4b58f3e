#include "sqlgateway/server/gateway/startup_packet.h"

#include <gtest/gtest.h>

#include "tests/unit/sqlgateway/server/gateway/start_bytes.h"

namespace tusk::sql::gateway {
namespace {

std::string Zeros(std::string text) {
  std::replace(text.begin(), text.end(), '|', '\0');
  return text;
}

StartupPacket Read(const std::string& bytes) {
  const auto packet = ReadStartupPacket(bytes);
  EXPECT_TRUE(packet.ok()) << packet.status();
  if (!packet.ok() || !*packet) return {};
  EXPECT_EQ((*packet)->size, bytes.size());
  return (*packet)->packet;
}

TEST(StartupPacket, HasTheUserTheDatabaseAndSettings) {
  const StartupPacket packet = Read(Packet(3 << 16, Zeros("user|ann|database|sales|DateStyle|ISO|application_name|psql||")));
  EXPECT_EQ(packet.kind, StartupPacket::Kind::kSession);
  EXPECT_EQ(packet.user, "ann");
  EXPECT_EQ(packet.database, "sales");
  EXPECT_EQ(packet.settings, (std::map<std::string, std::string>{{"datestyle", "ISO"}, {"application_name", "psql"}}));
}

TEST(StartupPacket, NamesTheDatabaseAfterTheUser) { EXPECT_EQ(Read(Packet(3 << 16, Zeros("user|ann||"))).database, "ann"); }

TEST(StartupPacket, TakesSettingsOfTheServersCommandLine) {
  const StartupPacket packet =
      Read(Packet(3 << 16, Zeros("user|ann|options|-c search_path=a\\ b  --statement-timeout=5s -cwork_mem=1MB||")));
  EXPECT_EQ(packet.settings,
            (std::map<std::string, std::string>{{"search_path", "a b"}, {"statement_timeout", "5s"}, {"work_mem", "1MB"}}));
  EXPECT_FALSE(ReadStartupPacket(Packet(3 << 16, Zeros("user|ann|options|-x||"))).ok());
}

TEST(StartupPacket, MayAskForEncryptionOrTheEndOfAStatement) {
  EXPECT_EQ(Read(Packet(80877103, "")).kind, StartupPacket::Kind::kTls);
  EXPECT_EQ(Read(Packet(80877104, "")).kind, StartupPacket::Kind::kGss);
  const StartupPacket cancel = Read(Packet(80877102, std::string("\0\0\0\7\xff\0\0\1", 8)));
  EXPECT_EQ(cancel.kind, StartupPacket::Kind::kCancel);
  EXPECT_EQ(cancel.process, 7);
  EXPECT_EQ(cancel.key, 0xFF000001u);
}

TEST(StartupPacket, NotesANewerVersionAndItsOptions) {
  const StartupPacket packet = Read(Packet((3 << 16) + 2, Zeros("user|ann|_pq_.x|1||")));
  EXPECT_EQ(packet.minor, 2u);
  EXPECT_EQ(packet.unknown, std::vector<std::string>{"_pq_.x"});
}

TEST(StartupPacket, WaitsForAllOfIt) {
  const std::string bytes = Packet(3 << 16, Zeros("user|ann||"));
  for (size_t size = 0; size < bytes.size(); ++size) {
    const auto packet = ReadStartupPacket(std::string_view(bytes).substr(0, size));
    ASSERT_TRUE(packet.ok());
    EXPECT_FALSE(*packet);
  }
}

TEST(StartupPacket, RefusesWhatIsNone) {
  EXPECT_FALSE(ReadStartupPacket("GET / HTTP/1.1\r\n").ok()) << "a browser";
  EXPECT_FALSE(ReadStartupPacket(Packet(2 << 16, "")).ok()) << "version 2";
  EXPECT_FALSE(ReadStartupPacket(Packet(3 << 16, std::string(20'000, 'x'))).ok()) << "too large";
  EXPECT_FALSE(ReadStartupPacket(Packet(3 << 16, Zeros("user|ann"))).ok()) << "without its end";
  EXPECT_FALSE(ReadStartupPacket(Packet(3 << 16, Zeros("user|ann||x"))).ok()) << "behind its end";
  EXPECT_FALSE(ReadStartupPacket(Packet(3 << 16, Zeros("database|x||"))).ok()) << "nobody";
  EXPECT_FALSE(ReadStartupPacket(Packet(3 << 16, Zeros("user|ann|replication|database||"))).ok());
  EXPECT_FALSE(ReadStartupPacket(Packet(80877102, "")).ok());
}

}  // namespace
}  // namespace tusk::sql::gateway
