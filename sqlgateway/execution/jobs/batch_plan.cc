#include "sqlgateway/execution/jobs/batch_plan.h"

#include <algorithm>
#include <cmath>
#include <utility>

#include "common/base/byte_codec.h"
#include "sqlgateway/execution/jobs/file_list_codec.h"
#include "sqlgateway/execution/jobs/stage_name.h"

namespace tusk::sql::jobs {
namespace {

using Texts = std::map<std::string, std::string>;

void Put(const Texts& texts, ByteWriter& out) {
  out.Number(texts.size());
  for (const auto& [name, text] : texts) {
    out.Text(name);
    out.Text(text);
  }
}
Texts TakeTexts(ByteReader& in) {
  Texts texts;
  for (uint64_t left = in.Number(); left > 0 && in.ok(); --left) {
    const std::string name(in.Text());
    texts[name] = in.Text();
  }
  return texts;
}

// What reading needs of a table; its history and statistics stay behind.
void Put(const engine::TableData& table, ByteWriter& out) {
  out.Text(table.folder);
  out.Number(table.row_places ? 1 : 0);
  const tables::Metadata& metadata = table.snapshot->metadata;
  out.Number(metadata.fields.size());
  for (const tables::Field& field : metadata.fields) {
    out.Text(field.name);
    out.Text(field.type);
    Put(field.metadata, out);
  }
  out.Number(metadata.partition_columns.size());
  for (const std::string& column : metadata.partition_columns) out.Text(column);
  Put(metadata.configuration, out);
  EncodeFileList(table.snapshot->files, out);
}

engine::TableData TakeTable(ByteReader& in) {
  engine::TableData table;
  auto snapshot = std::make_shared<tables::Snapshot>();
  table.folder = in.Text();
  table.row_places = in.Number() != 0;
  for (uint64_t left = in.Number(); left > 0 && in.ok(); --left) {
    tables::Field field;
    field.name = in.Text();
    field.type = in.Text();
    field.metadata = TakeTexts(in);
    snapshot->metadata.fields.push_back(std::move(field));
  }
  for (uint64_t left = in.Number(); left > 0 && in.ok(); --left) snapshot->metadata.partition_columns.emplace_back(in.Text());
  snapshot->metadata.configuration = TakeTexts(in);
  snapshot->files = DecodeFileList(in);
  table.snapshot = std::move(snapshot);
  return table;
}

bool HasValidReferences(const BatchPlan& plan) {
  for (size_t i = 0; i < plan.fragments.size(); ++i) {
    const Fragment& fragment = plan.fragments[i];
    if (!std::ranges::all_of(fragment.inputs, [&](uint32_t input) { return input < i; })) return false;
    if (!std::ranges::all_of(fragment.divided, [&](const auto& entry) { return plan.tables.contains(entry.first); }))
      return false;
  }
  return true;
}

}  // namespace

std::vector<FirstTask> FirstTasks(const BatchPlan& plan) {
  std::vector<FirstTask> tasks;
  for (uint32_t fragment = 0; fragment < plan.fragments.size(); ++fragment) {
    if (plan.fragments[fragment].level > 0) continue;
    for (uint32_t task = 0; task < plan.fragments[fragment].tasks; ++task) tasks.push_back({fragment, task});
  }
  return tasks;
}

std::string CopyText(const std::string& sql, std::string files, const std::string& attempt) {
  constexpr std::string_view kAttempt = "{attempt}";
  for (size_t at = files.find(kAttempt); at != files.npos; at = files.find(kAttempt, at + attempt.size()))
    files.replace(at, kAttempt.size(), attempt);
  return "COPY (" + sql + ")" + files;
}

std::string PlanText(const BatchPlan& plan) {
  std::string text;
  for (size_t i = 0; i < plan.fragments.size(); ++i) {
    const Fragment& fragment = plan.fragments[i];
    std::string keys;
    if (!fragment.bounds.empty()) {
      for (const auto& [table, key] : fragment.divided) keys += (keys.empty() ? " by ranges of " : ", ") + key;
    }
    text += StageLabel(i, fragment) + ": level " + std::to_string(fragment.level) + ", " + std::to_string(fragment.tasks) +
            (fragment.tasks == 1 ? " task" : " tasks") + keys + (fragment.files.empty() ? "" : " that write files") + ": " +
            fragment.sql + "\n";
  }
  return text;
}

void SetLevels(std::vector<Fragment>& fragments) {
  std::vector<uint32_t> depths(fragments.size(), 0);
  for (size_t i = 0; i < fragments.size(); ++i) {
    for (const uint32_t input : fragments[i].inputs) depths[i] = std::max(depths[i], depths[input] + 1);
  }
  for (Fragment& fragment : fragments) fragment.level = depths.back();
  for (size_t i = fragments.size(); i-- > 0;) {
    for (const uint32_t input : fragments[i].inputs)
      fragments[input].level = std::min(fragments[input].level, fragments[i].level - 1);
  }
}

uint32_t BatchPlan::TasksOf(uint32_t level) const {
  uint32_t tasks = 1;
  for (const Fragment& fragment : fragments) {
    // The tasks of a level also pass on the rows that skip it.
    const bool passes_on = fragment.level > level &&
                           std::ranges::any_of(fragment.inputs, [&](uint32_t input) { return fragments[input].level < level; });
    if (fragment.level == level || passes_on) tasks = std::max(tasks, fragment.tasks);
  }
  return tasks;
}

uint32_t PartitionsFor(uint64_t bytes, uint64_t partition_bytes, uint32_t slots) {
  // The pairs of so few tasks cost little, whatever they carry.
  constexpr uint64_t kFewPartitions = 64;
  const uint64_t for_memory = bytes / partition_bytes;
  const auto for_segments = static_cast<uint64_t>(std::sqrt(static_cast<double>(bytes) / kShuffleSegmentBytes));
  const uint64_t turns = std::max<uint64_t>((for_memory + slots - 1) / slots, 1);
  const uint64_t partitions =
      turns > 1 ? turns * slots : std::min<uint64_t>(slots, std::max({kFewPartitions, for_segments, for_memory}));
  return static_cast<uint32_t>(std::min<uint64_t>(partitions, kMaxShufflePartitions));
}

double MaxBroadcastBytes(uint64_t limit, uint32_t partitions) {
  constexpr double kMaxFullCopies = 256;
  return static_cast<double>(limit) * std::min(1., kMaxFullCopies / partitions);
}

// A hash table counts as much as sending its rows. Each task builds a whole one of a copy, but only its share after a shuffle.
bool IsBroadcastCheaper(double bytes, double shuffled_bytes, uint32_t partitions, uint64_t limit) {
  return bytes <= MaxBroadcastBytes(limit, partitions) && 2 * bytes * partitions <= bytes + shuffled_bytes;
}

std::string EncodePlan(const BatchPlan& plan) {
  ByteWriter out;
  out.Text(plan.time_zone);
  out.Number(plan.fragments.size());
  for (const Fragment& fragment : plan.fragments) {
    out.Text(fragment.sql);
    out.Number(fragment.level);
    out.Number(fragment.tasks);
    out.Number(static_cast<uint64_t>(fragment.exchange_kind));
    out.Number(fragment.inputs.size());
    for (const uint32_t input : fragment.inputs) out.Number(input);
    out.Number(fragment.divided.size());
    for (const auto& [table, key] : fragment.divided) {
      out.Number(table);
      out.Text(key);
    }
    out.Number(fragment.bounds.size());
    for (const int64_t bound : fragment.bounds) out.Signed(bound);
    out.Text(fragment.files);
    out.Number(fragment.join_input && fragment.join_input->can_split ? 1 : 0);
  }
  out.Number(plan.tables.size());
  for (const auto& [number, table] : plan.tables) {
    out.Number(number);
    Put(table, out);
  }
  return out.Take();
}

Result<BatchPlan> DecodePlan(std::string_view bytes) {
  ByteReader in(bytes);
  BatchPlan plan;
  plan.time_zone = in.Text();
  for (uint64_t left = in.Number(); left > 0 && in.ok(); --left) {
    Fragment fragment;
    fragment.sql = in.Text();
    fragment.level = static_cast<uint32_t>(in.Number());
    fragment.tasks = static_cast<uint32_t>(in.Number());
    fragment.exchange_kind = static_cast<ExchangeKind>(in.Number());
    for (uint64_t inputs = in.Number(); inputs > 0 && in.ok(); --inputs) {
      fragment.inputs.push_back(static_cast<uint32_t>(in.Number()));
    }
    for (uint64_t tables = in.Number(); tables > 0 && in.ok(); --tables) {
      const uint64_t table = in.Number();
      fragment.divided[table] = in.Text();
    }
    for (uint64_t bounds = in.Number(); bounds > 0 && in.ok(); --bounds) fragment.bounds.push_back(in.Signed());
    fragment.files = in.Text();
    if (in.Number() != 0) fragment.join_input = JoinInput{.can_split = true};
    plan.fragments.push_back(std::move(fragment));
  }
  for (uint64_t left = in.Number(); left > 0 && in.ok(); --left) {
    const uint64_t number = in.Number();
    plan.tables.emplace(number, TakeTable(in));
  }
  if (in.AtEnd() && !plan.fragments.empty() && HasValidReferences(plan)) return plan;
  return Corruption("the plan of a query is cut off, or from another version of Tusk; run the query again");
}

}  // namespace tusk::sql::jobs
