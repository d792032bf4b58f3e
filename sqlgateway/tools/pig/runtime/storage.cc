#include "sqlgateway/tools/pig/runtime/storage.h"

#include <algorithm>
#include <charconv>
#include <cstring>
#include <sstream>

#include "common/base/json_text.h"
#include "common/base/try.h"
#include "common/text/ascii.h"

namespace tusk::sql::pig {
namespace {

std::string_view StorageClassOf(std::string_view name) {
  for (const std::string_view package : {"org.apache.pig.builtin.", "org.apache.pig.piggybank.storage.",
                                         "org.apache.hive.hcatalog.pig.", "org.apache.hcatalog.pig."}) {
    if (name.starts_with(package)) return name.substr(package.size());
  }
  return name.empty() ? "PigStorage" : name;
}

Status BadStorageArgument(const syntax::Function& function, const std::string& argument, std::string_view expected) {
  return ErrorAt(function.at, function.name + " cannot take '" + argument + "'; it expects " + std::string(expected));
}

Result<char> ParseFieldDelimiter(const syntax::Function& function) {
  const std::string& given = function.arguments[0];
  if (given == "\\t") return '\t';
  unsigned code = given.size() == 1 ? static_cast<uint8_t>(given[0]) : 0x100;
  if (given.starts_with("\\x") || given.starts_with("\\u")) {
    // Pig reads the digits after \u as a decimal number, unless the script's parser has already replaced them.
    const char* const end = given.data() + given.size();
    if (std::from_chars(given.data() + 2, end, code, given[1] == 'x' ? 16 : 10).ptr != end) code = 0x100;
  }
  if (code >= 0x80) return BadStorageArgument(function, given, "one ASCII character as the delimiter");
  return static_cast<char>(code);
}

Status ParsePigStorageOptions(const syntax::Function& function, Storage* storage) {
  std::istringstream words(function.arguments[1]);
  for (std::string word; words >> word;) {
    const std::string option = word.starts_with("--") ? word.substr(1) : word;
    if (option == "-schema") {
      storage->has_schema_file = true;
    } else if (option == "-noschema") {
      storage->ignores_schema_file = true;
    } else if (option == "-tagFile" || option == "-tagsource") {
      storage->tag = Storage::Tag::kFile;
    } else if (option == "-tagPath") {
      if (storage->tag == Storage::Tag::kNone) storage->tag = Storage::Tag::kPath;
    } else if (std::string value; option == "-overwrite" && words >> value) {
      storage->overwrites = text::EqualsIgnoreCase(value, "true");
    } else {
      return BadStorageArgument(function, word, "-schema, -noschema, -tagFile, -tagPath or -overwrite true");
    }
  }
  return OkStatus();
}

Status ParseExcelOptions(const syntax::Function& function, bool stores, Storage* storage) {
  static const std::vector<std::vector<std::string>> kChoices = {
      {"NO_MULTILINE", "YES_MULTILINE"},
      {"NOCHANGE", "UNIX", "WINDOWS"},
      {"DEFAULT", "SKIP_INPUT_HEADER", "WRITE_OUTPUT_HEADER", "READ_INPUT_HEADER", "SKIP_OUTPUT_HEADER"}};
  size_t chosen[3] = {0, 0, 0};
  for (size_t i = 1; i < function.arguments.size(); ++i) {
    const auto& choices = kChoices[i - 1];
    std::string expected;
    for (const std::string& choice : choices) expected += (expected.empty() ? "one of " : ", ") + choice;
    const auto found =
        std::ranges::find_if(choices, [&](const auto& each) { return text::EqualsIgnoreCase(each, function.arguments[i]); });
    if (found == choices.end()) return BadStorageArgument(function, function.arguments[i], expected);
    chosen[i - 1] = static_cast<size_t>(found - choices.begin());
  }
  storage->is_multiline = chosen[0] == 1;
  storage->converts_line_ends = chosen[1] != 0;
  storage->ends_with_crlf = chosen[1] == 2;
  storage->has_header = chosen[2] == (stores ? 2 : 1);
  return OkStatus();
}

Result<Storage> ParseStorage(const syntax::Function& function, bool stores) {
  struct Known {
    std::string_view name;
    StorageFormat format;
    size_t max_arguments;
    bool loads, stores;
  };
  using enum StorageFormat;
  constexpr Known kKnown[] = {{"PigStorage", kDelimited, 2, true, true}, {"PigStreaming", kDelimited, 1, true, true},
                              {"TextLoader", kLines, 0, true, false},    {"CSVExcelStorage", kCsv, 4, true, true},
                              {"CSVLoader", kCsv, 0, true, false},       {"JsonLoader", kJson, 1, true, false},
                              {"JsonStorage", kJson, 0, false, true},    {"HCatLoader", kTable, 0, true, false},
                              {"HCatStorer", kTable, 1, false, true},    {"PigDump", kTuples, 0, false, true}};
  const Known* known = nullptr;
  std::string names;
  for (const Known& each : kKnown) {
    if (!(stores ? each.stores : each.loads)) continue;
    if (each.name == StorageClassOf(function.name)) known = &each;
    names += (names.empty() ? "" : ", ") + std::string(each.name);
  }
  if (known == nullptr) {
    return ErrorAt(function.at,
                   std::string(stores ? "the storer " : "the loader ") + function.name +
                       " is not supported, because Tusk runs no Java classes; use one of " + names,
                   Code::kUnimplemented);
  }
  const std::vector<std::string>& arguments = function.arguments;
  if (arguments.size() > known->max_arguments)
    return BadStorageArgument(function, arguments[known->max_arguments],
                              std::to_string(known->max_arguments) + " arguments at most");
  Storage storage{.format = known->format, .delimiter = known->format == kCsv || known->format == kTable ? ',' : '\t'};
  storage.has_schema_file = storage.format == kJson && arguments.empty();
  storage.drops_empty_end = known->name == "CSVLoader";
  if (arguments.empty()) return storage;
  if (storage.format == kJson || storage.format == kTable) {
    storage.argument = arguments[0];
    return storage;
  }
  TUSK_ASSIGN(storage.delimiter, ParseFieldDelimiter(function));
  if (storage.format == kCsv) TUSK_TRY(ParseExcelOptions(function, stores, &storage));
  if (storage.format == kDelimited && arguments.size() > 1) TUSK_TRY(ParsePigStorageOptions(function, &storage));
  return storage;
}

void PutSchemaFields(const Schema& schema, ByteWriter& out) {
  out.Number(schema.size());
  for (const Field& field : schema) {
    out.Text(field.name);
    out.Number(static_cast<uint64_t>(field.type));
    PutSchemaFields(field.children, out);
  }
}

Schema TakeSchemaFields(ByteReader& in) {
  Schema schema;
  for (uint64_t left = in.Number(); left > 0 && in.ok(); --left) {
    Field& field = schema.emplace_back();
    field.name = in.Text();
    field.type = static_cast<TypeKind>(in.Number());
    field.children = TakeSchemaFields(in);
  }
  return schema;
}

constexpr bool Storage::*kSentStorageFlags[] = {&Storage::is_multiline, &Storage::has_header, &Storage::drops_empty_end,
                                                &Storage::ends_with_crlf, &Storage::converts_line_ends};

}  // namespace

Result<Storage> ParseLoader(const syntax::Function& function) { return ParseStorage(function, false); }
Result<Storage> ParseStorer(const syntax::Function& function) { return ParseStorage(function, true); }

void PutStorage(const Storage& storage, const Schema& schema, ByteWriter& out) {
  out.Number(static_cast<uint64_t>(storage.format));
  out.Number(static_cast<uint8_t>(storage.delimiter));
  out.Number(static_cast<uint64_t>(storage.tag));
  for (const auto flag : kSentStorageFlags) out.Number(storage.*flag ? 1 : 0);
  PutSchemaFields(schema, out);
}

void TakeStorage(ByteReader& in, Storage* storage, Schema* schema) {
  storage->format = static_cast<StorageFormat>(in.Number());
  storage->delimiter = static_cast<char>(in.Number());
  storage->tag = static_cast<Storage::Tag>(in.Number());
  for (const auto flag : kSentStorageFlags) storage->*flag = in.Number() != 0;
  *schema = TakeSchemaFields(in);
}

void SplitDelimited(std::string_view line, char delimiter, size_t limit, std::vector<std::string_view>* fields) {
  for (; limit > 0; --limit) {
    const size_t end = line.find(delimiter);
    fields->push_back(end == 0 || line.empty() ? std::string_view() : line.substr(0, end));
    if (end == line.npos) return;
    line.remove_prefix(end + 1);
  }
}

// Source: Piggybank's CSVExcelStorage, which also accepts quotes in the middle of a field.
bool SplitCsv(std::string_view record, char delimiter, std::string* buffer, std::vector<std::string_view>* fields) {
  buffer->resize(record.size());
  char *begin = buffer->data(), *end = begin;
  bool is_quoted = false, is_closed = false;
  for (size_t i = 0; i < record.size(); ++i) {
    const char c = record[i];
    if (c == delimiter && (!is_quoted || is_closed)) {
      fields->emplace_back(begin, end);
      begin = end;
      is_quoted = is_closed = false;
    } else if (c != '"') {
      *end++ = c;
    } else if (i + 1 < record.size() && record[i + 1] == '"' && (is_quoted || end > begin)) {
      *end++ = record[++i];
    } else if (!is_quoted) {
      is_quoted = true;
    } else {
      if (is_closed) *end++ = c;
      is_closed = !is_closed;
    }
  }
  fields->emplace_back(begin, end);
  return !is_quoted || is_closed;
}

std::vector<std::string> SplitLocations(std::string_view locations) {
  std::vector<std::string> parts(1);
  int depth = 0;
  for (const char c : locations) {
    depth += c == '{' ? 1 : c == '}' ? -1 : 0;
    if (c == ',' && depth <= 0) {
      parts.emplace_back();
    } else if (c != ' ' || !parts.back().empty()) {
      parts.back() += c;
    }
  }
  return parts;
}

}  // namespace tusk::sql::pig
