// Where results leave a stream: bytes that a batch has made for one output, which become visible when the batch is committed.
//
// Thread: the task's.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <string>
#include <string_view>
#include <utility>

#include "common/base/result.h"
#include "mapreduce/datastream/graph.h"
#include "mapreduce/datastream/record_forms.h"
#include "mapreduce/datastream/value_bytes.h"

namespace tusk::dfs {
class FileSystem;
}  // namespace tusk::dfs

namespace tusk::stream {

class ExternalSink;  // runtime/driver.h

// What is to be done with the bytes; who does it, and what it wants to know: publish/.
struct OutputSpec {
  std::string kind;  // "files", "http", "kafka", "stdout", "none"
  std::map<std::string, std::string> options{};
  bool records = false;  // each record counted (varint length before it), for sinks that take them one by one
  // Of a kind that not all programs have: who takes it. `stream`: a name that no other stream has.
  Result<std::unique_ptr<ExternalSink>> (*make)(const OutputSpec& spec, const std::string& stream) = nullptr;
  // For a sink that writes to the DFS.
  std::shared_ptr<dfs::FileSystem> files{};
  bool operator==(const OutputSpec&) const = default;
  // An output that keeps more than a record's text has a form of its own, around the program's.
  template <class Append>
  static Append FormOf(Append append) {
    return append;
  }
};

class AnyOutput : public Node {
 public:
  explicit AnyOutput(OutputSpec spec) : spec_(std::move(spec)) {}
  const OutputSpec& spec() const { return spec_; }
  void SetOption(const std::string& name, std::string value) { spec_.options[name] = std::move(value); }
  uint64_t records() const { return records_; }
  const std::string& bytes() const { return bytes_; }
  uint64_t all_records() const { return all_records_; }  // of earlier batches
  void Clear() {
    all_records_ += records_;
    bytes_.clear();
    records_ = 0;
  }

 protected:
  std::string bytes_;
  uint64_t records_ = 0;

 private:
  uint64_t all_records_ = 0;
  OutputSpec spec_;
};

// `append` writes one record to the end of the bytes.
template <class T, class Append>
class OutputNode final : public AnyOutput, public Receiver<T> {
 public:
  OutputNode(OutputSpec spec, Append append) : AnyOutput(std::move(spec)), append_(std::move(append)) {}
  void Take(const T& value, Time) override {
    ++records_;
    if (!spec().records) return append_(value, &bytes_);
    record_.clear();
    append_(value, &record_);
    AppendValue(std::string_view(record_), &bytes_);
  }
  void Advance(Mark) override {}

 private:
  const Append append_;
  std::string record_;
};

// For tests and for programs that hold the stream themselves.
template <class T>
class CallNode final : public Node, public Receiver<T> {
 public:
  using Call = std::function<void(const T& value, Time time)>;
  explicit CallNode(Call call) : call_(std::move(call)) {}
  void Take(const T& value, Time time) override { call_(value, time); }
  void Advance(Mark) override {}

 private:
  const Call call_;
};

}  // namespace tusk::stream
