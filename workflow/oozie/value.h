// The values of Oozie's expression language, with the conversions and operators of JSP 2.0, sections 2.3 and 2.8.
//
// Thread: values and pure functions.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <variant>

#include "common/base/result.h"
#include "workflow/model/run.h"

namespace tusk::flow::oozie {

// What hadoop:counters returns, or one group of it.
struct Counters {
  // The keys are GROUP.NAME. They are unknown while a file is checked.
  std::optional<std::map<std::string, int64_t>> values{};
  std::optional<std::string> group{};
  bool operator==(const Counters&) const = default;
};

using Value = std::variant<std::monostate, bool, int64_t, double, std::string, Properties, Counters>;

// When a file is checked, this stands for what only a run can know. It is no UTF-8, so no file has it.
inline constexpr std::string_view kUnknown = "\xff";
inline bool IsUnknown(std::string_view text) { return text.find(kUnknown) != text.npos; }
bool HasUnknown(const Value& value);
inline bool IsNull(const Value& value) { return value.index() == 0; }

std::string ToText(const Value& value);
Result<bool> ToBoolean(const Value& value);
Result<int64_t> ToInteger(const Value& value);

// `operation` is one of + - * / % == != < <= > >=.
Result<Value> Operate(std::string_view operation, const Value& left, const Value& right);

}  // namespace tusk::flow::oozie
