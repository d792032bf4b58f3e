#include "ingest/databases/export/export_options.h"

#include "common/base/try.h"
#include "common/text/ascii.h"
#include "common/text/sql_template.h"
#include "ingest/databases/sqoop/hive_table_name.h"

namespace tusk::databases {
namespace {

constexpr Flag kExportFlags[] = {
    {"table", "NAME", "The table of the database that gets the rows"},
    {"export-dir", "PATH", "A directory or file of text, Parquet, Avro or ORC"},
    {"hcatalog-table", "NAME", "A table or view of Tusk instead"},
    {"hcatalog-database", "NAME", "Its schema"},
    {"hcatalog-partition-keys", "A,B", "Only the rows in which these columns ..."},
    {"hcatalog-partition-values", "X,Y", "... have these values"},
    {"columns", "A,B", "The columns to write, in the order of a text file's fields"},
    {"update-key", "A,B", "Updates the rows that have the same values in these columns"},
    {"update-mode", "MODE", "updateonly, the default, or allowinsert"},
    {"staging-table", "NAME", "Must be empty; the export is one transaction with or without it"},
    {"clear-staging-table", "", "Deletes the staging table's rows first"},
    {"num-mappers", "N", "Or -m: the most connections; an export uses one"},
    {"validate", "", "Compares the numbers of rows, as every export does"},
    {"input-fields-terminated-by", "CHAR", "These describe the text files, and take precedence over the flags without input-"},
    {"input-lines-terminated-by", "CHAR", ""},
    {"input-enclosed-by", "CHAR", ""},
    {"input-optionally-enclosed-by", "CHAR", ""},
    {"input-escaped-by", "CHAR", ""},
    {"input-null-string", "TEXT", ""},
    {"input-null-non-string", "TEXT", ""},
};

Status ChooseWriteMode(const Flags& flags, WriteTarget& target) {
  const std::string mode = flags.Get("update-mode", "updateonly");
  if (mode != "updateonly" && mode != "allowinsert") return InvalidArgument("--update-mode wants updateonly or allowinsert");
  target.key = SplitList(flags.Get("update-key"));
  if (target.key.empty())
    return flags.Has("update-mode") || flags.Has("update-key")
               ? InvalidArgument("--update-key must name columns, and --update-mode needs it")
               : OkStatus();
  target.mode = mode == "updateonly" ? WriteMode::kUpdate : WriteMode::kUpsert;
  return OkStatus();
}

Status CheckStagingFlags(const Flags& flags) {
  if (!flags.Has("staging-table"))
    return flags.Has("clear-staging-table") ? InvalidArgument("--clear-staging-table needs --staging-table") : OkStatus();
  if (text::EqualsIgnoreCase(flags.Get("staging-table"), flags.Get("table")))
    return InvalidArgument("--staging-table and --table must name different tables");
  return OkStatus();
}

Status ChooseTableOfTusk(const Flags& flags, ExportOptions& options) {
  TUSK_ASSIGN(const HiveTableName name,
              ParseHiveTableName("--hcatalog", flags.Get("hcatalog-database"), flags.Get("hcatalog-table")));
  options.table = name.ToSql();
  const auto keys = SplitList(flags.Get("hcatalog-partition-keys")), values = SplitList(flags.Get("hcatalog-partition-values"));
  if (keys.size() != values.size()) return InvalidArgument("--hcatalog-partition-values needs one value for each key");
  for (size_t i = 0; i < keys.size(); ++i)
    options.where += (i == 0 ? "" : " AND ") + FormatSql("{} = {}", SqlName(text::ToLower(keys[i])), SqlString(values[i]));
  return OkStatus();
}

}  // namespace

Result<Flags> ParseExportFlags(const std::vector<std::string>& words) {
  return ParseFlags(words, {kConnectionFlags, kExportFlags, kDelimiterFlags});
}

Result<ExportOptions> ParseExportOptions(const std::vector<std::string>& words) {
  ExportOptions options;
  TUSK_ASSIGN(options.flags, ParseExportFlags(words));
  const Flags& flags = options.flags;
  options.target = {.schema = flags.Get("schema"), .table = flags.Get("table"), .columns = SplitList(flags.Get("columns"))};
  if (!flags.Has("connect") || options.target.table.empty()) return InvalidArgument("an export needs --connect and --table");
  if (const std::string mappers = flags.Get("num-mappers", "1");
      !std::ranges::all_of(mappers, text::IsDigit) || mappers.find_first_not_of('0') == mappers.npos)
    return InvalidArgument("-m wants a positive number");
  TUSK_TRY(ChooseWriteMode(flags, options.target));
  TUSK_TRY(CheckStagingFlags(flags));
  TUSK_ASSIGN(options.delimiters, ParseDelimiters(flags));
  TUSK_ASSIGN(options.delimiters, ParseDelimiters(flags, "input-", options.delimiters));
  options.directory = flags.Get("export-dir");
  if (options.directory.empty() != flags.Has("hcatalog-table"))
    return InvalidArgument("give either --export-dir or --hcatalog-table");
  if (options.directory.empty()) {
    TUSK_TRY(ChooseTableOfTusk(flags, options));
  } else if (flags.Has("hcatalog-database") || flags.Has("hcatalog-partition-keys") || flags.Has("hcatalog-partition-values")) {
    return InvalidArgument("the --hcatalog flags go with --hcatalog-table");
  }
  return options;
}

cli::CommandTree DescribeExportTool() { return DescribeFlags({kConnectionFlags, kExportFlags, kDelimiterFlags}); }

}  // namespace tusk::databases
