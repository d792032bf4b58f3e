#include "ingest/databases/import/options.h"

#include <charconv>

#include "common/base/try.h"
#include "common/text/ascii.h"

namespace tusk::databases {
namespace {

constexpr int kMaxConnections = 64;

constexpr Flag kOneTableFlags[] = {
    {"table", "NAME", "The table or view to read"},
    {"columns", "A,B", "Only these columns"},
    {"where", "SQL", "Only these rows"},
    {"query", "SQL", "Or -e: a query to read instead of a table"},
    {"split-by", "COLUMN", "Divides the work; default: the table's pages or its key"},
    {"boundary-query", "SQL", "Returns the lowest and highest integer to divide evenly"},
    {"map-column-hive", "A=text", "Imports these columns as text"},
    {"map-column-java", "A=String", "The same"},
    {"incremental", "MODE", "append or lastmodified: imports only what is new since the last run"},
    {"check-column", "COLUMN", "The column that grows"},
    {"last-value", "VALUE", "Leaves out older rows"},
    {"merge-key", "A,B", "New rows replace those with the same key"},
    {"target-dir", "PATH", "The directory; default: the table's name in your home directory"},
    {"hive-table", "NAME", "The table of Tusk; default: the source's name in lower case"},
    {"hcatalog-table", "NAME", "The same as --hive-import --hive-table"},
};

constexpr Flag kAllTablesFlags[] = {{"exclude-tables", "A,B", "Leaves these tables out"}};

constexpr Flag kEveryImportFlags[] = {
    {"num-mappers", "N", "Or -m: connections that read at once; default: 4"},
    {"autoreset-to-one-mapper", "", "One connection reads a table that cannot be divided; this is the default"},
    {"validate", "", "Also counts the rows at the source, and fails if the numbers differ"},
    {"hive-drop-import-delims", "", "Removes \\n, \\r and \\01 from texts"},
    {"hive-delims-replacement", "TEXT", "Replaces them"},
    {"hive-import", "", "Imports into a table of Tusk instead of a directory"},
    {"hive-database", "NAME", "That table's schema"},
    {"hcatalog-database", "NAME", "The same"},
    {"hive-overwrite", "", "Replaces the rows of the table or partition"},
    {"create-hive-table", "", "Fails if the table exists"},
    {"create-hcatalog-table", "", "The same"},
    {"hcatalog-storage-stanza", "TEXT", "Has no effect, because a table has its own files"},
    {"hive-partition-key", "COLUMN", "A partition column to add"},
    {"hive-partition-value", "TEXT", "Its value"},
};

constexpr Flag kDirectoryFlags[] = {
    {"warehouse-dir", "PATH", "The parent of the directory"},
    {"append", "", "Adds files to an existing directory"},
    {"delete-target-dir", "", "Replaces an existing directory, when the import has succeeded"},
    {"as-textfile", "", "Writes delimited text; this is the default"},
    {"as-avrodatafile", "", "Writes Avro"},
    {"as-parquetfile", "", "Writes Parquet"},
    {"compress", "", "Or -z: compresses with gzip"},
    {"compression-codec", "NAME", "gzip, snappy, zstd, bzip2, lz4 or deflate, or Hadoop's class"},
};

std::span<const Flag> ScopeFlags(bool is_all_tables) {
  return is_all_tables ? std::span<const Flag>(kAllTablesFlags) : std::span<const Flag>(kOneTableFlags);
}

Status ReadTextColumns(const Flags& flags, ImportOptions& options) {
  for (const std::string flag : {"map-column-hive", "map-column-java"}) {
    for (const std::string& mapping : SplitList(flags.Get(flag))) {
      const auto parts = SplitList(mapping, '=');
      if (parts.size() != 2 || (text::ToLower(parts[1]) != "text" && text::ToLower(parts[1]) != "string"))
        return InvalidArgument("--" + flag + " supports only COLUMN=text and COLUMN=String; cast to other types in --query");
      options.text_columns.push_back(parts[0]);
    }
  }
  return OkStatus();
}

Status ReadSourceOptions(const Flags& flags, bool is_all_tables, ImportOptions& options) {
  options.table = flags.Get("table");
  options.schema = flags.Get("schema");
  options.where = flags.Get("where");
  options.query = flags.Get("query");
  options.split_by = flags.Get("split-by");
  options.boundary_query = flags.Get("boundary-query");
  options.columns = SplitList(flags.Get("columns"));
  options.excluded_tables = SplitList(flags.Get("exclude-tables"));
  options.validates = flags.Has("validate");
  const std::string mappers = flags.Get("num-mappers", "4");
  const char* const end = mappers.data() + mappers.size();
  if (std::from_chars(mappers.data(), end, options.connections).ptr != end || options.connections < 1 ||
      options.connections > kMaxConnections)
    return InvalidArgument("-m wants a number from 1 to " + std::to_string(kMaxConnections));
  if (!is_all_tables && options.table.empty() == options.query.empty()) return InvalidArgument("give either --table or --query");
  if (!options.query.empty()) {
    if (flags.Has("columns") || flags.Has("where") || flags.Has("schema"))
      return InvalidArgument("--columns, --where and --schema go with --table; write them into the query");
    if (options.split_by.empty() && flags.Has("autoreset-to-one-mapper")) options.connections = 1;
    if (options.split_by.empty() && options.connections > 1) return InvalidArgument("--query needs --split-by or -m 1");
  }
  if (flags.Has("hive-drop-import-delims") && flags.Has("hive-delims-replacement"))
    return InvalidArgument("give only one of --hive-drop-import-delims and --hive-delims-replacement");
  if (flags.Has("hive-drop-import-delims") || flags.Has("hive-delims-replacement")) {
    TUSK_ASSIGN(options.delimiter_replacement, ParseJavaLiteral("hive-delims-replacement", flags.Get("hive-delims-replacement")));
  }
  return ReadTextColumns(flags, options);
}

Status ReadTableOptions(const Flags& flags, ImportOptions& options) {
  options.hive_table = flags.Get("hive-table", flags.Get("hcatalog-table"));
  options.hive_database = flags.Get("hive-database", flags.Get("hcatalog-database"));
  options.partition_key = flags.Get("hive-partition-key");
  options.partition_value = flags.Get("hive-partition-value");
  options.replaces = flags.Has("hive-overwrite");
  options.must_create = flags.Has("create-hive-table") || flags.Has("create-hcatalog-table");
  if (!options.query.empty() && options.hive_table.empty()) return InvalidArgument("--query needs --hive-table");
  if (options.partition_key.empty() != options.partition_value.empty())
    return InvalidArgument("--hive-partition-key and --hive-partition-value go together, and must not be empty");
  // In Sqoop these describe the files that it hands to Hive.
  std::string unused = flags.Has("target-dir") ? " --target-dir" : "";
  if (flags.Has("hcatalog-storage-stanza")) unused += " --hcatalog-storage-stanza";
  for (const auto& group : {std::span<const Flag>(kDirectoryFlags), std::span<const Flag>(kDelimiterFlags)}) {
    for (const Flag& flag : group) {
      if (flags.Has(flag.name) && flag.name != "append") unused += " --" + std::string(flag.name);
    }
  }
  if (!unused.empty())
    options.notes.push_back("these flags have no effect, because a table has its own files and types:" + unused);
  return OkStatus();
}

Status ReadCompression(const Flags& flags, ImportOptions& options) {
  if (!flags.Has("compress") && !flags.Has("compression-codec")) return OkStatus();
  const std::string codec = flags.Get("compression-codec", "gzip");
  options.compression =
      codec.find('.') == codec.npos ? compress::FormatNamed(text::ToLower(codec)) : compress::FormatOfClass(codec);
  if (options.compression == nullptr)
    return InvalidArgument("--compression-codec wants gzip, snappy, zstd, bzip2, lz4 or deflate");
  const std::string name(options.compression->name);
  if (options.format == FileFormat::kAvro && name == "lz4") return InvalidArgument("Avro has no codec lz4; use snappy");
  if (options.format == FileFormat::kParquet && (name == "bzip2" || name == "deflate"))
    return InvalidArgument("Parquet has no codec " + name + "; use gzip");
  return OkStatus();
}

Status ReadDirectoryOptions(const Flags& flags, ImportOptions& options) {
  for (const auto& [name, value] : flags.values) {
    if ((name.starts_with("hive-") || name.starts_with("hcatalog-") || name.starts_with("create-")) &&
        name.find("delims") == name.npos)
      return InvalidArgument("--" + name + " needs --hive-import");
    if (name.ends_with("-dir") && name != "delete-target-dir" && value.empty()) return InvalidArgument("--" + name + " is empty");
  }
  options.target_dir = flags.Get("target-dir");
  options.warehouse_dir = flags.Get("warehouse-dir");
  options.replaces = flags.Has("delete-target-dir");
  options.appends = flags.Has("append");
  if (flags.Has("target-dir") && flags.Has("warehouse-dir"))
    return InvalidArgument("give only one of --target-dir and --warehouse-dir");
  if (options.replaces && options.appends) return InvalidArgument("give only one of --append and --delete-target-dir");
  if (!options.query.empty() && options.target_dir.empty()) return InvalidArgument("--query needs --target-dir");
  if (flags.Has("as-textfile") + flags.Has("as-avrodatafile") + flags.Has("as-parquetfile") > 1)
    return InvalidArgument("give only one of --as-textfile, --as-avrodatafile and --as-parquetfile");
  if (flags.Has("as-avrodatafile")) options.format = FileFormat::kAvro;
  if (flags.Has("as-parquetfile")) options.format = FileFormat::kParquet;
  for (const Flag& flag : kDelimiterFlags) {
    if (options.format != FileFormat::kText && flags.Has(flag.name))
      options.notes.push_back("--" + std::string(flag.name) + " has no effect, because the files are not text");
  }
  TUSK_ASSIGN(options.delimiters, ParseDelimiters(flags));
  return ReadCompression(flags, options);
}

Status ReadIncrement(const Flags& flags, ImportOptions& options) {
  options.check_column = flags.Get("check-column");
  options.last_value = flags.Get("last-value");
  options.merge_key = SplitList(flags.Get("merge-key"));
  if (!flags.Has("incremental")) {
    if (!flags.Has("check-column") && !flags.Has("last-value") && !flags.Has("merge-key")) return OkStatus();
    return InvalidArgument("--check-column, --last-value and --merge-key need --incremental");
  }
  const std::string mode = flags.Get("incremental");
  if (mode != "append" && mode != "lastmodified") return InvalidArgument("--incremental wants append or lastmodified");
  options.increment = mode == "append" ? Increment::kAppend : Increment::kLastModified;
  if (options.check_column.empty()) return InvalidArgument("--incremental needs --check-column");
  if (options.replaces) return InvalidArgument("--incremental cannot be combined with --hive-overwrite or --delete-target-dir");
  if (flags.Has("merge-key") && options.merge_key.empty()) return InvalidArgument("--merge-key is empty");
  if (mode == "append" && flags.Has("merge-key")) return InvalidArgument("--merge-key needs --incremental lastmodified");
  if (flags.Has("append") && flags.Has("merge-key")) return InvalidArgument("give only one of --append and --merge-key");
  options.appends |= mode == "append";
  return OkStatus();
}

}  // namespace

Result<Flags> ParseImportFlags(const std::vector<std::string>& words, bool is_all_tables) {
  return ParseFlags(words, {kConnectionFlags, ScopeFlags(is_all_tables), kEveryImportFlags, kDirectoryFlags, kDelimiterFlags});
}

cli::CommandTree DescribeImportFlags(bool is_all_tables) {
  return DescribeFlags({kConnectionFlags, ScopeFlags(is_all_tables), kEveryImportFlags, kDirectoryFlags, kDelimiterFlags});
}

Result<ImportOptions> MakeImportOptions(const Flags& flags, bool is_all_tables) {
  ImportOptions options;
  options.is_into_table = flags.Has("hive-import") || flags.Has("hcatalog-table");
  TUSK_TRY(ReadSourceOptions(flags, is_all_tables, options));
  TUSK_TRY(options.is_into_table ? ReadTableOptions(flags, options) : ReadDirectoryOptions(flags, options));
  TUSK_TRY(ReadIncrement(flags, options));
  return options;
}

}  // namespace tusk::databases
