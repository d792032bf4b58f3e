#include "sqlgateway/language/hive/settings.h"

#include <algorithm>
#include <string_view>

#include "common/text/ascii.h"
#include "sqlgateway/values/protocol/sql_error.h"

namespace tusk::sql::hive {
namespace {

struct ObeyedSetting {
  std::string_view name, fallback;
  // These are the other values that are allowed, with a comma around each. An empty list allows all.
  std::string_view values;
};
constexpr std::string_view kTruthValues = ",true,false,";
constexpr ObeyedSetting kObeyedSettings[] = {{"hive.default.nulls.last", "false", kTruthValues},
                                             {"hive.groupby.position.alias", "false", kTruthValues},
                                             {"hive.groupby.orderby.position.alias", "false", kTruthValues},
                                             {"hive.orderby.position.alias", "true", kTruthValues},
                                             {"hive.datetime.formatter", "datetime", ",simple,"},
                                             {"hive.exec.dynamic.partition", "true", kTruthValues},
                                             {"hive.exec.dynamic.partition.mode", "nonstrict", ",strict,nostrict,nonstrick,"},
                                             {"hive.exec.compress.output", "false", kTruthValues},
                                             {"mapreduce.output.fileoutputformat.compress.codec", "", ""},
                                             {"mapred.output.compression.codec", "", ""},
                                             {"hive.metastore.warehouse.dir", "/user/hive/warehouse", ""},
                                             {"hive.local.time.zone", "LOCAL", ""},
                                             {"hive.cli.print.header", "false", kTruthValues},
                                             {"hive.cli.print.current.db", "false", kTruthValues},
                                             {"hive.cli.errors.ignore", "false", kTruthValues},
                                             {"hive.variable.substitute", "true", kTruthValues},
                                             // Tusk has only the default of these.
                                             {"hive.resultset.use.unique.column.names", "false", ","},
                                             {"hive.support.quoted.identifiers", "column", ","},
                                             {"hive.exec.default.partition.name", "__HIVE_DEFAULT_PARTITION__", ","},
                                             {"hive.exec.drop.ignorenonexistent", "true", ","},
                                             {"hive.error.on.empty.partition", "false", ","},
                                             {"hive.default.fileformat", "textfile", ","},
                                             {"hive.compat", "latest", ",0.13,"},
                                             {"hive.mapred.mode", "nonstrict", ",nostrict,"},
                                             {"hive.strict.checks.cartesian.product", "false", ","},
                                             {"hive.strict.checks.large.query", "false", ","},
                                             {"hive.strict.checks.no.partition.filter", "false", ","},
                                             {"hive.strict.checks.orderby.no.limit", "false", ","},
                                             {"hive.strict.checks.type.safety", "false", ","},
                                             {"hive.strict.checks.bucketing", "false", ","},
                                             {"hive.mapred.supports.subdirectories", "true", ","},
                                             {"mapred.input.dir.recursive", "true", ","},
                                             {"mapreduce.input.fileinputformat.input.dir.recursive", "true", ","}};

// Settings that begin like this choose plans, resources and the sizes of files.
constexpr std::string_view kTuningPrefixes[] = {"hive.auto.",
                                                "hive.cbo.",
                                                "hive.compactor.",
                                                "hive.compute.",
                                                "hive.enforce.",
                                                "hive.exec.compress.",
                                                "hive.exec.max.",
                                                "hive.exec.mode.",
                                                "hive.exec.parallel",
                                                "hive.exec.reducers.",
                                                "hive.execution.",
                                                "hive.fetch.",
                                                "hive.groupby.",
                                                "hive.hashtable.",
                                                "hive.ignore.mapjoin",
                                                "hive.input.format",
                                                "hive.intermediate.",
                                                "hive.join.",
                                                "hive.llap.",
                                                "hive.log",
                                                "hive.map.",
                                                "hive.mapjoin.",
                                                "hive.mapred.local.",
                                                "hive.mapred.reduce.",
                                                "hive.merge.",
                                                "hive.msck.",
                                                "hive.optimize.",
                                                "hive.prewarm.",
                                                "hive.query.",
                                                "hive.root.logger",
                                                "hive.session.",
                                                "hive.skewjoin.",
                                                "hive.smalltable.",
                                                "hive.spark.",
                                                "hive.stats.",
                                                "hive.support.concurrency",
                                                "hive.tez.",
                                                "hive.txn.",
                                                "hive.vectorized.",
                                                "hive.exec.scratchdir",
                                                "hive.exec.stagingdir",
                                                "hive.explain.",
                                                "hive.server2.logging.",
                                                "hive.exec.orc.",
                                                "hive.warehouse.subdir.",
                                                "hive.limit.pushdown.",
                                                "hive.hadoop.supports.splittable",
                                                "hive.convert.join.",
                                                "hive.support.sql11.reserved.keywords",
                                                "hive.metastore.client.",
                                                "hive.exec.counters.",
                                                "hive.exec.submit"};

// These are outside of Hive's namespace, and change what is read.
constexpr std::string_view kRefusedPrefixes[] = {"textinputformat.",
                                                 "fs.default",
                                                 "parquet.column.index",
                                                 "mapreduce.input.pathfilter",
                                                 "mapred.input.pathfilter",
                                                 "spark.sql.ansi",
                                                 "spark.sql.session.timezone",
                                                 "spark.sql.legacy",
                                                 "spark.sql.sources.partitionoverwritemode"};

const ObeyedSetting* FindObeyedSetting(const std::string& name) {
  const auto* const found = std::ranges::find(kObeyedSettings, name, &ObeyedSetting::name);
  return found == std::end(kObeyedSettings) ? nullptr : found;
}

}  // namespace

std::optional<std::string> SettingValue(const Settings& settings, const std::string& name) {
  if (const auto set = settings.find(name); set != settings.end()) return set->second;
  const ObeyedSetting* const obeyed = FindObeyedSetting(name);
  return obeyed == nullptr ? std::nullopt : std::optional(std::string(obeyed->fallback));
}

bool IsEnabled(const Settings& settings, const std::string& name) {
  return text::EqualsIgnoreCase(SettingValue(settings, name).value_or(""), "true");
}

QueryOptions QueryOptionsOf(const Settings& settings) {
  const bool both = IsEnabled(settings, "hive.groupby.orderby.position.alias");
  return {IsEnabled(settings, "hive.default.nulls.last"), both || IsEnabled(settings, "hive.groupby.position.alias"),
          both || IsEnabled(settings, "hive.orderby.position.alias"),
          text::EqualsIgnoreCase(*SettingValue(settings, "hive.datetime.formatter"), "simple")};
}

Status CheckSetting(const std::string& name, const std::string& value) {
  if (const ObeyedSetting* const obeyed = FindObeyedSetting(name)) {
    if (obeyed->values.empty() || text::EqualsIgnoreCase(value, obeyed->fallback) ||
        obeyed->values.find("," + text::ToLower(value) + ",") != std::string_view::npos) {
      return OkStatus();
    }
    return Refuse(sqlstate::kNotSupported, name + "=" + value + " is not supported",
                  "Leave it at its default, " + std::string(obeyed->fallback) + ".");
  }
  const auto is_prefix = [&name](std::string_view prefix) { return name.starts_with(prefix); };
  if (name.starts_with("hive.") ? std::ranges::any_of(kTuningPrefixes, is_prefix)
                                : std::ranges::none_of(kRefusedPrefixes, is_prefix))
    return OkStatus();
  return Refuse(sqlstate::kNotSupported, "the setting " + name + " is not supported",
                "It may change results, and Tusk would not obey it. Remove it if the script does not depend on it.");
}

}  // namespace tusk::sql::hive
