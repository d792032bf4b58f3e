#include "sqlgateway/language/dialect/window_calls.h"

#include <algorithm>
#include <array>
#include <cstdlib>

#include "common/base/try.h"
#include "common/text/sql_template.h"
#include "sqlgateway/language/dialect/scanner.h"
#include "sqlgateway/language/dialect/statements.h"
#include "sqlgateway/language/dialect/writer.h"
#include "sqlgateway/values/times/input.h"
#include "sqlgateway/values/types/type.h"

namespace tusk::sql::dialect {
namespace {

// These are in the order of WindowCall::Kind.
constexpr auto kWindowFunctions = std::to_array<std::string_view>({"tumble", "hop", "session"});
constexpr auto kWindowUsages = std::to_array<std::string_view>({"TUMBLE(TABLE t, DESCRIPTOR(column), size [, offset])",
                                                                "HOP(TABLE t, DESCRIPTOR(column), slide, size [, offset])",
                                                                "SESSION(TABLE t [PARTITION BY keys], DESCRIPTOR(column), gap)"});
constexpr auto kPluralUnits = std::to_array<std::string_view>({"seconds", "minutes", "hours", "days"});
constexpr int64_t kMaxWindowsOfRow = 10'000;
constexpr int64_t kWindowDayMicros = 86'400'000'000, kMaxWindowMicros = 36'500 * kWindowDayMicros;

class WindowRespeller {
 public:
  explicit WindowRespeller(std::string* text) : original_(*text), scanner_(original_), text_(*text) {
    for (Token token = scanner_.Next(); token.kind != Token::Kind::kEnd; token = scanner_.Next()) tokens_.push_back(token);
  }

  bool Run() {
    // Each open parenthesis has an entry that says what it belongs to.
    enum class Group : uint8_t { kOther, kWrapper, kCall };
    std::vector<Group> open;
    for (size_t i = 0; i < tokens_.size(); ++i) {
      const bool is_in_call = !open.empty() && open.back() == Group::kCall;
      if (Is(i, "table") && Is(i + 1, "(") && BeginsCall(i + 2)) {
        Blank(i);
        Blank(++i);
        open.push_back(Group::kWrapper);
      } else if (BeginsCall(i)) {
        Blank(i += 2);
        open.push_back(Group::kCall);
      } else if (Is(i, "(")) {
        open.push_back(Group::kOther);
      } else if (Is(i, ")") && !open.empty()) {
        if (open.back() == Group::kWrapper) Blank(i);
        open.pop_back();
      } else if (is_in_call && Is(i, "partition") && Is(i + 1, "by")) {
        Blank(i);
        text_[tokens_[i].begin] = ',';
        Blank(++i);
      } else if (is_in_call && Is(i, "interval") && IsAny(i + 2, kPluralUnits)) {
        text_[tokens_[i + 2].end - 1] = ' ';
      }
    }
    return text_ != original_;
  }

 private:
  bool Is(size_t i, std::string_view word) const {
    return i < tokens_.size() && (scanner_.Is(tokens_[i], word) || scanner_.TextOf(tokens_[i]) == word);
  }
  bool IsAny(size_t i, std::span<const std::string_view> words) const {
    return std::ranges::any_of(words, [&](std::string_view word) { return Is(i, word); });
  }
  bool BeginsCall(size_t i) const { return IsAny(i, kWindowFunctions) && Is(i + 1, "(") && Is(i + 2, "table"); }
  void Blank(size_t i) {
    text_.replace(tokens_[i].begin, tokens_[i].end - tokens_[i].begin, tokens_[i].end - tokens_[i].begin, ' ');
  }

