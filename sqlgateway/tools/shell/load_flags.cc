#include "sqlgateway/tools/shell/load_flags.h"

#include <algorithm>

#include "common/cli/command_line.h"
#include "common/text/ascii.h"
#include "common/text/qualified_name.h"
#include "common/text/value_format.h"
#include "sqlgateway/values/protocol/reader_hints.h"

namespace tusk::sql::shell {
namespace {

struct ReaderOption {
  // An option without a `value` is true if its flag is given.
  std::string_view name, value, help;

  std::string Flag() const {
    std::string flag = std::string("--").append(name);
    std::ranges::replace(flag, '_', '-');
    return flag;
  }
};

// Options that skip bad rows are missing, because the table is made from all rows or not at all.
constexpr ReaderOption kReaderOptions[] = {
    {"header", "true|false", "Whether the first row holds the column names"},
    {"skip", "N", "The lines before the header, or before the data if there is no header"},
    {"skip_footer", "N", "The lines at the end that are no data"},
    {"skip_empty_rows", "true|false", "Whether a row whose fields are all empty is skipped"},
    {"sheet", "SHEET", "The name or number of a workbook's sheet"},
    {"delimiter", "CHARACTERS", "What stands between the fields"},
    {"quote", "CHARACTER", "What encloses a field; '' for nothing"},
    {"escape", "CHARACTER", "What precedes a quote inside a field"},
    {"comment", "CHARACTER", "Skips lines that begin with this"},
    {"null", "WORD", "The text that stands for NULL, such as NA"},
    {"encoding", "ENCODING", "Any name of `iconv -l`"},
    {"decimal_separator", ".|,", "The decimal mark; the other one separates thousands"},
    {"dates", "dmy|mdy", "The order of day and month in dates such as 01/02/2026"},
    {"dateformat", "FORMAT", "The format of dates, such as %d.%m.%y"},
    {"timestampformat", "FORMAT", "The format of timestamps"},
    {"null_padding", "", "Fields that are missing at the end of a row are NULL"},
    {"all_varchar", "", "Makes all columns text"},
    {"normalize_names", "", "Turns a header such as Unit Price into unit_price"}};

// "in/Sales 2026.05.csv.gz" gives sales_2026_05.
std::string TableNameOfFile(std::string_view path) {
  constexpr size_t kLongestExtension = sizeof(".parquet") - 1;
  std::string stem = text::ToLower(path.substr(path.rfind('/') + 1)), name;
  for (int extensions = 0; extensions < 2; ++extensions) {
    const size_t dot = stem.rfind('.');
    if (dot != stem.npos && dot > 0 && stem.size() - dot <= kLongestExtension && !text::IsDigit(stem[dot + 1])) stem.resize(dot);
  }
  for (const char c : stem) {
    const bool is_kept = (c >= 'a' && c <= 'z') || text::IsDigit(c) || static_cast<unsigned char>(c) >= 0x80;
    if (is_kept || !name.ends_with('_')) name += is_kept ? c : '_';
  }
  const std::string_view trimmed = text::Trim(name, "_");
  return std::string(!trimmed.empty() && text::IsDigit(trimmed[0]) ? "t_" : "").append(trimmed);
}

}  // namespace

std::optional<int> ParseLoadFlags(std::vector<std::string> arguments, LoadFlags* flags) {
  CLI::App app(
      "Makes a new table from a local file. The format, the columns and their types are detected, unless flags state them.",
      kLoadProgram);
  std::string table;
  app.add_option("FILE", flags->file, "CSV, JSON, .xlsx, Parquet, Avro or ORC; - is standard input")->required();
  app.add_option("--table", table, "Default: the file's name in lower case, without its extensions")->type_name("[SCHEMA.]TABLE");
  app.add_option("--columns", flags->columns, "Other names for all columns, in their order")
      ->delimiter(',')
      ->allow_extra_args(false)
      ->type_name("A,B");
  std::vector<std::string> types;
  app.add_option("--type", types, "The type of a column, such as price=numeric(10,2); can be repeated")
      ->allow_extra_args(false)
      ->type_name("COLUMN=TYPE");
  for (const ReaderOption& option : kReaderOptions) {
    const auto set = [flags, &option](const std::string& value) { flags->options.emplace_back(option.name, value); };
    if (option.value.empty()) {
      app.add_flag_callback(
          option.Flag(), [set] { set("true"); }, std::string(option.help));
    } else {
      app.add_option_function<std::string>(option.Flag(), set, std::string(option.help))->type_name(std::string(option.value));
    }
  }
  app.add_flag("--keep-headings", flags->keeps_headings, "Rows that look like units, another header, totals or a note are data");
  app.add_flag("--json", flags->json, "The result as JSON");
  app.add_option("-U,--username", flags->connection.target.user, "Who owns the table; default: your login name")
      ->type_name("USER");
  app.add_option("--conf", flags->connection.conf, "The cluster's configuration; default: the environment variable TUSK_CONF")
      ->type_name("FILE");
  app.add_option("--set", flags->connection.settings, "A setting that overrides the file's: section.key=value")
      ->allow_extra_args(false)
      ->type_name("SETTING");
  app.footer(
      "Examples:\n  tusk load sales.csv\n  tusk load 2026.xlsx --sheet May --table shop.may\n"
      "  tusk load sales.csv --type zip=text --type 'price=numeric(10,2)'\n"
      "To add rows to an existing table, use `tusk ingest load` or COPY.");
  if (const auto code = cli::Parse(app, std::move(arguments))) return code;
  const auto name =
      text::SplitQualifiedName(app.count("--table") > 0 ? table : TableNameOfFile(flags->file), text::UnquotedName::kLowerCase);
  flags->schema = name.schema;
  flags->table = name.table;
  const auto refuse = [](const std::string& message) {
    return cli::Fail(kLoadProgram, InvalidArgument(message)), cli::kExitUsage;
  };
  for (const std::string& choice : types) {
    const size_t equals = choice.rfind('=');
    if (equals == choice.npos || equals == 0 || equals + 1 == choice.size())
      return refuse("--type wants COLUMN=TYPE, such as zip=text, but has " + text::QuoteValue(choice));
    flags->types.emplace_back(choice.substr(0, equals), choice.substr(equals + 1));
  }
  if (name.table.empty()) return refuse("the table needs a name; give one with --table");
  if (name.table.size() > 63) return refuse("a table's name can have at most 63 bytes; give a shorter one with --table");
  if (name.schema.value_or("").starts_with("pg_temp"))
    return refuse("a temporary table would end with this command; choose another schema");
  return std::nullopt;
}

std::string FlagsAskedForBy(std::string_view message) {
  if (message.find(kInferredTypeHint) != message.npos)
    return "--type COLUMN=TYPE, or --all-varchar to load all columns of CSV as text";
  std::string flags;
  for (const ReaderOption& option : kReaderOptions) {
    if (message.find(std::string(" ").append(option.name).append(" = ")) == message.npos) continue;
    flags.append(flags.empty() ? "" : ", ").append(option.Flag()).append(" ").append(option.value);
  }
  if (message.find(kUnknownLayoutHint) == message.npos) return flags;
  return flags + (flags.empty() ? "" : ", or ") +
         "--skip N for the lines above the header, or --skip N --header false --columns A,B,... for all lines above the data";
}

}  // namespace tusk::sql::shell
