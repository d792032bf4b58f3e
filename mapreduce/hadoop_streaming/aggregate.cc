#include "mapreduce/hadoop_streaming/aggregate.h"

#include <algorithm>
#include <charconv>
#include <cmath>
#include <limits>
#include <map>
#include <set>

#include "common/base/try.h"
#include "common/seqfile/writable.h"
#include "common/text/ascii.h"

namespace tusk::mr {
namespace {

constexpr std::string_view kAggregates =
    "LongValueSum, DoubleValueSum, LongValueMax, LongValueMin, StringValueMax, StringValueMin, UniqValueCount and ValueHistogram";

template <class Number>
Result<Number> NumberOf(std::string_view value) {
  std::string_view digits = value;
  if constexpr (std::is_floating_point_v<Number>) {  // Java's parser passes blanks around them
    digits.remove_prefix(std::min(digits.find_first_not_of(' '), digits.size()));
    digits = digits.substr(0, digits.find_last_not_of(' ') + 1);
  }
  if (digits.starts_with('+')) digits.remove_prefix(1);
  Number number{};
  const auto [end, error] = std::from_chars(digits.data(), digits.data() + digits.size(), number);
  if (error == std::errc() && end == digits.data() + digits.size()) return number;
  return InvalidArgument("the value \"" + std::string(value.substr(0, 100)) + "\" is no " +
                         (std::is_floating_point_v<Number> ? "number" : "whole number of 64 bits"));
}

// Sums of 64 bits go round as Java's do.
int64_t SumOf(int64_t a, int64_t b) { return static_cast<int64_t>(static_cast<uint64_t>(a) + static_cast<uint64_t>(b)); }
double SumOf(double a, double b) { return a + b; }
int64_t LargerOf(int64_t a, int64_t b) { return std::max(a, b); }
int64_t SmallerOf(int64_t a, int64_t b) { return std::min(a, b); }

template <class Number, Number (*kFold)(Number, Number)>
class FoldedNumber final : public Aggregate {
 public:
  explicit FoldedNumber(Number first) : folded_(first) {}
  Status Add(std::string_view value) override {
    TUSK_ASSIGN(const Number number, NumberOf<Number>(value));
    folded_ = kFold(folded_, number);
    return OkStatus();
  }
  std::string Report() const override {
    if constexpr (std::is_floating_point_v<Number>) return seqfile::FractionText(folded_);
    return std::to_string(folded_);
  }

 private:
  Number folded_;
};

class ExtremeText final : public Aggregate {
 public:
  explicit ExtremeText(bool largest) : largest_(largest) {}
  Status Add(std::string_view value) override {
    if (empty_ || (largest_ ? value > std::string_view(extreme_) : value < std::string_view(extreme_))) extreme_ = value;
    empty_ = false;
    return OkStatus();
  }
  std::string Report() const override { return extreme_; }

 private:
  const bool largest_;
  bool empty_ = true;
  std::string extreme_;
};

class DifferentValues final : public Aggregate {
 public:
  explicit DifferentValues(uint64_t most) : most_(most) {}
  Status Add(std::string_view value) override {
    if (values_.size() <= most_) values_.emplace(value);
    return OkStatus();
  }
  std::string Report() const override { return std::to_string(values_.size()); }
  std::vector<std::string> Combined() const override { return {values_.begin(), values_.end()}; }

 private:
  const uint64_t most_;
  std::set<std::string, std::less<>> values_;
};

class Histogram final : public Aggregate {
 public:
  // VALUE, or VALUE<tab>COUNT of a combiner.
  Status Add(std::string_view value) override {
    const size_t tab = value.rfind('\t');
    int64_t count = 1;
    if (tab != std::string_view::npos) {
      TUSK_ASSIGN(count, NumberOf<int64_t>(value.substr(tab + 1)));
    }
    int64_t& sum = counts_[std::string(value.substr(0, tab))];
    sum = SumOf(sum, count);
    return OkStatus();
  }
  std::string Report() const override {
    std::vector<int64_t> counts;
    double all = 0, squares = 0;
    for (const auto& [value, count] : counts_) {
      counts.push_back(count);
      all += static_cast<double>(count);
    }
    std::sort(counts.begin(), counts.end());
    const auto size = static_cast<double>(counts.size());
    const double mean = all / size;
    for (const int64_t count : counts) squares += (static_cast<double>(count) - mean) * (static_cast<double>(count) - mean);
    return std::to_string(counts.size()) + "\t" + std::to_string(counts.front()) + "\t" +
           std::to_string(counts[counts.size() / 2]) + "\t" + std::to_string(counts.back()) + "\t" + seqfile::FractionText(mean) +
           "\t" + seqfile::FractionText(std::sqrt(squares / size));
  }
  std::vector<std::string> Combined() const override {
    std::vector<std::string> values;
    for (const auto& [value, count] : counts_) values.push_back(value + "\t" + std::to_string(count));
    return values;
  }

 private:
  std::map<std::string, int64_t> counts_;
};

}  // namespace

Result<std::unique_ptr<Aggregate>> Aggregate::Of(std::string_view key, uint64_t max_values) {
  using Least = std::numeric_limits<int64_t>;
  using Made = std::unique_ptr<Aggregate>;
  const std::string name = text::ToLower(key.substr(0, std::min(key.find(':'), key.size())));
  if (name.size() < key.size()) {
    if (name == "longvaluesum") return Made(new FoldedNumber<int64_t, SumOf>(0));
    if (name == "doublevaluesum") return Made(new FoldedNumber<double, SumOf>(0));
    if (name == "longvaluemax") return Made(new FoldedNumber<int64_t, LargerOf>(Least::min()));
    if (name == "longvaluemin") return Made(new FoldedNumber<int64_t, SmallerOf>(Least::max()));
    if (name == "stringvaluemax") return Made(new ExtremeText(true));
    if (name == "stringvaluemin") return Made(new ExtremeText(false));
    if (name == "uniqvaluecount") return Made(new DifferentValues(max_values));
    if (name == "valuehistogram") return Made(new Histogram());
  }
  return InvalidArgument("the key \"" + std::string(key.substr(0, 100)) +
                         "\" names no aggregate; the mapper writes LongValueSum:KEY, with one of " + std::string(kAggregates));
}

}  // namespace tusk::mr
