#include "sqlgateway/values/protocol/copy_format.h"

#include <algorithm>
#include <map>
#include <optional>

#include "common/base/try.h"
#include "common/text/ascii.h"
#include "sqlgateway/values/protocol/sql_error.h"

namespace tusk::sql {
namespace {

using CopyOptionMap = std::map<std::string_view, std::string_view>;

Result<CopyOptionMap> IndexCopyOptions(const CopyOptions& options) {
  constexpr std::string_view kKnown[] = {"format", "freeze",      "delimiter",      "null",       "header",   "quote",
                                         "escape", "force_quote", "force_not_null", "force_null", "encoding", "escape_formulas"};
  CopyOptionMap given;
  for (const auto& [name, value] : options) {
    if (std::ranges::count(kKnown, name) == 0) return Refuse(sqlstate::kSyntaxError, "option \"" + name + "\" not recognized");
    if (!given.emplace(name, value).second)
      return Refuse(sqlstate::kSyntaxError, "conflicting or redundant options", "Give \"" + name + "\" only once.");
  }
  return given;
}

std::optional<bool> CopyBoolean(std::string_view value) {
  const std::string word = text::ToLower(value);
  if (word == "true" || word == "on" || word == "1" || word == "t") return true;
  if (word == "false" || word == "off" || word == "0" || word == "f") return false;
  return std::nullopt;
}

Status ReadCopyKind(const CopyOptionMap& given, CopyFormat* format) {
  const std::string kind(given.contains("format") ? given.at("format") : "text");
  if (kind == "csv") {
    *format = {.kind = CopyFormat::Kind::kCsv, .delimiter = ',', .null = ""};
  } else if (kind == "binary") {
    format->kind = CopyFormat::Kind::kBinary;
  } else if (kind == "parquet" || kind == "json") {
    return Refuse(sqlstate::kNotSupported, "COPY format \"" + kind + "\" is available only for files in the DFS",
                  "STDIN and STDOUT have the formats text, csv and binary.");
  } else if (kind != "text") {
    return Refuse(sqlstate::kInvalidParameter, "COPY format \"" + kind + "\" not recognized");
  }
  for (const std::string name : {"delimiter", "null"}) {
    if (kind == "binary" && given.contains(name))
      return Refuse(sqlstate::kSyntaxError, "cannot specify " + text::ToUpper(name) + " in BINARY mode");
  }
  for (std::string name : {"quote", "escape", "force_quote", "force_not_null", "force_null", "escape_formulas"}) {
    if (kind == "csv" || !given.contains(name)) continue;
    std::ranges::replace(name, '_', ' ');
    return Refuse(sqlstate::kNotSupported, "COPY " + name + " available only in CSV mode");
  }
  return OkStatus();
}

Status ReadCopyHeader(std::string_view value, bool is_copy_from, CopyFormat* format) {
  if (text::EqualsIgnoreCase(value, "match")) {
    if (!is_copy_from) return Refuse(sqlstate::kNotSupported, "cannot use \"" + std::string(value) + "\" with HEADER in COPY TO");
    format->header = CopyFormat::Header::kMatch;
  } else if (const auto present = CopyBoolean(value)) {
    format->header = *present ? CopyFormat::Header::kPresent : CopyFormat::Header::kNone;
  } else {
    return Refuse(sqlstate::kSyntaxError, "header requires a Boolean value or \"match\"");
  }
  if (format->kind == CopyFormat::Kind::kBinary && format->header != CopyFormat::Header::kNone)
    return Refuse(sqlstate::kNotSupported, "cannot specify HEADER in BINARY mode");
  return OkStatus();
}

Status ReadCopyCharacter(const CopyOptionMap& given, const std::string& name, char* character) {
  if (!given.contains(name)) return OkStatus();
  if (given.at(name).size() != 1) return Refuse(sqlstate::kNotSupported, "COPY " + name + " must be a single one-byte character");
  *character = given.at(name)[0];
  if (*character == '\n' || *character == '\r')
    return Refuse(sqlstate::kInvalidParameter, "COPY " + name + " cannot be newline or carriage return");
  return OkStatus();
}

// Refuses marks with which the data could not be read unambiguously.
Status CheckCopyMarks(const CopyFormat& format) {
  const bool is_csv = format.kind == CopyFormat::Kind::kCsv;
  if (format.null.find_first_of("\r\n") != std::string::npos)
    return Refuse(sqlstate::kInvalidParameter, "COPY null representation cannot use newline or carriage return");
  const char delimiter = format.delimiter;
  if (!is_csv && (delimiter == '\\' || delimiter == '.' || text::IsDigit(delimiter) || (delimiter >= 'a' && delimiter <= 'z')))
    return Refuse(sqlstate::kInvalidParameter, std::string("COPY delimiter cannot be \"") + delimiter + "\"");
  if (is_csv && delimiter == format.quote)
    return Refuse(sqlstate::kInvalidParameter, "COPY delimiter and quote must be different");
  if (format.null.find(delimiter) != std::string::npos)
    return Refuse(sqlstate::kNotSupported, "COPY delimiter must not appear in the NULL specification");
  if (is_csv && format.null.find(format.quote) != std::string::npos)
    return Refuse(sqlstate::kNotSupported, "CSV quote character must not appear in the NULL specification");
  return OkStatus();
}

// Sets `flag` in the columns that the option lists.
Status MarkCopyColumns(const std::string& option, std::string_view list, bool CopyColumn::*flag,
                       const std::vector<std::string>& other_columns, std::vector<CopyColumn>* columns) {
  if (list == "*" && flag == &CopyColumn::force_quote) {
    for (CopyColumn& column : *columns) column.force_quote = true;
    return OkStatus();
  }
  for (size_t begin = 0; begin <= list.size();) {
    const std::string name(list.substr(begin, list.find('\n', begin) - begin));
    begin += name.size() + 1;
    const auto column = std::ranges::find(*columns, name, &CopyColumn::name);
    if (column != columns->end()) {
      if (std::exchange((*column).*flag, true))
        return Refuse(sqlstate::kDuplicateColumn, "column \"" + name + "\" specified more than once");
    } else if (std::ranges::count(other_columns, name) > 0) {
      return Refuse("42P10", text::ToUpper(option) + " column \"" + name + "\" not referenced by COPY");
    } else if (name == "*" || name == "true") {
      return Refuse(sqlstate::kInvalidParameter, "argument to option \"" + option + "\" must be a list of column names");
    } else {
      return Refuse(sqlstate::kUndefinedColumn, "column \"" + name + "\" does not exist");
    }
  }
  return OkStatus();
}

}  // namespace

Result<CopyFormat> ParseCopyOptions(const CopyOptions& options, bool is_copy_from, const std::vector<std::string>& columns,
                                    const std::vector<std::string>& other_columns) {
  TUSK_ASSIGN(const CopyOptionMap given, IndexCopyOptions(options));
  CopyFormat format;
  TUSK_TRY(ReadCopyKind(given, &format));
  if (given.contains("header")) TUSK_TRY(ReadCopyHeader(given.at("header"), is_copy_from, &format));
  TUSK_TRY(ReadCopyCharacter(given, "delimiter", &format.delimiter));
  TUSK_TRY(ReadCopyCharacter(given, "quote", &format.quote));
  format.escape = format.quote;
  TUSK_TRY(ReadCopyCharacter(given, "escape", &format.escape));
  if (given.contains("null")) format.null = given.at("null");
  TUSK_TRY(CheckCopyMarks(format));
  if (given.contains("encoding")) {
    TUSK_ASSIGN(format.encoding, ClientEncoding::Find(given.at("encoding")));
    if (format.encoding && format.kind == CopyFormat::Kind::kBinary)
      return Refuse(sqlstate::kNotSupported, "cannot specify an ENCODING other than UTF8 in BINARY mode");
  }
  if (given.contains("freeze")) {
    const auto freeze = CopyBoolean(given.at("freeze"));
    if (!freeze) return Refuse(sqlstate::kSyntaxError, "freeze requires a Boolean value");
    if (*freeze && !is_copy_from) return Refuse(sqlstate::kNotSupported, "COPY freeze only available using COPY FROM");
    format.freeze = *freeze;
  }
  if (given.contains("escape_formulas")) {
    const auto escapes = CopyBoolean(given.at("escape_formulas"));
    if (!escapes) return Refuse(sqlstate::kSyntaxError, "escape_formulas requires a Boolean value");
    if (*escapes && is_copy_from) return Refuse(sqlstate::kNotSupported, "COPY escape_formulas only available using COPY TO");
    format.escape_formulas = *escapes;
  }
  for (const std::string& name : columns) format.columns.push_back({.name = name});
  const std::pair<std::string, bool CopyColumn::*> lists[] = {{"force_quote", &CopyColumn::force_quote},
                                                              {"force_not_null", &CopyColumn::force_not_null},
                                                              {"force_null", &CopyColumn::force_null}};
  for (const auto& [option, flag] : lists) {
    if (!given.contains(option)) continue;
    if (is_copy_from == (flag == &CopyColumn::force_quote)) {
      std::string words = option;
      std::ranges::replace(words, '_', ' ');
      return Refuse(sqlstate::kNotSupported, "COPY " + words + " only available using COPY " + (is_copy_from ? "TO" : "FROM"));
    }
    TUSK_TRY(MarkCopyColumns(option, given.at(option), flag, other_columns, &format.columns));
  }
  return format;
}

}  // namespace tusk::sql
