#include "mapreduce/api/avro.h"

#include <gmock/gmock.h>

#include "mapreduce/task/job_spec.h"
#include "tests/unit/mapreduce/local_job.h"

namespace tusk::mr {
namespace {

struct AvroPlace {
  double height = 0;
  template <class Self>
  static auto Parts(Self& self) {
    return Columns("height", self.height);
  }
};

struct AvroWord {
  std::string_view word;
  int32_t count = 0;
  std::chrono::sys_time<std::chrono::milliseconds> seen{};
  std::vector<std::optional<AvroPlace>> places{};
  std::map<std::string, bool> flags{};
  template <class Self>
  static auto Parts(Self& self) {
    return Columns("word", self.word, "count", self.count, "seen", self.seen, "places", self.places, "flags", self.flags);
  }
};

// It has another order, wider types, fewer fields, and one that the files lack.
struct LaterAvroWord {
  std::optional<std::string> language{};
  std::chrono::sys_time<std::chrono::microseconds> seen{};
  int64_t count = 0;
  std::string word;
  template <class Self>
  static auto Parts(Self& self) {
    return Columns("language", self.language, "seen", self.seen, "count", self.count, "word", self.word);
  }
};

struct CountWordsInAvro {
  using Output = AvroOutput;
  void Map(std::string_view word, Out<std::string_view, int32_t>& out) { out(word, 1); }
  void Reduce(std::string_view word, Values<int32_t> counts, Out<Avro<AvroWord>, Nothing>& out) {
    out(AvroWord{word,
                 Sum(counts),
                 decltype(AvroWord::seen)(std::chrono::milliseconds(5)),
                 {std::nullopt, AvroPlace{1.5}},
                 {{"a", true}}});
  }
};

template <class Record>
struct AvroToText {
  using Input = AvroInput<Record>;
  static constexpr bool kMapOnly = true;
  void Map(const Record& record, Out<Avro<Record>, Nothing>& out) { out(record); }
};

std::string WriteAvroWords(const std::string& words, const std::string& compression) {
  LocalJob job;
  job.fs->Put("/in", words);
  if (!compression.empty()) job.job.arguments.emplace_back(kCompressArgument, compression);
  const auto written = job.Run<CountWordsInAvro>();
  return written.ok() ? job.fs->Get("/out/part-r-00000.avro") : written.status().message();
}

template <class Record>
std::string ReadAvroAs(const std::string& file) {
  LocalJob job(100'000);
  job.fs->Put("/in/part", file);
  const auto read = job.Run<AvroToText<Record>>();
  return read.ok() ? job.fs->Parts("/out") : read.status().message();
}

TEST(AvroOutput, IsReadByAvroInput) {
  for (const std::string compression : {"", "gzip", "snappy", "zstd"}) {
    EXPECT_EQ(ReadAvroAs<AvroWord>(WriteAvroWords("a\na\n", compression)),
              R"({"word":"a","count":2,"seen":5,"places":[null,{"height":1.5}],"flags":{"a":true}})"
              "\n");
  }
}

TEST(AvroInput, ResolvesTheSchemaAndReadsEachRecordInOneSplit) {
  std::string words, expected;
  for (int i = 10'000; i < 35'000; ++i) {
    words += std::to_string(i) + "\n";
    expected += R"({"language":null,"seen":5000,"count":1,"word":")" + std::to_string(i) + "\"}\n";
  }
  EXPECT_TRUE(ReadAvroAs<LaterAvroWord>(WriteAvroWords(words, "")) == expected);
}

TEST(AvroRecord, CanBeShuffledAsAValue) {
  const AvroWord word{"a", 2, {}, {AvroPlace{1.5}, std::nullopt}, {{"x", true}, {"y", false}}};
  const std::string bytes = Encode<ValueCodec>(word);
  DecodeScratch scratch;
  AvroWord decoded;
  ASSERT_TRUE(Decode<ValueCodec>(bytes, scratch, &decoded));
  EXPECT_EQ(Avro(decoded).Json(),
            R"({"word":"a","count":2,"seen":0,"places":[{"height":1.5},null],"flags":{"x":true,"y":false}})");
}

TEST(AvroJobs, NameWhatTheyCannotReadOrWrite) {
  using ::testing::HasSubstr;
  EXPECT_THAT(ReadAvroAs<AvroPlace>(WriteAvroWords("a\n", "")), HasSubstr("field height: the file does not have it"));
  EXPECT_THAT(ReadAvroAs<AvroPlace>("text\n"), HasSubstr("/in/part: it is not an Avro container file"));
  EXPECT_THAT(WriteAvroWords("a\n", "lz4"), HasSubstr("the Avro codec \"lz4\" is not supported"));
  EXPECT_THAT(WriteAvroWords("a\xff\n", ""), HasSubstr("must be valid UTF-8"));
}

}  // namespace
}  // namespace tusk::mr
