// Converts stored state whose numbers a changed program has widened, such as an int32_t that has become an int64_t.
//
// The log and the snapshots keep their old bytes. A layout says up to which batch they have an earlier type (state_layout.h), and
// each task converts those entries while it loads them.
//
// Thread: values, pure functions.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "mapreduce/datastream/graph.h"

namespace tusk::stream {

class Widening {
 public:
  // Takes two texts of StoredType, or two types of StateDescriptor. Returns nothing unless they differ only in numbers, and each
  // new number type holds all values of the old one exactly. The keys of maps must be the same.
  static std::optional<Widening> Between(std::string_view stored, std::string_view now);
  // Appends the converted value, and any bytes that follow it. Returns false if `bytes` do not begin with a value of the old type.
  bool Convert(std::string_view bytes, std::string* out) const;

  // One field of a value. The fields of nested structs are in line with their neighbors, as their bytes are.
  struct Field {
    enum class Kind : uint8_t { kOther, kSigned, kUnsigned, kFloat, kFixed, kString, kList, kOptional };
    Kind kind = Kind::kOther;
    size_t bytes = 0;
    std::string name{};
    std::vector<Field> element{};
  };

 private:
  // Both end with the last field that differs.
  std::vector<Field> stored_, now_;
};

// Converts the entries that were written in one batch, or for the snapshot of that batch, to the types of the graph's operators.
class StateWidener {
 public:
  StateWidener(const Graph& graph, uint64_t batch);
  bool has_work() const { return !rules_.empty(); }
  // Appends the whole entries with which `changes` begins, and returns their length. Returns nothing if one cannot be converted.
  std::optional<size_t> Convert(std::string_view changes, std::string* out) const;

 private:
  struct Rule {
    std::optional<Widening> widening{};
    size_t value_offset = 0;
    bool is_broadcast = false;
  };
  const Rule* RuleFor(const StateEntry& entry) const;

  std::map<std::pair<uint32_t, int64_t>, Rule> rules_;  // By operator and EarlierType::section.
};

}  // namespace tusk::stream
