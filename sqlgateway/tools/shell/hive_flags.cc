#include "sqlgateway/tools/shell/hive_flags.h"

#include <algorithm>

#include "common/cli/command_line.h"

namespace tusk::sql::shell {
namespace {

constexpr char kHiveExamples[] =
    "Examples:\n"
    "  tusk hive -e 'SHOW TABLES'\n"
    "  tusk hive --hivevar day=2026-05-01 -f daily.hql\n"
    "  tusk hive --beeline -u jdbc:hive2:///shop --outputformat=csv2 -e 'SELECT * FROM sales' >sales.csv\n"
    "  tusk hive --import thrift://old:9083 --map hdfs://old:8020=/ >tables.hql\n"
    "Exit codes: 0 done, 1 it cannot start, 2 no connection, a statement failed, or an import is incomplete.\n";

// Removes the first `mark` and all that follows it from the text, and returns the parts between semicolons that followed.
std::vector<std::string> CutUrlList(char mark, std::string* text) {
  std::vector<std::string> parts;
  const size_t cut = std::min(text->find(mark), text->size());
  for (size_t begin = cut + 1; begin < text->size();) {
    const size_t end = std::min(text->find(';', begin), text->size());
    if (end > begin) parts.push_back(text->substr(begin, end - begin));
    begin = end + 1;
  }
  text->resize(cut);
  return parts;
}

void AddScriptFlags(CLI::App& app, HiveFlags* flags) {
  const auto add_list = [&app](const std::string& names, std::vector<std::string>* list, const char* help, const char* type) {
    app.add_option(names, *list, help)->allow_extra_args(false)->type_name(type);
  };
  add_list("-e", &flags->statements, "Runs statements, and ends", "STATEMENTS");
  app.add_option("-f", flags->file, "Runs a script, and ends")->type_name("FILE")->excludes("-e");
  add_list("-i", &flags->init_files, "Runs a script first", "FILE");
  add_list(flags->is_beeline ? "--hivevar" : "--hivevar,-d,--define", &flags->variables, "Defines ${NAME} and ${hivevar:NAME}",
           "NAME=VALUE");
  add_list("--hiveconf", &flags->settings, "Changes a setting, or defines ${hiveconf:NAME}", "NAME=VALUE");
  app.add_option("--database", flags->database, "The database to begin in")->type_name("NAME");
  app.add_flag("--force", flags->force, "Goes on after a statement has failed");
  app.add_flag("-S,--silent", flags->silent, "Prints only results, warnings and errors");
  app.add_flag("-v,--verbose", flags->verbose, "Prints each statement before it runs");
}

void AddImportFlags(CLI::App& app, HiveFlags* flags) {
  CLI::Option* const source = app.add_option(
      "--import", flags->metastore, "Prints a script that registers the tables of a Hive metastore, or of its --database");
  source->type_name("thrift://HOST:PORT")->excludes("-e", "-f", "-i");
  app.add_option("--map", flags->location_map, "Replaces the beginning of the imported locations")
      ->allow_extra_args(false)
      ->type_name("OLD=NEW")
      ->needs(source);
  app.add_flag("--keep-managed", flags->keeps_managed,
               "Lets imported managed tables own their files, which DROP TABLE then deletes")
      ->needs(source);
  app.add_option("--principal", flags->metastore_principal, "That metastore's Kerberos principal, which may have _HOST")
      ->type_name("NAME")
      ->needs(source);
}

void AddDisplayFlags(CLI::App& app, HiveDisplay* display) {
  app.add_option("--outputformat", display->format, "table, vertical, csv2, tsv2 or dsv")->type_name("FORMAT");
  app.add_flag("--showHeader", display->has_header, "Prints the names of the columns");
  app.add_flag("--nullemptystring", display->is_null_empty, "Prints NULL as an empty string");
  app.add_option("--delimiterForDSV", display->delimiter, "The delimiter of dsv; default: |")->type_name("CHARACTER");
  // These tune beeline's own terminal and memory.
  app.add_flag("--color,--incremental,--fastConnect,--showWarnings,--showNestedErrs,--showDbInPrompt,--autosave")->group("");
  app.add_option("--maxWidth,--maxColumnWidth,--headerInterval,--incrementalBufferRows")
      ->group("")
      ->take_all()
      ->allow_extra_args(false);
}

void AddConnectionFlags(CLI::App& app, HiveFlags* flags, std::string* url) {
  Target& target = flags->connection.target;
  app.add_option("-u", *url, "A JDBC URL, for its database, settings and variables")->type_name("URL");
  app.add_option("-n", target.user, "The user; default: your login name")->type_name("USER");
  app.add_option("-w,--password-file", flags->password_file, "A file with the password")->type_name("FILE");
  if (flags->is_beeline) {
    const auto take_password = [&target](const std::string& password) { target.password = password; };
    app.add_option_function<std::string>("-p", take_password, "The password")->type_name("PASSWORD")->expected(0, 1);
    app.add_option("-d")->group("");  // the Java class of the driver
  } else {
    app.add_option("-h", target.host, "The gateway's host; default: sql.address of the configuration")->type_name("HOST");
    app.add_option("-p", target.port, "Its port")->type_name("PORT");
    app.add_flag(kBeelineFlag)->description("As the first argument: beeline's output, and -p for the password");
  }
  app.add_option("--conf", flags->connection.conf, "The cluster's configuration; default: the environment variable TUSK_CONF")
      ->type_name("FILE");
  app.add_option("--set", flags->connection.settings, "A setting that overrides the file's: section.key=value")
      ->allow_extra_args(false);
}

}  // namespace

Status ApplyJdbcUrl(const std::string& url, HiveFlags* flags) {
  Target& target = flags->connection.target;
  if (url.starts_with("jdbc:postgresql://")) return target.database = url.substr(url.find(':') + 1), OkStatus();
  constexpr std::string_view kScheme = "jdbc:hive2://";
  if (!url.starts_with(kScheme)) return InvalidArgument("the URL must begin with jdbc:hive2:// or jdbc:postgresql://");
  std::string rest = url.substr(kScheme.size());
  const auto variables = CutUrlList('#', &rest), settings = CutUrlList('?', &rest);
  flags->variables.insert(flags->variables.begin(), variables.begin(), variables.end());
  flags->settings.insert(flags->settings.begin(), settings.begin(), settings.end());
  // The other parameters say how to reach HiveServer2.
  for (const std::string& parameter : CutUrlList(';', &rest)) {
    const std::string value = parameter.substr(parameter.find('=') + 1);
    if (parameter.starts_with("user=") && target.user.empty()) target.user = value;
    if (parameter.starts_with("password=") && target.password.empty()) target.password = value;
    if (parameter.starts_with("initFile=")) flags->init_files.push_back(value);
    if (parameter == "ssl=true") target.requires_tls = true;
    if (parameter.starts_with("hive.server2.proxy.user="))
      return InvalidArgument("hive.server2.proxy.user is not supported; connect as that user with -n");
  }
  if (const size_t slash = rest.find('/'); slash != std::string::npos && flags->database.empty())
    flags->database = rest.substr(slash + 1);
  return OkStatus();
}

std::optional<int> ParseHiveFlags(std::vector<std::string> arguments, HiveFlags* flags) {
  // `tusk` puts its own --set options before the others.
  flags->is_beeline = std::erase(arguments, kBeelineFlag) > 0;
  if (flags->is_beeline) flags->display = {.format = "table", .has_header = true};
  CLI::App app("Statements and scripts in Hive's language", flags->is_beeline ? "beeline" : "tusk hive");
  app.set_help_flag("--help", "This text");
  app.footer(kHiveExamples);
  std::string url;
  AddScriptFlags(app, flags);
  if (!flags->is_beeline) AddImportFlags(app, flags);
  AddDisplayFlags(app, &flags->display);
  AddConnectionFlags(app, flags, &url);
  const std::string with_one_dash[] = {"hivevar", "hiveconf", "define", "database", "silent", "verbose", "help"};
  if (const auto code = cli::Parse(app, cli::AcceptSingleDash(std::move(arguments), with_one_dash))) return code;
  Status valid = url.empty() ? OkStatus() : ApplyJdbcUrl(url, flags);
  if (valid.ok()) valid = CheckHiveDisplay(flags->display);
  return valid.ok() ? std::nullopt : std::optional(cli::Fail(app.get_name(), valid));
}

}  // namespace tusk::sql::shell
