#include "ingest/databases/profile/profile.h"

#include <algorithm>

#include "common/base/try.h"
#include "common/text/ascii.h"
#include "common/text/sql_template.h"

namespace tusk::databases {
namespace {

struct ProfileCheck {
  // The query returns the violations.
  std::string kind, name, query;
};

std::string JoinEach(const std::vector<std::string>& parts, const std::string& separator, const std::string& suffix = "") {
  std::string joined;
  for (const std::string& part : parts) joined.append(joined.empty() ? "" : separator).append(part).append(suffix);
  return joined;
}

// Overwrites what stands between double quotes, so that a search finds no punctuation or keyword inside a name.
std::string MaskQuotedNames(std::string sql) {
  bool is_quoted = false;
  for (char& c : sql) {
    if (c == '"') is_quoted = !is_quoted;
    if (is_quoted) c = '"';
  }
  return sql;
}

std::vector<std::string> SplitSqlNames(const std::string& list) {
  const std::string masked = MaskQuotedNames(list);
  std::vector<std::string> names;
  for (size_t begin = 0; begin < list.size();) {
    const size_t end = std::min(masked.find(',', begin), list.size());
    names.emplace_back(text::Trim(std::string_view(list).substr(begin, end - begin)));
    begin = end + 1;
  }
  return names;
}

// Splits "(a, b) REFERENCES t (x, y) ...", in which the first parentheses are optional.
Result<ProfileCheck> ReferenceCheck(const std::string& from, const std::string& reference) {
  constexpr std::string_view kWord = " references ";
  const std::string masked = text::ToLower(MaskQuotedNames(reference));
  const size_t word = masked.find(kWord), open = masked.find('(', word), close = masked.find(')', open);
  if (close == reference.npos) return InvalidArgument("--foreign-key wants 'COLUMNS REFERENCES TABLE (COLUMNS)'");
  const auto ours = SplitSqlNames(std::string(text::Trim(std::string_view(reference).substr(0, word), " ()")));
  const auto theirs = SplitSqlNames(reference.substr(open + 1, close - open - 1));
  if (ours.empty() || ours.size() != theirs.size()) return InvalidArgument("--foreign-key needs as many columns on both sides");
  const std::string parent(text::Trim(reference.substr(word + kWord.size(), open - word - kWord.size())));
  std::vector<std::string> matches;
  matches.reserve(ours.size());
  for (size_t i = 0; i < ours.size(); ++i) matches.push_back("parent." + theirs[i] + " = child." + ours[i]);
  return ProfileCheck{"references", JoinEach(ours, ", ") + " references " + parent + " (" + JoinEach(theirs, ", ") + ")",
                      "SELECT * FROM (SELECT * FROM " + from + ") child WHERE " + JoinEach(ours, " AND ", " IS NOT NULL") +
                          " AND NOT EXISTS (SELECT 1 FROM " + parent + " parent WHERE " + JoinEach(matches, " AND ") + ")"};
}

// Tusk records keys and foreign keys without enforcing them, so they are checked without being asked for.
Status AddDeclaredKeys(Connection& gateway, ProfileRequest& request) {
  TUSK_ASSIGN(const QueryResult declared,
              gateway.Query(FormatSql("SELECT contype, pg_get_constraintdef(oid) FROM pg_constraint WHERE contype IN ('p', 'u', "
                                      "'f') AND conrelid = to_regclass({}) ORDER BY contype, conname",
                                      SqlString(request.table))));
  for (const auto& row : declared.rows) {
    const std::string definition = row[1].value_or("");
    const size_t open = definition.find('(');
    if (row[0] == "f") {
      request.references.push_back(definition.substr(open));
    } else {
      (row[0] == "p" ? request.keys : request.unique).push_back(definition.substr(open + 1, definition.rfind(')') - open - 1));
    }
  }
  return OkStatus();
}

Result<std::vector<ProfileCheck>> PlanChecks(const ProfileRequest& request, const std::string& from) {
  std::vector<ProfileCheck> checks;
  const auto add = [&](ProfileCheck check) {
    if (std::ranges::count(checks, check.name, &ProfileCheck::name) == 0) checks.push_back(std::move(check));
  };
  for (const auto* lists : {&request.keys, &request.unique}) {
    for (const std::string& list : *lists) {
      const auto columns = SplitSqlNames(list);
      const std::string key = JoinEach(columns, ", ");
      add({"unique", "unique (" + key + ")",
           "SELECT " + key + ", count(*) AS occurrences FROM " + from + " WHERE " + JoinEach(columns, " AND ", " IS NOT NULL") +
               " GROUP BY " + key + " HAVING count(*) > 1"});
    }
  }
  for (const auto* lists : {&request.keys, &request.not_null}) {
    for (const std::string& list : *lists)
      for (const std::string& column : SplitSqlNames(list))
        add({"not_null", column + " is not NULL", "SELECT * FROM " + from + " WHERE " + column + " IS NULL"});
  }
  for (const std::string& reference : request.references) {
    TUSK_ASSIGN(ProfileCheck check, ReferenceCheck(from, reference));
    add(std::move(check));
  }
  for (const std::string& rule : request.rules) add({"rule", rule, "SELECT * FROM " + from + " WHERE NOT (" + rule + "\n)"});
  return checks;
}

Result<CheckResult> RunProfileCheck(Connection& gateway, const ProfileCheck& check, int examples) {
  const std::string from = "(" + check.query + ") violations";
  TUSK_ASSIGN(const std::string count, gateway.Value("SELECT count(*) FROM " + from));
  CheckResult result{.kind = check.kind, .name = check.name, .violations = std::stoull(count)};
  if (result.violations == 0 || examples == 0) return result;
  TUSK_ASSIGN(QueryResult rows, gateway.Query("SELECT * FROM " + from + " ORDER BY 1 LIMIT " + std::to_string(examples)));
  result.example_columns = std::move(rows.names);
  result.examples = std::move(rows.rows);
  return result;
}

// Returns five aggregates: the values that are not NULL, the distinct ones, the blank ones, the least and the greatest.
std::string ColumnAggregates(const Column& column) {
  const Sql name = SqlName(column.name);
  const std::string base = column.source_type.ends_with("]") ? "" : BaseType(column.source_type);
  const bool is_text = base == "text" || base == "bpchar" || base.starts_with("character");
  std::string range = "NULL, NULL";
  if (base == "boolean") {
    range = FormatSql("bool_and({}), bool_or({})", name, name);
  } else if (is_text || IsIntegerType(base) || base == "numeric" || base == "real" || base == "double precision" ||
             base == "date" || base == "interval" || base.ends_with(" time zone")) {
    range = FormatSql("min({}), max({})", name, name);
  }
  return FormatSql("count({}), count(DISTINCT {}), {}, {}", name, name,
                   RawSql(is_text ? FormatSql("count(*) FILTER (WHERE btrim({}) = '')", name) : "NULL"), RawSql(range));
}

Status MeasureColumns(Connection& gateway, const std::string& from, Profile& profile) {
  // Each count of distinct values needs a hash table, so a wide table is measured in several passes.
  constexpr size_t kColumnsPerPass = 32, kAggregates = 5;
  TUSK_ASSIGN(const std::vector<Column> columns, gateway.DescribeColumns(from));
  for (size_t first = 0; first < columns.size(); first += kColumnsPerPass) {
    const auto pass = std::span(columns).subspan(first, std::min(kColumnsPerPass, columns.size() - first));
    std::string list = "count(*)";
    for (const Column& column : pass) list += ", " + ColumnAggregates(column);
    TUSK_ASSIGN(const QueryResult measured, gateway.Query("SELECT " + list + " FROM " + from));
    const auto& values = measured.rows.at(0);
    const auto number = [&](size_t at) { return uint64_t{std::stoull(values[at].value_or("0"))}; };
    profile.rows = number(0);
    for (size_t i = 0, at = 1; i < pass.size(); ++i, at += kAggregates) {
      profile.columns.push_back({.name = pass[i].name,
                                 .type = pass[i].source_type,
                                 .nulls = profile.rows - number(at),
                                 .distinct = number(at + 1),
                                 .min = values[at + 3],
                                 .max = values[at + 4],
                                 .blanks = values[at + 2] ? std::optional(number(at + 2)) : std::nullopt});
    }
  }
  return OkStatus();
}

}  // namespace

Result<Profile> TakeProfile(Connection& gateway, const ProfileRequest& request) {
  TUSK_TRY(gateway.Execute("BEGIN ISOLATION LEVEL REPEATABLE READ READ ONLY"));
  const bool is_path = request.table.starts_with('/') || request.table.starts_with("dfs:");
  std::string source = request.table;
  if (is_path) source = text::QuoteSqlString((request.table.starts_with('/') ? "dfs://" : "") + request.table);
  if (request.table.empty()) source = "(" + std::string(text::Trim(request.query, " \t\r\n;")) + "\n) query";
  const std::string from = "(SELECT * FROM " + source + (request.where.empty() ? "" : " WHERE " + request.where) + "\n) profiled";

  Profile profile{.source = request.table.empty() ? "query" : request.table};
  ProfileRequest whole = request;
  TUSK_TRY(MeasureColumns(gateway, request.columns.empty() ? from : "(SELECT " + request.columns + " FROM " + from + ") chosen",
                          profile));
  if (!request.table.empty() && !is_path) TUSK_TRY(AddDeclaredKeys(gateway, whole));
  TUSK_ASSIGN(const auto checks, PlanChecks(whole, from));
  for (const ProfileCheck& check : checks) {
    auto result = RunProfileCheck(gateway, check, request.examples);
    TUSK_TRY(result.status().WithContext("cannot check " + check.name));
    profile.checks.push_back(std::move(*result));
  }
  return profile;
}

}  // namespace tusk::databases
