#include <algorithm>

#include "sqlgateway/dialect/array_literal.h"
#include "sqlgateway/dialect/expression_kinds.h"
#include "sqlgateway/dialect/format_patterns.h"
#include "sqlgateway/dialect/patterns.h"
#include "sqlgateway/dialect/writer.h"

namespace tusk::sql::dialect {
namespace {

// What a constant says; nothing for other expressions.
std::optional<std::string_view> TextOfConstant(const Node* node) {
  if (node->node_case == PG_QUERY__NODE__NODE_TYPE_CAST) node = node->type_cast->arg;
  if (node->node_case != PG_QUERY__NODE__NODE_A_CONST || node->a_const->val_case != PG_QUERY__A__CONST__VAL_SVAL)
    return std::nullopt;
  return StringOf(node);
}

bool IsIntervalCast(const Node& node) {
  return node.node_case == PG_QUERY__NODE__NODE_TYPE_CAST &&
         SystemNameOf(List(node.type_cast->type_name->n_names, node.type_cast->type_name->names)).name == "interval";
}

}  // namespace

bool Writer::SpecialFunction(const PgQuery__FuncCall& call, std::string_view name) {
  const Nodes arguments = List(call.n_args, call.args);
  if ((name == "extract" || name == "date_part") && arguments.size() == 2) {
    const std::optional<std::string_view> field = TextOfConstant(arguments[0]);
    if (!field) return false;
    // DuckDB's seconds are whole ones. extract() gives exact numbers, and with decimals where there may be some, date_part() double precision.
    const bool seconds = field->starts_with("sec"), fraction = seconds || *field == "epoch" || field->starts_with("milli");
    const std::string type = name == "date_part"            ? "DOUBLE"
                             : !fraction                    ? "DECIMAL(18,0)"
                             : *field == "epoch" || seconds ? "DECIMAL(20,6)"
                                                            : "DECIMAL(18,3)";
    const std::string value = seconds                       ? "date_part('microseconds', $1) / 1000000.0"
                              : field->starts_with("milli") ? "date_part('microseconds', $1) / 1000.0"
                                                            : "date_part(" + QuotedInPattern(*field) + ", $1)";
    return Pattern("CAST(" + value + " AS " + type + ")", {arguments[1]}), true;
  }
  if (name == "num_nulls" || name == "num_nonnulls") {
    *this << "(0";
    for (const Node* argument : arguments)
      Pattern(name == "num_nulls" ? " + CAST($1 IS NULL AS INTEGER)" : " + CAST($1 IS NOT NULL AS INTEGER)", {argument});
    *this << ")";
    return true;
  }
  if (name == "concat" || name == "concat_ws") {
    *this << name << "(";
    ListOf(arguments, [this](const Node& argument) {
      if (IsCondition(argument)) return Pattern("left(CAST($1 AS VARCHAR), 1)", {&argument});
      if (argument.node_case != PG_QUERY__NODE__NODE_COLUMN_REF) return Expression(argument);
      // DuckDB knows the type when it plans, and one half is left.
      Pattern("CASE WHEN typeof($1) = 'BOOLEAN' THEN left(CAST($1 AS VARCHAR), 1) ELSE CAST($1 AS VARCHAR) END", {&argument});
    });
    *this << ")";
    return true;
  }
  if (name == "format") return FormatFunction(call);
  if (name == "to_char") return ToChar(call);
  if (name == "to_date" || name == "to_timestamp") return ToDateOrTimestamp(call, name);
  if (name == "jsonb_set") return JsonSet(call);
  return RegexFunction(call, name);
}

// format('%s is %I', a, b) as concat(a, ' is ', quote_ident(b)).
bool Writer::FormatFunction(const PgQuery__FuncCall& call) {
  const std::optional<std::string_view> format = call.n_args == 0 ? std::nullopt : TextOfConstant(call.args[0]);
  if (!format || call.func_variadic)
    return context_->RefuseFeature("format() needs its pattern written as text; use concat()", call.location), true;
  *this << "concat(";
  std::string literal;
  size_t next = 1;
  for (size_t i = 0; i < format->size(); ++i) {
    if ((*format)[i] != '%') {
      literal += (*format)[i];
      continue;
    }
    ++i;
    size_t digits = i;
    while (digits < format->size() && (*format)[digits] >= '0' && (*format)[digits] <= '9') ++digits;
    if (digits > i && digits - i < 4 && format->substr(digits).starts_with('$')) {  // %2$s
      next = static_cast<size_t>(std::stoi(std::string(format->substr(i, digits - i))));
      i = digits + 1;
    }
    const char kind = i < format->size() ? (*format)[i] : '\0';
    if (kind == '%') {
      literal += '%';
      continue;
    }
    if ((kind != 's' && kind != 'I' && kind != 'L') || next == 0) {
      return context_->RefuseFeature("format() is supported with %s, %I, %L and %%, without widths", call.location), true;
    }
    if (next >= call.n_args)
      return context_->Refuse(sqlstate::kInvalidParameter, "too few arguments for format()", call.location), true;
    *this << Quoted(literal) << ", ";
    literal.clear();
    const Node& argument = *call.args[next];
    *this << (kind == 's' ? "(" : kind == 'I' ? "pgc.quote_ident(" : "pgc.quote_nullable(");
    // Of what names an object the text is the name.
    if (argument.node_case != PG_QUERY__NODE__NODE_TYPE_CAST || !ObjectCast(*argument.type_cast, true)) Expression(argument);
    *this << ")";
    *this << ", ";
    ++next;
  }
  *this << Quoted(literal) << ")";
  return true;
}

bool Writer::ToChar(const PgQuery__FuncCall& call) {
  const std::optional<std::string_view> format = call.n_args == 2 ? TextOfConstant(call.args[1]) : std::nullopt;
  if (!format || IsIntervalCast(*call.args[0])) return false;
  const std::optional<std::string> pattern = IsNumberFormat(*format) ? NumberToChar(*format) : DateToChar(*format);
  if (!pattern) return false;
  *this << "(";
  Pattern(*pattern, {call.args[0]});
  *this << ")";
  return true;
}

bool Writer::ToDateOrTimestamp(const PgQuery__FuncCall& call, std::string_view name) {
  const std::optional<std::string_view> format = call.n_args == 2 ? TextOfConstant(call.args[1]) : std::nullopt;
  const std::optional<std::string> code = format ? DateReadFormat(*format) : std::nullopt;
  if (!code) return false;
  Pattern("CAST(strptime($1, " + QuotedInPattern(*code) + ") AS " + (name == "to_date" ? "DATE)" : "TIMESTAMP WITH TIME ZONE)"),
          {call.args[0]});
  return true;
}

bool Writer::RegexFunction(const PgQuery__FuncCall& call, std::string_view name) {
  const Nodes arguments = List(call.n_args, call.args);
  const std::optional<std::string_view> pattern = arguments.size() > 1 ? TextOfConstant(arguments[1]) : std::nullopt;
  if (name == "substring" && arguments.size() == 2 && pattern) {
    // Of a group, if there is one; NULL where nothing matches.
    const std::string regex = QuotedInPattern(RegexForDuck(*pattern)), group = CountGroups(*pattern) > 0 ? "1" : "0";
    return Pattern(
               "CASE WHEN regexp_matches($1, " + regex + ", 's') THEN regexp_extract($1, " + regex + ", " + group + ", 's') END",
               {arguments[0]}),
           true;
  }
  if (name == "substring" && arguments.size() == 3 && pattern) {
    return context_->RefuseFeature("SUBSTRING(... SIMILAR ...) is not supported; use substring(text from 'regular expression')",
                                   call.location),
           true;
  }
  if (name == "regexp_replace" && pattern && arguments.size() <= 4) {
    const std::optional<std::string_view> replacement = TextOfConstant(arguments[2]);
    const std::optional<std::string_view> flags = arguments.size() == 4 ? TextOfConstant(arguments[3]) : std::string_view{};
    if (!replacement || !flags) return false;
    std::string whole(*replacement);  // \& is the whole match, DuckDB's \0
    for (size_t at = whole.find("\\&"); at != std::string::npos; at = whole.find("\\&", at + 2)) whole[at + 1] = '0';
    return Pattern("regexp_replace($1, " + QuotedInPattern(RegexForDuck(*pattern)) + ", " + QuotedInPattern(whole) + ", " +
                       QuotedInPattern(std::string(*flags) + "s") + ")",
                   {arguments[0]}),
           true;
  }
  if (name != "regexp_match" && name != "regexp_matches") return false;
  const std::optional<std::string_view> flags = arguments.size() == 3 ? TextOfConstant(arguments[2]) : std::string_view{};
  if (!pattern || !flags) {
    context_->RefuseFeature(std::string(name) + "() needs its pattern written as text; use ~ or regexp_replace() for others",
                            call.location);
    return true;
  }
  const std::string regex = QuotedInPattern(RegexForDuck(*pattern));
  std::string options = "s";
  for (const char flag : *flags) options += flag == 'g' ? "" : std::string(1, flag);
  const int groups = CountGroups(*pattern);
  if (name == "regexp_match") {
    std::string texts;
    for (int group = groups > 0 ? 1 : 0; group <= groups; ++group) {
      texts +=
          (texts.empty() ? "" : ", ") + ("regexp_extract($1, " + regex + ", " + std::to_string(group) + ", '" + options + "')");
    }
    return Pattern("CASE WHEN regexp_matches($1, " + regex + ", '" + options + "') THEN [" + texts + "] END", {arguments[0]}),
           true;
  }
  // Each match is a row with the texts of its groups; without "g" only the first.
  std::string texts;
  for (int group = groups > 0 ? 1 : 0; group <= groups; ++group) {
    texts += (texts.empty() ? "" : ", ") +
             ("regexp_extract_all($1, " + regex + ", " + std::to_string(group) + ", '" + options + "')[k_match]");
  }
  const std::string last = flags->find('g') != std::string_view::npos
                               ? "len(regexp_extract_all($1, " + regex + ", 0, '" + options + "'))"
                               : "CAST(regexp_matches($1, " + regex + ", '" + options + "') AS INTEGER)";
  return Pattern("unnest(list_transform(generate_series(1, " + last + "), lambda k_match: [" + texts + "]))", {arguments[0]}),
         true;
}

// jsonb_set(a, '{b,c}', d): each level is put into the one above.
bool Writer::JsonSet(const PgQuery__FuncCall& call) {
  const std::optional<std::string_view> path = call.n_args == 3 ? TextOfConstant(call.args[1]) : std::nullopt;
  const std::optional<ArrayText> keys = path ? ParseArrayText(*path) : std::nullopt;
  constexpr size_t kMaxLevels = 4;  // the document is written once for each
  if (!keys || keys->elements.empty() || keys->elements.size() > kMaxLevels) {
    return context_->RefuseFeature("jsonb_set() is supported with three arguments and a path of up to four keys written as text",
                                   call.location),
           true;
  }
  std::string open, document = "$1";
  for (const ArrayText::Element& key : keys->elements) {
    const std::string name = QuotedInPattern(key.text.value_or(""));
    open += "pgc.jsonb_put(" + document + ", " + name + ", ";
    document = "(" + document + " -> " + name + ")";
  }
  return Pattern(open + "$2" + std::string(keys->elements.size(), ')'), {call.args[0], call.args[2]}), true;
}

}  // namespace tusk::sql::dialect
