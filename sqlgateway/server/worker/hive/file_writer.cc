#include "sqlgateway/server/worker/hive/file_writer.h"

#include <algorithm>
#include <cstdlib>

#include "common/base/try.h"
#include "common/text/delimited.h"
#include "common/text/sql_template.h"
#include "dfs/protocol/path.h"
#include "sqlgateway/execution/jobs/sorted_output.h"
#include "sqlgateway/server/worker/run_query.h"
#include "sqlgateway/values/types/array_text.h"

namespace tusk::sql::worker {
namespace {

// Hive's default codec, zlib without a header, has no writer here. All readers of Hadoop's formats know gzip.
bool CompressesOutput(Work& work) {
  const hive::Settings settings = HiveSettingsOf(work.state);
  if (!hive::IsEnabled(settings, "hive.exec.compress.output")) return false;
  const auto names_gzip = [&settings](const char* name) { return hive::SettingValue(settings, name)->ends_with("GzipCodec"); };
  if (!names_gzip("mapreduce.output.fileoutputformat.compress.codec") && !names_gzip("mapred.output.compression.codec"))
    work.Notice("text files are compressed with gzip, whichever codec is set");
  return true;
}

// Each row of the engine's report has a number of rows and a list of files.
Status ReadWrittenFiles(engine::Rows& report, size_t partition_count, const std::string& name_ending, WrittenFiles* written) {
  while (true) {
    TUSK_ASSIGN(const size_t count, report.Next());
    if (count == 0) return OkStatus();
    for (size_t row = 0; row < count; ++row) {
      written->rows += std::strtoull(report.Text(row, 0).value_or("0").c_str(), nullptr, 10);
      TUSK_ASSIGN(const types::ArrayElements urls, types::ParseArrayText(report.Text(row, 1).value_or("{}")));
      for (const auto& url : urls.elements) {
        const std::string path = url.value().substr(std::string_view("dfs://").size());
        const std::vector<std::string_view> names = dfs::PathComponents(path);
        PartitionKey key;
        for (size_t i = partition_count; i > 0; --i) key.push_back(hive::PartitionValueOf(names.at(names.size() - 1 - i)));
        std::vector<NewFile>& files = written->partitions[key];
        const std::string number = std::to_string(files.size());
        files.push_back({path, std::string(6 - std::min<size_t>(number.size(), 6), '0') + number + "_0" + name_ending});
      }
    }
  }
}

}  // namespace

Result<WrittenFiles> WriteHiveFiles(Work& work, const std::string& staging, const hive::FileFormat& format,
                                    const hive::Translation& rows, size_t partition_count) {
  const auto stored = static_cast<std::ptrdiff_t>(rows.values.size() - partition_count);
  const std::vector<hive::Value> values(rows.values.begin(), rows.values.begin() + stored);
  std::vector<std::string> names(rows.names.begin(), rows.names.begin() + stored), expressions;
  std::string options = "FORMAT parquet, COMPRESSION snappy", extension = ".parquet";
  if (format.name == "parquet") {
    for (const hive::Value& value : values) expressions.push_back(value.sql);
  } else {
    TUSK_ASSIGN(expressions.emplace_back(), hive::LineExpression(format, values, names));
    names = {"line"};
    const bool compresses = CompressesOutput(work);
    options = std::string("FORMAT csv, HEADER false, QUOTE '', ESCAPE '', COMPRESSION ") + (compresses ? "gzip" : "none");
    extension = compresses ? ".gz" : "";
  }
  std::vector<std::string> keys;
  for (size_t i = values.size(); i < rows.values.size(); ++i) {
    TUSK_ASSIGN(const hive::Value text, hive::Convert(rows.values[i], {hive::kString}));
    expressions.push_back("nullif(" + text.sql + ", '')");
    keys.push_back("tusk_key" + std::to_string(keys.size()));
    names.push_back(keys.back());
  }
  if (!keys.empty())
    options += ", PARTITION_BY (" + text::Join(keys) + "), OVERWRITE_OR_IGNORE true, FILENAME_PATTERN 'part-{attempt}-{uuid}'";
  const std::string to = "dfs://" + staging + (keys.empty() ? "/part-{attempt}" : "");
  const std::string select = hive::SelectText(expressions, names, rows.from);
  // The choice between a worker and stages needs the sizes of the tables.
  TUSK_TRY(work.engine.Describe(select).status());
  TUSK_ASSIGN(const Running running,
              RunQuery(work, select,
                       jobs::kSortIntoOneFile + FormatSql(" TO {} ({}, RETURN_FILES true)", SqlString(to), RawSql(options))));
  WrittenFiles written;
  TUSK_TRY(ReadWrittenFiles(*running.rows, partition_count, "_" + work.id + "_" + std::string(dfs::PathName(staging)) + extension,
                            &written));
  return written;
}

Result<uint64_t> SendHiveLines(Work& work, const hive::FileFormat& format, const hive::Translation& rows) {
  if (format.name != "csv" && format.name != "json") {
    return Refuse(sqlstate::kNotSupported, "a LOCAL DIRECTORY can only get text files",
                  "Write to a directory of the DFS, and fetch it with tusk dfs -get.");
  }
  TUSK_ASSIGN(const std::string line, hive::LineExpression(format, rows.values, rows.names));
  TUSK_ASSIGN(const Running running, RunQuery(work, hive::SelectText({line}, {"line"}, rows.from)));
  work.begin_copy_out(1, false);
  for (uint64_t sent = 0;;) {
    TUSK_ASSIGN(const size_t count, running.rows->Next());
    if (count == 0) return sent;
    for (size_t row = 0; row < count; ++row) work.copy_out(running.rows->Text(row, 0).value_or("") + "\n");
    sent += count;
  }
}

}  // namespace tusk::sql::worker
