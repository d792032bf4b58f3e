#include "ingest/databases/options.h"

#include <algorithm>
#include <charconv>
#include <sstream>

#include "common/base/try.h"
#include "common/text/ascii.h"

namespace tusk::databases {
namespace {

constexpr int kMaxConnections = 64;

struct ImportFlag {
  std::string_view name, value, help;
  std::string ImportOptions::*text = nullptr;
  bool ImportOptions::*on = nullptr;
};

constexpr ImportFlag kImportFlags[] = {
    {"connect", "URL", "jdbc:postgresql://HOST[:PORT]/DATABASE", &ImportOptions::connect},
    {"username", "NAME", "The user at the source", &ImportOptions::username},
    {"password-file", "PATH", "A file of the DFS, or file:///PATH", &ImportOptions::password_file},
    {"P", "", "Asks for the password", nullptr, &ImportOptions::asks_password},
    {"password", "TEXT", "Stays in the shell's history; prefer --password-file", &ImportOptions::password},
    {"table", "NAME", "The table or view to read", &ImportOptions::table},
    {"schema", "NAME", "Its schema", &ImportOptions::schema},
    {"columns", "A,B", "Only these columns", &ImportOptions::columns},
    {"where", "SQL", "Only these rows", &ImportOptions::where},
    {"query", "SQL", "A query to read instead of a table", &ImportOptions::query},
    {"num-mappers", "N", "Or -m: connections that read at once; default: 4", &ImportOptions::mappers},
    {"split-by", "COLUMN", "An integer column that divides the work; default: the table's pages", &ImportOptions::split_by},
    {"hive-import", "", "Imports into a table of Tusk; required", nullptr, &ImportOptions::hive_import},
    {"hive-table", "NAME", "That table; default: the source's name in lower case", &ImportOptions::hive_table},
    {"hive-database", "NAME", "Its schema", &ImportOptions::hive_database},
    {"hive-overwrite", "", "Replaces the table's rows", nullptr, &ImportOptions::overwrite},
    {"create-hive-table", "", "Fails if the table exists", nullptr, &ImportOptions::must_create},
    {"map-column-hive", "A=text", "Imports these columns as text", &ImportOptions::column_types},
    {"incremental", "append", "Imports only rows above those that the table has", &ImportOptions::incremental},
    {"check-column", "COLUMN", "The column that grows", &ImportOptions::check_column},
    {"last-value", "VALUE", "Leaves out the rows up to this value", &ImportOptions::last_value},
};

// These choose Java classes and their buffers. All but --direct take a value.
constexpr std::string_view kJavaFlags[] = {"driver", "direct", "bindir", "outdir", "class-name", "fetch-size"};

Result<ConnectionParameters> ParseJdbcUrl(std::string_view url) {
  constexpr std::string_view kScheme = "jdbc:postgresql://";
  const Status malformed =
      InvalidArgument("--connect wants jdbc:postgresql://HOST[:PORT]/DATABASE; other databases are not supported");
  if (!url.starts_with(kScheme)) return malformed;
  url.remove_prefix(kScheme.size());
  const std::string_view address = url.substr(0, url.find('?'));
  const size_t slash = address.find('/');
  if (slash == 0 || slash == address.npos || address.find_first_of("@%,") != address.npos) return malformed;
  std::string_view host = address.substr(0, slash), port = "5432";
  if (const size_t colon = host.rfind(':'); colon != host.npos && !host.ends_with(']')) {
    port = host.substr(colon + 1);
    host = host.substr(0, colon);
  }
  host = text::Trim(host, "[]");
  if (host.empty() || port.empty() || !std::ranges::all_of(port, text::IsDigit)) return malformed;
  ConnectionParameters parameters;
  parameters.emplace_back("host", host);
  parameters.emplace_back("port", port);
  parameters.emplace_back("dbname", address.substr(slash + 1));
  for (const std::string& pair : SplitList(std::string(url.substr(std::min(address.size() + 1, url.size()))), '&')) {
    const size_t equals = pair.find('=');
    const std::string name = pair.substr(0, equals);
    if (equals == pair.npos || (name != "sslmode" && name != "sslrootcert"))
      return InvalidArgument("--connect takes only the parameters sslmode and sslrootcert; use --username and --password-file");
    parameters.emplace_back(name, pair.substr(equals + 1));
  }
  return parameters;
}

Status CheckCombination(const ImportOptions& options) {
  if (!options.hive_import) return InvalidArgument("imports into directories are not supported; say --hive-import for a table");
  if (options.table.empty() == options.query.empty()) return InvalidArgument("give either --table or --query");
  if (!options.query.empty()) {
    if (!(options.columns + options.where + options.schema).empty())
      return InvalidArgument("--columns, --where and --schema go with --table; write them into the query");
    if (options.hive_table.empty()) return InvalidArgument("--query needs --hive-table");
    if (options.split_by.empty() && options.connections > 1) return InvalidArgument("--query needs --split-by or -m 1");
  }
  if (!options.password.empty() + !options.password_file.empty() + options.asks_password > 1)
    return InvalidArgument("give only one of --password-file, -P and --password");
  if (options.incremental.empty()) {
    if ((options.check_column + options.last_value).empty()) return OkStatus();
    return InvalidArgument("--check-column and --last-value need --incremental append");
  }
  if (options.incremental != "append") return InvalidArgument("--incremental supports only append, not lastmodified");
  if (options.check_column.empty()) return InvalidArgument("--incremental needs --check-column");
  return options.overwrite ? InvalidArgument("--incremental cannot be combined with --hive-overwrite") : OkStatus();
}

Status DeriveOptions(ImportOptions& options) {
  TUSK_ASSIGN(options.source, ParseJdbcUrl(options.connect));
  options.source.emplace_back("user", options.username);
  const char* const end = options.mappers.data() + options.mappers.size();
  if (std::from_chars(options.mappers.data(), end, options.connections).ptr != end || options.connections < 1 ||
      options.connections > kMaxConnections)
    return InvalidArgument("-m wants a number from 1 to " + std::to_string(kMaxConnections));
  for (const std::string& mapping : SplitList(options.column_types)) {
    const auto parts = SplitList(text::ToLower(mapping), '=');
    if (parts.size() != 2 || (parts[1] != "text" && parts[1] != "string"))
      return InvalidArgument("--map-column-hive supports only COLUMN=text and COLUMN=string; cast to other types in --query");
    options.text_columns.push_back(parts[0]);
  }
  return CheckCombination(options);
}

}  // namespace

std::vector<std::string> SplitList(const std::string& list, char separator) {
  std::vector<std::string> parts;
  std::istringstream stream(list);
  for (std::string part; std::getline(stream, part, separator);) parts.emplace_back(text::Trim(part));
  return parts;
}

Result<ImportOptions> ParseImportOptions(const std::vector<std::string>& arguments) {
  ImportOptions options;
  for (size_t i = 0; i < arguments.size(); ++i) {
    const std::string& word = arguments[i];
    // Sqoop wants this before --schema.
    if (word == "--") continue;
    if (!word.starts_with('-')) return InvalidArgument("word " + std::to_string(i + 1) + " after `import` belongs to no flag");
    const size_t equals = word.find('=');
    const std::string spelled = word.substr(0, equals);
    std::string name = spelled.substr(spelled.starts_with("--") ? 2 : 1);
    if (name == "m") name = "num-mappers";
    if (name == "e") name = "query";
    const auto* const flag = std::ranges::find(kImportFlags, name, &ImportFlag::name);
    const bool is_known = flag != std::end(kImportFlags);
    if (!is_known && std::ranges::count(kJavaFlags, name) == 0)
      return InvalidArgument(spelled + " is not supported; tusk sqoop --help lists the flags that are");
    if (!is_known) options.flags_without_effect.push_back(spelled);
    if (is_known ? flag->on != nullptr : name == "direct") {
      if (equals != word.npos) return InvalidArgument(spelled + " takes no value");
      if (is_known) options.*flag->on = true;
      continue;
    }
    if (equals == word.npos && ++i == arguments.size()) return InvalidArgument(spelled + " needs a value");
    if (is_known) options.*flag->text = equals == word.npos ? arguments[i] : word.substr(equals + 1);
  }
  TUSK_TRY(DeriveOptions(options));
  return options;
}

std::string ImportHelp() {
  std::string help =
      "Imports a table or a query of PostgreSQL into a table, all or nothing.\n\nusage: tusk sqoop import FLAG...\n\n";
  for (const ImportFlag& flag : kImportFlags) {
    std::string left = (flag.name.size() == 1 ? "  -" : "  --") + std::string(flag.name) + " " + std::string(flag.value);
    left.resize(30, ' ');
    help += left + std::string(flag.help) + "\n";
  }
  return help +
         "\nExample:\n  tusk sqoop import --connect jdbc:postgresql://db/shop --username ann -P --table orders --hive-import\n";
}

}  // namespace tusk::databases
