#include "dfs/shell/text/decompress.h"

#include <bzlib.h>
#include <gtest/gtest.h>
#include <lz4.h>
#include <lz4frame.h>
#include <snappy-c.h>
#include <zlib.h>
#include <zstd.h>

#include <string>

#include "common/base/random.h"
#include "common/seqfile/writable.h"

namespace tusk::dfs::shell {
namespace {

std::string Gzip(const std::string& text) {
  z_stream stream{};
  EXPECT_EQ(deflateInit2(&stream, 6, Z_DEFLATED, 15 + 16, 8, Z_DEFAULT_STRATEGY), Z_OK);
  std::string out(deflateBound(&stream, text.size()) + 64, '\0');
  stream.next_in = reinterpret_cast<Bytef*>(const_cast<char*>(text.data()));
  stream.avail_in = static_cast<uInt>(text.size());
  stream.next_out = reinterpret_cast<Bytef*>(out.data());
  stream.avail_out = static_cast<uInt>(out.size());
  EXPECT_EQ(deflate(&stream, Z_FINISH), Z_STREAM_END);
  out.resize(stream.total_out);
  deflateEnd(&stream);
  return out;
}

std::string Zstd(const std::string& text) {
  std::string out(ZSTD_compressBound(text.size()), '\0');
  out.resize(ZSTD_compress(out.data(), out.size(), text.data(), text.size(), 3));
  return out;
}

std::string Bzip2(const std::string& text) {
  std::string out(text.size() + text.size() / 50 + 1000, '\0');
  auto size = static_cast<unsigned>(out.size());
  EXPECT_EQ(
      BZ2_bzBuffToBuffCompress(out.data(), &size, const_cast<char*>(text.data()), static_cast<unsigned>(text.size()), 1, 0, 0),
      BZ_OK);
  out.resize(size);
  return out;
}

std::string Lz4Frame(const std::string& text) {
  std::string out(LZ4F_compressFrameBound(text.size(), nullptr), '\0');
  out.resize(LZ4F_compressFrame(out.data(), out.size(), text.data(), text.size(), nullptr));
  return out;
}

std::string Snappy(const std::string& text) {
  std::string out(snappy_max_compressed_length(text.size()), '\0');
  size_t size = out.size();
  EXPECT_EQ(snappy_compress(text.data(), text.size(), out.data(), &size), SNAPPY_OK);
  out.resize(size);
  return out;
}

std::string Lz4(const std::string& text) {
  std::string out(static_cast<size_t>(LZ4_compressBound(static_cast<int>(text.size()))), '\0');
  out.resize(static_cast<size_t>(
      LZ4_compress_default(text.data(), out.data(), static_cast<int>(text.size()), static_cast<int>(out.size()))));
  return out;
}

std::string Number(size_t number) {
  std::string bytes;
  for (int shift = 24; shift >= 0; shift -= 8) bytes += static_cast<char>(number >> shift);
  return bytes;
}

// As Hadoop's BlockCompressorStream writes it: blocks of up to 256 KiB, each in pieces.
std::string Framed(const std::string& text, std::string (*compress)(const std::string&)) {
  constexpr size_t kBlock = 256 << 10, kPiece = 100'000;
  std::string out;
  for (size_t at = 0; at < text.size(); at += kBlock) {
    const std::string block = text.substr(at, kBlock);
    out += Number(block.size());
    for (size_t piece = 0; piece < block.size(); piece += kPiece) {
      const std::string compressed = compress(block.substr(piece, kPiece));
      out += Number(compressed.size()) + compressed;
    }
  }
  return out;
}

struct Decoded {
  Status status;
  std::string text;
};

Decoded Decompressed(const std::string& input, size_t piece, const std::string& name = "") {
  Decoded outcome;
  Decompressor decompressor(
      [&](std::span<const std::byte> bytes) {
        outcome.text.append(reinterpret_cast<const char*>(bytes.data()), bytes.size());
        return OkStatus();
      },
      name);
  for (size_t at = 0; at < input.size() && outcome.status.ok(); at += piece) {
    const std::string part = input.substr(at, piece);
    outcome.status = decompressor.Write(std::as_bytes(std::span(part)));
  }
  if (outcome.status.ok()) outcome.status = decompressor.Finish();
  return outcome;
}

std::string Text() {
  Random random(7);
  std::string text;
  while (text.size() < 900'000) text += "line " + std::to_string(random.Below(1000)) + "\n";
  return text;
}

TEST(Decompressor, GivesPlainBytesAsTheyAre) {
  for (const char* text : {"", "a", "abc", "plain text that is longer"}) EXPECT_EQ(Decompressed(text, 1).text, text);
}

TEST(Decompressor, ReadsGzipInPiecesOfAnySize) {
  const std::string text = Text();
  for (const size_t piece : {1000, 65536, 10'000'000}) {
    const Decoded outcome = Decompressed(Gzip(text), piece);
    EXPECT_TRUE(outcome.status.ok()) << outcome.status;
    EXPECT_EQ(outcome.text, text);
  }
  EXPECT_EQ(Decompressed(Gzip("tiny"), 1).text, "tiny");
}

TEST(Decompressor, ReadsZstdInPiecesOfAnySize) {
  const std::string text = Text();
  for (const size_t piece : {1000, 10'000'000}) EXPECT_EQ(Decompressed(Zstd(text), piece).text, text);
  EXPECT_EQ(Decompressed(Zstd("tiny"), 1).text, "tiny");
}

TEST(Decompressor, JoinsSeveralMembers) {
  EXPECT_EQ(Decompressed(Gzip("one ") + Gzip("two"), 5).text, "one two");
  EXPECT_EQ(Decompressed(Zstd("one ") + Zstd("two"), 5).text, "one two");
}

TEST(Decompressor, RefusesCutAndDamagedStreams) {
  const std::string text = Text();
  for (const std::string& good : {Gzip(text), Zstd(text)}) {
    EXPECT_EQ(Decompressed(good.substr(0, good.size() - 20), 4096).status.code(), Code::kCorruption);
  }
  std::string bad = Gzip(text);
  bad[bad.size() / 2] = static_cast<char>(bad[bad.size() / 2] ^ 0x55);
  EXPECT_EQ(Decompressed(bad, 4096).status.code(), Code::kCorruption);
}

TEST(Decompressor, ReadsEveryCodecOfHadoop) {
  const std::string text = Text();
  for (const size_t piece : {7'000, 10'000'000}) {
    EXPECT_EQ(Decompressed(Bzip2(text), piece).text, text);
    EXPECT_EQ(Decompressed(Lz4Frame(text), piece).text, text);
    EXPECT_EQ(Decompressed(Framed(text, Snappy), piece, "/a.snappy").text, text);
    EXPECT_EQ(Decompressed(Framed(text, Lz4), piece, "/a.lz4").text, text);
  }
  EXPECT_EQ(Decompressed(Bzip2("one ") + Bzip2("two"), 5).text, "one two");
  EXPECT_EQ(Decompressed("", 1, "/empty.snappy").status, OkStatus());
  EXPECT_EQ(Decompressed("BZhang is a name, SEQUENCE a word", 3).text, "BZhang is a name, SEQUENCE a word");
}

TEST(Decompressor, RefusesWhatHadoopDoesNotWrite) {
  const std::string good = Framed(Text(), Snappy);
  EXPECT_EQ(Decompressed(good.substr(0, good.size() - 1), 4096, "/a.snappy").status.code(), Code::kCorruption);
  EXPECT_EQ(Decompressed("plain text in a file with that name", 4096, "/a.snappy").status.code(), Code::kCorruption);
  EXPECT_EQ(Decompressed(Number(5) + Number(1) + "x", 4096, "/a.lz4").status.code(), Code::kCorruption);
}

std::string Sized(const std::string& text) { return static_cast<char>(text.size()) + text; }  // up to 127 bytes

constexpr char kSync[] = "0123456789abcdef";

std::string Head(const std::string& key, const std::string& value, bool blocks, const std::string& codec) {
  return "SEQ\x06" + Sized("org.apache.hadoop.io." + key) + Sized("org.apache.hadoop.io." + value) +
         std::string(1, codec.empty() ? '\0' : '\1') + std::string(1, blocks ? '\1' : '\0') +
         (codec.empty() ? "" : Sized("org.apache.hadoop.io.compress." + codec)) + Number(1) + Sized("a") + Sized("note") + kSync;
}

std::string Record(const std::string& key, const std::string& value) {
  return Number(key.size() + value.size()) + Number(key.size()) + key + value;
}

TEST(AvroFile, ShowsRecordsInTheJsonEncoding) {
  using namespace std::string_literals;
  const std::string sync = "0123456789abcdef";
  const std::string schema = R"({"type":"record","name":"R","fields":[{"name":"a","type":["null","long"]}]})";
  const std::string file = "Obj\x01\x02\x16"s + "avro.schema" + "\x96\x01" + schema + "\0"s + sync + "\x04\x06\x02\x36\0"s + sync;
  for (const size_t piece : {1, 7, 1000}) {
    const Decoded decoded = Decompressed(file, piece);
    EXPECT_TRUE(decoded.status.ok()) << decoded.status;
    EXPECT_EQ(decoded.text, "{\"a\":{\"long\":27}}\n{\"a\":null}\n");
  }
  EXPECT_EQ(Decompressed(file.substr(0, file.size() - 1), 7).status.code(), Code::kCorruption);
}

TEST(SequenceFile, ShowsKeysAndValuesAsHadoopDoes) {
  const std::string file = Head("Text", "IntWritable", false, "") + Record(Sized("one"), Number(1)) + "\xff\xff\xff\xff" + kSync +
                           Record(Sized("minus"), "\xff\xff\xff\xfe");
  for (const size_t piece : {1, 5, 1000}) {
    const Decoded outcome = Decompressed(file, piece);
    EXPECT_EQ(outcome.status, OkStatus());
    EXPECT_EQ(outcome.text, "one\t1\nminus\t-2\n");
  }
  EXPECT_EQ(Decompressed(file.substr(0, file.size() - 1), 1000).status.code(), Code::kCorruption);
  EXPECT_EQ(
      Decompressed(Head("NullWritable", "DoubleWritable", false, "") + Record("", std::string("\x3f\xf8\0\0\0\0\0\0", 8)), 9)
          .text,
      "(null)\t1.5\n");
  EXPECT_NE(Decompressed(Head("MapWritable", "Text", false, ""), 9).status.message().find("MapWritable"), std::string::npos);
}

TEST(SequenceFile, HasRecordsOfAnySizeThatHadoopWrites) {
  constexpr size_t kBytes = 65 << 20;
  std::string value;
  seqfile::AppendVariable(kBytes, &value);
  value.append(kBytes, 'x');
  const Decoded outcome = Decompressed(Head("Text", "Text", false, "") + Record(Sized("k"), value), 4 << 20);
  EXPECT_EQ(outcome.status, OkStatus());
  EXPECT_EQ(outcome.text.size(), kBytes + 3);
}

TEST(SequenceFile, IsReadCompressedByRecordAndByBlock) {
  const std::string records =
      Head("LongWritable", "Text", false, "DefaultCodec") + Record(std::string(7, '\0') + "\x05", Gzip(Sized("five")));
  EXPECT_EQ(Decompressed(records, 3).text, "5\tfive\n");
  std::string parts;
  for (const std::string& part : {std::string("\4\4"), Number(7) + Number(8), std::string("\2\3"), Sized("a") + Sized("bc")}) {
    parts += Sized(Framed(part, Snappy));
  }
  const std::string blocks = Head("IntWritable", "Text", true, "SnappyCodec") + "\xff\xff\xff\xff" + kSync + "\2" + parts;
  const Decoded outcome = Decompressed(blocks, 3);
  EXPECT_EQ(outcome.status, OkStatus());
  EXPECT_EQ(outcome.text, "7\ta\n8\tbc\n");
}

}  // namespace
}  // namespace tusk::dfs::shell
