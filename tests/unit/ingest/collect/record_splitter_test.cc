#include "ingest/collect/record_splitter.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "ingest/collect/syslog_message.h"

namespace tusk::collect {
namespace {

using ::testing::HasSubstr;

std::string Sent(Format format, std::string_view text, std::vector<std::string> columns = {}) {
  Batch batch;
  EXPECT_EQ(RecordSplitter(format, std::move(columns)).Cut(text, true, &batch), text.size());
  return batch.lines;
}

TEST(RecordSplitter, LeavesLinesAsTheyAre) {
  EXPECT_EQ(Sent(Format::kLines, "a\r\n\n caf\xe9 \nlast"), "a\r\n\n caf\xe9 \nlast\n");
}

TEST(RecordSplitter, KeepsALineUntilItsEndComes) {
  Batch batch;
  EXPECT_EQ(RecordSplitter(Format::kLines).Cut("one\ntw", false, &batch), 4u);
  EXPECT_EQ(batch.lines, "one\n");
}

TEST(RecordSplitter, LeavesOutAByteOrderMarkAndTheZerosOfATruncatedFile) {
  EXPECT_EQ(Sent(Format::kLines, "\xEF\xBB\xBFone\n" + std::string(5000, '\0') + "two\n"), "one\ntwo\n");
}

TEST(RecordSplitter, CutsALongLineBetweenLettersAndParsesNoPartOfIt) {
  const std::string first(kMaxRecordBytes - 1, 'x');
  EXPECT_TRUE(Sent(Format::kLines, first + "\u00e9!\nnext\n") == first + "\n\u00e9!\nnext\n");
  Batch batch;
  RecordSplitter(Format::kJson).Cut(first + "x{\"a\":1}\n{\"b\":2}\n", true, &batch);
  EXPECT_EQ(batch.unparsed, 2u);
  EXPECT_TRUE(batch.lines.ends_with(R"({"unparsed":"{\"a\":1}","error":"a part of a line of over 1 MiB"})"
                                    "\n{\"b\":2}\n"));
}

TEST(RecordSplitter, SendsJsonAsItIsAndSaysWhatIsNoObject) {
  EXPECT_EQ(Sent(Format::kJson, "{\"id\": 12345678901234567890123}\r\n\r\n{\"name\":\"M\xfcller \x80\"}\n[1]\n{\"cut\n"),
            "{\"id\": 12345678901234567890123}\n{\"name\":\"M\u00fcller \u20ac\"}\n"
            R"({"unparsed":"[1]","error":"JSON, but no object"})"
            "\n"
            R"({"unparsed":"{\"cut","error":"not JSON: incomplete JSON"})"
            "\n");
  EXPECT_THAT(Sent(Format::kJson, "{\"a\":" + std::string(100'000, '[')), HasSubstr("not JSON: too deep"));
  EXPECT_THAT(Sent(Format::kJson, "{} {}"), HasSubstr("not JSON: extra data"));
}

TEST(RecordSplitter, MakesOneLineOfAMessageThatHasSeveral) {
  Batch batch;
  RecordSplitter(Format::kJson).Add("{\"a\":\n1}\n", &batch);
  EXPECT_EQ(batch.lines, "{\"a\": 1}\n");
}

TEST(Logfmt, GivesTextsAndTrueForAKeyAlone) {
  EXPECT_EQ(Sent(Format::kLogfmt, R"(level=info  msg="it \"works\"\n" path="C:\Users" id=007 empty= cached id=8)"),
            R"({"level":"info","msg":"it \"works\"\n","path":"C:\\Users","id":"007","empty":"","cached":true,"id_2":"8"})"
            "\n");
  EXPECT_THAT(Sent(Format::kLogfmt, "just some words"), HasSubstr(R"("error":"no key=value")"));
  EXPECT_THAT(Sent(Format::kLogfmt, "12:00 a=1"), HasSubstr("word 1 is no key=value"));
  EXPECT_THAT(Sent(Format::kLogfmt, "a=\"open"), HasSubstr("the value of a has no closing quote"));
}

TEST(AccessLog, HasTheSameKeysInAllItsForms) {
  EXPECT_EQ(
      Sent(
          Format::kAccessLog,
          R"(192.0.2.7 - ann lee [05/Dec/2026:18:04:05 +0100] "GET /a b?q=\x22\xC3\xA9 HTTP/1.1" 200 512 "-" "curl \"8\"" 0.004)"),
      R"({"time":"2026-12-05T18:04:05+01:00","client":"192.0.2.7","user":"ann lee","method":"GET","path":"/a b?q=\"é",)"
      R"("protocol":"HTTP/1.1","status":200,"bytes":512,"referer":null,"user_agent":"curl \"8\"","vhost":null,"more":"0.004"})"
      "\n");
  EXPECT_EQ(Sent(Format::kAccessLog, R"(shop.example:443 2001:db8::1 - - [01/Jan/1970:00:00:00 -0730] "\x16\x03\xFF" 400 -)"),
            R"({"time":"1970-01-01T00:00:00-07:30","client":"2001:db8::1","user":null,"method":null,"path":"\\x16\\x03\\xFF",)"
            R"("protocol":null,"status":400,"bytes":0,"referer":null,"user_agent":null,"vhost":"shop.example:443","more":null})"
            "\n");
  EXPECT_THAT(Sent(Format::kAccessLog, R"(a - - [05/Dez/2026:18:04:05 +0100] "-" 200 1)"), HasSubstr("no time such as"));
}

