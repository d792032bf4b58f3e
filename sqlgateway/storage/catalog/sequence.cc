#include "sqlgateway/storage/catalog/sequence.h"

#include <algorithm>
#include <charconv>

#include "common/base/try.h"

namespace tusk::sql::catalog {
namespace {

constexpr std::string_view kGiven = "after", kNext = "before";

std::optional<int64_t> NumberIn(std::string_view text) {
  int64_t number = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), number);
  return error == std::errc() && end == text.data() + text.size() && !text.empty() ? std::optional(number) : std::nullopt;
}

struct Bounds {
  int64_t lowest, highest;
};
std::optional<Bounds> BoundsOf(std::string_view type) {
  if (type == "smallint" || type == "int2") return Bounds{INT16_MIN, INT16_MAX};
  if (type == "integer" || type == "int" || type == "int4") return Bounds{INT32_MIN, INT32_MAX};
  if (type == "bigint" || type == "int8") return Bounds{INT64_MIN, INT64_MAX};
  return std::nullopt;
}

std::string_view FullName(const Bounds& bounds) {
  return bounds.highest == INT16_MAX ? "smallint" : bounds.highest == INT32_MAX ? "integer" : "bigint";
}

}  // namespace

Result<SequenceRules> RulesOf(const SequenceOptions& options, const SequenceRules* before) {
  SequenceRules rules = before != nullptr ? *before : SequenceRules();
  const auto option = [&options](std::string_view name) -> const std::string* {
    const auto found = std::find_if(options.begin(), options.end(), [&](const auto& one) { return one.first == name; });
    return found == options.end() ? nullptr : &found->second;
  };
  const auto number = [&](std::string_view name, int64_t otherwise) -> Result<int64_t> {
    const std::string* const text = option(name);
    if (text == nullptr || *text == "true") return otherwise;  // NO MINVALUE and its like have no value
    const auto value = NumberIn(*text);
    if (!value) return InvalidArgument("the option " + std::string(name) + " of a sequence is no bigint: \"" + *text + "\"");
    return *value;
  };
  const std::string* const type = option("as");
  const auto bounds = BoundsOf(type != nullptr ? *type : rules.type);
  if (!bounds) return InvalidArgument("sequence type must be smallint, integer, or bigint");
  const bool new_bounds = before == nullptr || type != nullptr;
  rules.type = FullName(*bounds);
  TUSK_ASSIGN(rules.increment, number("increment", rules.increment));
  if (rules.increment == 0) return InvalidArgument("INCREMENT must not be zero");
  const bool up = rules.increment > 0;
  const auto bound = [&](std::string_view name, int64_t kept, int64_t usual) {
    return number(name, new_bounds || option(name) != nullptr ? usual : kept);
  };
  TUSK_ASSIGN(rules.lowest, bound("minvalue", rules.lowest, up ? 1 : bounds->lowest));
  TUSK_ASSIGN(rules.highest, bound("maxvalue", rules.highest, up ? bounds->highest : -1));
  if (rules.lowest < bounds->lowest || rules.highest > bounds->highest)
    return InvalidArgument("the bounds of the sequence are out of range for type " + rules.type);
  if (rules.lowest >= rules.highest) {
    return InvalidArgument("MINVALUE (" + std::to_string(rules.lowest) + ") must be less than MAXVALUE (" +
                           std::to_string(rules.highest) + ")");
  }
  TUSK_ASSIGN(rules.start, number("start", before != nullptr ? rules.start : up ? rules.lowest : rules.highest));
  if (rules.start < rules.lowest || rules.start > rules.highest)
    return InvalidArgument("START value (" + std::to_string(rules.start) + ") must lie between MINVALUE and MAXVALUE");
  if (const std::string* const cycle = option("cycle")) rules.cycles = *cycle == "true" || *cycle == "1";
  return rules;
}

SequenceOptions ToOptions(const SequenceRules& rules) {
  return {{"as", rules.type},
          {"start", std::to_string(rules.start)},
          {"increment", std::to_string(rules.increment)},
          {"minvalue", std::to_string(rules.lowest)},
          {"maxvalue", std::to_string(rules.highest)},
          {"cycle", rules.cycles ? "true" : "false"}};
}

std::string NameOf(const SequencePosition& position) {
  return std::string(position.given ? kGiven : kNext) + "=" + std::to_string(position.value);
}

std::optional<SequencePosition> ParsePosition(std::string_view name) {
  const size_t equals = std::min(name.find('='), name.size());
  const std::string_view word = name.substr(0, equals);
  const auto value = NumberIn(name.substr(std::min(equals + 1, name.size())));
  if (!value || (word != kGiven && word != kNext)) return std::nullopt;
  return SequencePosition{*value, word == kGiven};
}

std::optional<SequenceNumbers> NextNumbers(const SequenceRules& rules, const SequencePosition& position, uint64_t most) {
  const bool up = rules.increment > 0;
  // Differences are taken without a sign: those of two int64 need not fit into a third.
  const auto step = up ? static_cast<uint64_t>(rules.increment) : -static_cast<uint64_t>(rules.increment);
  const auto room = [&](int64_t from) {
    return up ? static_cast<uint64_t>(rules.highest) - static_cast<uint64_t>(from)
              : static_cast<uint64_t>(from) - static_cast<uint64_t>(rules.lowest);
  };
  int64_t first = position.value;
  const bool inside = first >= rules.lowest && first <= rules.highest;
  if (position.given && inside && room(first) >= step) {
    first += rules.increment;
  } else if (position.given) {
    if (!rules.cycles) return std::nullopt;
    first = up ? rules.lowest : rules.highest;
  } else if (!inside) {
    return std::nullopt;
  }
  const uint64_t behind = room(first) / step;  // without overflow, whatever `most` is
  return SequenceNumbers{first, most <= behind ? most : behind + 1 == 0 ? most : behind + 1};
}

}  // namespace tusk::sql::catalog
