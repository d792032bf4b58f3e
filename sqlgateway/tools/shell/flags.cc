#include "sqlgateway/tools/shell/flags.h"

#include "common/cli/command_line.h"

namespace tusk::sql::shell {
namespace {

constexpr char kExamples[] =
    "Examples:\n"
    "  tusk sql                                          a shell; \\? lists its commands\n"
    "  tusk sql -c 'select count(*) from sales'\n"
    "  tusk sql -f report.sql --csv >report.csv\n"
    "  tusk sql --json -c 'select * from sales' | jq '.[].price'\n"
    "  tusk sql -c '\\copy sales from sales.csv (format csv, header)'\n"
    "  echo 'select 1' | tusk sql -At\n"
    "Exit codes: 0 done, 1 it cannot start or write, 2 no connection, 3 a statement failed.\n"
    "PGHOST, PGPORT, PGUSER, PGPASSWORD, PGDATABASE and ~/.pgpass count as with psql.\n";

// -c and -f run in the order in which they were given: "c" or "f", then the text.
void AddOrders(CLI::App& app, SqlFlags* flags) {
  const auto add = [&](const char* names, char kind, const char* help, const char* type) {
    app.add_option_function<std::vector<std::string>>(
           names, [flags, kind](const std::vector<std::string>& texts) { flags->orders.push_back(kind + texts.back()); }, help)
        ->allow_extra_args(false)
        ->trigger_on_parse()
        ->type_name(type);
  };
  add("-c,--command", 'c', "Runs statements or a backslash command, and ends; may be given several times", "SQL");
  add("-f,--file", 'f', "Runs a script, and ends; - is standard input", "FILE");
}

void AddFlags(CLI::App& app, SqlFlags* flags) {
  AddOrders(app, flags);
  app.add_flag("--csv", flags->csv, "Results as CSV");
  app.add_flag("--json", flags->json, "Results as JSON, a line for each row");
  app.add_flag("-t,--tuples-only", flags->tuples_only, "Rows only, without names and counts");
  app.add_flag("-x,--expanded", flags->expanded, "A line for each value");
  app.add_flag("-A,--no-align", flags->unaligned, "Values with a separator between, instead of tables");
  app.add_option("-F,--field-separator", flags->separator, "That separator; default: |")->type_name("TEXT");
  app.add_option("-o,--output", flags->output, "Results go to this file, or to a command: '|less'")->type_name("FILE");
  app.add_flag("-q,--quiet", flags->quiet, "No messages such as INSERT 0 1");
  app.add_flag("--continue", flags->keep_going, "Goes on after a statement of -c or -f that failed");
  app.add_flag("-l,--list", flags->list, "Lists the databases, and ends");
  app.add_option("-h,--host", flags->target.host, "The gateway's host; default: sql.address of the configuration")
      ->type_name("HOST");
  app.add_option("-p,--port", flags->target.port, "Its port")->type_name("PORT");
  app.add_option("-U,--username", flags->target.user, "Who asks; default: your login name")->type_name("USER");
  app.add_option("-d,--dbname", flags->target.database, "The database, or a connection string")->type_name("DATABASE");
  app.add_flag("-W,--password", flags->target.ask_password, "Asks for the password before it connects");
  app.add_option("--conf", flags->conf, "The cluster's configuration; default: the environment variable TUSK_CONF")
      ->type_name("FILE");
  app.add_option("--set", flags->settings, "A setting that overrides the file's: section.key=value")->allow_extra_args(false);
  app.add_option("-v,--variable", flags->sets, "ON_ERROR_STOP=0 is --continue, for scripts that call psql")
      ->allow_extra_args(false)
      ->type_name("NAME=VALUE");
  app.add_flag("-X,--no-psqlrc", flags->no_file, "Nothing: there is no file of settings; for scripts that call psql");
  app.add_option("DATABASE", flags->target.database, "As -d")->excludes("--dbname");
  app.add_option("USER", flags->target.user, "As -U")->excludes("--username");
}

}  // namespace

std::optional<int> ParseSqlFlags(std::vector<std::string> arguments, SqlFlags* flags) {
  CLI::App app("SQL over tables in the DFS", "tusk sql");
  app.set_help_flag("--help", "This text");
  app.footer(kExamples);
  AddFlags(app, flags);
  return cli::Parse(app, std::move(arguments));
}

}  // namespace tusk::sql::shell