TEST(AccessLog, HasWhatWasEscapedAsItWas) {
  EXPECT_THAT(Sent(Format::kAccessLog, R"(a - J\xc3\xb6rg [05/Dec/2026:18:04:05 +0100] "a\tb\\t" 400 0)"),
              HasSubstr(R"("user":"Jörg","method":null,"path":"a\tb\\t")"));
}

TEST(AccessLog, EscapesQuotesAndControlCharactersInAnyField) {
  EXPECT_EQ(Sent(Format::kAccessLog, R"(v":1 c" - u" [05/Dec/2026:18:04:05 +0100] "/" 200 1 "r" "a" "m")"),
            R"({"time":"2026-12-05T18:04:05+01:00","client":"c\"","user":"u\"","method":null,"path":"/","protocol":null,)"
            R"("status":200,"bytes":1,"referer":"r","user_agent":"a","vhost":"v\":1","more":"\"m\""})"
            "\n");
  for (size_t before = 0; before < 20; ++before) {
    const std::string line = R"(a - - [05/Dec/2026:18:04:05 +0100] "/" 200 1 "-" ")" + std::string(before, 'x');
    EXPECT_THAT(Sent(Format::kAccessLog, line + "\t\""), HasSubstr(R"(\t","vhost")"));
    EXPECT_THAT(Sent(Format::kAccessLog, line + "\x7f\""), HasSubstr(R"(\u007f","vhost")"));
    EXPECT_THAT(Sent(Format::kAccessLog, line + R"(\\" more)"), HasSubstr(R"(\\","vhost":null,"more":"more")"));
  }
}

TEST(Syslog, IsReadInItsNewFormItsOldOneAndAsFilesHaveIt) {
  EXPECT_EQ(Sent(Format::kSyslog, "<165>1 2026-12-25T18:04:05.003Z db1 shop 812 ID47 [a@1 k=\"]\\\"\"][b] \xEF\xBB\xBFit works"),
            R"({"time":"2026-12-25T18:04:05.003Z","facility":"local4","severity":"notice","host":"db1","app":"shop","pid":"812",)"
            R"("message_id":"ID47","data":"[a@1 k=\"]\\\"\"][b]","message":"it works"})"
            "\n");
  EXPECT_THAT(Sent(Format::kSyslog, "<34>Dec  5 22:14:15 db1 su[77]: failed: twice"),
              HasSubstr(R"("Dec  5 22:14:15","facility":"auth","severity":"crit","host":"db1","app":"su","pid":"77")"));
  EXPECT_THAT(Sent(Format::kSyslog, "2026-12-25T18:04:05+00:00 db1 kernel: up"),
              HasSubstr(R"("host":"db1","app":"kernel","pid":null)"));
  EXPECT_THAT(Sent(Format::kSyslog, "<14>nothing but words"), HasSubstr(R"("message":"nothing but words")"));
  EXPECT_THAT(Sent(Format::kSyslog, "<999>words"), HasSubstr("unparsed"));
}

