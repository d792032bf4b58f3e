#include "ingest/databases/profile/report.h"

#include <algorithm>

#include "common/base/json_text.h"
#include "common/base/json_writer.h"
#include "common/text/ascii.h"
#include "ingest/databases/export/text_table.h"

namespace tusk::databases {
namespace {

// Quotes a value if it could be misread or break the line, and shortens a long one.
std::string ShownValue(std::string_view value) {
  constexpr size_t kShownBytes = 36;
  size_t end = std::min(value.size(), kShownBytes);
  while (end > 0 && end < value.size() && (value[end] & 0xC0) == 0x80) --end;
  const std::string_view shown = value.substr(0, end);
  const bool is_plain = !value.empty() && value != "NULL" && text::TrimSpaces(value) == value &&
                        std::ranges::none_of(shown, [](unsigned char c) { return c < ' ' || c == 0x7F || c == ','; });
  return (is_plain ? std::string(shown) : QuoteJson(shown)) + (end < value.size() ? "..." : "");
}

std::string Counted(uint64_t count, const std::string& noun) {
  return std::to_string(count) + " " + noun + (count == 1 ? "" : "s");
}

std::string CheckText(const CheckResult& check) {
  std::string lines = (check.violations == 0 ? "ok      " : "FAILED  ") + check.name;
  if (check.violations > 0) lines += ": " + Counted(check.violations, check.kind == "unique" ? "repeated key" : "row");
  for (const auto& example : check.examples) {
    for (size_t i = 0; i < example.size(); ++i) {
      const std::optional<std::string>& value = example[i];
      lines += (i == 0 ? "\n          " : ", ") + check.example_columns[i] + "=" + (value ? ShownValue(*value) : "NULL");
    }
  }
  return lines + "\n";
}

void AddOrNull(JsonWriter& json, std::string_view key, const auto& value) {
  if (value) return json.Add(key, *value);
  json.Add(key, kJsonNull);
}

}  // namespace

bool Profile::has_violations() const {
  return std::ranges::any_of(checks, [](const CheckResult& check) { return check.violations > 0; });
}

std::string ProfileText(const Profile& profile) {
  std::vector<std::vector<std::string>> table{{"COLUMN", "TYPE", "NULLS", "BLANKS", "DISTINCT", "MIN", "MAX"}};
  for (const ColumnProfile& column : profile.columns) {
    table.push_back({column.name, column.type, std::to_string(column.nulls), column.blanks ? std::to_string(*column.blanks) : "",
                     std::to_string(column.distinct), column.min ? ShownValue(*column.min) : "",
                     column.max ? ShownValue(*column.max) : ""});
  }
  std::string output = profile.source + ": " + Counted(profile.rows, "row") + "\n\n";
  for (const std::string& line : AlignColumns(table, "  ")) output += line.substr(0, line.find_last_not_of(' ') + 1) + "\n";
  if (!profile.checks.empty()) output += "\n";
  for (const CheckResult& check : profile.checks) output += CheckText(check);
  return output;
}

std::string ProfileJson(const Profile& profile) {
  std::string output;
  JsonWriter json(&output);
  json.Object([&] {
    json.Add("source", profile.source, "rows", profile.rows, "ok", !profile.has_violations());
    json.Array("columns", profile.columns, [&](const ColumnProfile& column) {
      json.Object([&] {
        json.Add("name", column.name, "type", column.type, "nulls", column.nulls, "distinct", column.distinct);
        AddOrNull(json, "blanks", column.blanks);
        AddOrNull(json, "min", column.min);
        AddOrNull(json, "max", column.max);
      });
    });
    json.Array("checks", profile.checks, [&](const CheckResult& check) {
      json.Object([&] {
        json.Add("kind", check.kind, "name", check.name, "violations", check.violations);
        json.Array("examples", check.examples, [&](const auto& example) {
          json.Object([&] {
            for (size_t i = 0; i < example.size(); ++i) AddOrNull(json, check.example_columns[i], example[i]);
          });
        });
      });
    });
  });
  return output + "\n";
}

}  // namespace tusk::databases
