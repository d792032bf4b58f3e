#include "common/cli/command_line.h"
#include "ingest/command/ingest.h"

namespace tusk::sql {
namespace {

CLI::App& AddLoadVerb(CLI::App& app, IngestFlags* flags) {
  load::ReadOptions& read = flags->load.read;
  CLI::App& verb =
      *app.add_subcommand("load", "Loads files of JSON lines or CSV into a table, all or nothing; after a kill it goes on");
  const auto add_choice = [&](const std::string& name, std::string& value, const std::string& one, const std::string& other,
                              const std::string& help) {
    const auto check = [=](const std::string& given) {
      return given == one || given == other ? "" : "wants " + one + " or " + other;
    };
    verb.add_option(name, value, help)->type_name(one + "|" + other)->check(check);
  };
  verb.add_option("TABLE", flags->table, "SCHEMA.TABLE, or TABLE in public")->required();
  verb.add_option("FILE", flags->load.files, "Local files, also compressed ones and .xlsx; -: the standard input")->required();
  add_choice("--format", read.format, "jsonl", "csv", "Default: by the name of each file, else by its text");
  verb.add_option("--encoding", read.encoding, "Default: UTF-8, UTF-16 or Windows-1252, as it is found");
  verb.add_option("--sheet", read.sheet, "The name or number of a workbook's sheet; default: the only one with values");
  verb.add_flag("--ignore-unknown-fields", read.ignores_unknown_fields, "Leave out what the table has no column for");
  verb.add_flag_callback(
      "--no-header", [&read] { read.has_header = false; }, "CSV has the table's columns in their order, and no header");
  verb.add_option("--columns", read.columns, "Of CSV without a header, as a,b,c")->delimiter(',')->allow_extra_args(false);
  add_choice("--decimal", read.decimal, "point", "comma",
             "The decimal separator of CSV numbers; default: inferred from unambiguous numbers");
  add_choice("--dates", read.dates, "dmy", "mdy",
             "The order of day and month in CSV dates such as 01/02/2026; default: inferred from unambiguous dates");
  add_choice("--empty-rows", read.empty_rows, "skip", "keep",
             "What to do with CSV rows whose fields are all empty; default: skip those of spreadsheets, and ask otherwise");
  add_choice("--totals", read.totals, "skip", "keep",
             "What to do with a last CSV row that is labeled as a total, and notes below it; default: ask");
  verb.add_option("--state", flags->load.state_file,
                  "The file that records the load's progress; default: in ~/.local/state/tusk/loads")
      ->type_name("FILE");
  verb.add_flag("--again", flags->load.again, "Also if the same files were loaded into this table before");
  verb.add_flag("--json", flags->json, "The result as JSON");
  verb.footer("Examples:\n  tusk ingest load shop.orders orders-*.csv.gz\n  make_events | tusk ingest load events -");
  return verb;
}

}  // namespace

std::optional<int> ParseIngestFlags(const std::vector<std::string>& arguments, IngestFlags* flags) {
  CLI::App app("Daemon: takes rows for tables by BigQuery's Storage Write API.\n\nWith a command it does that instead, and ends.",
               "tusk ingest");
  app.footer("Example:\n  tusk ingest --conf /etc/tusk.toml --set ingest.address=0.0.0.0:9060");
  CLI::App& retry = *app.add_subcommand("retry", "Inserts the dead letters that the table now accepts");
  retry.add_option("TABLE", flags->table, "SCHEMA.TABLE, or TABLE in public")->required();
  retry.add_flag("--json", flags->json, "The result as JSON");
  retry.footer("Example:\n  tusk ingest retry shop.orders");
  const CLI::App& load = AddLoadVerb(app, flags);
  app.require_subcommand(0, 1);
  if (const auto code = cli::Parse(app, arguments)) return code;
  if (retry.parsed()) flags->verb = IngestFlags::Verb::kRetry;
  if (load.parsed()) flags->verb = IngestFlags::Verb::kLoad;
  return std::nullopt;
}

}  // namespace tusk::sql