TEST(Syslog, MessagesOfAConnectionEndWhereTheirLengthOrALineEndSays) {
  std::string_view bytes = "7 <1>a\nb <2>c\n404 not found\n9 <3>d";
  EXPECT_EQ(TakeSyslogMessage(&bytes, false), "<1>a\nb ");
  EXPECT_EQ(TakeSyslogMessage(&bytes, false), "<2>c\n");
  EXPECT_EQ(TakeSyslogMessage(&bytes, false), "404 not found\n");
  EXPECT_EQ(TakeSyslogMessage(&bytes, false), std::nullopt);
  EXPECT_EQ(TakeSyslogMessage(&bytes, true), "<3>d");
  EXPECT_EQ(TakeSyslogMessage(&bytes, true), std::nullopt);
  bytes = std::string_view("<4>e\0<5>", 8);
  EXPECT_EQ(TakeSyslogMessage(&bytes, false), std::string_view("<4>e\0", 5));
}

TEST(Csv, GivesTheSameRecordsHoweverItWasSaved) {
  const std::string clean = "{\"id\":\"1\",\"name\":\"a;b,\\\"c\\\"\\nd\"}\n{\"id\":\"2\",\"name\":null}\n";
  EXPECT_EQ(Sent(Format::kCsv, "id,name\n1,\"a;b,\"\"c\"\"\nd\"\n2,\n"), clean);
  EXPECT_EQ(Sent(Format::kCsv, "\xEF\xBB\xBF\r\n id ;name;\r\n;;\r\n1;\"a;b,\"\"c\"\"\nd\";\r\n2"), clean);
  EXPECT_EQ(Sent(Format::kCsv, "sep=|\nid|name\n1|\"a;b,\"\"c\"\"\nd\"\nid|name\n2|\n"), clean);
  EXPECT_EQ(Sent(Format::kCsv, "1\t\"a;b,\"\"c\"\"\nd\"\n2\t\n", {"id", "name"}), clean);
}

TEST(Csv, HasEmptyTextsAndPaddingAsLoadsAndSqlDo) {
  EXPECT_EQ(Sent(Format::kCsv, "a,b\n,\"\"\n 1, x\n"), "{\"a\":\" 1\",\"b\":\" x\"}\n");
  EXPECT_EQ(Sent(Format::kCsv, "a, b, c\n1 , , \"\"\n"), "{\"a\":\"1\",\"b\":null,\"c\":\"\"}\n");
}

TEST(Csv, ReadsTheFilesOfHive) {
  EXPECT_EQ(Sent(Format::kCsv, "\"x\"\001\\N\001\n", {"a", "b", "c"}), R"({"a":"\"x\"","b":null,"c":""})" + std::string("\n"));
}

