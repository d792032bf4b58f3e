#include "sqlgateway/files/view.h"

#include <gtest/gtest.h>

#include "common/seqfile/sequence_writer.h"
#include "common/seqfile/writable.h"
#include "tests/harness/fake_file_system.h"

namespace tusk::sql::files {
namespace {

class Views : public ::testing::Test {
 protected:
  void Write(const std::string& path, std::string_view bytes) {
    const Status written = dfs::WriteWholeFile(fs_, path, bytes, {});
    ASSERT_TRUE(written.ok()) << written;
  }
  std::string Read(const std::string& path, const View& view) {
    auto file = Open(fs_, path, view);
    if (!file.ok()) return "error: " + file.status().message();
    std::string text;
    for (int time = 0; time < 2; ++time) {  // a reader that looks at the beginning first
      text.clear();
      EXPECT_TRUE(file->in->Seek(0).ok());
      std::string piece(7, '\0');
      while (true) {
        const auto got = file->in->Read(std::as_writable_bytes(std::span(piece)));
        if (!got.ok()) return "error: " + got.status().message();
        if (*got == 0) break;
        text.append(piece, 0, *got);
      }
    }
    return text;
  }

  testing::FakeFileSystem fs_;
};

TEST_F(Views, HaveUrls) {
  const View view{ViewKind::kText, "latin-1"};
  EXPECT_EQ(UrlOf(view, "/a/*.csv"), "dfs+text:///latin-1/a/*.csv");
  EXPECT_EQ(UrlOf({ViewKind::kCsv}, "dfs://host/a.csv"), "dfs+sheet://host/-/a.csv");
  EXPECT_EQ(ParseViewUrl("dfs+sheet://host/-/a.csv")->url, "dfs://host/a.csv");
  const auto parsed = ParseViewUrl("dfs+text:///latin-1/a/*.csv");
  ASSERT_TRUE(parsed);
  EXPECT_EQ(parsed->view, view);
  EXPECT_EQ(parsed->url, "dfs:///a/*.csv");
  EXPECT_FALSE(ParseViewUrl("dfs:///a"));
  for (const View& csv : {View{ViewKind::kCsv, "", {0, 12}}, View{ViewKind::kCsv, "1252", {3}}, View{ViewKind::kCsv, "1252"}})
    EXPECT_EQ(ParseViewUrl(UrlOf(csv, "/a.csv"))->view, csv);
}

TEST_F(Views, GiveTextInUtf8) {
  Write("/a.json", "{\"a\": \"M\xFC\"}\n");
  EXPECT_EQ(Read("/a.json", {ViewKind::kText}), "{\"a\": \"M\u00FC\"}\n");
  Write("/a.csv", "a;b\n1;M\xFC\n");
  EXPECT_EQ(Read("/a.csv", {ViewKind::kText}), "a;b\n1;M\u00FC\n");
  EXPECT_EQ(Read("/a.csv", {ViewKind::kCsv}), "a,b\n1,M\u00FC\n");
}

TEST_F(Views, NameTheTableOptionThatDecidesAnAmbiguity) {
  Write("/a.csv", "id,day\n1,\n2,01/02/2026\n");
  EXPECT_EQ(Open(fs_, "/a.csv", {ViewKind::kCsv}).status().message(),
            "/a.csv: line 3 has the date 01/02/2026, which may be day/month or month/day; make it a table with "
            "dateformat = '%d/%m/%Y' (CREATE TABLE t () WITH (format = csv, dateformat = '%d/%m/%Y', location = ...))");
}

TEST_F(Views, DecodeLargeFilesWhileTheyAreRead) {
  std::string latin, utf;
  while (latin.size() < (17 << 20)) {
    latin += "a line of text, and M\xFCller\n";
    utf += "a line of text, and M\u00FCller\n";
  }
  Write("/large", latin);
  auto file = Open(fs_, "/large", {ViewKind::kCsv});
  ASSERT_TRUE(file.ok()) << file.status();
  EXPECT_FALSE(file->can_seek);
  std::string text, piece(1 << 20, '\0');
  while (true) {
    const auto got = file->in->Read(std::as_writable_bytes(std::span(piece)));
    ASSERT_TRUE(got.ok()) << got.status();
    if (*got == 0) break;
    text.append(piece, 0, *got);
  }
  EXPECT_TRUE(text == utf);
}

class RecordViews : public Views {
 protected:
  // Of a Text and a LongWritable each.
  void WriteRecords(const std::string& path, const std::string& key_class,
                    const std::vector<std::pair<std::string, int8_t>>& records) {
    seqfile::SequenceWriter writer({.key_class = "org.apache.hadoop.io." + key_class,
                                    .value_class = "org.apache.hadoop.io.LongWritable",
                                    .mark = "0123456789abcdef"});
    std::string bytes;
    const auto sink = [&bytes](std::span<const std::byte> piece) {
      bytes.append(reinterpret_cast<const char*>(piece.data()), piece.size());
      return OkStatus();
    };
    for (const auto& [key, value] : records) {
      std::string size;
      seqfile::AppendVariable(static_cast<int64_t>(key.size()), &size);
      ASSERT_TRUE(writer.Add(size + key, std::string(7, '\0') + static_cast<char>(value), sink).ok());
    }
    ASSERT_TRUE(writer.Finish(sink).ok());
    Write(path, bytes);
  }
};

TEST_F(RecordViews, AreLinesOfKeyAndValue) {
  WriteRecords("/a.seq", "Text", {{"x", 1}, {"say \"hi\"", 2}, {"", 3}});
  EXPECT_EQ(Read("/a.seq", {ViewKind::kRecords}), "\"x\",1\n\"say \"\"hi\"\"\",2\n\"\",3\n");
  const auto types = TypesOfRecords(fs_, "/a.seq");
  ASSERT_TRUE(types.ok()) << types.status();
  EXPECT_EQ(types->key, "VARCHAR");
  EXPECT_EQ(types->value, "BIGINT");
}

TEST_F(RecordViews, SayWhatTheyCannotRead) {
  WriteRecords("/a.seq", "ArrayWritable", {{"x", 1}});
  EXPECT_EQ(TypesOfRecords(fs_, "/a.seq").status().message(),
            "/a.seq: there are records of the class org.apache.hadoop.io.ArrayWritable, which is not known here");
  Write("/b.seq", "no such file");
  EXPECT_EQ(TypesOfRecords(fs_, "/b.seq").status().code(), Code::kCorruption);
  EXPECT_NE(Read("/b.seq", {ViewKind::kRecords}).find("error: /b.seq"), std::string::npos);
}

}  // namespace
}  // namespace tusk::sql::files
