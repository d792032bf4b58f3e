// The split table: a compact form of a large job's splits, so that a million of them fit into one message and one log entry
// (docs/developing/formats/job-journal.md).
//
// A specification carries the table as its only split, which has the stage kSplitTableStage and the table in `packed`. Programs of
// earlier releases refuse that stage. A new field would be ignored by them, and they would take the job for one without input.
// The functions are templates because the client, the JobTracker and the tasks each have a type for a split, with the same fields.
//
// Errors: kInvalidArgument. Thread: pure functions.
#pragma once

#include <capnp/blob.h>

#include <algorithm>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <unordered_map>
#include <vector>

#include "common/base/byte_codec.h"
#include "common/base/result.h"
#include "mapreduce/protocol/file_pin.h"

namespace tusk::mr {

inline constexpr uint32_t kMaxSplits = 1'000'000;
inline constexpr uint16_t kSplitTableStage = 0xffff;
// An entry of the JobTracker's log has at most 31 MiB.
inline constexpr size_t kMaxSplitTableBytes = 30 << 20;

// Refuses more than kMaxSplits.
Status CheckSplitCount(uint64_t splits);
// Returns the table without the hosts, which only the scheduler needs. The table has been decoded before.
std::string_view SplitTableWithoutHosts(std::string_view table);

namespace split_table {

// The fields that are written for a split. Each of the others is what the split before it suggests.
enum Field : uint8_t {
  kPath = 1,
  kOffset = 2,
  kFileLength = 4,
  kLength = 8,
  kInputAndStage = 16,
  kPacked = 32,
  kPin = 64,
  kAllFields = 127
};

// A short table can name long paths and hosts many times, so their sum is limited too.
inline constexpr uint64_t kMaxNameBytes = uint64_t{1} << 30;

Status Malformed();
Status NamesTooLong();
// A path is written as the lengths of the prefix and the suffix that it shares with the one before, and the text between them.
void WritePath(std::string_view before, std::string_view path, ByteWriter& out);
bool ReadPath(std::string_view before, ByteReader& in, std::string* path);

template <class Split>
uint64_t ExpectedOffset(const Split& before, const Split& split) {
  return split.path == before.path ? before.offset + before.length : 0;
}

// The first and the last split of a file are expected to reach its end, and the others to be as long as the one before.
template <class Split>
uint64_t ExpectedLength(const Split& before, const Split& split) {
  const uint64_t rest = split.file_length - split.offset;
  return split.path == before.path ? std::min(before.length, rest) : rest;
}

template <class Split>
void WriteInput(const Split& before, const Split& split, ByteWriter& out) {
  uint64_t fields = 0;
  if (split.path != before.path) fields |= kPath;
  if (split.offset != ExpectedOffset(before, split)) fields |= kOffset;
  if (split.file_length != before.file_length) fields |= kFileLength;
  if (split.length != ExpectedLength(before, split)) fields |= kLength;
  if (split.input != before.input || split.stage != before.stage) fields |= kInputAndStage;
  if (!split.packed.empty()) fields |= kPacked;
  if (split.pin != before.pin) fields |= kPin;
  out.Number(fields);
  if (fields & kPath) WritePath(before.path, split.path, out);
  if (fields & kOffset) out.Number(split.offset);
  if (fields & kFileLength) out.Number(split.file_length);
  if (fields & kLength) out.Number(split.length);
  if (fields & kInputAndStage) out.Number(uint64_t{split.stage} << 16 | split.input);
  if (fields & kPacked) out.Text(split.packed);
  if (fields & kPin) WritePin(before.pin, split.pin, out);
}

template <class Split>
bool ReadInput(const Split& before, ByteReader& in, Split& split) {
  const uint64_t fields = in.Number();
  if (fields > kAllFields) return false;
  if (!(fields & kPath)) {
    split.path = before.path;
  } else if (!ReadPath(before.path, in, &split.path)) {
    return false;
  }
  split.offset = fields & kOffset ? in.Number() : ExpectedOffset(before, split);
  split.file_length = fields & kFileLength ? in.Number() : before.file_length;
  split.length = fields & kLength ? in.Number() : ExpectedLength(before, split);
  const uint64_t input_and_stage = fields & kInputAndStage ? in.Number() : uint64_t{before.stage} << 16 | before.input;
  split.input = static_cast<uint16_t>(input_and_stage);
  split.stage = static_cast<uint16_t>(input_and_stage >> 16);
  if (fields & kPacked) split.packed = in.Text();
  split.pin = fields & kPin ? ReadPin(before.pin, in) : before.pin;
  return in.ok() && (input_and_stage >> 16) < kSplitTableStage;
}

template <class Split>
Status ReadHosts(ByteReader& in, uint64_t name_bytes, std::vector<Split>& splits) {
  std::vector<std::string_view> known;
  for (Split& split : splits) {
    const uint64_t count = in.Number();
    if (count > in.left()) return Malformed();
    split.hosts.reserve(count);
    for (uint64_t i = 0; i < count; ++i) {
      const uint64_t number = in.Number();
      if (number == known.size()) known.push_back(in.Text());
      if (!in.ok() || number >= known.size()) return Malformed();
      name_bytes += sizeof(std::string) + known[number].size();
      if (name_bytes > kMaxNameBytes) return NamesTooLong();
      split.hosts.emplace_back(known[number]);
    }
  }
  return in.AtEnd() ? OkStatus() : Malformed();
}

}  // namespace split_table

template <class Split>
std::string EncodeSplitTable(const std::vector<Split>& splits) {
  const Split none{};
  ByteWriter inputs, table;
  for (size_t i = 0; i < splits.size(); ++i) split_table::WriteInput(i == 0 ? none : splits[i - 1], splits[i], inputs);
  table.Number(splits.size());
  table.Text(inputs.view());
  std::unordered_map<std::string_view, size_t> numbers;
  for (const Split& split : splits) {
    table.Number(split.hosts.size());
    for (const std::string& host : split.hosts) {
      const auto [known, is_new] = numbers.try_emplace(host, numbers.size());
      table.Number(known->second);
      if (is_new) table.Text(host);
    }
  }
  return table.Take();
}

template <class Split>
Result<std::vector<Split>> DecodeSplitTable(std::string_view table) {
  ByteReader in(table);
  const uint64_t count = in.Number();
  ByteReader inputs(in.Text());
  if (!in.ok() || count > inputs.left()) return split_table::Malformed();
  if (Status fits = CheckSplitCount(count); !fits.ok()) return fits;
  const Split none{};
  std::vector<Split> splits(count);
  uint64_t name_bytes = 0;
  for (size_t i = 0; i < splits.size(); ++i) {
    if (!split_table::ReadInput(i == 0 ? none : splits[i - 1], inputs, splits[i])) return split_table::Malformed();
    name_bytes += splits[i].path.size();
    if (name_bytes > split_table::kMaxNameBytes) return split_table::NamesTooLong();
  }
  if (!inputs.AtEnd()) return split_table::Malformed();
  if (in.AtEnd()) return splits;
  if (Status read = split_table::ReadHosts(in, name_bytes, splits); !read.ok()) return read;
  return splits;
}

// These two take a specification of the wire or of the journal.
template <class SpecReader>
std::optional<std::string_view> FindSplitTable(SpecReader spec) {
  const auto splits = spec.getSplits();
  if (splits.size() != 1 || splits[0].getStage() != kSplitTableStage) return std::nullopt;
  const auto table = splits[0].getPacked().asChars();
  return std::string_view(table.begin(), table.size());
}

template <class SpecBuilder>
void SetSplitTable(std::string_view table, SpecBuilder spec) {
  auto split = spec.initSplits(1)[0];
  split.setStage(kSplitTableStage);
  split.setPacked(capnp::Data::Reader(reinterpret_cast<const capnp::byte*>(table.data()), table.size()));
}

}  // namespace tusk::mr
