#include "sqlgateway/execution/jobs/range_exchange.h"

#include "common/text/sql_template.h"

namespace tusk::sql::jobs {

namespace {

// Each task contributes this many keys to the sample, cut to this length.
constexpr int kSampledKeys = 256, kSampledKeyBytes = 512;

}  // namespace

Dataset ShuffleByRange(FragmentBuilder& builder, Dataset rows, const std::string& sort_key) {
  if (builder.partitions() == 1) return builder.ShuffleEvenly(rows);
  const std::string draw =
      FormatSql("arg_min(array_slice({}, 1, {}), random(), {})", RawSql(sort_key), kSampledKeyBytes, kSampledKeys);
  Dataset sample = rows.Select({draw, "count(*)"}, {"drawn", "n"});
  // The weights are integers, so that all tasks compute exactly the same bounds.
  sample = sample.Select({"unnest(drawn)", FormatSql("n * {} // len(drawn)", kSampledKeys)}, {"k", "weight"}, "WHERE n > 0");
  // The size of the sample then depends on the number of partitions, and not on the number of splits.
  sample.distribution = Distribution::kPartitioned;
  const std::string share = FormatSql(
      "(CAST(sum(weight) OVER (ORDER BY k, weight ROWS UNBOUNDED PRECEDING) AS BIGINT) - weight) * {} // "
      "CAST(sum(weight) OVER () AS BIGINT)",
      builder.partitions());
  const Dataset bounds = builder.Broadcast(sample)
                             .Select({"k", share}, {"k", "task"})
                             .Select({"min(k)"}, {"k"}, "WHERE task > 0 GROUP BY task")
                             .Select({"coalesce(list(k ORDER BY k), [])"}, {"bounds"});
  rows.sources.Merge(bounds.sources);
  return builder.Shuffle(rows, FormatSql("tusk_range({}, ({}))", RawSql(sort_key), RawSql(bounds.query)));
}

TaskCounts CountAcrossTasks(FragmentBuilder& builder, Dataset& rows, const std::string& count) {
  const Dataset counts = builder.Broadcast(rows.Select({"getvariable('task')", count}, {"task", "n"}));
  rows.sources.Merge(counts.sources);
  return {
      FormatSql("(SELECT CAST(coalesce(sum(n), 0) AS BIGINT) FROM {} WHERE task < getvariable('task'))", RawSql(counts.From())),
      FormatSql("(SELECT CAST(sum(n) AS BIGINT) FROM {})", RawSql(counts.From()))};
}

Dataset AppendGroupPositions(FragmentBuilder& builder, Dataset ranges, const std::string& group_key, const std::string& sort_key,
                             const std::string& weight) {
  const Sql group = RawSql(group_key), rows = RawSql(weight);
  // Only the first and the last group of a task can continue in other tasks.
  const Dataset edges = ranges.Select({group_key, FormatSql("sum({})", rows)}, {"k", "n"}, "GROUP BY 1")
                            .Append({"getvariable('task')"}, {"task"}, "QUALIFY k = min(k) OVER () OR k = max(k) OVER ()");
  const Dataset others =
      builder.Broadcast(edges).Select({"k", "sum(n) FILTER (WHERE task < getvariable('task'))", "sum(n)"},
                                      {"edge", "earlier", "elsewhere"}, "WHERE task <> getvariable('task') GROUP BY k");
  ranges.sources.Merge(others.sources);
  const std::string window = FormatSql("PARTITION BY {} ORDER BY {} ROWS BETWEEN UNBOUNDED PRECEDING", group, RawSql(sort_key));
  return ranges.Append(
      {FormatSql("CAST(coalesce(earlier, 0) + sum({}) OVER ({} AND CURRENT ROW) - {} AS BIGINT)", rows, RawSql(window), rows),
       FormatSql("CAST(coalesce(elsewhere, 0) + sum({}) OVER ({} AND UNBOUNDED FOLLOWING) AS BIGINT)", rows, RawSql(window))},
      {"rows_before", "group_rows"},
      FormatSql("LEFT JOIN ({}) AS o({}) ON edge = {}", RawSql(others.query), SqlNameList(others.columns), group));
}

}  // namespace tusk::sql::jobs