TEST(Csv, NamesWhatIsNoRow) {
  const std::string sent = Sent(Format::kCsv, "Sales of May\nid,,id\n1,5\",3,4\n\"open,2\n7,8,9\n");
  EXPECT_THAT(sent, HasSubstr(R"({"unparsed":"Sales of May","error":"a title above the header)"));
  EXPECT_THAT(Sent(Format::kCsv, "a,b\r1,2\r"), HasSubstr("lines end with CR alone"));
  EXPECT_THAT(sent, HasSubstr("4 fields for 3 columns"));
  EXPECT_THAT(sent, HasSubstr("a quote is not closed\"}\n"
                              R"({"id":"7","column2":"8","id_2":"9"})"));
}

TEST(Csv, ReadsQuotesAsLoadsAndSqlDo) {
  EXPECT_EQ(Sent(Format::kCsv, "a,b\n1, \"x, y\"\n"), "{\"a\":\"1\",\"b\":\"x, y\"}\n");
  const std::string sent = Sent(Format::kCsv, "a,b\n1,\"5\" pipe\"\n2,x\n");
  EXPECT_THAT(sent, HasSubstr(R"({"unparsed":"1,\"5\" pipe\"","error":"a field goes on behind its closing quote)"));
  EXPECT_THAT(sent, HasSubstr(R"({"a":"2","b":"x"})"));
}

TEST(Csv, KeepsItsHeaderInAnotherSplitter) {
  Batch batch;
  RecordSplitter first(Format::kCsv), second(Format::kCsv);
  first.Cut("a;b\n", false, &batch);
  ByteWriter saved;
  first.Save(saved);
  ByteReader in(saved.view());
  second.Load(in);
  second.Cut("1,5,0;2\n", false, &batch);
  EXPECT_EQ(batch.lines, "{\"a\":\"1,5,0\",\"b\":\"2\"}\n");
}

TEST(RecordSplitter, JoinsThePartialLinesOfContainers) {
  const std::string joined = R"({"time":"1T","stream":"stdout","message":"one two"})"
                             "\n";
  EXPECT_EQ(Sent(Format::kCri, "1T stdout P one \n2T stdout F two\n"), joined);
  EXPECT_EQ(Sent(Format::kDocker, R"({"log":"one ","stream":"stdout","time":"1T"})"
                                  "\n"
                                  R"({"log":"two\n","stream":"stdout","time":"2T"})"
                                  "\n"),
            joined);
  EXPECT_THAT(Sent(Format::kCri, "1T stdout P one\n2T stderr F two\n"), HasSubstr(R"("one","partial":true})"));
}

TEST(RecordSplitter, JoinsLinesWithCrLfAndCharactersThatWereSplit) {
  EXPECT_THAT(Sent(Format::kCri, "1T stdout P M\xC3\n2T stdout F \xBCller\r\n"), HasSubstr("\"M\u00fcller\""));
  EXPECT_THAT(Sent(Format::kCri, "1T stdout P 10%\r\n2T stdout F 20%\n"), HasSubstr(R"("10%\r20%")"));
  EXPECT_THAT(Sent(Format::kCri, "1T stdout F M\xFCller\n"), HasSubstr("\"M\u00fcller\""));
  EXPECT_EQ(Sent(Format::kMultiline, "failed\r\n\tat a\r\n\tat b\r\n"), "{\"message\":\"failed\\n\\tat a\\n\\tat b\"}\n");
}

TEST(GuessFormat, TakesTheOneOfMostLines) {
  EXPECT_EQ(GuessFormat("{\"a\":1}\n{\"a\":2}\noops\n"), Format::kJson);
  EXPECT_EQ(GuessFormat("a - - [05/Dec/2026:18:04:05 +0100] \"GET /?a=b HTTP/1.1\" 200 1\n"), Format::kAccessLog);
  EXPECT_EQ(GuessFormat("Dec  5 22:14:15 db1 su: a=b\n"), Format::kSyslog);
  EXPECT_EQ(GuessFormat("a=1 b=2\n"), Format::kLogfmt);
  EXPECT_EQ(GuessFormat("a,b\n1,2\n"), Format::kCsv);
  EXPECT_EQ(GuessFormat("It was late\nand dark, too\n"), Format::kLines);
  EXPECT_EQ(GuessFormat("2026-12-25 18:01:10,910 INFO [main] one\n2026-12-25 18:01:11,911 INFO [main] two\n"), Format::kLines);
  EXPECT_EQ(GuessFormat("INFO 18:01:10,910 one\nINFO 18:01:11,911 two\n"), Format::kLines);
}

}  // namespace
}  // namespace tusk::collect
