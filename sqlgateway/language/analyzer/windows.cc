// The specifications of windows. The engine's text repeats a named window wherever it is used.
#include <algorithm>
#include <utility>

#include "sqlgateway/language/analyzer/casts.h"
#include "sqlgateway/language/analyzer/expressions.h"
#include "sqlgateway/language/analyzer/numeric_rules.h"
#include "sqlgateway/language/analyzer/ordering.h"

namespace tusk::sql::analyzer {
namespace {

// The bits of frame_options. That of a frame's end is the next higher one than that of its start.
constexpr int kHasFrame = 0x1, kRangeFrame = 0x2, kRowsFrame = 0x4, kUnboundedPreceding = 0x20, kUnboundedFollowing = 0x80,
              kCurrentRow = 0x200, kPreceding = 0x800, kExcludeCurrentRow = 0x8000, kExcludeGroup = 0x10000,
              kExcludeTies = 0x20000;
constexpr std::string_view kWindowingError = "42P20";

// Returns the window with the clauses that it takes from the one that it names.
Result<PgQuery__WindowDef> Inherited(Scope& scope, PgQuery__WindowDef window, Nodes defined, bool is_reference) {
  const std::string name = is_reference ? window.name : window.refname;
  if (name.empty()) return window;
  const auto found = std::ranges::find_if(defined, [&](const Node* node) { return name == node->window_def->name; });
  if (found == defined.end())
    return Fail(scope, sqlstate::kUndefinedObject, "window \"" + name + "\" does not exist", window.location);
  TUSK_ASSIGN(const PgQuery__WindowDef base,
              Inherited(scope, *(*found)->window_def, defined.first(static_cast<size_t>(found - defined.begin())), false));
  if (is_reference) return base;
  if (window.n_partition_clause > 0 || (window.n_order_clause > 0 && base.n_order_clause > 0))
    return Fail(scope, kWindowingError, "cannot override PARTITION BY or ORDER BY clause of window \"" + name + "\"",
                window.location);
  if ((base.frame_options & kHasFrame) != 0)
    return Fail(scope, kWindowingError, "cannot copy window \"" + name + "\" because it has a frame clause", window.location);
  window.n_partition_clause = base.n_partition_clause;
  window.partition_clause = base.partition_clause;
  if (window.n_order_clause == 0) {
    window.n_order_clause = base.n_order_clause;
    window.order_clause = base.order_clause;
  }
  return window;
}

// `key` is the sort key of a RANGE frame, and null for others.
Result<std::string> FrameOffset(Scope& scope, const Node& node, const Value* key) {
  TUSK_ASSIGN(Value offset, AnalyzeValue(scope, node));
  // The arguments of a function are NULL while its definition is checked.
  const bool is_literal = !Is(&node, PG_QUERY__NODE__NODE_COLUMN_REF) && !Is(&node, PG_QUERY__NODE__NODE_PARAM_REF);
  if (offset.form == Value::Form::kNull && is_literal)
    return Fail(scope, "22004", "frame offset must not be null", offset.location);
  if (offset.form == Value::Form::kInteger && offset.literal.starts_with('-'))
    return Fail(scope, "22013", "frame offset must not be negative", offset.location);
  uint32_t type = types::oid::kInt8;
  if (key != nullptr) {
    const char category = key->type.is_array() ? 'A' : CategoryOf(key->type);
    type = category == 'D' || category == 'T'   ? types::oid::kInterval
           : IsInteger(key->type)               ? types::oid::kInt8
           : key->type.Is(types::oid::kNumeric) ? types::oid::kNumeric
                                                : types::oid::kFloat8;
    if ((category != 'N' && type != types::oid::kInterval) || !CanCoerce(offset.type, {type}, CastContext::kImplicit)) {
      return Unsupported(scope,
                         "RANGE with offset PRECEDING/FOLLOWING is not supported for column type " +
                             types::DisplayName(key->type) + " and offset type " + types::DisplayName(offset.type),
                         offset.location);
    }
  }
  TUSK_ASSIGN(offset, CoerceArgument(scope, std::move(offset), type, "a frame"));
  return NativeNumeric(std::move(offset)).sql;
}

// `options` are shifted so that the bits of the start apply.
Result<std::string> FrameBound(Scope& scope, int options, const Node* offset, const Value* key) {
  if ((options & kUnboundedPreceding) != 0) return std::string("UNBOUNDED PRECEDING");
  if ((options & kUnboundedFollowing) != 0) return std::string("UNBOUNDED FOLLOWING");
  if ((options & kCurrentRow) != 0 || offset == nullptr) return std::string("CURRENT ROW");
  TUSK_ASSIGN(const std::string distance, FrameOffset(scope, *offset, key));
  return distance + ((options & kPreceding) != 0 ? " PRECEDING" : " FOLLOWING");
}

Result<std::string> FrameOf(Scope& scope, const PgQuery__WindowDef& window, std::vector<SortKey>* keys) {
  const int options = window.frame_options;
  if ((options & kHasFrame) == 0) return std::string();
  const bool is_range = (options & kRangeFrame) != 0, is_rows = (options & kRowsFrame) != 0;
  if (!is_range && !is_rows && keys->empty())
    return Fail(scope, kWindowingError, "GROUPS mode requires an ORDER BY clause", window.location);
  const Value* key = nullptr;
  if (is_range && (window.start_offset != nullptr || window.end_offset != nullptr)) {
    if (keys->size() != 1)
      return Fail(scope, kWindowingError, "RANGE with offset PRECEDING/FOLLOWING requires exactly one ORDER BY column",
                  window.location);
    key = &(keys->front().value = NativeNumeric(std::move(keys->front().value)));
  }
  TUSK_ASSIGN(const std::string start, FrameBound(scope, options, window.start_offset, key));
  TUSK_ASSIGN(const std::string end, FrameBound(scope, options >> 1, window.end_offset, key));
  const char* const excluded = (options & kExcludeCurrentRow) != 0 ? " EXCLUDE CURRENT ROW"
                               : (options & kExcludeGroup) != 0    ? " EXCLUDE GROUP"
                               : (options & kExcludeTies) != 0     ? " EXCLUDE TIES"
                                                                   : "";
  return (is_range ? " RANGE BETWEEN " : is_rows ? " ROWS BETWEEN " : " GROUPS BETWEEN ") + start + " AND " + end + excluded;
}

}  // namespace

Result<std::string> AnalyzeWindow(Scope& scope, const PgQuery__WindowDef& written) {
  TUSK_ASSIGN(const PgQuery__WindowDef window, Inherited(scope, written, scope.windows, written.name[0] != '\0'));
  // A window's own expressions cannot use a window, which also keeps one from using itself.
  const Nodes windows = std::exchange(scope.windows, {});
  TUSK_ASSIGN(const std::vector<Value> partition, AnalyzeValues(scope, List(window.n_partition_clause, window.partition_clause)));
  TUSK_ASSIGN(std::vector<SortKey> keys, AnalyzeSortKeys(scope, List(window.n_order_clause, window.order_clause)));
  TUSK_ASSIGN(const std::string frame, FrameOf(scope, window, &keys));
  scope.windows = windows;
  return (partition.empty() ? "" : "PARTITION BY " + Joined(partition)) + OrderByText(keys) + frame;
}

}  // namespace tusk::sql::analyzer