  const std::string original_;
  Scanner scanner_;
  std::string& text_;
  std::vector<Token> tokens_;
};

bool IsDescriptorCall(const Node* node) {
  return node->node_case == PG_QUERY__NODE__NODE_FUNC_CALL && node->func_call->n_funcname == 1 &&
         StringOf(node->func_call->funcname[0]) == "descriptor";
}

// Appends the names of a column, or of a list of columns in parentheses. Returns false for anything else.
bool AddWindowColumns(const Node& node, std::vector<std::string>* names) {
  if (node.node_case == PG_QUERY__NODE__NODE_ROW_EXPR) {
    return std::ranges::all_of(List(node.row_expr->n_args, node.row_expr->args),
                               [names](const Node* item) { return AddWindowColumns(*item, names); });
  }
  if (node.node_case != PG_QUERY__NODE__NODE_COLUMN_REF || node.column_ref->n_fields != 1) return false;
  return !names->emplace_back(StringOf(node.column_ref->fields[0])).empty();
}

Result<int64_t> ReadWindowInterval(const Node& node) {
  const PgQuery__TypeName* const type = node.node_case == PG_QUERY__NODE__NODE_TYPE_CAST ? node.type_cast->type_name : nullptr;
  const std::string_view text = StringOf(type == nullptr ? &node : node.type_cast->arg);
  if (text.empty() || (type != nullptr && SystemNameOf(List(type->n_names, type->names)).name != "interval"))
    return Refuse(sqlstate::kNotSupported, "the length of a window must be an interval literal", "Write INTERVAL '10' SECOND.");
  const bool has_fields = type != nullptr && type->n_typmods > 0;
  return ParseFixedInterval(text, has_fields ? types::IntervalModifier(TypeModifier(*type), TypeModifier(*type, 1)) : -1);
}

Status ReadWindowSource(const Node& node, const Status& misuse, WindowCall* window) {
  if (node.node_case == PG_QUERY__NODE__NODE_COLUMN_REF) {
    window->table = NameOf(List(node.column_ref->n_fields, node.column_ref->fields));
    return window->table.name.empty() ? misuse : OkStatus();
  }
  if (node.node_case != PG_QUERY__NODE__NODE_SUB_LINK || node.sub_link->testexpr != nullptr) return misuse;
  TranslationContext context;
  window->query = PostgresText(*node.sub_link->subselect, &context);
  return context.error ? Refuse(context.error->code, context.error->message) : OkStatus();
}

std::string WindowColumnsText(const std::string& start, const std::string& last, int64_t length_us) {
  constexpr int64_t kMillisecond = 1000;
  return start + " AS window_start, " + last + " + " + IntervalText(length_us) + " AS window_end, " + last + " + " +
         IntervalText(length_us - kMillisecond) + " AS window_time";
}

// Sessions that touch are merged, as in Flink.
std::string SessionQuery(const WindowCall& call, const std::string& rows) {
  const Sql time = ShortSqlName(call.time);
  const Sql begins = ShortSqlName(std::string(kWindowHelperPrefix) + "begins");
  const Sql number = ShortSqlName(std::string(kWindowHelperPrefix) + "number");
  std::string keys;
  for (const std::string& key : call.keys) keys += (keys.empty() ? "" : ", ") + Identifier(key);
  const std::string in_order = FormatSql(" OVER ({} ORDER BY {})", RawSql(keys.empty() ? "" : "PARTITION BY " + keys), time);
  const std::string in_session = FormatSql(" OVER (PARTITION BY {}{})", RawSql(keys.empty() ? "" : keys + ", "), number);
  const std::string marked = FormatSql("SELECT *, {} > lag({}){} + {} AS {} FROM {} WHERE {} IS NOT NULL", time, time,
                                       RawSql(in_order), RawSql(IntervalText(call.size_us)), begins, RawSql(rows), time);
  const std::string columns = WindowColumnsText(FormatSql("min({}){}", time, RawSql(in_session)),
                                                FormatSql("max({}){}", time, RawSql(in_session)), call.size_us);
  return FormatSql("SELECT *, {} FROM (SELECT *, count(*) FILTER (WHERE {}){} AS {} FROM ({}) AS marked) AS numbered",
                   RawSql(columns), begins, RawSql(in_order), number, RawSql(marked));
}

}  // namespace

bool RespellWindowCalls(std::string* text) {
  Scanner scanner(*text);
  for (Token token = scanner.Next(); token.kind != Token::Kind::kEnd; token = scanner.Next()) {
    if (scanner.Is(token, "descriptor")) return WindowRespeller(text).Run();
  }
  return false;
}

const PgQuery__FuncCall* FindWindowCall(const PgQuery__RangeFunction& range) {
  const Node* const function = range.n_functions == 1 ? range.functions[0]->list->items[0] : nullptr;
  if (function == nullptr || function->node_case != PG_QUERY__NODE__NODE_FUNC_CALL || range.ordinality) return nullptr;
  const PgQuery__FuncCall& call = *function->func_call;
  const bool is_named = call.n_funcname == 1 && std::ranges::count(kWindowFunctions, StringOf(call.funcname[0])) > 0;
  return is_named && std::ranges::any_of(List(call.n_args, call.args), IsDescriptorCall) ? &call : nullptr;
}

Result<WindowCall> ReadWindowCall(const PgQuery__FuncCall& call) {
  const auto number =
      static_cast<size_t>(std::ranges::find(kWindowFunctions, StringOf(call.funcname[0])) - kWindowFunctions.begin());
  const Status misuse = Refuse(sqlstate::kSyntaxError, "invalid arguments of " + std::string(kWindowFunctions.at(number)),
                               "Write " + std::string(kWindowUsages.at(number)) + ".");
  WindowCall window{.kind = static_cast<WindowCall::Kind>(number)};
  const bool is_session = window.kind == WindowCall::Kind::kSession;
  const Nodes arguments = List(call.n_args, call.args);
  const auto descriptor = static_cast<size_t>(std::ranges::find_if(arguments, IsDescriptorCall) - arguments.begin());
  const size_t lengths = window.kind == WindowCall::Kind::kHop ? 2 : 1, given = arguments.size() - descriptor - 1;
  if (descriptor == 0 || (descriptor > 1 && !is_session) || given < lengths || given > lengths + (is_session ? 0 : 1))
    return misuse;
  TUSK_TRY(ReadWindowSource(*arguments[0], misuse, &window));
  for (const Node* key : arguments.subspan(1, descriptor - 1)) {
    if (!AddWindowColumns(*key, &window.keys)) return misuse;
  }
  const PgQuery__FuncCall& described = *arguments[descriptor]->func_call;
  std::vector<std::string> times;
  if (described.n_args != 1 || !AddWindowColumns(*described.args[0], &times) || times.size() != 1) return misuse;
  window.time = times.front();
  TUSK_ASSIGN(window.slide_us, ReadWindowInterval(*arguments[descriptor + 1]));
  TUSK_ASSIGN(window.size_us, ReadWindowInterval(*arguments[descriptor + lengths]));
  if (given > lengths) {
    TUSK_ASSIGN(window.offset_us, ReadWindowInterval(*arguments.back()));
  }
  if (window.size_us <= 0 || window.slide_us <= 0)
    return Refuse(sqlstate::kInvalidParameter, "the length of a window must be greater than zero");
  if (window.size_us / window.slide_us > kMaxWindowsOfRow)
    return Refuse(sqlstate::kInvalidParameter, "each row would be in more than 10000 windows",
                  "The slide comes before the size.");
  return window;
}

std::string WindowQuery(const WindowCall& call) {
  const std::string table =
      (call.table.schema.empty() ? "" : FormatSql("{}.", ShortSqlName(call.table.schema))) + Identifier(call.table.name);
  const std::string rows = (call.query.empty() ? table : "(" + call.query + ")") + " AS timed";
  if (call.kind == WindowCall::Kind::kSession) return SessionQuery(call, rows);
  const std::string time = FormatSql("timed.{}", ShortSqlName(call.time)), latest = WindowStartText(call, time);
  if (call.kind == WindowCall::Kind::kTumble)
    return "SELECT timed.*, " + WindowColumnsText(latest, latest, call.size_us) + " FROM " + rows + " WHERE " + time +
           " IS NOT NULL";
  const std::string start = "(" + latest + " - hops.back)";
  const std::string contains =
      call.size_us % call.slide_us == 0 ? " IS NOT NULL" : " < " + start + " + " + IntervalText(call.size_us);
  return "SELECT timed.*, " + WindowColumnsText(start, start, call.size_us) + " FROM " + rows + ", (SELECT n * " +
         IntervalText(call.slide_us) + " AS back FROM generate_series(0, " + std::to_string((call.size_us - 1) / call.slide_us) +
         ") AS n) AS hops WHERE " + time + contains;
}

std::string WindowStartText(const WindowCall& call, const std::string& time) {
  const std::string offset = IntervalText(call.offset_us);
  // The origin takes the type of the time, and a timestamp without time zone ignores the +00.
  const std::string bin = "pg_catalog.date_bin(" + IntervalText(call.slide_us) + ", " + time +
                          (call.offset_us == 0 ? "" : " - " + offset) + ", '1970-01-01 00:00:00+00')";
  return call.offset_us == 0 ? bin : "(" + bin + " + " + offset + ")";
}

std::string IntervalText(int64_t microseconds) { return "interval '" + std::to_string(microseconds) + " microseconds'"; }

Result<int64_t> ParseFixedInterval(std::string_view text, int32_t modifier) {
  TUSK_ASSIGN(const times::Interval interval, times::ParseInterval(text, modifier));
  if (interval.months != 0)
    return Refuse(sqlstate::kNotSupported, "months and years have no fixed length", "Write days, or group by date_trunc.");
  const times::Wide length = times::Wide{interval.days} * kWindowDayMicros + interval.micros;
  if (length > kMaxWindowMicros || length < -kMaxWindowMicros)
    return Refuse(sqlstate::kInvalidParameter, "the interval " + text::QuoteSqlString(text) + " is longer than 100 years");
  return static_cast<int64_t>(length);
}

}  // namespace tusk::sql::dialect
