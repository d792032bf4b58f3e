#include "sqlgateway/server/gateway/messages.h"

#include <gtest/gtest.h>

#include "common/base/random.h"

namespace tusk::sql::gateway {
namespace {

constexpr size_t kMaxBytes = 1 << 20;

struct Heard {
  std::string passed, taken;
  std::vector<std::string> runs;
  size_t begun = 0;
  bool broken = false;
};

// Q passes, T is taken, D is dropped; in pieces of random length.
Heard WalkInPieces(std::string_view stream, uint64_t seed) {
  Random random(seed);
  MessageScanner scanner(kMaxBytes);
  Heard heard;
  std::string kept;
  while (!stream.empty()) {
    const size_t size = std::min<size_t>(stream.size(), 1 + random.Below(random.OneIn(4) ? 200'000 : 20));
    kept += stream.substr(0, size);
    stream.remove_prefix(size);
    const auto done = scanner.Scan(
        kept,
        [&heard](const Message& message) {
          if (message.type == 'T') return MessageScanner::Verdict::kTake;
          ++heard.begun;
          return message.type == 'Q' ? MessageScanner::Verdict::kPass : MessageScanner::Verdict::kDrop;
        },
        [&heard](std::string_view bytes) {
          heard.passed += bytes;
          heard.runs.emplace_back(bytes);
        },
        [&heard](const Message& message) { heard.taken += message.body; });
    if (!done) {
      heard.broken = true;
      return heard;
    }
    kept.erase(0, *done);
  }
  return heard;
}

TEST(MessageScanner, GivesEachMessageToWhomItBelongsHoweverItComes) {
  const std::string small = EncodeMessage('Q', "select 1"), large = EncodeMessage('Q', std::string(300'000, 'x'));
  const std::string stream = small + EncodeMessage('T', "own") + EncodeMessage('D', std::string(100'000, 'd')) + large +
                             EncodeMessage('D', "") + small + EncodeMessage('T', std::string(100'000, 't'));
  for (uint64_t seed = 1; seed <= 200; ++seed) {
    const Heard heard = WalkInPieces(stream, seed);
    EXPECT_TRUE(heard.passed == small + large + small) << "seed " << seed;
    EXPECT_TRUE(heard.taken == "own" + std::string(100'000, 't')) << "seed " << seed;
    EXPECT_EQ(heard.begun, 5u) << "seed " << seed;
  }
}

TEST(MessageScanner, PassesNeighboursInOnePiece) {
  MessageScanner scanner(kMaxBytes);
  const std::string three = EncodeMessage('P', "a") + EncodeMessage('B', "b") + EncodeMessage('S', "");
  std::vector<std::string> runs;
  const auto done = scanner.Scan(
      three + "Q", [](const Message&) { return MessageScanner::Verdict::kPass; },
      [&runs](std::string_view bytes) { runs.emplace_back(bytes); }, [](const Message&) {});
  EXPECT_EQ(done, three.size());
  EXPECT_EQ(runs, std::vector{three});
}

TEST(MessageScanner, PassesNoPartOfAShortMessage) {
  const std::string message = EncodeMessage('Q', std::string(1000, 'x'));
  MessageScanner scanner(kMaxBytes);
  const auto done = scanner.Scan(
      std::string_view(message).substr(0, message.size() - 1), [](const Message&) { return MessageScanner::Verdict::kPass; },
      [](std::string_view) { FAIL(); }, [](const Message&) {});
  EXPECT_EQ(done, 0u);
  EXPECT_FALSE(scanner.inside());
}

TEST(MessageScanner, RefusesImpossibleLengths) {
  EXPECT_TRUE(WalkInPieces(std::string("Q\0\0\0\3", 5), 1).broken);
  EXPECT_TRUE(WalkInPieces(std::string("Q\xff\xff\xff\xff", 5), 1).broken);
}

TEST(Messages, AreWrittenAsPostgresWritesThem) {
  EXPECT_EQ(ReadyMessage('I'), std::string("Z\0\0\0\5I", 6));
  EXPECT_EQ(ParameterMessage("a", "b"), std::string("S\0\0\0\10a\0b\0", 9));
  EXPECT_EQ(ErrorMessage({"42601", "no", {}, "try"}), std::string("E\0\0\0\43SERROR\0VERROR\0C42601\0Mno\0Htry\0\0", 36));
}

}  // namespace
}  // namespace tusk::sql::gateway
