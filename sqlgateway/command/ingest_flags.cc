#include "common/cli/command_line.h"
#include "sqlgateway/command/ingest.h"

namespace tusk::sql {

std::optional<int> ParseIngestFlags(const std::vector<std::string>& arguments, IngestFlags* flags) {
  CLI::App app("Daemon: takes rows for tables by BigQuery's Storage Write API.\n\nWith a command it does that instead, and ends.",
               "tusk ingest");
  app.footer("Example:\n  tusk ingest --conf /etc/tusk.toml --set ingest.address=0.0.0.0:9060");
  CLI::App& retry = *app.add_subcommand("retry", "Puts the dead letters that fit by now into their table");
  retry.add_option("TABLE", flags->table, "SCHEMA.TABLE, or TABLE in public")->required();
  retry.add_flag("--json", flags->json, "The result as JSON");
  retry.footer("Example:\n  tusk ingest retry shop.orders");
  app.require_subcommand(0, 1);
  if (const auto code = cli::Parse(app, arguments)) return code;
  if (retry.parsed()) flags->verb = IngestFlags::Verb::kRetry;
  return std::nullopt;
}

}  // namespace tusk::sql
