#include "sqlgateway/language/analyzer/sequence_calls.h"

#include <algorithm>
#include <set>
#include <string>

namespace tusk::sql::analyzer {
namespace {

// Returns the offsets of the arguments of each call. Defaults of serial columns call the function under its second name.
std::vector<size_t> SequenceCallsIn(std::string_view sql, const std::string& function) {
  std::vector<size_t> offsets;
  for (const std::string& start : {"pgc." + function + "(", "tusk_" + function + "("}) {
    for (size_t at = sql.find(start); at != sql.npos; at = sql.find(start, at + 1)) offsets.push_back(at + start.size());
  }
  return offsets;
}

std::string TakeStringLiteral(std::string_view* sql) {
  const size_t begin = sql->find('\'') + 1, end = sql->find('\'', begin);
  if (end == std::string_view::npos) return {};
  std::string content(sql->substr(begin, end - begin));
  sql->remove_prefix(end + 1);
  return content;
}

// The names have no schema and no quotes, and are in lower case. One that is computed is empty.
std::set<std::string> SequencesPassedTo(std::string_view sql, const std::string& function) {
  std::set<std::string> names;
  for (const size_t offset : SequenceCallsIn(sql, function)) {
    std::string_view argument = sql.substr(offset);
    while (argument.starts_with("CAST(") || argument.starts_with('(')) argument.remove_prefix(argument.find('(') + 1);
    const bool is_of_column = argument.starts_with("pgc.pg_get_serial_sequence(");
    if (!is_of_column && !argument.starts_with('\'')) {
      names.emplace();
      continue;
    }
    std::string written = TakeStringLiteral(&argument), name;
    if (is_of_column) written += "_" + TakeStringLiteral(&argument) + "_seq";
    for (const char c : written) {
      if (c == '.') name.clear();
      if (c != '.' && c != '"') name += c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c;
    }
    names.insert(std::move(name));
  }
  return names;
}

}  // namespace

bool ReadsLastNumber(std::string_view sql) {
  return !SequenceCallsIn(sql, "currval").empty() || !SequenceCallsIn(sql, "lastval").empty();
}

Status CheckSequenceCalls(const Scope& scope, std::string_view advancing, std::string_view reading) {
  if (!ReadsLastNumber(reading) || SequenceCallsIn(advancing, "nextval").empty()) return OkStatus();
  const std::set<std::string> advanced = SequencesPassedTo(advancing, "nextval");
  const std::set<std::string> read = SequencesPassedTo(reading, "currval");
  const auto is_advanced = [&](const std::string& name) { return !name.empty() && advanced.contains(name); };
  if (SequenceCallsIn(reading, "lastval").empty() && std::ranges::none_of(read, is_advanced)) {
    if (advanced.contains("") || read.contains(""))
      Warn(scope, "currval may return the number of another row, if nextval advances its sequence",
           "Name both sequences with literals.");
    return OkStatus();
  }
  return Unsupported(scope, "currval and lastval cannot follow a nextval of the same statement row by row", -1,
                     "Call nextval in a subquery and use its column twice, or read the numbers with RETURNING.");
}

}  // namespace tusk::sql::analyzer
