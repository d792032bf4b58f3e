// Where a job's input comes from and how its output looks: using Input = TextInput; using Output = TextOutput;
//
// An Input names its reader, what Map is called with, and how its files are cut into splits. Outputs are in mapreduce/records/out.h.
#pragma once

#include "mapreduce/io/fixed_record_reader.h"
#include "mapreduce/io/key_value_reader.h"
#include "mapreduce/io/line_reader.h"
#include "mapreduce/io/row_range_reader.h"
#include "mapreduce/io/sequence_reader.h"
#include "mapreduce/io/split_files.h"
#include "mapreduce/io/typed_records.h"
#include "mapreduce/io/whole_file_reader.h"
#include "mapreduce/task/job_program.h"

namespace tusk::mr {

// Files of lines: Map(std::string_view line, Out&).
struct TextInput {
  using Key = std::string_view;  // type of Map's first argument
  static constexpr bool kPairs = false;
  static constexpr InputTraits kTraits{.lines = true};
  using Reader = LineReader;
  static Reader Make(dfs::FileSystem& fs, const InputSplit& split, TaskProgress& progress) { return {fs, split, progress}; }
};

// Files of lines, each map with kLines of them (the last of a file with fewer), for lines that are much work each. Files are read
// once when the job is submitted; compressed ones cannot be cut so.
template <uint32_t kLines>
struct LinesInput : TextInput {
  static_assert(kLines > 0, "LinesInput<lines for each map>");
  static constexpr InputTraits kTraits{.lines_per_split = kLines, .lines = true};
};

// Files of lines `key separator value`: Map(std::string_view key, std::string_view value, Out&). Without separator: a key alone.
template <char kSeparator = '\t'>
struct KeyValueInput {
  using Key = std::string_view;
  static constexpr bool kPairs = true;
  static constexpr InputTraits kTraits{.lines = true};
  using Reader = KeyValueReader;
  static Reader Make(dfs::FileSystem& fs, const InputSplit& split, TaskProgress& progress) {
    return {fs, split, progress, kSeparator};
  }
};

// Each file is one record, of at most kMaxBytes: Map(std::string_view path, std::string_view bytes, Out&).
template <uint64_t kMaxBytes = uint64_t{256} << 20>
struct WholeFileInput {
  static_assert(kMaxBytes <= uint64_t{1} << 40, "WholeFileInput<bytes of the largest file>: it has to fit into memory");
  using Key = std::string_view;
  static constexpr bool kPairs = true;
  static constexpr InputTraits kTraits{.uncut = true};
  using Reader = WholeFileReader;
  static Reader Make(dfs::FileSystem& fs, const InputSplit& split, TaskProgress& progress) {
    return {fs, split, progress, kMaxBytes};
  }
};

// Files of records of kRecord bytes, the first kKey of them the key: Map(std::string_view key, std::string_view value, Out&).
template <uint32_t kRecord, uint32_t kKeyBytes>
struct FixedInput {
  static_assert(kKeyBytes <= kRecord && kRecord > 0, "FixedInput<record bytes, key bytes>: the key is a part of the record");
  static constexpr bool kPairs = true;
  static constexpr InputTraits kTraits{.record_bytes = kRecord};
  using Key = std::string_view;
  using Reader = FixedRecordReader;
  static Reader Make(dfs::FileSystem& fs, const InputSplit& split, TaskProgress& progress) {
    return {fs, split, progress, kRecord, kKeyBytes};
  }
};
using TeraInput = FixedInput<100, 10>;  // of the sort benchmark

// Hadoop's SequenceFiles: Map(K key, V value, Out&), K and V being the types of the file's classes (writable.h).
template <class K, class V>
struct SequenceInput {
  static_assert(!WritableForm<K>::kClass.empty() && !WritableForm<V>::kClass.empty(),
                "SequenceInput reads strings, Binary, bool, integers of 32 and 64 bits, float, double and Nothing.");
  static constexpr bool kPairs = true;
  static constexpr InputTraits kTraits{.reads_key = SequenceRecords<K, V>::kReadsKey,
                                       .reads_value = SequenceRecords<K, V>::kReadsValue};
  using Key = K;
  using Reader = SequenceRecords<K, V>;
  static Reader Make(dfs::FileSystem& fs, const InputSplit& split, TaskProgress& progress) { return {fs, split, progress}; }
};

// What a job with RecordOutput wrote: Map(K key, V value, Out&), K and V being the types that it wrote.
template <class K, class V>
struct RecordInput {
  static constexpr bool kPairs = true;
  static constexpr InputTraits kTraits{.reads_key = TypedRecords<K, V>::kReadsKey,
                                       .reads_value = TypedRecords<K, V>::kReadsValue};
  using Key = K;
  using Reader = TypedRecords<K, V>;
  static Reader Make(dfs::FileSystem& fs, const InputSplit& split, TaskProgress& progress) { return {fs, split, progress}; }
};

// No files: the numbers 0 ... N - 1, N being the argument ROWS: Map(uint64_t row, Out&).
struct RowRange {
  static constexpr bool kPairs = false;
  static constexpr InputTraits kTraits{.rows = true};
  using Key = uint64_t;
  using Reader = RowRangeReader;
  static Reader Make(dfs::FileSystem& fs, const InputSplit& split, TaskProgress& progress) { return {fs, split, progress}; }
};

}  // namespace tusk::mr
