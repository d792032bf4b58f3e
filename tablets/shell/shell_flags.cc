#include <cstdint>
#include <string>

#include "common/cli/command_line.h"
#include "common/cli/duration_flag.h"
#include "tablets/model/escaped_bytes.h"
#include "tablets/shell/shell.h"

namespace tusk::tablets {
namespace {

void AddShellVerbs(CLI::App& app, ShellFlags* flags) {
  const auto verb = [&](const char* name, const char* help, const char* example) -> CLI::App& {
    CLI::App& added = *app.add_subcommand(name, help);
    added.add_option("TABLE", flags->table, "The table's name")->required();
    added.footer(std::string("Example:\n  tusk tablets ") + name + " " + example);
    return added;
  };
  const auto row_verb = [&](const char* name, const char* help, const char* example) -> CLI::App& {
    CLI::App& added = verb(name, help, example);
    added.add_option("ROW", flags->row, "The row's key")->required();
    return added;
  };
  const auto add_column = [&](CLI::App& to) {
    const auto take = [flags](const std::string& column) { flags->columns = {column}; };
    const auto check = [](const std::string& column) {
      return column.find(':') == std::string::npos ? "wants FAMILY:QUALIFIER" : "";
    };
    to.add_option_function<std::string>("COLUMN", take, "FAMILY:QUALIFIER")->required()->check(check);
  };
  const auto add_versions = [&](CLI::App& to, const char* help) {
    to.add_option("--versions", flags->versions, help)->check(CLI::Range(1, INT32_MAX));
  };

  app.add_subcommand("list", "The names of all tables")->footer("Example:\n  tusk tablets list");
  CLI::App& create = verb("create", "Creates a table", "users profile visits --versions 3");
  create.add_option("FAMILY", flags->columns, "Its column families")->required();
  add_versions(create, "How many versions of each column are kept; default: 1");
  cli::AddDuration(create, "--ttl", flags->ttl_seconds, cli::kInSeconds, "The age at which a cell expires")
      ->check(CLI::Range(int64_t{1}, INT64_MAX));
  create.add_option("--split", flags->splits, "A row at which a tablet begins; may be repeated")->allow_extra_args(false);
  CLI::App& alter = verb("alter", "Adds, changes or deletes column families", "users visits --ttl 1d");
  alter.add_option("FAMILY", flags->columns, "A family that is added if it is missing")->required();
  add_versions(alter, "How many versions of each column are kept; default: as before, or 1");
  cli::AddDuration(alter, "--ttl", flags->ttl_seconds, cli::kInSeconds,
                   "The age at which a cell expires, or 0 for never; default: as before")
      ->check(CLI::Range(int64_t{0}, INT64_MAX));
  alter.add_flag("--delete", flags->deletes_families, "Deletes the families with their cells for good")
      ->excludes("--versions")
      ->excludes("--ttl");
  alter.callback([&alter, flags] {
    flags->has_versions = alter.count("--versions") > 0;
    flags->has_ttl = alter.count("--ttl") > 0;
  });
  verb("exists", "Prints true or false", "users");
  verb("compact", "Merges the table's files, and waits for that", "users");
  verb("major_compact", "Rewrites all files without their deleted and expired cells, and waits for that", "users");
  verb("describe", "The column families and their garbage collection rules", "users");
  verb("drop", "Deletes a table; it can be brought back for as long as undo.keep says", "users");
  verb("undrop", "Brings back the last dropped table of this name", "users");
  verb("purge", "Deletes the last dropped table of this name for good, which frees its space", "users");
  verb("truncate", "Deletes all rows for good", "users");

  const auto user_verb = [&](const char* name, const char* help, const char* example) -> CLI::App& {
    CLI::App& added = verb(name, help, example);
    added.add_option("USER", flags->user, "A user's name, or * for all users")->required();
    return added;
  };
  user_verb("grant", "Gives a user a permission, in place of the one that the user had", "users bob read")
      .add_option("PERMISSION", flags->permission, "read, write, admin or owner; or HBase's R, RW or RWXCA")
      ->required();
  user_verb("revoke", "Takes a user's permission away", "users bob");
  verb("user_permission", "The owner, and the users with their permissions", "users");

  CLI::App& put = row_verb("put", "Writes a cell", "users ann profile:city Oslo");
  add_column(put);
  put.add_option("VALUE", flags->value, "Its bytes")->required();
  put.add_option("--timestamp", flags->timestamp_us, "Microseconds since 1970; default: now")
      ->check(CLI::Range(int64_t{0}, INT64_MAX));
  CLI::App& increment = row_verb("incr", "Adds to a counter, and prints the sum", "users ann visits:count 5");
  add_column(increment);
  increment.add_option("AMOUNT", flags->amount, "Default: 1");
  add_column(row_verb("get_counter", "Prints a counter, which is 0 if it is missing", "users ann visits:count"));
  CLI::App& removal = row_verb("delete", "Deletes one version of a column", "users ann profile:city");
  add_column(removal);
  removal.add_option("--timestamp", flags->timestamp_us, "That of the version; default: the newest")
      ->check(CLI::Range(int64_t{0}, INT64_MAX));
  row_verb("deleteall", "Deletes a row, or all versions of some of its columns", "users ann profile:city")
      .add_option("COLUMN", flags->columns, "FAMILY:QUALIFIER, or a whole family");

  CLI::App& get = row_verb("get", "Prints a row", "users ann profile");
  CLI::App& scan = verb("scan", "Prints rows in the order of their keys", "users --prefix a --limit 10");
  for (CLI::App* const reading : {&get, &scan}) {
    reading->add_option("COLUMN", flags->columns, "FAMILY:QUALIFIER, or a whole family; default: all");
    add_versions(*reading, "How many versions of each column are printed; default: 1");
  }
  scan.add_option("--limit", flags->limit, "At most this many rows")->check(CLI::Range(int64_t{1}, INT64_MAX));
  scan.add_flag("--reversed", flags->reversed, "The same rows, from the last to the first");
  for (CLI::App* const ranged : {&scan, &verb("count", "Counts rows", "users")}) {
    ranged->add_option("--start", flags->start, "The smallest key");
    ranged->add_option("--stop", flags->stop, "The first key that is too large");
    ranged->add_option("--prefix", flags->prefix, "Only keys that begin with this");
  }
  for (const char* const name : {"list", "describe", "user_permission"})
    app.get_subcommand(name)->add_flag("--json", flags->json, "For programs");
  for (CLI::App* const reading : {&get, &scan}) reading->add_flag("--json", flags->json, "A line of JSON for each cell");
}

}  // namespace

std::optional<int> ParseShellFlags(const std::vector<std::string>& arguments, ShellFlags* flags) {
  CLI::App app("Sorted tables, at the servers of tablets.servers. In keys, columns and values, \\xNN stands for a byte.",
               "tusk tablets");
  app.footer("Example:\n  tusk tablets scan users --limit 10");
  AddShellVerbs(app, flags);
  app.require_subcommand(1);
  if (const auto code = cli::Parse(app, arguments)) return code;
  flags->verb = app.get_subcommands().front()->get_name();
  for (std::string* const text : {&flags->row, &flags->value, &flags->start, &flags->stop, &flags->prefix})
    *text = UnescapeBytes(*text);
  for (std::string& text : flags->columns) text = UnescapeBytes(text);
  for (std::string& text : flags->splits) text = UnescapeBytes(text);
  return std::nullopt;
}

}  // namespace tusk::tablets
